/** The X-ray shows changes of the cluster. All tests share one cluster, so their order matters. */
import { beforeAll, describe, expect, test } from 'vitest';
import { createGateway } from '../../../../src/shell/laptop/gateway/gateway.ts';
import { createShell } from '../../../../src/shell/laptop/prompt/shell.ts';
import { createWorld, type Fault, NAMED_CLUSTERS, type World } from '../../../../src/sim/cluster/world.ts';
import { inspect } from '../../../../src/ui/pictures/xray/inspect.ts';
import type { TabId, TabView } from '../../../../src/ui/pictures/xray/inspection.ts';
import { subjectsOf } from '../../../../src/ui/pictures/xray/subjects.ts';

const SECOND = 1_000_000;
let world: World;
let type: (line: string) => Promise<void>;

beforeAll(async () => {
  world = createWorld(NAMED_CLUSTERS.small, 4);
  world.advance(45 * SECOND);
  const shell = createShell(createGateway(world));
  type = async (line) => {
    expect([line, await shell.run(line, () => {}, new AbortController().signal)]).toEqual([line, 0]);
  };
  await type('kubectl create deployment web --image=nginx --replicas=2');
  await type('kubectl expose deployment web --port=80');
  await type('kubectl wait deployment web --for=condition=Available --timeout=60s');
});

const fault = (broken: Fault, heal = false) => world.inject({ type: 'fault', fault: broken, heal });

function look<Tab extends TabId>(id: string, tab: Tab): Extract<TabView, { readonly kind: Tab }> {
  const view = inspect(world, id, tab)?.view;
  if (view?.kind !== tab) throw new Error(`${id} has no tab ${tab}`);
  return view as Extract<TabView, { readonly kind: Tab }>;
}

const idOf = (start: string) => subjectsOf(world).find((id) => id.startsWith(start)) ?? '';

describe('caches', () => {
  const pause: Fault = { kind: 'pause', process: 'cp-1/kube-scheduler' };
  const stale = () => look('cp-1/kube-scheduler', 'caches').caches.filter(({ differences }) => differences.length > 0);

  test('of a frozen scheduler show which objects are stale, and catch up later', async () => {
    expect(stale()).toEqual([]);
    fault(pause);
    await type('kubectl label node node-1 disk=fast');
    const { revision, caches } = look('cp-1/kube-scheduler', 'caches');
    const [nodes] = caches;
    expect(nodes).toMatchObject({ resource: 'nodes', kind: 'node', differences: [{ key: 'node-1' }] });
    const [node] = nodes!.differences;
    expect(node!.seen).toBeLessThan(node!.stored);
    expect(nodes!.revision).toBeLessThan(revision);
    fault(pause, true);
    world.advance(SECOND);
    expect(stale()).toEqual([]);
  });
});

test('the pod of a frozen CoreDNS shows that its cache lacks a new Service', async () => {
  const id = idOf('pod/kube-system/coredns-');
  const dns = [...world.kernel.state.processes.values()].find(({ name }) => id.endsWith(name.split('/')[1] ?? '-'))!;
  fault({ kind: 'pause', process: dns.id });
  await type('kubectl create service clusterip news --tcp=80');
  const services = look(id, 'caches').caches.find(({ resource }) => resource === 'services');
  expect(services?.differences).toMatchObject([{ key: 'default/news', seen: 0 }]);
  fault({ kind: 'pause', process: dns.id }, true);
});

test('an API server shows its clients and their watches', () => {
  const { clients } = look('cp-1/kube-apiserver', 'watchers');
  const kubelet = clients.find(({ name }) => name === 'kubelet@node-1');
  expect(kubelet?.opens).toBe('node-1/kubelet');
  expect(kubelet?.watches.map(({ what }) => what)).toContain('pods spec.nodeName=node-1');
});

