/** A cluster continues from its image without restarts. */
import { expect, test } from 'vitest';
import { enter } from '../../../src/lessons/start/prepare.ts';
import { objectsOf } from '../../../src/sim/cluster/observe/objects.ts';
import {
  createWorld,
  NAMED_CLUSTERS,
  type SavedState,
  type World,
  worldFromSavedState,
} from '../../../src/sim/cluster/world.ts';
import type { Node } from '../../../src/sim/k8s/api/types.ts';
import { VARIATION } from '../../support/sweep.ts';

const SECOND = 1_000_000;

/** Through JSON, as saved on disk. */
const saved = (world: World) => JSON.parse(JSON.stringify(world.save().image)) as SavedState;
const reopened = (world: World) => worldFromSavedState(world.spec, world.seed, saved(world)).world;
/** As with the images of early releases. */
const reopenedWithoutMemory = (world: World) =>
  worldFromSavedState(
    world.spec,
    world.seed,
    JSON.parse(JSON.stringify(saved(world)).replaceAll('"processes"', '"forgotten"')),
  ).world;
const run = async (world: World, script: string) => (await enter(world).shell.runScript(script)).stdout;
const identities = ({ kernel }: World, kind: string) =>
  objectsOf(kernel.state, kind).map(({ metadata }) => `${metadata.namespace}/${metadata.name} ${metadata.uid}`);

test('objects, containers and logs are unchanged, and no container restarts', async () => {
  const world = createWorld(NAMED_CLUSTERS.small, 4);
  world.advance(49 * SECOND);
  await run(
    world,
    'kubectl create deployment web --image=nginx:1.27 --replicas=5; kubectl expose deployment web --port=80; sleep 20',
  );
  await run(
    world,
    "kubectl run talker --image=busybox:1.36 -- sh -c 'while true; do echo hello; sleep 5; done'; sleep 20",
  );
  const again = reopened(world);
  for (const kind of ['pods', 'nodes', 'deployments', 'services', 'secrets', 'clusterroles'])
    expect(identities(again, kind)).toEqual(identities(world, kind));
  const readySince = ({ kernel }: World) =>
    (objectsOf(kernel.state, 'nodes') as Node[]).map(({ status }) => status?.conditions?.[3]?.lastTransitionTime);
  expect(readySince(again)).toEqual(readySince(world));
  again.advance(60 * SECOND);
  const pods = await run(again, 'kubectl get pods -A --no-headers');
  expect(pods.trim().split('\n')).toHaveLength(16);
  for (const pod of pods.trim().split('\n')) expect(pod).toMatch(/1\/1 +Running +0 /);
  expect(await run(again, 'kubectl logs talker | head -2')).toBe('hello\nhello\n');
  expect(await run(again, 'kubectl exec talker -- wget -qO- http://web')).toContain('nginx');
  // The scheduler and controller manager are leaders again.
  expect(
    await run(again, 'kubectl scale deployment web --replicas=7; sleep 15; kubectl get deployment web --no-headers'),
  ).toMatch(/7\/7/);
});

test('a world opened from an image can be saved, rewound and forked', async () => {
  const world = createWorld(NAMED_CLUSTERS.single, 4);
  world.advance(49 * SECOND);
  const again = reopened(world);
  const begin = again.now;
  await run(again, 'kubectl create configmap a --from-literal=b=c; sleep 30');
  const fork = again.fork();
  fork.advance(10 * SECOND);
  again.advance(10 * SECOND);
  expect(fork.hashState()).toBe(again.hashState());
  again.rewind(0);
  expect(again.now).toBe(begin);
  expect(await run(again, 'kubectl get configmap a 2>&1')).toContain('not found');
});

test('etcd keeps its quorum, its members and active partitions', async () => {
  const world = createWorld(NAMED_CLUSTERS.ha, 4);
  world.advance(49 * SECOND);
  world.inject({ type: 'fault', fault: { kind: 'partition', hosts: ['cp-3'] }, heal: false });
  world.advance(30 * SECOND);
  expect(await run(world, 'kubectl create configmap during --from-literal=a=b 2>&1')).toContain('created');
  const again = reopened(world);
  expect(again.broken()).toEqual(world.broken());
  expect(await run(again, 'kubectl get configmap during --no-headers 2>&1')).toContain('during');
  await run(again, 'fault heal; sleep 40');
  const members = await run(
    again,
    "ssh cp-3 'etcdctl --cacert /etc/kubernetes/pki/etcd/ca.crt --cert /etc/kubernetes/pki/etcd/server.crt --key /etc/kubernetes/pki/etcd/server.key endpoint health --cluster' 2>&1",
  );
  expect(members.match(/is healthy/g)).toHaveLength(3);
});

test('a large file keeps its size', async () => {
  const world = createWorld(NAMED_CLUSTERS.single, 4);
  await run(world, "ssh cp-1 'echo old > /var/logs; fallocate -l 3G /var/logs'");
  expect(await run(reopened(world), "ssh cp-1 'cat /var/logs; du -h /var/logs'")).toBe('old\n3.0G\t/var/logs\n');
});

