/** Connections behave as on Linux: refused or dropped, sent again, and ended by the timeouts that a user sets. */
import { describe, expect, test } from 'vitest';
import { create, inShop, webConfig } from './shop.ts';

const deny = (app: string) =>
  `${create(`{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: deny}, spec: {podSelector: {matchLabels: {app: ${app}}}}}`)} sleep 5`;
const restartWeb = 'kubectl rollout restart deployment web; sleep 20';
const STATUS = `kubectl exec c -- curl -s -o /dev/null -w '%{http_code}' -m 20`;

async function timed(script: string, line: string) {
  const { run, world } = await inShop(script);
  const start = world.now;
  const said = await run(line);
  return { said, seconds: Math.floor((world.now - start) / 1_000_000), world };
}

test('with Calico, a Service without endpoints refuses at once', async () => {
  const empty = 'kubectl create service clusterip empty --tcp=80; sleep 5';
  expect(await timed(empty, 'kubectl exec c -- curl -sS -m 20 empty')).toMatchObject({
    said: expect.stringContaining('(7)'),
    seconds: 0,
  });
});

test('a dropped SYN is sent again, so a waiting client gets through once the policy is gone', async () => {
  const { said, seconds } = await timed(
    deny('web'),
    `(sleep 2; kubectl delete networkpolicy deny > /dev/null) & ${STATUS} web/orders`,
  );
  expect(said).toContain('200');
  expect(seconds).toBeLessThan(6);
});

test('PGCONNECT_TIMEOUT ends psql', async () => {
  const client = `${deny('db')}; kubectl run p --image=postgres:17 --env=PGCONNECT_TIMEOUT=3 -- sleep 999; sleep 15`;
  expect(await timed(client, 'kubectl exec p -- psql -h db')).toMatchObject({
    said: expect.stringContaining('timeout expired'),
    seconds: 3,
  });
});

test('a silent name server gives an error page, and no crash', async () => {
  const overrides = '{"spec":{"dnsPolicy":"None","dnsConfig":{"nameservers":["10.96.0.99"]}}}';
  const start = `kubectl run a --image=gcr.io/google-samples/gb-frontend:v5 --port=80 --expose --overrides='${overrides}'; sleep 40`;
  const { said, world } = await timed(start, `kubectl exec c -- curl -s -m 60 'a/guestbook.php?cmd=get&key=a'`);
  expect(said).toMatch(/getaddrinfo/);
  expect(world.crashes).toEqual([]);
});

describe('nginx', () => {
  test('obeys proxy_connect_timeout', async () => {
    const config = webConfig('proxy_connect_timeout 3s; proxy_pass http://api;');
    expect(await timed(`${config}; ${restartWeb}; ${deny('api')}`, `${STATUS} web`)).toMatchObject({
      said: '504',
      seconds: 3,
    });
  });

  test('resolves a name once, and again at a reload', async () => {
    const { run } = await inShop(
      'kubectl delete service api; kubectl create service clusterip api --tcp=80:8080; sleep 40',
    );
    expect(await run(`${STATUS} web/orders; true`)).toMatch(/^(000|502)/);
    await run(
      'kubectl exec deployment/web -- nginx -s reload; sleep 1; kubectl -n kube-system scale deployment coredns --replicas=0; sleep 40',
    );
    expect(await run(`curl -s -o /dev/null -w '%{http_code}' shop.example`), 'the answer of api').toBe('404');
  });

  test.each([
    ['', '502'],
    ['resolver kube-dns.kube-system;', '200'],
  ])('asks for a name in a variable at each request: “%s”', async (resolver, status) => {
    const config = webConfig(`${resolver} set $to api.default.svc.cluster.local; proxy_pass http://$to;`);
    expect((await timed(`${config}; ${restartWeb}`, `${STATUS} web/orders`)).said).toBe(status);
  });

  test('writes log files on a volume, where a sidecar reads them', async () => {
    const mount = 'volumeMounts: [{name: logs, mountPath: /var/log/nginx}]';
    const { run } =
      await inShop(`${create(`{apiVersion: v1, kind: Pod, metadata: {name: n1}, spec: {volumes: [{name: logs, emptyDir: {}}], containers: [
      {name: nginx, image: nginx, ${mount}}, {name: tail, image: busybox, command: [tail, -F, /var/log/nginx/access.log], ${mount}}]}}`)} sleep 20
      kubectl exec n1 -c nginx -- curl -s localhost/nothing; sleep 2`);
    expect(await run('kubectl logs n1 -c tail')).toContain('"GET /nothing HTTP/1.1" 404');
    expect(await run('kubectl exec n1 -c tail -- cat /var/log/nginx/error.log')).toContain('[error]');
    expect(await run('kubectl logs n1 -c nginx')).not.toContain('/nothing');
  });
});
