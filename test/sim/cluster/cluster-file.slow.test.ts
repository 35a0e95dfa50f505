import { expect, it } from 'vitest';
import { bootedWorld } from '../../../src/shell/boot/booted-world.ts';
import { createGateway } from '../../../src/shell/laptop/gateway/gateway.ts';
import { createShell } from '../../../src/shell/laptop/prompt/shell.lazy.ts';
import { objectsOf } from '../../../src/sim/cluster/observe/objects.ts';
import { type ClusterSpec, parseClusterSpec } from '../../../src/sim/cluster/world.ts';
import type { Node } from '../../../src/sim/k8s/api/types.ts';

function read(text: string) {
  const result = parseClusterSpec(text);
  if (!result.ok) throw new Error(result.errors.join('; '));
  return result;
}

async function sizes(spec: ClusterSpec): Promise<string[]> {
  const nodes = objectsOf((await bootedWorld(spec, 1)).kernel.state, 'nodes') as Node[];
  return nodes.map(
    ({ metadata, status }) => `${metadata.name} ${status?.capacity?.['cpu']} ${status?.capacity?.['pods']}`,
  );
}

it.each([
  ['', '{}'],
  ['# nothing\n', '{}'],
  ['---\nworkers: 1\n---\n', 'workers: 1'],
  ['addons: {metricsServer: yes, kubeProxy: On, coredns: no}', 'addons: {metricsServer: true, coredns: false}'],
  ['capacity: {worker: &w {cpu: 3}, controlPlane: {<<: *w}}', 'capacity: {worker: {cpu: 3}, controlPlane: {cpu: 3}}'],
  ['zones: [\n  x, y, no\n]\n', 'zones: ["x", "y", "no"]'],
  ['workers:\nzones:\n', '{}'],
  ['cloud:', 'cloud: {}'],
  ['latencies: {networkUs: 1_000}', 'latencies: {networkUs: 1000}'],
  [
    'flags: {etcd: {a: 1.30, b: no, c: 12345678901234567890}}',
    'flags: {etcd: {a: "1.30", b: "false", c: "12345678901234567890"}}',
  ],
  ['images: {a: {shell: no, http: {/: no}}}', 'images: {a: {shell: false, http: {/: "no"}}}'],
])('the file %j means the same as %j', (given, plain) => {
  expect(read(given).spec).toEqual(read(plain).spec);
});

it.each([
  ['capacity: {worker: {memory: 8}}', 'capacity.worker.memory: 8 is less than 1Mi'],
  ['capacity: {worker: {cpu: 8Gi}}', 'capacity.worker.cpu: "8Gi" is more than'],
  ['workers: 1\n---\nworkers: 2', 'several documents'],
  ['workers: 1\nworkers: 2', 'line 2: duplicated mapping key'],
  ['flags: {etcd: {a: 1, --a: 2}}', 'flags.etcd.a: is there twice'],
  ['```yaml\nworkers: 1\n```', 'line 1: a code fence'],
  ['name:\u00a0a\nworkers: 1', 'line 1: a no-break space'],
  ['zones: [a\nworkers: 1', 'line 2: a bracket or a quote'],
  ['zones: &a [*a]', 'aliases'],
])('the file %j is refused', (text, message) => {
  expect(() => read(text)).toThrow(message);
});

it.each([
  ['\n', 'is empty'],
  ['domain: 5', 'domain: 5 is not a name'],
  ['cidrs: {pods: 10.50.1.1/16}', 'so 10.50.0.0/16 is used'],
  ['capacity: {worker: {cpu: 1.0005}}', 'rounded up to 1001m'],
  ['capacity: {worker: {disk: 60}}', 'capacity.worker.disk: 60 is a number of bytes'],
  ['capacity: {hosts: {laptop: {cpu: 1}}}', 'capacity.hosts.laptop: not simulated'],
  ['addons: {cloudDisks: true}', 'does not start without a cloud'],
  ['cloud: {}', 'add addons.cloudController'],
  ['{machines: bare, flags: {etcd: {a: b}, kubelet: {v: 2}}}', 'flags.etcd: is not applied'],
])('the file %j gets a warning', (text, warning) => {
  expect(read(text).warnings).toEqual([expect.stringContaining(warning)]);
});

const SIZED = `
workers: 2
capacity: {controlPlane: {cpu: 2.5}, worker: {cpu: 1500m, pods: 20}, hosts: {node-2: {pods: 7}, general-2: {cpu: 1}}}
cloud: {groups: [{name: general, minimum: 2, capacity: {cpu: 3250m, pods: 9}}]}
addons: {cloudController: true}`;

it('nodes have the CPU and the pods that the file says, wherever it says it', async () => {
  const { spec, warnings } = read(SIZED);
  expect(warnings).toEqual([]);
  expect(await sizes(spec)).toEqual([
    'cp-1 2500m 110',
    'general-1 3250m 9',
    'general-2 1 9',
    'node-1 1500m 20',
    'node-2 1500m 7',
  ]);
});

it('kube-proxy sizes the conntrack table of a node with a fraction of a CPU by its processors', async () => {
  const world = await bootedWorld(read('{workers: 1, capacity: {worker: {cpu: 8500m}}}').spec, 1);
  const shell = createShell(createGateway(world));
  const { stdout } = await shell.runScript('sleep 5; ssh node-1 sysctl -n net.netfilter.nf_conntrack_max');
  expect(stdout).toBe(`${9 * 32_768}\n`);
});

it('the spec in a session of an earlier release keeps its rounded machines', async () => {
  const { exactCapacity: _, ...saved } = read('{workers: 1, capacity: {worker: {cpu: 1500m, pods: 20}}}').spec;
  expect(await sizes(saved)).toEqual(['cp-1 2 110', 'node-1 2 110']);
});

it.each([
  ['flags: {etcd: {heartbeat-interval: "0"}}', /etcd on cp-1 keeps exiting.*--heartbeat-interval must be >0/],
  ['flags: {kubelet: {nope: 1}}', /the kubelet on cp-1 keeps exiting.*unknown flag: --nope/],
  ['capacity: {worker: {memory: 50Mi}}', /the kubelet on node-1 has not registered.*allocatable.memory/],
  [
    'addons: {kubeProxy: false}',
    /the pod kube-system\/coredns-\S+ is not ready.*(Plugins not ready|10\.96\.0\.1:443: i\/o timeout)/,
  ],
])('a cluster with %s names the component that fails', async (fields, message) => {
  await expect(bootedWorld(read(`workers: 1\n${fields}`).spec, 1)).rejects.toMatchObject({
    status: 2,
    message: expect.stringMatching(message),
  });
});

it('a second cluster with two address families is refused', () => {
  const cidrs = '{pods: "10.244.0.0/16,fd00:10:244::/56", services: "10.96.0.0/16,fd00:10:96::/112"}';
  expect(JSON.stringify(parseClusterSpec(`{secondCluster: west, cidrs: ${cidrs}}`))).toContain(
    'secondCluster: not simulated with two address families',
  );
});
