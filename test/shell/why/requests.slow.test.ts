/** `why` follows a request from the visitor to the database. */
import { describe, expect, test } from 'vitest';
import { waysOf } from '../../../src/sim/cluster/observe/requests/ways.ts';
import { VARIATION } from '../../support/sweep.ts';
import { create, inShop, webConfig } from './shop.ts';
import { originsIn } from './told.ts';

const ORDERS = 'http://shop.example/orders';
const restart = (name: string) => `kubectl rollout restart deployment ${name}; sleep 20`;
const setApi = (setting: string) => `kubectl patch configmap api -p '{"data":{${setting}}}'; ${restart('api')}`;
const patch = (object: string, path: string, value: unknown) =>
  `kubectl patch ${object} --type=json -p '${JSON.stringify([{ op: 'add', path, value }])}'; sleep 20`;
const policy = (rule: string) =>
  `${create(`{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: api}, spec: {podSelector: {matchLabels: {app: api}}, ingress: [${rule}]}}`)} sleep 5`;
const CONTAINER = '/spec/template/spec/containers/0';

describe('why URL', () => {
  const cases: readonly (readonly [name: string, script: string, cause: string | RegExp, origin?: string | undefined, url?: string])[] = [
    ['a proxy calls another port', `${webConfig('proxy_pass http://api:8080;')}; ${restart('web')}`, 'calls service/api on 8080 (default.conf in configmap/web); the Service has only 80.', 'configmaps/web'],
    ['the port of a Service changes', patch('service api', '/spec/ports/0/port', 81), 'calls service/api on 80 (default.conf in configmap/web); the Service has only 81.', 'service api'],
    ['a wrong targetPort', patch('service api', '/spec/ports/0/targetPort', 81), 'service/api sends port 80 to port 81 of its pods', 'service api'],
    ['no endpoints', 'kubectl scale deployment db --replicas=0; sleep 10', 'service/db has no endpoints', 'deployment db'],
    ['a misspelt name', setApi('"DB_HOST":"bd"'), /calls bd \(DB_HOST in configmap\/api\); the namespace default has no such Service, only db, /, 'configmap api'],
    ['localhost', setApi('"DB_HOST":"localhost"'), 'calls localhost on 5432 (DB_HOST in configmap/api). That is the pod itself, which listens only on 8080; service/db has that port.', 'configmap api'],
    ['an address of nobody', setApi('"DB_HOST":"10.96.7.7"'), '(DB_HOST in configmap/api); no Service, pod or machine has the address 10.96.7.7.', 'configmap api'],
    ['another database', setApi('"DB_NAME":"store"'), /the database "store" \(DB_NAME in configmap\/api\); pod\/db\S+ has "shop" \(POSTGRES_DB in deployment\/db\)/, 'configmap api'],
    ['another password', 'kubectl set env deployment api DB_PASSWORD=old; sleep 20', /the password "old" \(DB_PASSWORD in deployment\/api\); pod\/db\S+ has "s3cret" \(POSTGRES_PASSWORD in secret\/db\)/, 'deployment api'],
    ['a password that came too late', `kubectl patch secret db -p '{"stringData":{"password":"new"}}'; ${restart('db')}; ${restart('api')}`, 'Its data directory was initialised earlier', 'secret db'],
    ['redis gets a password', patch('deployment redis', `${CONTAINER}/args`, ['--requirepass', 'x']), /logs in without a password; pod\/redis\S+ has "x" \(the command of deployment\/redis\)/, 'deployment redis', 'http://shop.example/visits'],
    ['a Service that was created anew', 'kubectl delete service api; kubectl create service clusterip api --tcp=80:8080; sleep 5', /resolved api to [\d.]+ earlier and has kept that; service\/api now has [\d.]+/],
    ["nginx's resolver", `${webConfig('resolver kube-dns.kube-system; set $to api; proxy_pass http://$to;')}; ${restart('web')}`, 'that needs the full name, api.default.svc.cluster.local', 'configmaps/web'],
    ['no name server', 'kubectl -n kube-system scale deployment coredns --replicas=0; sleep 60', 'service/kube-dns', 'deployment coredns'],
    ['the host of the Ingress changes', patch('ingress shop', '/spec/rules/0/host', 'store.example'), 'ingress/shop is for the host store.example; the request is for shop.example.', 'ingress shop'],
    ['its path changes', patch('ingress shop', '/spec/rules/0/http/paths/0/path', '/shop'), 'ingress/shop is for /shop and the paths below it; the request is for /orders.', 'ingress shop'],
    ["a policy with the Service's port", policy('{ports: [{port: 80}]}'), "it allows port 80; the pods' port is 8080.", 'networkpolicies/api'],
    ['a policy for a namespace that does not exist', policy('{from: [{namespaceSelector: {matchLabels: {team: a}}}]}'), 'it allows namespaces with team=a; no namespace has this label.', 'networkpolicies/api'],
    ['a policy with another label', policy('{from: [{podSelector: {matchLabels: {app: front}}}]}'), /it allows pods with app=front; pod\/web\S+ has app=web\./, 'networkpolicies/api'],
    ['a path that nobody has', 'true', /pod\/api\S+ does not have \/order, which pod\/web\S+ asks for/, undefined, 'http://shop.example/order'],
  ]; // biome-ignore format: a table

  for (const [name, script, cause, origin, url = ORDERS] of cases)
    test(name, VARIATION, async () => {
      const { run, world } = await inShop(script);
      const before = world.hashState();
      const said = await run(`why ${url}`);
      expect(said).toMatch(cause);
      expect(said.match(/✗/g)).toHaveLength(1);
      if (origin !== undefined) expect(originsIn(said)).toEqual([expect.stringContaining(origin)]);
      expect(world.hashState()).toBe(before);
    });

  test('tells every hop of a request that works, and each of its commands runs', async () => {
    const { run } = await inShop(policy('{}'));
    const { lines }: { lines: Record<string, string>[] } = JSON.parse(await run(`why --json ${ORDERS}`));
    expect(lines[0]?.text).toBe(`GET ${ORDERS} from laptop works: 200 OK`);
    expect(lines.slice(1).map(({ hop }) => hop).join(' ')).toBe(
      'name address rule pod route call pod call name address rule policy pod call name address rule pod answer answer answer answer',
    ); // biome-ignore format: one line
    for (const command of new Set(lines.slice(1).map((line) => line.command)))
      expect(await run(`${command} > /dev/null 2>&1; echo $?`), String(command)).toBe('0');
  });

  test('sends from a pod, with its search domains', VARIATION, async () => {
    const { run } = await inShop(
      'kubectl create namespace far; kubectl -n far run x --image=busybox -- sleep 999; sleep 10',
    );
    expect(await run('why --from deployment/api tcp://db:5432')).toMatch(/^db:5432 from pod\/api\S+ works/);
    expect(await run('why --from pod/x -n far api/orders')).toContain(
      'pod/x calls api; service/api is in the namespace default, so its name is api.default.',
    );
  });

  test('sends from a machine, whatever the namespace', VARIATION, async () => {
    const { run } = await inShop();
    for (const node of ['node/node-1', 'node-1'])
      expect(await run(`why --from ${node} -n default http://api`)).toContain("node-1 does not ask the cluster's DNS");
  });

  test.each([
    ['why ftp://web', 'is no URL'],
    ['why http://web:99999', 'is no URL'],
    ['why --from pod/c', 'need a URL'],
    ['why --from', '--from needs a value'],
    ['why -n', '-n needs a value'],
    ['why pod/web --namespace', '--namespace needs a value'],
    ['why -H nothing http://web', 'is no header'],
    ['why --from pod/nobody http://web', 'no running pod or machine is called pod/nobody'],
  ])('%s gets one sentence', async (line, sentence) => {
    const { run } = await inShop();
    expect((await run(`${line}; echo $?`)).split('\n')).toEqual([expect.stringContaining(sentence), '1']);
  });
});

