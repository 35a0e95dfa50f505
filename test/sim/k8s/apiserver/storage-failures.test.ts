/** etcd fails in the middle of a request, or holds what the server cannot read. The messages are those of the source. */
import { expect, it } from 'vitest';
import type { EtcdRequest } from '../../../../src/sim/k8s/api/protocols/etcd.ts';
import type { ApiServer } from '../../../../src/sim/k8s/apiserver/memory.ts';
import { createWorld, ETCD_FLAGS, FLAGS, message, type World } from './world.ts';

const DEFAULT = '/api/v1/namespaces/default';

function tellEtcd(world: World, request: EtcdRequest): void {
  const { kernel } = world;
  kernel.as(kernel.state.processes.get('laptop/client')!, (io) =>
    io.request('192.168.56.11:2379', request, { tag: 'etcd' }),
  );
  world.run(1);
}

const putUnreadable = (world: World, key: string) =>
  tellEtcd(world, { method: 'Put', key: `/registry/${key}`, value: 'k8s:enc:aescbc:v1:a:b' });

function restart(world: World, program: string, args: readonly string[]): void {
  world.kernel.processes.signal(`cp-1/${program}`, 'SIGKILL');
  world.run(1);
  world.kernel.processes.spawn('cp-1', { name: program, program, args, log: 'apiserver' });
  world.run(10);
}

const EVICTION = { method: 'POST', path: `${DEFAULT}/pods/a/eviction`, body: { metadata: { name: 'a' } } } as const;

it.each([
  ['readingRevision', { path: `${DEFAULT}/pods` }],
  ['readingBudgets', EVICTION],
  ['chargingBudget', EVICTION],
])('a request fails if etcd stops while it is %s', (state, request) => {
  const world = createWorld([...FLAGS, '--disable-admission-plugins=ServiceAccount']);
  world.post(`${DEFAULT}/pods`, { metadata: { name: 'a' }, spec: { containers: [{ name: 'c', image: 'nginx' }] } });
  world.patch(`${DEFAULT}/pods/a/status`, { status: { phase: 'Running' } });
  const budgets = '/apis/policy/v1/namespaces/default/poddisruptionbudgets';
  world.post(budgets, { metadata: { name: 'a' }, spec: { selector: {} } });
  world.patch(`${budgets}/a/status`, { status: { observedGeneration: 1, disruptionsAllowed: 1 } });
  const { requests } = world.kernel.state.processes.get('cp-1/kube-apiserver')!.memory as ApiServer;
  const answer = world.send(request, 1);
  while (!answer() && ![...requests.values()].some(({ wait }) => wait?.state === state)) world.kernel.step();
  world.kernel.processes.signal('cp-1/etcd', 'SIGKILL');
  world.run(1);
  expect(answer()).toMatchObject({ status: 500, body: { message: expect.stringContaining('code = Unavailable') } });
});

it('the server is not ready if etcd refuses its watch', () => {
  const world = createWorld();
  tellEtcd(world, { method: 'UserAdd', name: 'root', password: 'a' });
  tellEtcd(world, { method: 'UserGrantRole', user: 'root', role: 'root' });
  tellEtcd(world, { method: 'AuthEnable' });
  restart(world, 'etcd', ETCD_FLAGS);
  expect(world.get('/readyz').status).toBe(500);
  expect(message(world.get(DEFAULT))).toBe('etcdserver: user name is empty');
});

it('a watch moves to another member after a request has timed out', () => {
  const members = [12, 11].map((host) => `http://192.168.56.${host}:2379`);
  const world = createWorld(
    [...FLAGS.filter((flag) => !flag.startsWith('--etcd')), `--etcd-servers=${members}`],
    true,
    3,
  );
  const { etcd } = world.kernel.state.processes.get('cp-1/kube-apiserver')!.memory as ApiServer;
  const seen = world.watch(`${DEFAULT}/secrets`);
  world.run(1);
  world.kernel.processes.pause(`cp-${2 - etcd.current}/etcd`);
  expect(world.get(DEFAULT).status).toBe(504);
  world.run(5);
  expect(world.post(`${DEFAULT}/secrets`, { metadata: { name: 'a' } }).status).toBe(201);
  world.run(1);
  expect(seen()).toMatchObject([{ type: 'ADDED' }]);
});

it('a watch ends when an object of its kind cannot be decrypted', () => {
  const world = createWorld();
  const end = world.send({ path: `${DEFAULT}/secrets`, query: { watch: 'true' } }, 1);
  world.run(1);
  expect(end()).toBeUndefined();
  putUnreadable(world, 'secrets/default/a');
  expect(end()?.status).toBe(200);
});

it('the server exits if it cannot decrypt a ClusterRole', () => {
  const world = createWorld();
  putUnreadable(world, 'clusterroles/view');
  restart(world, 'kube-apiserver', FLAGS);
  expect(world.log().join()).toContain('"rbac/bootstrap-roles" failed: unable to initialize roles');
  expect(world.kernel.state.processes.has('cp-1/kube-apiserver')).toBe(false);
});

it('an allocation that the watch cache never sees as taken times out', () => {
  const world = createWorld([...FLAGS, '--request-timeout=200ms']);
  putUnreadable(world, 'ipaddresses/10.96.0.9');
  const spec = { clusterIP: '10.96.0.9', ports: [{ port: 80 }] };
  expect(world.post(`${DEFAULT}/services`, { metadata: { name: 'a' }, spec }).status).toBe(504);
});