test.each(['calico', 'flannel'])('pods stay connected by %s', VARIATION, async (plugin) => {
  const { addons, ...rest } = NAMED_CLUSTERS.single;
  const world = createWorld({ ...rest, network: 'none', addons: { ...addons, [plugin]: true } }, 4);
  world.advance(60 * SECOND);
  const place = (node: string) => `--overrides='{"spec":{"nodeName":"${node}"}}'`;
  await run(world, `kubectl run site --image=nginx:1.27 --port=80 --expose ${place('node-1')}`);
  await run(world, `kubectl run visitor --image=busybox:1.36 ${place('cp-1')} -- sleep 100000; sleep 15`);
  const ask = 'kubectl exec visitor -- wget -qO- -T 3 http://site';
  expect(await run(world, ask)).toContain('nginx');
  const again = reopened(world);
  again.advance(15 * SECOND);
  expect(await run(again, ask)).toContain('nginx');
  expect(
    await run(again, `kubectl run next --image=nginx:1.27 ${place('node-1')}; sleep 15; kubectl get pods`),
  ).toMatch(/next +1\/1 .*\n.*site +1\/1 +Running +0 /);
});

test('the first request reaches a Service through its load balancer', VARIATION, async () => {
  const world = createWorld(NAMED_CLUSTERS.cloud, 4);
  world.advance(49 * SECOND);
  await run(
    world,
    'kubectl run web --image=nginx:1.27; kubectl expose pod web --port=80 --type=LoadBalancer; sleep 60',
  );
  const address = await run(world, "kubectl get service web -o jsonpath='{..ingress[0].ip}'");
  for (const again of [reopened(world), reopenedWithoutMemory(world)])
    expect(await run(again, `curl -s -m 2 ${address}`)).toContain('nginx');
});

test('the first requests avoid a control plane that is switched off', VARIATION, async () => {
  const world = createWorld(NAMED_CLUSTERS.ha, 4);
  world.advance(49 * SECOND);
  await run(world, 'fault inject power cp-3; sleep 30');
  for (const again of [reopened(world), reopenedWithoutMemory(world)])
    expect(await run(again, 'for i in 1 2 3; do kubectl get namespace default -o name 2>&1; done')).toBe(
      'namespace/default\n'.repeat(3),
    );
});

test('names still resolve while the API server is stopped', async () => {
  const world = createWorld(NAMED_CLUSTERS.single, 4);
  world.advance(49 * SECOND);
  await run(world, 'ssh cp-1 mv /etc/kubernetes/manifests/kube-apiserver.yaml /root; sleep 60');
  expect(await run(reopened(world), 'ssh node-1 dig +short @10.96.0.10 kubernetes.default.svc.cluster.local')).toBe(
    '10.96.0.1\n',
  );
});

test('a crashing container stays in its back-off, and a finished pod keeps its address', async () => {
  const world = createWorld(NAMED_CLUSTERS.single, 4);
  world.advance(49 * SECOND);
  await run(
    world,
    'kubectl run crash --image=busybox:1.36 -- false; kubectl run done --image=busybox:1.36 --restart=Never; sleep 100',
  );
  const show = "sleep 10; kubectl get pods -o jsonpath='{..restartCount} {..reason} {..podIP}'";
  const again = reopened(world);
  expect(await run(again, show)).toBe(await run(world, show));
});

test('a script gets the answer to a request that was on its way', async () => {
  const world = createWorld(NAMED_CLUSTERS.single, 4);
  world.advance(49 * SECOND);
  await run(world, 'kubectl run slow --image=mccutchen/go-httpbin --port=8080 --expose; sleep 20');
  const script = 'wget -qO /dev/null http://slow:8080/delay/9; echo $?';
  await run(world, `kubectl run visitor --image=busybox:1.36 --restart=Never -- sh -c '${script}'`);
  expect(await run(world, 'kubectl wait --for=condition=Ready pod/visitor >&2; sleep 4; kubectl logs visitor')).toBe(
    '',
  );
  expect(await run(reopened(world), 'sleep 5; kubectl logs visitor')).toBe('0\n');
});

test.each([
  ['is damaged', { data: '{}' }],
  ['has another version', { version: 0 }],
])('a program whose memory %s starts again and is named', async (_, change) => {
  const world = createWorld(NAMED_CLUSTERS.single, 4);
  world.advance(49 * SECOND);
  await run(world, 'kubectl run cache --image=redis:7; sleep 20; kubectl exec cache -- redis-cli set a 1');
  const image = saved(world);
  Object.assign(image.hosts['node-1']!.processes!['default/cache/cache']!, change);
  const { world: again, lost } = worldFromSavedState(world.spec, world.seed, image);
  expect(lost).toEqual(['default/cache/cache']);
  expect(await run(again, 'kubectl exec cache -- redis-cli dbsize')).toBe('0\n');
  expect(worldFromSavedState(world.spec, world.seed, saved(again)).lost).toEqual([]);
});