describe('why alone', () => {
  const wrongPort = `${webConfig('proxy_pass http://api:8080;')}; ${restart('web')}`;

  test('begins with the last request that the user saw fail, until it works again', async () => {
    const { run } = await inShop(`${wrongPort}; kubectl exec c -- curl -m 8 web/orders`);
    expect(await run('why')).toMatch(/^GET http:\/\/web\/orders from pod\/c gets no answer.*the Service has only 80/s);
    expect(
      await run(`${webConfig('proxy_pass http://api;')} > /dev/null; ${restart('web')} > /dev/null; why`),
    ).toContain('No fault found');
  });

  test('uses the record of a pod that is gone', VARIATION, async () => {
    const { run } = await inShop('kubectl run t --rm -i --restart=Never --image=busybox -- wget -T 3 api:8080');
    expect(await run('why')).toContain('pod/t calls service/api on 8080; the Service has only 80.');
  });

  test('follows kubectl port-forward, also after it has ended', VARIATION, async () => {
    const { run } = await inShop(
      'kubectl port-forward deployment/web 8081:81 > /dev/null 2>&1 & sleep 2; curl -s localhost:8081',
    );
    expect(await run('why')).toMatch(/pass it on to port 81 of the pod.*that pod listens only on 80/s);
  });

  test('finds the failing call of a pod that is ready', VARIATION, async () => {
    const polls = `kubectl run p --image=postgres:17 --env=PGHOST=localhost -- sh -c 'while sleep 3; do psql -l; done'; sleep 30`;
    expect(await (await inShop(polls)).run('why')).toMatch(/^pod\/p calls localhost on 5432 \(PGHOST in pod\/p\)/);
  });

  test('finds data outside of their volume', VARIATION, async () => {
    const { run } = await inShop(patch('deployment redis', `${CONTAINER}/volumeMounts/0/mountPath`, '/var/lib/redis'));
    expect(await run('why')).toContain(
      'writes its data to /data, but persistentvolumeclaim/redis is mounted at /var/lib/redis',
    );
  });
});

