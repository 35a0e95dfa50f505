/** What kube-proxy makes of its configuration and of its Node when it starts. */
import { describe, expect, it } from 'vitest';
import { networkOf } from '../../../../src/sim/linux/network/connection-routing.ts';
import { enableIpv6 } from '../../../../src/sim/linux/network/host.ts';
import { NODE_IP, oneProxy } from './one-proxy.ts';
import { node, type ProxyWorld, service, slice } from './proxy-world.ts';

const NODE = node('node-1', NODE_IP);
const WEB = [service('web', '10.96.0.50'), slice('web', ['10.244.1.2'])];
const internal = (address: string) => ({ type: 'InternalIP', address });

// biome-ignore format: one line for each case
it.each([
  ['', '8', [262_144, 86_400, 0, 1]],
  ['', '2', [262_144, 86_400, 0, 1]],
  ['--conntrack-min=0 --conntrack-max-per-core=200000 --conntrack-tcp-timeout-established=1h', '1500m', [400_000, 3_600, 0, 1]],
  ['--conntrack-max-per-core=0 --conntrack-tcp-timeout-established=0s', '2', [262_144, 432_000, 0, 1]],
  ['--conntrack-tcp-be-liberal --iptables-localhost-nodeports=false', '16', [524_288, 86_400, 1, 0]],
  ['--proxy-mode=nftables', '9', [294_912, 86_400, 0, 0]],
])('sets the sysctls for the flags %j on a node with %s CPUs', (flags, cpu, expected) => {
  const { network } = oneProxy(flags, [{ ...NODE, status: { addresses: [internal(NODE_IP)], capacity: { cpu } } }]);
  const conntrack = ['max', 'tcp_timeout_established', 'tcp_be_liberal'].map((name) => `net.netfilter.nf_conntrack_${name}`);
  expect([...conntrack, 'net.ipv4.conf.all.route_localnet'].map((name) => network.sysctls.get(name))).toEqual(expected);
});

it('raises a conntrack table that is too small to conntrack-min', () => {
  const { network, restart } = oneProxy('');
  network.sysctls.set('net.netfilter.nf_conntrack_max', 60);
  restart('');
  expect(network.sysctls.get('net.netfilter.nf_conntrack_max')).toBe(131_072);
});

it.each([
  ['', true],
  ['--proxy-mode=iptables', false],
])('with the flags %j, warns that no mode is set: %s', (flags, warns) => {
  expect(oneProxy(flags).log().includes('No kube-proxy mode specified')).toBe(warns);
});

it.each([
  ['NodeCIDR', false],
  ['ClusterCIDR', true],
])('with --detect-local-mode=%s, kube-proxy outlives a change of its pod range: %s', (mode, outlives) => {
  const withRange = (range: string) => ({ ...NODE, spec: { podCIDR: range, podCIDRs: [range] } });
  const { world, put, log } = oneProxy(`--detect-local-mode=${mode}`, [withRange('10.244.1.0/24')]);
  put(withRange('10.244.9.0/24'));
  expect([world.running('node-1/kube-proxy'), log().includes('PodCIDRs changed')]).toEqual([outlives, !outlives]);
});

it.each<[string, (world: ProxyWorld) => void, string | undefined]>([
  ['is deleted', (world) => world.remove(NODE), '"Node is being deleted" node="node-1"'],
  [
    'gets another address',
    (world) => world.put({ ...NODE, status: { addresses: [internal('192.168.56.99')] } }),
    `"NodeIPs changed for the node" node="node-1" newNodeIPs=["192.168.56.99"] oldNodeIPs=["${NODE_IP}"]`,
  ],
  [
    'gets a second address',
    (world) => world.put({ ...NODE, status: { addresses: [internal(NODE_IP), internal('192.168.56.99')] } }),
    undefined,
  ],
])('kube-proxy exits, or not, when its Node %s', (_, change, lastWords) => {
  const { world, log } = oneProxy('');
  change(world);
  world.advance(1);
  expect([world.running('node-1/kube-proxy'), /"Node(IPs| is).*/.exec(log())?.[0]]).toEqual([
    lastWords === undefined,
    lastWords,
  ]);
});

describe('at its start, kube-proxy logs', () => {
  const FACTS =
    /NodeIPs=.*|nodePortAddresses is unset|\w+-stack mode|Using \w+ Proxier|no cluster CIDR|lenient decoding|Timed out [\w ]+/g;
  const IPS = `NodeIPs=["${NODE_IP}"]`;
  const COMPLETE = '--nodeport-addresses=primary --cluster-cidr=10.244.0.0/16';
  it.each([
    ['', [IPS, 'nodePortAddresses is unset', 'single-stack mode', 'Using iptables Proxier', 'no cluster CIDR']],
    [`${COMPLETE} --proxy-mode=nftables`, [IPS, 'single-stack mode', 'Using nftables Proxier']],
  ])('its mode, and what the flags %j leave open', (flags, expected) => {
    expect(oneProxy(flags).log().match(FACTS)).toEqual(expected);
  });

  it.each([
    ['to exist', (world: ProxyWorld) => world.remove(NODE)],
    [
      'to be assigned IPs',
      (world: ProxyWorld) => world.put({ ...NODE, status: { addresses: [{ type: 'Hostname', address: 'node-1' }] } }),
    ],
  ])('that it gave up after 30 s of waiting for its node %s', (what, prepare) => {
    const { world, log } = oneProxy(COMPLETE, [], prepare);
    world.advance(26);
    expect(log().match(FACTS)).toBeNull();
    world.advance(2);
    expect(log().match(FACTS)?.slice(0, 2)).toEqual([`Timed out waiting for node ${what}`, 'NodeIPs=["127.0.0.1"]']);
  });

  it('an unknown field of its file, and goes on', () => {
    const text =
      'apiVersion: kubeproxy.config.k8s.io/v1alpha1\nkind: KubeProxyConfiguration\nspeed: 2\nclientConnection: {kubeconfig: /var/lib/kube-proxy/kubeconfig.conf}';
    const { log } = oneProxy('--config=/c', [], (world) => world.kernel.files.writeHost('node-1', '/c', text));
    expect(log().match(FACTS)?.slice(0, 2)).toEqual(['lenient decoding', IPS]);
  });

  it('that its health port is taken, and goes on', () => {
    const spawnWeb = (world: ProxyWorld) =>
      world.kernel.processes.spawn('node-1', { name: 'web', program: 'web', args: [], log: 'web' });
    const { log, world } = oneProxy('--healthz-bind-address=0.0.0.0:8080', WEB, spawnWeb);
    expect(log().match(/listen tcp .*/g)).toEqual(['listen tcp 0.0.0.0:8080: bind: address already in use"']);
    expect(world.save('node-1')).toContain('10.244.1.2:8080');
  });
});

