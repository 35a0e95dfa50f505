import { describe, expect, it } from 'vitest';
import { BRIDGE_CONFIG, NETWORK } from '../../../../src/sim/k8s/client/netlink.ts';
import { at } from '../../../../src/sim/lib/fields.ts';
import { newHostNetwork } from '../../../../src/sim/linux/network/host.ts';
import { failure } from './fake-api.ts';
import { imageNamed } from './fake-runtime.ts';
import { GI, gaps, LoneKubelet, MI, NODE_IP, objectOf, podOf } from './lone-kubelet.ts';

const STATUS = 'PATCH nodes/node/status';
const ready = (node: LoneKubelet) => node.node.status?.conditions?.find(({ type }) => type === 'Ready');
const addresses = (node: LoneKubelet) => node.node.status?.addresses?.map(({ address }) => address);

const IPV6 = 'fd00::2';

function addNetwork(node: LoneKubelet): void {
  node.act((io) => io.linux(NETWORK, () => newHostNetwork('node', NODE_IP))).ipv6Interfaces.set('eth0', IPV6);
}

describe('the registration of a node', () => {
  it('is repeated with a delay that doubles up to 7 seconds, and ends with a success', () => {
    const node = new LoneKubelet({
      config: { nodeStatusUpdateFrequency: '1m' },
      prepare: ({ api }) => api.answers.set('POST nodes', () => failure(403)),
    });
    expect(gaps(node.run(7).requests('POST nodes'))).toEqual([0.1, 0.2, 0.4, 0.8, 1.6, 3.2]);
    expect([node.logged('Attempting to register').length, node.requests('GET leases/node')]).toEqual([1, []]);
    node.api.answers.clear();
    expect([node.run(30).requests('POST nodes').length, node.logged('previously registered')]).toEqual([8, []]);
  });

  it('waits for the first status of the runtime', () => {
    const node = new LoneKubelet({ prepare: ({ runtime }) => runtime.errors.set('Status', 'down') });
    expect(node.run(12).has('nodes/node')).toBe(false);
    node.runtime.errors.clear();
    expect(ready(node.run(6))?.status).toBe('True');
  });

  it('takes over an existing Node, with its transition times', () => {
    const node = new LoneKubelet().run(5);
    const since = ready(node)?.lastTransitionTime;
    expect(ready(node.restart())?.lastTransitionTime).toBe(since);
    expect(node.logged('previously registered')).toHaveLength(1);
  });

  it('is left to somebody else with registerNode false', () => {
    const node = new LoneKubelet({ config: { registerNode: false } }).run(12);
    expect(node.has('nodes/node')).toBe(false);
    node.put(objectOf('Node', 'node', {}, { namespace: undefined })).run(21);
    expect([ready(node)?.status, node.has('leases/node'), node.requests('POST nodes')]).toEqual(['True', true, []]);
  });

  it('is not repeated after the Node was deleted', () => {
    const node = new LoneKubelet().remove('nodes/node').run(310);
    expect([node.has('nodes/node'), node.requests('POST nodes').length]).toEqual([false, 1]);
  });

  it('has the labels and taints of the configuration, and in a cloud waits for its initialization', () => {
    const taint = { key: 'k', effect: 'NoSchedule' };
    const config = { registerWithTaints: [taint], providerID: 'cloud://1' };
    const { metadata, spec } = new LoneKubelet({ config, flags: ['--node-labels=a=b', '--cloud-provider=external'] })
      .node;
    expect(metadata).toMatchObject({
      labels: { a: 'b' },
      annotations: { 'alpha.kubernetes.io/provided-node-ip': NODE_IP },
    });
    expect(spec).toMatchObject({
      providerID: 'cloud://1',
      taints: [taint, { key: 'node.cloudprovider.kubernetes.io/uninitialized' }],
    });
    expect(new LoneKubelet().node.spec).toEqual({});
  });
});

