/** What the dumps of real distributions have and a kubeadm cluster has not, each in its smallest form. */
import { describe, expect, it } from 'vitest';
import { enter } from '../../../../src/lessons/start/prepare.ts';
import { bootedWorld } from '../../../../src/shell/boot/booted-world.ts';
import { damageIn } from '../../../../src/shell/laptop/sessions/check/damage.ts';
import { copyCluster } from '../../../../src/sim/cluster/copy/copy-cluster.ts';
import { isTrue, objectsOf } from '../../../../src/sim/cluster/observe/objects.ts';
import type { KubeObject, Pod } from '../../../../src/sim/k8s/api/types.ts';
import { withField } from '../../../../src/sim/lib/fields.ts';
import { daemonSet, deployment, listOf, NODES, node, object, pod, service } from './cloud-dump.ts';

const nodes = NODES.map(node);
const first = nodes[0]!;
const api = (ip: string) => service('default/kubernetes', ip, undefined, [{ name: 'https', port: 443 }]);
const running = (name: string, image = `corp.example/${name}:1`, more = {}) => ({
  containers: [{ name, image, ...more }],
});
const changed = (given: KubeObject, path: string, value: unknown) =>
  withField(given, path.split('.'), value) as KubeObject;
const LOOK_UP =
  'kubectl run c --image=busybox --restart=Never --rm -qi -- nslookup kubernetes.default.svc.cluster.local';
const states = (pods: readonly KubeObject[]) =>
  pods
    .filter((each): each is Pod => each.kind === 'Pod')
    .map((each) => `${each.metadata.uid} ${each.status?.podIP} ${isTrue(each, 'Ready')}`);

/** Checks that the dump's pods stay as they are. @returns the notice and what the script prints */
async function inCopy(objects: readonly KubeObject[], script: string): Promise<string> {
  const copy = copyCluster(listOf(objects));
  if (!copy.ok) throw new Error(copy.errors.join());
  const world = await bootedWorld(copy.spec, 1);
  const { stdout, stderr } = await enter(world).shell.runScript(`sleep 30; ${script}`);
  expect(world.crashes).toEqual([]);
  expect(damageIn(JSON.parse(JSON.stringify(world.save())))).toBeUndefined();
  expect(states(objectsOf(world.kernel.state, 'pods'))).toEqual(expect.arrayContaining(states(objects)));
  return copy.notice + stdout + stderr;
}

describe('system pods', () => {
  it('finds kube-proxy by the label of AKS, and metrics-server by that of its chart', async () => {
    const relabelled = JSON.stringify(daemonSet('kube-proxy', 'corp.example/proxy:1', {})).replaceAll(
      'k8s-app',
      'component',
    );
    const labels = { 'app.kubernetes.io/name': 'metrics-server' };
    const metrics = deployment('kube-system/metrics-server', labels, running('server'), [0]);
    const output = await inCopy([...nodes, ...JSON.parse(relabelled), ...metrics], `${LOOK_UP}; kubectl top nodes`);
    expect(output).toMatch(/Address: 10.96.0.1\n[\s\S]*ec2.internal +\d+m/);
  });

  it('keeps a DNS with an old revision, and with a Service of another name, address and target port', async () => {
    const labels = { 'k8s-app': 'coredns' };
    const dns = deployment('kube-system/dns', labels, running('dns'), [0]);
    const old = JSON.stringify(dns[1])
      .replaceAll('7d9f8b6c5', 'old')
      .replace('dns:1', 'dns:0')
      .replace('2025-', '2024-');
    const ports = [{ port: 53, protocol: 'UDP', targetPort: 1_053 }];
    const objects = [
      first,
      ...dns,
      changed(JSON.parse(old), 'spec.replicas', 0),
      api('10.233.0.1'),
      service('kube-system/dns', '10.233.0.3', labels, ports),
    ];
    const output = await inCopy(objects, `${LOOK_UP}; kubectl get services -n kube-system -o name`);
    expect(output).toMatch(/Server:\s+10.233.0.3[\s\S]*Address: 10.233.0.1\s+service\/dns\n$/);
  });

  it("adds DNS at the next address if OpenShift's has the usual one", async () => {
    const taken = service('openshift-dns/dns-default', '172.30.0.10', { dns: 'default' }, [{ port: 53 }]);
    expect(await inCopy([first, api('172.30.0.1'), taken], LOOK_UP)).toMatch(
      /Server:\s+172.30.0.11[\s\S]*Address: 172.30.0.1\n/,
    );
  });

  it('starts kube-proxy although another pod mounts its lock file without a type', async () => {
    const volumes = [{ name: 'lock', hostPath: { path: '/run/xtables.lock' } }];
    const output = await inCopy(
      [...nodes, ...daemonSet('aws-node', 'corp.example/cni:1', { volumes })],
      'kubectl get daemonset -n kube-system kube-proxy',
    );
    expect(output).toMatch(/^kube-proxy +3 +3 +3 /m);
  });
});