describe('decisions', () => {
  test('give the real reason why each node was rejected, and the queue shows the waiting pod', async () => {
    await type('kubectl taint node node-2 team=blue:NoSchedule');
    await type(
      'kubectl run huge --image=nginx --overrides=\'{"spec":{"containers":[{"name":"huge","image":"nginx","resources":{"requests":{"cpu":"64"}}}]}}\'',
    );
    world.advance(2 * SECOND);
    const [decision] = look('cp-1/kube-scheduler', 'decisions').decisions;
    expect(decision).toMatchObject({ pod: 'default/huge', node: '' });
    const refusals = new Map(decision!.nodes.map(({ name, refusal }) => [name, refusal]));
    expect(refusals.get('node-1')).toEqual({ plugin: 'NodeResourcesFit', reasons: ['Insufficient cpu'] });
    expect(refusals.get('node-2')?.plugin).toBe('TaintToleration');
    expect(decision!.message).toContain('0/4 nodes are available');
    const item = look('cp-1/kube-scheduler', 'queue').items.find(({ key }) => key === 'default/huge');
    expect(item).toMatchObject({ state: 'unschedulable', opens: 'pod/default/huge' });
    expect(item!.error).toContain('Insufficient cpu');
  });

  test('for a scheduled pod show the scores of all feasible nodes', () => {
    const id = idOf('pod/default/web-');
    const [decision] = look(id, 'decisions').decisions;
    expect(decision!.node).toMatch(/^node-/);
    const chosen = decision!.nodes[0]!;
    expect(chosen).toMatchObject({ name: decision!.node, refusal: undefined, passed: decision!.filters.length });
    expect(chosen.scores.reduce((sum, score) => sum + score, 0)).toBe(chosen.total);
  });
});

describe('an object', () => {
  test('shows its revisions with their writers, and its owner tree', async () => {
    await type('kubectl scale deployment web --replicas=3');
    world.advance(5 * SECOND);
    const steps = look('deployment/default/web', 'history').steps;
    const scaled = steps.find(({ fields }) => fields.some(({ path }) => path === 'spec.replicas'));
    expect(scaled?.writer).toMatchObject({ manager: 'kubectl', host: 'laptop' });
    expect(scaled?.fields).toContainEqual({ path: 'spec.replicas', before: '2', after: '3' });
    expect(steps.at(-1)?.what).toBe('created');
    const pod = look(idOf('pod/default/web-'), 'fields');
    expect(pod.owners.find(({ manager }) => manager === 'kube-scheduler')?.fields.map(({ path }) => path)).toContain(
      'spec.nodeName',
    );
    const { nodes } = look(idOf('pod/default/web-'), 'owners');
    expect(nodes.map(({ kind, depth }) => `${depth} ${kind}`)).toEqual([
      '0 Deployment',
      '1 ReplicaSet',
      '2 Pod',
      '2 Pod',
      '2 Pod',
    ]);
    expect(nodes.filter(({ isSelf }) => isSelf)).toHaveLength(1);
  });

  test('that is deleted still shows its history', async () => {
    await type('kubectl create configmap notes --from-literal=a=1');
    await type('kubectl delete configmap notes');
    expect(inspect(world, 'configmap/default/notes')?.state).toBe('deleted');
    expect(look('configmap/default/notes', 'history').steps.map(({ what }) => what)).toEqual(['deleted', 'created']);
  });

  test('that does not exist cannot be opened', () => {
    for (const id of ['pod/default/nobody', 'nonsense', 'pod', 'cp-9/etcd', ''])
      expect(inspect(world, id)).toBeUndefined();
  });

  test("such as a pod shows its kubelet's statecharts and its processes", () => {
    const { charts } = look(idOf('pod/default/web-'), 'machine');
    expect(charts.map(({ machine, current }) => `${machine} ${current}`)).toEqual([
      'container Running',
      'pod Running',
      'nginx Running',
    ]);
  });
});

