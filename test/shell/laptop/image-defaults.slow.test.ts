import { expect, it } from 'vitest';
import { apply, core, deployment } from '../why/mistakes.ts';
import { SLOW, told } from '../why/told.ts';

const LOCKED = { readOnlyRootFilesystem: true };
const USER = { runAsUser: 1000 };
const CACHE = '/var/cache/nginx';
const UNPRIVILEGED = 'nginxinc/nginx-unprivileged';
const STARTS = 'start worker processes';

function pod(image: string, securityContext: object, directories: readonly string[] = []): string {
  const volumeMounts = directories.map((mountPath, index) => ({ name: `v${index}`, mountPath }));
  const volumes = volumeMounts.map(({ name }) => ({ name, emptyDir: {} }));
  const containers = [{ name: 'web', image, securityContext, volumeMounts }];
  return `${apply(core('Pod', 'web', { spec: { volumes, containers } }))}sleep 8`;
}

it.each([
  ['nginx', LOCKED, [CACHE], 'open() "/run/nginx.pid" failed (30: Read-only file system)'],
  ['nginx', USER, [CACHE], 'open() "/run/nginx.pid" failed (13: Permission denied)'],
  ['nginx', LOCKED, [CACHE, '/var/run'], STARTS],
  ['nginx:alpine', { ...LOCKED, ...USER }, [CACHE, '/run'], STARTS],
  ['nginx', LOCKED, [`${CACHE}/client_temp`], `mkdir() "${CACHE}/proxy_temp" failed (30:`],
  ['nginx', LOCKED, ['/var/cache', '/run'], `mkdir() "${CACHE}/client_temp" failed (2:`],
  [UNPRIVILEGED, LOCKED, [], 'mkdir() "/tmp/proxy_temp" failed (30:'],
  [UNPRIVILEGED, LOCKED, ['/tmp'], STARTS],
  ['bitnami/nginx', {}, [], STARTS],
  ['bitnami/nginx', LOCKED, [], 'mkdir() "/opt/bitnami/nginx/tmp/client_body" failed (30:'],
])('%s with %j and volumes at %j logs: %s', async (image, security, directories, line) => {
  expect(await told('single', pod(image, security, directories), 'kubectl logs web')).toContain(line);
});

const testConfig = (text: string, options = '') => `echo "events {} ${text}" > /tmp/c; nginx -t -c /tmp/c ${options}`;

it.each([
  ['nginx', 'nginx -t; cat /run/nginx.pid /var/run/nginx.pid', 'successful\n1\n1\n'],
  ['nginx', `stat -c "%U %a" ${CACHE}/scgi_temp`, 'nginx 700'],
  ['nginx', 'rm /run/nginx.pid; nginx -s reload', '[error] open() "/run/nginx.pid" failed (2:'],
  ['nginx', 'echo 77 > /run/nginx.pid; nginx -s reload', 'kill(77, 1) failed (3: No such process)'],
  [
    'nginx',
    'sed -i s,/run/,/tmp/, /etc/nginx/nginx.conf; kill -HUP 1; sleep 1; echo /run/*.pid /tmp/*',
    '/run/*.pid /tmp/nginx.pid',
  ],
  ['nginx', testConfig('http { proxy_temp_path /a/b; }'), 'mkdir() "/a/b" failed (2:'],
  [UNPRIVILEGED, testConfig(''), 'open() "/run/nginx.pid" failed (13:'],
  [UNPRIVILEGED, testConfig('http { server {} }', '-g "pid /tmp/p;"'), 'test is successful'],
])('in %s: %s', async (image, script, output) => {
  expect(await told('single', pod(image, {}), `kubectl exec web -- sh -c '${script}' 2>&1`)).toContain(output);
});

it('why gives a read-only nginx both of its volumes', { timeout: SLOW }, async () => {
  const mistake = `${apply(deployment({ securityContext: LOCKED }))}sleep 30`;
  const [, cure] = /^Tried.*\n +\$ (.*)/m.exec(await told('single', mistake)) ?? [];
  expect(await told('single', `${mistake}; ${cure}; sleep 10`, 'kubectl exec deploy/web -- cat /run/nginx.pid')).toBe(
    '1\n',
  );
});

it('kuard names its user, which runAsNonRoot cannot check', async () => {
  const script = pod('gcr.io/kuar-demo/kuard-amd64:blue', { runAsNonRoot: true });
  expect(await told('single', script, 'kubectl describe pod web')).toContain('non-numeric user (nobody)');
});

it("Traefik's chart serves metrics on the pod, but not on the Service", { timeout: SLOW }, async () => {
  const script =
    'helm repo add traefik https://traefik.github.io/charts; helm install traefik traefik/traefik; sleep 15';
  const question = `kubectl get service traefik -o jsonpath='{.spec.ports[*].port};'
helm template traefik/traefik --set metrics.prometheus=null | grep -c -e prometheus -e --ping
ip=$(kubectl get pod -o jsonpath='{.items[0].status.podIP}'); ssh node-1 curl -s $ip:8000 $ip:9100/metrics`;
  expect(await told('single', script, question)).toMatch(/^80 443;1\n.*traefik_entrypoint_requests_total/s);
});