describe('addresses', () => {
  const web = (ip: string) => service('default/web', ip, { app: 'web' }, [{ port: 80 }]);
  const GET_WEB = `${LOOK_UP}; kubectl get service web`;

  it.each([
    [
      'a Service from before 1.20',
      [api('10.96.0.1'), changed(web('10.96.7.7'), 'spec.clusterIPs', undefined)],
      /web +ClusterIP +10.96.7.7/,
    ],
    [
      'hidden addresses',
      [api('***HIDDEN***'), web('***HIDDEN***')],
      /Address: 10.96.0.1\n[\s\S]*web +ClusterIP +10.96.0.11/,
    ],
    [
      'a virtual cluster',
      [api('10.98.42.207'), web('10.111.2.3')],
      /replaced: Service default\/kubernetes\.[\s\S]*Address: 10.96.0.1\n/,
    ],
    ["Services in the laptop's network", [api('192.168.0.1'), web('192.168.200.3')], /Address: 192.168.0.1\n/],
  ])('work with %s', async (_, services, expected) => {
    expect(await inCopy([first, ...services], GET_WEB)).toMatch(expected);
  });

  it('of a control plane are replaced if they lie among those of Services', async () => {
    const status = { addresses: [{ type: 'InternalIP', address: '10.96.31.6' }] };
    const labels = { 'node-role.kubernetes.io/control-plane': '' };
    const output = await inCopy(
      [object('v1', 'Node', 'main', { status }, { labels }), api('10.96.0.1'), web('10.107.7.2')],
      GET_WEB,
    );
    expect(output).toMatch(/replaced: Node main\.[\s\S]*web +ClusterIP +10.107.7.2/);
  });

  it('of nodes stay, and outside of the range of Services; so do the labels of another architecture', async () => {
    const labels = { 'kubernetes.io/arch': 'arm64', 'kubernetes.io/os': 'linux' };
    const output = await inCopy(
      [changed(first, 'metadata.labels', labels), api('10.0.0.1')],
      "kubectl get servicecidrs; kubectl get nodes -l kubernetes.io/arch=arm64 -o jsonpath='{..addresses[*].type}'",
    );
    expect(output).toMatch(/10.0.0.0\/24[\s\S]*InternalIP InternalDNS/);
  });
});

describe('workloads', () => {
  it('leaves a rollout stuck whose new pods crash with the same image', async () => {
    const crashing = { state: { waiting: { reason: 'CrashLoopBackOff' } }, lastState: { terminated: { exitCode: 1 } } };
    const [, ...old] = deployment('default/api', { app: 'api' }, running('api'), [0]);
    const next = deployment(
      'default/api',
      { app: 'api' },
      running('api', undefined, { args: ['--bad'] }),
      [0],
      crashing,
    );
    const output = await inCopy(
      [first, ...old, ...JSON.parse(JSON.stringify(next).replaceAll('7d9f8b6c5', 'new'))],
      'kubectl get replicasets',
    );
    expect(output).toMatch(/api-7d9f8b6c5 +1 +1 +1 .*\napi-new +1 +1 +0 /);
  });

  it('gives a stand-in to a failing program that is never restarted', async () => {
    const spec = { ...running('task', 'python:3.12', { command: ['python', '/app.py'] }), restartPolicy: 'Never' };
    expect(await inCopy([first, pod('default/task', first, {}, spec, 0)], '')).toContain('run a stand-in: python.');
  });

  it('lets a pod wait for its real reason, not for a claim that the dump lacks', async () => {
    const spec = {
      ...running('db'),
      nodeSelector: { disk: 'ssd' },
      volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }],
    };
    const conditions = [
      { type: 'PodScheduled', status: 'False', reason: 'Unschedulable', message: '1 Insufficient cpu' },
    ];
    const waiting = object('v1', 'Pod', 'default/db', { spec, status: { phase: 'Pending', conditions } });
    expect(await inCopy([first, waiting], 'kubectl events')).toContain("didn't match Pod's node affinity/selector");
  });
});