describe('the iptables of a node', () => {
  const web = () => look('node/node-1', 'iptables').services.find(({ port }) => port === 'default/web')!;

  test('show the path from a Service to its pods, and that they are stale while kube-proxy is frozen', async () => {
    expect(web()).toMatchObject({ state: 'current', chain: expect.stringMatching(/^KUBE-SVC-/) });
    expect(web().endpoints).toHaveLength(3);
    for (const { pod, share, state } of web().endpoints) {
      expect([pod.startsWith('default/web-'), state]).toEqual([true, 'current']);
      expect(share).toBeCloseTo(1 / 3, 3);
    }
    const proxy = [...world.kernel.state.processes.values()].find(
      ({ host, program }) => host === 'node-1' && program === 'kube-proxy',
    )!;
    fault({ kind: 'pause', process: proxy.id });
    await type('kubectl delete pod -l app=web --wait=false');
    world.advance(40 * SECOND);
    const states = web().endpoints.map(({ state }) => state);
    expect(states.filter((state) => state === 'stale')).toHaveLength(3);
    expect(states.filter((state) => state === 'missing')).toHaveLength(3);
    fault({ kind: 'pause', process: proxy.id }, true);
    world.advance(5 * SECOND);
    expect(web().endpoints.map(({ state }) => state)).toEqual(['current', 'current', 'current']);
  });

  test('include rules that are not from Kubernetes', () => {
    const args = ['-I', 'INPUT', '-p', 'tcp', '--dport', '10250', '-j', 'DROP'];
    world.inject({ type: 'run', host: 'node-1', program: 'iptables', args, stdin: '' });
    expect(look('node/node-1', 'iptables').others).toEqual(['filter: -A INPUT -p tcp -m tcp --dport 10250 -j DROP']);
  });
});

describe('the configuration', () => {
  const manifest = '/etc/kubernetes/manifests/kube-scheduler.yaml';

  test('shows expired certificates, and flags that differ from the manifest', () => {
    const path = '/etc/kubernetes/pki/apiserver.crt';
    const certificate = () =>
      look('cp-1/kube-apiserver', 'config').files.find((file) => file.path === path)!.certificates[0]!;
    expect(certificate().expiresInUs).toBeGreaterThan(0);
    const expired: Fault = { kind: 'expire-certificate', host: 'cp-1', path };
    fault(expired);
    expect(certificate().expiresInUs).toBeLessThan(0);
    fault(expired, true);

    const changed = () => look('cp-1/kube-scheduler', 'config').flags.filter(({ written }) => written !== undefined);
    expect(changed()).toEqual([]);
    fault({ kind: 'pause', process: 'cp-1/kubelet' });
    const edit: Fault = {
      kind: 'edit-file',
      host: 'cp-1',
      path: manifest,
      find: '--leader-elect=true',
      replace: '--leader-elect=false',
    };
    fault(edit);
    expect(changed()).toEqual([{ name: '--leader-elect', value: 'true', written: 'false' }]);
    fault(edit, true);
    fault({ kind: 'pause', process: 'cp-1/kubelet' }, true);
  });

  test('and the log are available even if the component is down', () => {
    fault({ kind: 'edit-file', host: 'cp-1', path: manifest, find: '--leader-elect=', replace: '--leader-elekt=' });
    world.advance(40 * SECOND);
    expect(inspect(world, 'cp-1/kube-scheduler')).toMatchObject({
      state: 'down',
      tabs: ['closeUp', 'machine', 'log', 'config'],
    });
    expect(look('cp-1/kube-scheduler', 'config').flags.map(({ name }) => name)).toContain('--leader-elekt');
    const { lines } = look('cp-1/kube-scheduler', 'log');
    expect(lines.some(({ text }) => text.includes('unknown flag: --leader-elekt'))).toBe(true);
  });

  test('name what replaced a retired flag', () => {
    const flag = '--policy-config-file=/etc/policy.json';
    fault({ kind: 'edit-file', host: 'cp-1', path: manifest, find: '--leader-elekt=true', replace: flag });
    world.advance(60 * SECOND);
    const retired = { name: '--policy-config-file' };
    expect(look('cp-1/kube-scheduler', 'log').retired).toMatchObject([retired]);
    expect(look('cp-1/kube-scheduler', 'config').flags).toContainEqual(
      expect.objectContaining({ name: '--policy-config-file', retired: expect.objectContaining(retired) }),
    );
  });
});
