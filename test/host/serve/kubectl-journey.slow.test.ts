import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { findProgram } from '../../../src/host/nodejs/find-program.ts';
import { replaySession } from '../../../src/sim/cluster/world.ts';
import type { HttpRequest } from '../../../src/sim/k8s/api/http.ts';
import { VARIATION } from '../../support/sweep.ts';
import { ask } from './https-client.ts';
import { runReal } from './real-tools.ts';
import { type ServedCluster, serveCluster, wordsOf } from './served-cluster.ts';

let cluster: ServedCluster;
beforeAll(async () => {
  cluster = await serveCluster('single');
});
afterAll(() => cluster.end());

const WEB = `apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers: [{name: web, image: "nginx:1.27"}]
`;

it('lets the real kubectl deploy an application and delete it', async () => {
  const nodes = await cluster.kubectl('get nodes');
  expect(nodes.stdout).toMatch(/^NAME\s+STATUS\s+ROLES\s+AGE\s+VERSION\ncp-1\s+Ready/);
  const applied = await cluster.kubectl('apply -f -', WEB);
  expect(applied).toEqual({ stdout: 'deployment.apps/web created\n', stderr: '', exitCode: 0 });
  const rolled = await cluster.kubectl('rollout status deploy/web --timeout=30s');
  expect(rolled.stdout).toContain('deployment "web" successfully rolled out\n');
  const logs = await cluster.kubectl('logs deploy/web');
  expect(logs.stdout).toContain('nginx/');
  const deleted = await cluster.kubectl('delete deploy web');
  expect(deleted.stdout).toBe('deployment.apps "web" deleted from default namespace\n');
  expect((await cluster.kubectl('wait --for=delete pod -l app=web --timeout=60s')).exitCode).toBe(0);
});

const old = findProgram('old-kubectl') as `/${string}` | undefined;
it.skipIf(old === undefined)(
  'lets kubectl 1.20 explain, validate and dry-run with OpenAPI v2 (skipped if .ci/run has not installed it)',
  VARIATION,
  async () => {
    const run = (line: string, stdin = '') => runReal(old ?? '/', wordsOf(line), cluster.kubeconfig, { stdin });
    const explained = await run('explain deployment.spec.strategy.rollingUpdate.maxSurge');
    expect(explained.stdout).toMatch(/^KIND: {5}Deployment\nVERSION: {2}apps\/v1\n\nFIELD: {4}maxSurge <string>\n/);
    const wrong = await run('apply -f -', WEB.replace('replicas', 'replcas'));
    expect(wrong.stderr).toContain(
      'ValidationError(Deployment.spec): unknown field "replcas" in io.k8s.api.apps.v1.DeploymentSpec',
    );
    const tried = await run('apply --dry-run=server -f -', WEB);
    expect(tried).toEqual({ stdout: 'deployment.apps/web created (server dry run)\n', stderr: '', exitCode: 0 });
    expect((await run('get deploy')).stderr).toBe('No resources found in default namespace.\n');
  },
);

it('rejects anonymous and unauthorized users', async () => {
  const { server = '' } = cluster.endpoints[0] ?? {};
  const anonymous = await ask(server, '/api/v1/nodes');
  expect(anonymous.status).toBe(403);
  expect(anonymous.text).toContain('User \\"system:anonymous\\" cannot list resource \\"nodes\\"');
  const wrongToken = await cluster.kubectl(
    `--server=${server} --kubeconfig=/dev/null --insecure-skip-tls-verify --token=bad get nodes`,
  );
  expect(wrongToken.stderr).toContain('You must be logged in to the server');
  const asAna = await cluster.kubectl('get pods --as=ana');
  expect(asAna.stderr).toContain('User "ana" cannot list resource "pods" in API group "" in the namespace "default"');
  const whole = '--as=ana --as-uid=7 --as-group=devs --as-group=ops --as-user-extra=example.com/scope=view';
  const who = await cluster.kubectl(`auth whoami ${whole} -o jsonpath={.status.userInfo}`);
  expect(JSON.parse(who.stdout)).toEqual({
    username: 'ana',
    uid: '7',
    groups: ['devs', 'ops', 'system:authenticated'],
    extra: { 'example.com/scope': ['view'] },
  });
});

it('lets the real kubectl copy files into a pod and back', VARIATION, async () => {
  const home = mkdtempSync(join(tmpdir(), 'k8sd-cp-'));
  const long = `${'long'.repeat(30)}.txt`;
  mkdirSync(join(home, 'site/css'), { recursive: true });
  writeFileSync(join(home, 'site', long), '¡Hola!\n');
  writeFileSync(join(home, 'site/css/all.css'), 'no newline');
  await cluster.kubectl('run box --image=busybox -- sleep 1d');
  await cluster.kubectl('wait --for=condition=Ready pod/box --timeout=60s');
  expect(await cluster.kubectl(`cp ${home}/site box:/srv`)).toEqual({ stdout: '', stderr: '', exitCode: 0 });
  expect((await cluster.kubectl(`exec box -- cat /srv/${long}`)).stdout).toBe('¡Hola!\n');
  expect((await cluster.kubectl(`cp box:/srv ${home}/back`)).exitCode).toBe(0);
  expect(readFileSync(join(home, 'back', long), 'utf8')).toBe('¡Hola!\n');
  expect(readFileSync(join(home, 'back/css/all.css'), 'utf8')).toBe('no newline');
  rmSync(home, { recursive: true });
});

it('logs the requests of real clients, and a replay gives the same hash', () => {
  const session = cluster.world.save();
  expect(session.inputs.filter(({ input }) => input.type === 'request').length).toBeGreaterThan(10);
  expect(replaySession(session).hashChain()).toBe(session.hash);
});

it('stores a repeated request only once in memory', async () => {
  const { server = '' } = cluster.endpoints[0] ?? {};
  const before = cluster.world.inputs.length;
  for (let time = 0; time < 5; time++) await ask(server, '/api/v1/nodes');
  // Earlier clients may still send requests or disconnect, so count only these five.
  const asked = cluster.world.inputs
    .slice(before)
    .map(({ input }) => input)
    .filter((input) => input.type === 'request' && (input.body as Partial<HttpRequest>).path === '/api/v1/nodes');
  expect(asked).toHaveLength(5);
  expect(new Set(asked).size).toBe(1);
});