it('prefers --master to the server of its kubeconfig', () => {
  expect(oneProxy('--master=https://192.168.56.22:6443', WEB).world.save('node-1')).not.toContain('KUBE-SERVICES');
});

it('serves the node that --hostname-override names', () => {
  const local = service('web', '10.96.0.50', { internalTrafficPolicy: 'Local' });
  const { world } = oneProxy('--hostname-override=NODE-2', [local, slice('web', ['10.244.1.2', '10.244.2.2'])]);
  expect(world.save('node-1').match(/--to-destination .*/g)).toEqual(['--to-destination 10.244.2.2:8080']);
});

describe('on a node with both address families', () => {
  const addresses = [{ type: 'ExternalIP', address: '198.51.100.1' }, internal('fd00::21'), internal(NODE_IP)];
  const families = { ipFamilies: ['IPv4', 'IPv6'], clusterIPs: ['10.96.0.50', 'fd00:96::50'] };
  const ipv6Slice = (ip: string) =>
    slice('web', [ip], { addressType: 'IPv6', metadata: { ...slice('web', []).metadata, name: 'web-6' } });
  const objects = [
    { ...NODE, spec: { podCIDRs: ['fd00:244:1::/64', '10.244.1.0/24'] }, status: { addresses } },
    service('web', '10.96.0.50', families),
    slice('web', ['10.244.1.2']),
    ipv6Slice('fd00:244:1::2'),
  ];
  const start = (flags: string) =>
    oneProxy(flags, objects, (world) => enableIpv6(networkOf(world.kernel.state, 'node-1'), 'fd00::21', '', true));

  it.each([
    ['--cluster-cidr=10.244.0.0/16,fd00:244::/48', '10.244.0.0/16', 'fd00:244::/48'],
    ['--cluster-cidr=10.244.0.0/16', '10.244.0.0/16', undefined],
    ['--detect-local-mode=NodeCIDR', '10.244.1.0/24', 'fd00:244:1::/64'],
  ])('recognizes pods by the range of each family, with %s', (flags, ...ranges) => {
    const { run } = start(flags);
    expect(
      [run('iptables-save'), run('ip6tables-save')].map((text) => /KUBE-SVC-\w+ ! -s (\S+)/.exec(text)?.[1]),
    ).toEqual(ranges);
  });

  it('opens primary node ports on the InternalIP of each family', () => {
    const { run, log } = start('--nodeport-addresses=primary');
    expect(log()).toMatch(/NodeIPs=\["fd00::21","192.168.56.21"\][\s\S]*dual-stack mode/);
    expect(`${run('iptables-save')}${run('ip6tables-save')}`.match(/\S+(?= .*must be the last)(?<=\/\d+)/g)).toEqual([
      `${NODE_IP}/32`,
      'fd00::21/128',
    ]);
  });

  it.each([
    ['iptables', 'ip6tables-save', []],
    ['nftables', 'nft', ['list', 'table', 'ip6', 'kube-proxy']],
  ] as const)('follows a change of only the IPv6 endpoints in %s mode', (mode, command, args) => {
    const { run, put } = start(`--proxy-mode=${mode}`);
    put(ipv6Slice('fd00:244:1::3'));
    expect([...new Set(run(command, ...args).match(/fd00:244:1::\d|10\.244\.1\.2/g))]).toEqual(['fd00:244:1::3']);
  });

  it('drops traffic to unallocated addresses of the ServiceCIDRs of each family, in nftables mode', () => {
    const { run, restart, put } = start('');
    put({
      apiVersion: 'networking.k8s.io/v1',
      kind: 'ServiceCIDR',
      metadata: { name: 'kubernetes' },
      spec: { cidrs: ['10.96.0.0/12', 'fd00:96::/108'] },
    });
    restart('--proxy-mode=nftables');
    expect(
      run('nft', 'list', 'ruleset')
        .match(/ip6? daddr .*(?= drop comment "Drop traffic to unallocated)/g)
        ?.map((rule) => rule.replace(/[{}] ?/g, '').trim()),
    ).toEqual(['ip daddr 10.96.0.0/12', 'ip6 daddr fd00:96::/108']);
  });
});

it.each([
  ['primary', [`${NODE_IP}/32`]],
  ['primary,localhost,10.0.0.0/8', [`${NODE_IP}/32`, '127.0.0.0/8', '10.0.0.0/8']],
  ['all', ['0.0.0.0/0']],
])('opens node ports for --nodeport-addresses=%s on %j', (text, ranges) => {
  const { world } = oneProxy(`--nodeport-addresses=${text}`);
  expect(world.memory('node-1').rules?.config.nodePortAddresses).toEqual(ranges);
});