describe("a node's status", () => {
  it('offers what is left after the reservations and the eviction thresholds', () => {
    const evictionHard = { 'memory.available': '25%', 'nodefs.available': '1Gi' };
    const config = {
      systemReserved: { cpu: '300m', memory: '1Gi' },
      kubeReserved: { cpu: '200m' },
      evictionHard,
      podsPerCore: 3,
    };
    expect(new LoneKubelet({ config }).node.status).toMatchObject({
      capacity: { cpu: '2', memory: '4194304Ki', pods: '6' },
      allocatable: { cpu: '1500m', memory: '2097152Ki', 'ephemeral-storage': String(9 * GI), pods: '6' },
    });
  });

  it.each([
    [1, [2 * MI]],
    [-1, [2 * MI, MI]],
  ])('lists the largest images, with a maximum of %i', (nodeStatusMaxImages, sizes) => {
    const images = [1, 2].map((size) => imageNamed(`i${size}`, { sizeBytes: size * MI }));
    const node = new LoneKubelet({
      config: { nodeStatusMaxImages },
      prepare: ({ runtime }) => (runtime.images = images),
    });
    expect(node.run(10).node.status?.images?.map(({ sizeBytes }) => sizeBytes)).toEqual(sizes);
  });

  it('is sent again only after the report period while nothing changes', () => {
    const node = new LoneKubelet({ config: { nodeStatusReportFrequency: '55s' } }).run(10);
    node.api.requests.length = 0;
    expect(gaps(node.run(125).requests(STATUS))).toEqual([60]);
  });

  it('holds a change back for a long update period', () => {
    const node = new LoneKubelet({ config: { nodeStatusUpdateFrequency: '45s' } });
    node.runtime.isNetworkReady = false;
    expect([42, 10].map((seconds) => ready(node.run(seconds))?.status)).toEqual(['True', 'False']);
    expect(ready(node)?.message).toBe(
      'container runtime network not ready: NetworkReady=false reason:NoPlugin message:no CNI',
    );
    node.runtime.isNetworkReady = true;
    expect(ready(node.run(10))?.status).toBe('True');
  });

  it.each([
    [{ status: { conditions: [{ type: 'Ready', status: 'Unknown' }] } }],
    [{ status: { allocatable: { cpu: '9' } } }],
    [{ status: { capacity: { memory: null } } }],
    [{ metadata: { labels: { 'kubernetes.io/os': 'windows' } } }],
  ])('is restored in the next round after the change %j', (patch) => {
    const node = new LoneKubelet().run(11).patch('nodes/node', patch).run(10);
    const status = { allocatable: { cpu: '2' }, capacity: { memory: '4194304Ki' } };
    expect(node.node).toMatchObject({ metadata: { labels: { 'kubernetes.io/os': 'linux' } }, status });
    expect(ready(node)?.status).toBe('True');
    expect(node.events('NodeReady')).toHaveLength(at(patch, 'status', 'conditions') ? 2 : 1);
  });

  it('makes an extended resource allocatable as long as it is in the capacity', () => {
    const node = new LoneKubelet();
    const allocatable = ['4', null].map(
      (amount) =>
        node.patch('nodes/node', { status: { capacity: { 'a.io/b': amount } } }).run(10).node.status?.allocatable?.[
          'a.io/b'
        ],
    );
    expect(allocatable).toEqual(['4', undefined]);
  });

  it.each([
    [500, 5],
    [404, 1],
  ])('after the error %i is tried %i times in a round', (code, tries) => {
    const node = new LoneKubelet();
    node.api.answers.set(STATUS, () => failure(code));
    node.runtime.isNetworkReady = false;
    node.api.requests.length = 0;
    expect([10, 10].map((seconds) => node.run(seconds).requests(STATUS).length)).toEqual([tries, 2 * tries]);
  });

  it('is NotReady after 30 seconds without the runtime, and names the PLEG after 3 minutes', () => {
    const node = new LoneKubelet();
    node.runtime.errors.set('Status', 'down');
    expect([28, 8, 140, 10].map((seconds) => ready(node.run(seconds))?.message)).toEqual([
      'kubelet is posting ready status',
      'container runtime is down',
      'container runtime is down',
      expect.stringMatching(/^\[container runtime is down, PLEG is not healthy: pleg was last seen active 3m\ds ago/),
    ]);
    expect(
      [node.events('NodeNotReady'), node.logged('Node became not ready'), node.logged('sanity check failed')].map(
        ({ length }) => length,
      ),
    ).toEqual([1, 1, 1]);
  });

  it('has an event for each cordon and uncordon, but none for a start without a network', () => {
    const node = new LoneKubelet({ prepare: ({ runtime }) => (runtime.isNetworkReady = false) }).run(10);
    for (const unschedulable of [true, true, false]) node.patch('nodes/node', { spec: { unschedulable } }).run(10);
    expect(
      ['NodeNotSchedulable', 'NodeSchedulable', 'NodeNotReady'].map((reason) => node.events(reason).length),
    ).toEqual([1, 1, 0]);
  });

  it.each([
    ['0.0.0.0', []],
    ['127.0.0.1', ["nodeIP: nodeIP can't be loopback address"]],
    ['10.9.9.9', ["not found in the host's network interfaces"]],
    [`${NODE_IP},::1`, ["secondaryNodeIP: nodeIP can't be loopback address"]],
  ])("has the machine's own address with --node-ip=%s", (ip, errors) => {
    const node = new LoneKubelet({ flags: [`--node-ip=${ip}`], prepare: addNetwork });
    expect(addresses(node)).toEqual([NODE_IP, 'node']);
    expect(node.logged('failed to validate')).toEqual(errors.map((error) => expect.stringContaining(error)));
  });

  it('has an address of each family on a dual-stack node, also after an update', () => {
    const node = new LoneKubelet({ flags: [`--node-ip=${NODE_IP},${IPV6}`], prepare: addNetwork }).run(10);
    expect([addresses(node), node.requests(STATUS).length > 0]).toEqual([[NODE_IP, IPV6, 'node'], true]);
    expect(node.start().status().hostIPs).toEqual([{ ip: NODE_IP }, { ip: IPV6 }]);
  });

  it.each([
    ['external', '10.7.7.7', '10.5.0.0/24'],
    ['', NODE_IP, 'own'],
  ])('with the cloud provider "%s" has the address %s and the pod range %s', (provider, address, subnet) => {
    const node = new LoneKubelet({
      flags: [`--cloud-provider=${provider}`],
      files: { [BRIDGE_CONFIG]: '"subnet": "own"' },
      prepare: addNetwork,
    });
    node
      .patch('nodes/node', {
        spec: { podCIDR: '10.5.0.0/24' },
        status: { addresses: [{ type: 'InternalIP', address: '10.7.7.7' }] },
      })
      .run(1);
    node.runtime.isNetworkReady = false;
    node.run(10);
    expect(addresses(node)).toContain(address);
    expect(node.read(BRIDGE_CONFIG)).toBe(`"subnet": "${subnet}"`);
    node.write(BRIDGE_CONFIG, '"subnet": "edited"');
    expect(
      node
        .patch('nodes/node', { spec: { taints: null } })
        .restart()
        .read(BRIDGE_CONFIG),
    ).toBe('"subnet": "edited"');
  });
});

describe("a node's Lease", () => {
  it.each([8, 40, 80])('of %i seconds is renewed after a quarter of that', (seconds) => {
    const node = new LoneKubelet({ config: { nodeLeaseDurationSeconds: seconds } }).run(10 + seconds / 2);
    expect(gaps(node.requests('PUT leases/node'))).toEqual([seconds / 4, seconds / 4]);
    const spec = { holderIdentity: 'node', leaseDurationSeconds: seconds };
    expect(node.api.objects.get('leases/node')).toMatchObject({
      spec,
      metadata: { ownerReferences: [{ kind: 'Node' }] },
    });
  });

  it('is created again after its deletion, and read again with a growing delay after other errors', () => {
    const node = new LoneKubelet().remove('leases/node').run(10);
    expect(node.has('leases/node')).toBe(true);
    for (const method of ['PUT', 'GET']) node.api.answers.set(`${method} leases/node`, () => failure(500));
    const intervals = node
      .run(13)
      .logged('Failed to ensure lease')
      .map((line) => /interval="(.*)"/.exec(line)?.[1]);
    expect(intervals.slice(1, 5)).toEqual(['200ms', '400ms', '800ms', '1.6s']);
    expect(node.requests('POST leases')).toHaveLength(2);
  });
});

it('logs its configuration, without the headers for static pods', () => {
  const config = { maxPods: 7, staticPodURLHeader: { Authorization: ['secret'] } };
  const [entry] = new LoneKubelet({ config }).logged('Effective KubeletConfiguration');
  expect(entry).toContain('\n\tmaxPods: 7\n');
  expect(entry).toMatch(/Authorization:\s+- "?<masked>/);
});

it.each([
  [0, true],
  [1, false],
])('with eventRecordQPS %s, sends all events at once: %s', (eventRecordQPS, isUnlimited) => {
  const node = new LoneKubelet({ config: { eventRecordQPS, eventBurst: 1 } });
  for (const name of 'abcdefgh') node.put(podOf(name));
  expect(node.run(3).events('Started').length === 8).toBe(isUnlimited);
  expect(node.run(60).events('Started')).toHaveLength(8);
});

it('says why a pod is not ready to start containers', () => {
  const waiting = new LoneKubelet().start(
    { volumeMounts: [{ name: 'a', mountPath: '/a' }] },
    { volumes: [{ name: 'a', configMap: { name: 'missing' } }] },
  );
  const finished = new LoneKubelet().start({}, { restartPolicy: 'Never' }).exit('web', 0).run(3);
  expect([waiting, finished].map((node) => node.condition('PodReadyToStartContainers'))).toMatchObject([
    { status: 'False', reason: 'PodSandboxNotReady', message: 'no pod sandbox exists' },
    { status: 'False', reason: 'PodSandboxNotReady', message: 'pod sandbox is not ready' },
  ]);
});

it.each(['net.ipv4.tcp_slow_start_after_idle', 'net.ipv4.tcp_notsent_lowat'])('%s is a safe sysctl', (name) => {
  const node = new LoneKubelet().start({}, { securityContext: { sysctls: [{ name, value: '0' }] } });
  expect(node.summary()).toBe('Running web=running');
});