test('why ingress tells the 404 of its pod', async () => {
  const plain = `kubectl run plain --image=nginx --port=80 --expose; kubectl create ingress plain --rule='shop.example/app1*=plain:80'`;
  const { run } = await inShop(`${plain}; sleep 15; curl shop.example/app1`);
  expect(await run('why ingress plain')).toContain(
    'ingress/plain asks pod/plain for /app1, which that server does not have.',
  );
});

test('the record is bounded, and stays as it is while nobody asks', VARIATION, async () => {
  const { run, world } = await inShop(`for i in $(seq 30); do curl -s ${ORDERS}; done`);
  const ways = () => waysOf(world.kernel.state).filter(({ from }) => from.host === 'laptop');
  expect(ways()).toHaveLength(10);
  expect(ways().at(-1)?.calls[0]?.calls[0]?.calls[0]).toMatchObject({
    asked: { protocol: 'postgres', user: 'shop' },
    port: 5432,
  });
  const before = waysOf(world.kernel.state);
  await run('sleep 60');
  expect(waysOf(world.kernel.state)).toEqual(before);
});

test("busy clients do not displace the user's request from the record", VARIATION, async () => {
  const busy = `kubectl create deployment busy --replicas=8 --image=busybox -- sh -c 'while sleep 1; do wget -qO- web/orders; done'`;
  const { run } = await inShop(`${busy}; sleep 20; curl -s shop.example/nothing; sleep 20`);
  expect(await run('why')).toMatch(/^GET http:\/\/shop.example\/nothing from laptop fails: 404/);
});
