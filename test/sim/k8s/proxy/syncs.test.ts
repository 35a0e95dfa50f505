/** When kube-proxy writes which rules, in both modes, and what it reports about that. */
import { describe, expect, it } from 'vitest';
import { netfilterOf } from '../../../../src/sim/k8s/proxy/memory.ts';
import { connections } from '../../../../src/sim/linux/netfilter/conntrack.ts';
import { networkOf } from '../../../../src/sim/linux/network/connection-routing.ts';
import { enableIpv6 } from '../../../../src/sim/linux/network/host.ts';
import { NODE_IP, oneProxy } from './one-proxy.ts';
import { node, type ProxyWorld, service, slice } from './proxy-world.ts';

const LOCAL = '10.244.1.2';
const REMOTE = '10.244.2.2';
const WEB = service('web', '10.96.0.50');
const OBJECTS = [WEB, slice('web', [LOCAL])];
const NODE = node('node-1', NODE_IP);
const NFT = '--proxy-mode=nftables';
const ALL = 'writes all of its rules';

/** A process of the same name makes the start of a command fail. */
const block = (world: ProxyWorld, command: string) =>
  world.kernel.processes.spawn('node-1', { name: `kube-proxy/${command}`, program: 'caller', args: [], log: 'caller' });

describe.each(['iptables', 'nftables'])('in %s mode, kube-proxy', (mode) => {
  const FLAG = `--proxy-mode=${mode}`;
  it('writes everything at first, every hour and when its zone changes, and otherwise only what changes', () => {
    const { world, put, notes } = oneProxy(`${FLAG} --iptables-sync-period=20m`, OBJECTS);
    const [first, ...others] = ['a', 'b', 'c', 'd', 'e'].map((name, i) => service(name, `10.96.1.${i}`));
    for (const count of [3, 4]) {
      world.put(first!);
      world.advance(0.5);
      put(...others.slice(0, count));
      world.advance(2);
    }
    put(
      node('node-1', NODE_IP, { rack: '1' }),
      slice('web', ['fd00::1'], { addressType: 'IPv6', metadata: { name: 'other' } }),
    );
    put(node('node-1', NODE_IP, { 'topology.kubernetes.io/zone': 'east' }));
    world.advance(3_600);
    const partial = ['a', 'b, default/c, default/d', 'a', 'b, default/c, default/d and 1 more'].map(
      (names) => `writes the rules of default/${names}`,
    );
    expect(notes()).toEqual([ALL, ...partial, ALL, ALL]);
  });

  it('counts failed syncs, and turns unhealthy when a change has waited for two sync periods', () => {
    const { world, get } = oneProxy(`${FLAG} --iptables-sync-period=20s`, OBJECTS);
    expect(get(10_249, '/metrics')).not.toMatch(/failures_total\{/);
    block(world, mode === 'nftables' ? 'nft' : 'iptables-restore');
    world.put(slice('web', [REMOTE]));
    world.advance(28);
    world.put(slice('web', [LOCAL]));
    // Each request takes 11 s, so these come 28, 39 and 50 s after the first change.
    expect([1, 2, 3].map(() => get(10_256, '/healthz').slice(0, 3))).toEqual(['200', '200', '503']);
    const metrics = get(10_249, '/metrics');
    expect(metrics.match(/\w{8}_\w+(?=_failures_total\{)/g)).toEqual([
      expect.stringMatching(mode === 'nftables' ? /nftables_sync$/ : /iptables_restore$/),
    ]);
    expect(metrics.includes('accepted_packets_total 0')).toBe(mode === 'iptables');
    expect(get(10_249, '/proxyMode')).toBe(`200 ${mode}`);
  });
});

describe('in nftables mode, kube-proxy', () => {
  const serviceChains = (text: string) => text.match(/(?<=chain service-\w+-default\/)\w+/g)?.sort() ?? [];
  const DB = [service('db', '10.96.0.51'), slice('db', [REMOTE])] as const;

  it('removes the rules of iptables mode, and the other way round', () => {
    const { run, restart, world } = oneProxy('', OBJECTS);
    const modes = () => [
      run('iptables-save').includes(LOCAL),
      run('nft', 'list', 'tables').includes('kube-proxy'),
      netfilterOf(world.memory('node-1')) !== undefined,
    ];
    restart(NFT);
    expect(modes()).toEqual([false, true, false]);
    restart('');
    expect(modes()).toEqual([true, false, true]);
  });

  it('sets sysctls only at its start', () => {
    const { network, put } = oneProxy(NFT, OBJECTS);
    network.sysctls.set('net.netfilter.nf_conntrack_max', 5);
    put(...DB);
    expect(network.sysctls.get('net.netfilter.nf_conntrack_max')).toBe(5);
  });

  it('deletes the emptied chain of a Service with a later sync, more than a second afterwards', () => {
    const { world, run, put, log } = oneProxy(`${NFT} --iptables-min-sync-period=0s`, [...OBJECTS, ...DB]);
    world.remove(DB[0]);
    world.advance(0.5);
    put(slice('web', [REMOTE]));
    expect(serviceChains(run('nft', 'list', 'chains'))).toEqual(['db', 'web']);
    put(slice('web', [LOCAL]));
    expect(serviceChains(run('nft', 'list', 'chains'))).toEqual(['web']);
    expect(log().match(/numChains=\d|sync failed/g)).toEqual(['numChains=1']);
  });

  it('deletes the chains of Services that went while it was down', () => {
    const { world, run, put, restart, log } = oneProxy(NFT, [...OBJECTS, ...DB]);
    world.remove(DB[0]);
    restart(NFT);
    expect(run('nft', 'list', 'ruleset').match(/10\.244\.\d\.2(?=:8080)/g)).toEqual([LOCAL]);
    put(slice('web', [REMOTE]));
    expect(serviceChains(run('nft', 'list', 'chains'))).toEqual(['web']);
    expect(log()).not.toContain('sync failed');
  });

  it('notices a flush only when a change fails, and then writes everything', () => {
    const { world, run, put, log } = oneProxy(NFT, OBJECTS);
    run('nft', 'flush', 'ruleset');
    world.advance(100);
    put(...DB);
    expect(serviceChains(run('nft', 'list', 'chains'))).toEqual([]);
    expect(log()).toMatch(/"nftables sync failed"[\s\S]*retryingTime="30s"/);
    world.advance(30);
    expect(serviceChains(run('nft', 'list', 'chains'))).toEqual(['db', 'web']);
  });

  it('never opens node ports on localhost', () => {
    const { run } = oneProxy(`${NFT} --nodeport-addresses=127.0.0.0/8,192.168.56.0/24`);
    expect(run('nft', 'list', 'set', 'ip', 'kube-proxy', 'nodeport-ips').match(/\d+(\.\d+){3}/g)).toEqual([NODE_IP]);
  });
});

it.each([
  ['iptables', [ALL]],
  ['nftables', [ALL, ALL]],
])('with more than 1000 endpoints, only nftables mode has the hourly full sync: %s', (mode, expected) => {
  const endpoints = Array.from({ length: 1_001 }, (_, i) => ({
    addresses: [`10.244.${i >> 8}.${i & 255}`],
    conditions: { ready: false },
  }));
  const { world, notes } = oneProxy(`--proxy-mode=${mode} --iptables-sync-period=2h`, [
    WEB,
    slice('web', [], { endpoints }),
  ]);
  world.advance(3_600);
  expect(notes()).toEqual(expected);
});

it('writes a change that arrives during a sync with the next one', () => {
  const { world, put } = oneProxy('', OBJECTS);
  world.put(slice('web', [REMOTE]));
  for (let i = 0; i < 100 && world.kernel.state.processes.get('node-1/kube-proxy')?.state !== 'syncingRules'; i++)
    world.advance(0.001);
  put(slice('web', ['10.244.2.3']));
  expect(world.save('node-1').match(/--to-destination .*/g)).toEqual(['--to-destination 10.244.2.3:8080']);
});

describe('the conntrack entries of a UDP Service', () => {
  const ports = (nodePort: number) => [
    { name: 'tcp', port: 53, protocol: 'TCP' },
    { name: 'udp', port: 53, protocol: 'UDP', nodePort },
  ];
  const DNS = service('dns', '10.96.0.10', { type: 'NodePort', ports: ports(30_053) });
  const serving = (states: Readonly<Record<string, object>>) =>
    slice('dns', [], {
      ports: ports(0),
      endpoints: Object.entries(states).map(([ip, conditions]) => ({ addresses: [ip], conditions })),
    });
  const { ports: _, ...portless } = WEB.spec;

  it.each([
    ['stay while their endpoint serves', { [LOCAL]: { ready: false, terminating: true }, [REMOTE]: {} }, 2],
    ['go when it stops serving', { [LOCAL]: { ready: false, serving: false }, [REMOTE]: {} }, 0],
    ['go when it is replaced', { [REMOTE]: {} }, 0],
    ['stay only for the node port when no endpoint is left', { [LOCAL]: { ready: false, serving: false } }, 1],
  ])('%s', (_title, states, count) => {
    const { world, network, put } = oneProxy('', [{ ...WEB, spec: portless }, DNS, serving({ [LOCAL]: {} })], (each) =>
      each.web('node-1', LOCAL),
    );
    const entries = () => connections(network.conntrack).filter(({ protocol, dnat }) => protocol === 'udp' && dnat);
    world.call('node-1/caller', '10.96.0.10:53', {}, true);
    world.call('laptop/caller', `${NODE_IP}:30053`, {}, true);
    expect(entries()).toHaveLength(2);
    put(serving(states));
    expect(entries()).toHaveLength(count);
  });

  it('stay although its TCP port of the same number has other endpoints', () => {
    const udp = [{ name: 'dns', port: 53, protocol: 'UDP' }];
    const tcp = [{ name: 'dns-tcp', port: 53, protocol: 'TCP' }];
    const dns = service('dns', '10.96.0.10', { ports: [...udp, ...tcp] });
    const objects = [dns, slice('dns', [LOCAL], { ports: udp })];
    const { world, network, put } = oneProxy('', objects, (each) => each.web('node-1', LOCAL));
    world.call('node-1/caller', '10.96.0.10:53', {}, true);
    const other = slice('dns', [REMOTE], { ports: tcp });
    put({ ...other, metadata: { ...other.metadata, name: 'dns-tcp' } });
    put(slice('dns', [LOCAL, '10.244.2.9'], { ports: udp }));
    expect(connections(network.conntrack).filter(({ protocol, dnat }) => protocol === 'udp' && dnat)).toHaveLength(1);
  });
});

describe('the health of kube-proxy', () => {
  const tainted = (...keys: string[]) => ({
    ...NODE,
    spec: { taints: keys.map((key) => ({ key, effect: 'NoSchedule' })) },
  });
  it.each([
    ['another taint', tainted('hot'), 200],
    ["the autoscaler's taint among others", tainted('hot', 'ToBeDeletedByClusterAutoscaler'), 503],
    [
      'a deletionTimestamp',
      { ...NODE, metadata: { ...NODE.metadata, deletionTimestamp: '2026-01-01T09:00:00Z' } },
      503,
    ],
  ])('on a node with %s', (_title, object, status) => {
    const { get } = oneProxy('', [object]);
    const [healthz, livez] = ['/healthz?verbose', '/livez'].map((path) =>
      JSON.parse(get(10_256, path).replace(/^(\d+) \{/, '{"code":$1,')),
    );
    expect(healthz).toMatchObject({
      code: status,
      nodeEligible: status === 200,
      healthy: true,
      status: { IPv4: { healthy: true } },
    });
    expect(healthz.lastUpdated).toBe(status === 200 ? healthz.currentTime : healthz.status.IPv4.lastUpdated);
    expect([livez.code, livez.nodeEligible]).toEqual([200, undefined]);
  });

  it('has no eligible node and no status while it waits for its Node', () => {
    expect(oneProxy('', [], (world) => world.remove(NODE)).get(10_256, '/healthz')).toMatch(
      /^503 .*"nodeEligible":false,"healthy":true\}$/,
    );
  });

  it('is not served with an empty address', () => {
    const { get, log } = oneProxy('--healthz-bind-address=');
    expect([get(10_256, '/healthz'), get(10_249, '/healthz'), get(10_249, '/proxyMode')]).toEqual([
      expect.stringContaining('refused'),
      '200 ok',
      '200 iptables',
    ]);
    expect(log()).not.toContain('Healthz server failed');
  });
});

describe('the health check node port', () => {
  const balanced = (healthCheckNodePort: number, name = 'web') =>
    service(name, `10.96.0.${name.length}`, {
      type: 'LoadBalancer',
      externalTrafficPolicy: 'Local',
      healthCheckNodePort,
    });

  it('counts ready local endpoints, and fails while kube-proxy is unhealthy', () => {
    const endpoints = [LOCAL, '10.244.1.3', '10.244.1.4'].map((ip, i) => ({
      addresses: [ip],
      nodeName: 'node-1',
      conditions: { ready: i < 2 },
    }));
    const { world, get, put, log } = oneProxy('--iptables-sync-period=1s', [
      balanced(31_000),
      slice('web', [], { endpoints }),
    ]);
    put(service('db', '10.96.0.51', { type: 'LoadBalancer' }));
    expect(get(31_000)).toMatch(/^200 [\s\S]*"localEndpoints": 2/);
    expect([[...world.memory('node-1').healthPorts.keys()], log().includes('Failed to start')]).toEqual([
      [31_000],
      false,
    ]);
    block(world, 'iptables-restore');
    put(WEB);
    world.advance(1);
    expect(get(31_000)).toMatch(/^503 [\s\S]*"serviceProxyHealthy": false/);
  });

  it('counts the endpoints of a Service that has only IPv6', () => {
    const { spec, ...rest } = balanced(31_000);
    const ip = 'fd00:10:96::7';
    const { get } = oneProxy(
      '',
      [
        { ...rest, spec: { ...spec, clusterIP: ip, clusterIPs: [ip], ipFamilies: ['IPv6'] } },
        slice('web', [], { addressType: 'IPv6', endpoints: [{ addresses: ['fd00:10:244:1::2'], nodeName: 'node-1' }] }),
      ],
      (world) => enableIpv6(networkOf(world.kernel.state, 'node-1'), 'fd00::21', '', true),
    );
    expect(get(31_000)).toMatch(/^200 [\s\S]*"localEndpoints": 1/);
  });

  it('is open only on the addresses of node ports', () => {
    const { get } = oneProxy('--nodeport-addresses=primary', [balanced(31_000)]);
    expect([get(31_000, '/', NODE_IP).slice(0, 3), get(31_000)]).toEqual(['503', expect.stringContaining('refused')]);
  });

  it('is reported if another process has it', () => {
    const { log } = oneProxy('', [balanced(8080)], (world) =>
      world.kernel.processes.spawn('node-1', { name: 'web', program: 'web', args: [], log: 'web' }),
    );
    expect(log()).toMatch(/"Failed to start healthcheck" .* service="default\/web" port=8080/);
  });
});

it('the metrics count ports with policy Local whose endpoints are all elsewhere', () => {
  const external = {
    type: 'NodePort',
    externalTrafficPolicy: 'Local',
    ports: [{ name: 'http', port: 80, nodePort: 30_080 }],
  };
  const internal = { internalTrafficPolicy: 'Local' };
  const cases = [
    [external, [REMOTE]],
    [internal, [REMOTE]],
    [internal, [REMOTE]],
    [internal, [LOCAL]],
    [internal, []],
    [{}, [REMOTE]],
  ] as const;
  const { get } = oneProxy(
    '',
    cases.flatMap(([spec, ips], i) => [service(`web-${i}`, `10.96.1.${i}`, spec), slice(`web-${i}`, ips)]),
  );
  get(10_256, '/livez');
  get(10_256, '/livez');
  expect(get(10_249, '/metrics').match(/(traffic_policy|\w{5,7}_total\{code)=.*/g)).toEqual(
    ['livez_total{code="200"} 2', 'traffic_policy="external"} 1', 'traffic_policy="internal"} 2'].map((line) =>
      expect.stringContaining(line),
    ),
  );
});
