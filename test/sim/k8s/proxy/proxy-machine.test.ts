import { describe, expect, it } from 'vitest';
import { checkNetfilter } from '../../../../src/sim/cluster/invariants/netfilter.ts';
import { netfilterOf } from '../../../../src/sim/k8s/proxy/memory.ts';
import { clonePlain } from '../../../../src/sim/kernel/clone.ts';
import { iptables } from '../../../../src/sim/linux/netfilter/iptables-command.ts';
import { networkOf } from '../../../../src/sim/linux/network/connection-routing.ts';
import { node, ProxyWorld, service, slice } from './proxy-world.ts';

const WEB = service('web', '10.96.0.50', {
  type: 'NodePort',
  ports: [{ name: 'http', port: 80, protocol: 'TCP', nodePort: 30080 }],
});

function webWorld(): ProxyWorld {
  const world = new ProxyWorld();
  world.web('node-1', '10.244.1.2');
  world.web('node-2', '10.244.2.2');
  world.caller('node-1', '10.244.1.9');
  world.put(WEB, slice('web', ['10.244.1.2', '10.244.2.2']));
  world.proxy('node-1');
  world.proxy('node-2');
  world.advance(5);
  return world;
}

describe('kube-proxy', () => {
  it("tells a load balancer which nodes have a Local service's endpoints", () => {
    const world = webWorld();
    const spec = { ...WEB.spec, type: 'LoadBalancer', externalTrafficPolicy: 'Local', healthCheckNodePort: 31000 };
    const endpoints = [{ addresses: ['10.244.1.2'], conditions: { ready: true }, nodeName: 'node-1' }];
    world.put(service('web', '10.96.0.50', spec), slice('web', [], { endpoints }));
    world.advance(3);
    const check = (address: string) => world.call('laptop/caller', address);
    expect(check('192.168.56.21:31000')).toMatchObject({
      status: 200,
      body: expect.stringContaining('"localEndpoints": 1'),
    });
    expect(check('192.168.56.22:31000')).toMatchObject({ status: 503 });
    expect(check('192.168.56.21:10256')).toMatchObject({ status: 404 });
    world.remove(WEB);
    world.advance(3);
    expect(check('192.168.56.21:31000')).toMatch(/connection refused/);
  });

  it.each([
    ['BridgeInterface --pod-bridge-interface=cni0', '! -i cni0'],
    ['InterfaceNamePrefix --pod-interface-name-prefix=veth', '! -i veth+'],
  ])('recognizes the traffic of pods by %s', (flags, match) => {
    const world = new ProxyWorld();
    world.put(WEB, slice('web', ['10.244.1.2']));
    world.proxy('node-1', `--kubeconfig=/var/lib/kube-proxy/kubeconfig.conf --detect-local-mode=${flags}`.split(' '));
    world.advance(5);
    expect(world.save('node-1')).toContain(match);
  });

  it('makes services reachable from pods, nodes and outside the cluster', () => {
    const world = webWorld();
    for (const [process, address] of [
      ['node-1/caller-10.244.1.9', '10.96.0.50:80'],
      ['node-2/caller', '10.96.0.50:80'],
      ['laptop/caller', '192.168.56.21:30080'],
      ['node-1/caller', '127.0.0.1:30080'],
    ] as const)
      expect(world.call(process, address)).toMatchObject({
        status: 200,
        body: expect.stringMatching(/^hello from 10\.244\.[12]\.2$/),
      });
  });

  it('rejects connections to a service without endpoints, and removes a deleted service', () => {
    const world = webWorld();
    world.put(slice('web', []));
    world.advance(3);
    expect(world.call('node-1/caller', '10.96.0.50:80')).toMatch(/connection refused/);
    world.remove(WEB);
    world.advance(3);
    expect(world.call('node-1/caller', '10.96.0.50:80')).toMatch(/no route to host/);
  });

  it('leaves its rules in place when it dies, without updates until it restarts', () => {
    const world = webWorld();
    world.kernel.processes.signal('node-1/kube-proxy', 'SIGKILL');
    const before = world.save('node-1');
    world.put(slice('web', ['10.244.2.7']));
    world.advance(60);
    expect(world.save('node-1')).toBe(before);
    expect(world.save('node-2')).toContain('10.244.2.7:8080');
    world.proxy('node-1');
    world.advance(5);
    expect(world.save('node-1')).toContain('10.244.2.7:8080');
    expect(world.save('node-1')).not.toContain('10.244.1.2');
  });

  it('writes exactly the rules that follow from the objects it has seen (K15)', () => {
    const world = webWorld();
    for (let i = 0; i < 20; i++) {
      const ips = Array.from({ length: (i * 7) % 5 }, (_, n) => `10.244.${1 + (n % 2)}.${20 + n + i}`);
      world.put(slice('web', ips));
      if (i % 3 === 0) world.put(service(`other-${i}`, `10.96.1.${i}`), slice(`other-${i}`, ips));
      if (i % 4 === 3) world.remove(service(`other-${i - 3}`, `10.96.1.${i - 3}`));
      world.advance(i % 2 === 0 ? 0.2 : 3);
    }
    world.advance(5);
    expect(netfilterOf(world.memory('node-1'))).toBeDefined();
    expect(checkNetfilter(world.kernel.state)).toEqual([]);
    iptables(networkOf(world.kernel.state, 'node-2').netfilter, ['-t', 'nat', '-D', 'KUBE-SERVICES', '1']);
    expect(checkNetfilter(world.kernel.state)).toMatchObject([
      { invariant: 'K15', detail: expect.stringContaining('KUBE-SERVICES') },
    ]);
  });

  it('writes at most once per minSyncPeriod', () => {
    const world = webWorld();
    const before = world.memory('node-1').restores;
    for (let i = 0; i < 30; i++) {
      world.put(slice('web', [`10.244.1.${30 + i}`]));
      world.advance(0.1);
    }
    expect(world.memory('node-1').restores - before).toBeLessThanOrEqual(5);
    world.advance(2);
    expect(world.save('node-1')).toContain('10.244.1.59:8080');
  });

  it('syncs a change, and after a failed sync waits and then writes everything', () => {
    const world = webWorld();
    const statesDuring = (seconds: number, change: () => void) => {
      const since = world.kernel.state.now;
      change();
      world.advance(seconds);
      return world.kernel.trace.rows
        .filter(({ row, before, after }) => row.to === 'node-1/kube-proxy' && row.at >= since && before !== after)
        .map(({ after }) => after);
    };
    expect(statesDuring(2, () => world.put(slice('web', ['10.244.1.2'])))).toEqual([
      'throttled',
      'syncingRules',
      'idle',
    ]);
    const { netfilter } = networkOf(world.kernel.state, 'node-1');
    for (const flag of ['-F', '-X']) iptables(netfilter, ['-t', 'nat', flag]);
    const states = statesDuring(35, () => world.put(service('other', '10.96.0.51')));
    expect(states).toEqual(['throttled', 'syncingRules', 'retrying', 'syncingRules', 'idle']);
  });

  it('restores its rules within the sync period after someone flushed them', () => {
    const world = webWorld();
    const { netfilter } = networkOf(world.kernel.state, 'node-1');
    for (const table of ['filter', 'nat', 'mangle']) {
      iptables(netfilter, ['-t', table, '-F']);
      iptables(netfilter, ['-t', table, '-X']);
    }
    expect(world.call('node-1/caller', '10.96.0.50:80')).toMatch(/no route/);
    world.advance(30);
    expect(world.call('node-1/caller', '10.96.0.50:80')).toMatchObject({ status: 200 });
  });

  it('answers health checks', () => {
    const world = webWorld();
    const answer = world.call('laptop/caller', '192.168.56.21:10256', { method: 'GET', path: '/healthz' });
    expect(answer).toMatchObject({ status: 200, body: expect.stringContaining('"nodeEligible":true') });
    expect(world.call('node-1/caller', '127.0.0.1:10249', { method: 'GET', path: '/proxyMode' })).toMatchObject({
      body: 'iptables',
    });
    expect(world.call('laptop/caller', '192.168.56.21:10249', { method: 'GET', path: '/proxyMode' })).toMatch(
      /refused/,
    );
  });

  it('fails /healthz, but not /livez, on a node that the autoscaler removes', () => {
    const world = webWorld();
    const taints = [{ key: 'ToBeDeletedByClusterAutoscaler', effect: 'NoSchedule' }];
    world.put({ ...node('node-1', '192.168.56.21'), spec: { podCIDR: '10.244.1.0/24', taints } });
    world.advance(1);
    const answers = ['/healthz', '/livez'].map((path) =>
      world.call('laptop/caller', '192.168.56.21:10256', { method: 'GET', path }),
    );
    expect(answers).toMatchObject([{ status: 503 }, { status: 200 }]);
  });

  it('counts health checks, node port packets on localhost and ports without local endpoints', () => {
    const world = webWorld();
    const ports = [{ name: 'http', port: 80, protocol: 'TCP', nodePort: 30_080 }];
    world.put(service('web', '10.96.0.50', { type: 'NodePort', internalTrafficPolicy: 'Local', ports }));
    world.put(slice('web', ['10.244.2.2']));
    world.advance(3);
    world.call('node-1/caller', '127.0.0.1:30080');
    world.call('node-1/caller', '127.0.0.1:10256', { method: 'GET', path: '/livez' });
    const metrics = world.call('node-1/caller', '127.0.0.1:10249', { method: 'GET', path: '/metrics' });
    expect(JSON.stringify(metrics)).toContain('"# not simulated: the other metrics');
    for (const line of ['accepted_packets_total 1', 'livez_total{code="200"} 1', 'traffic_policy="internal"} 1'])
      expect(metrics).toMatchObject({ body: expect.stringContaining(`${line}\n`) });
  });

  it('writes its rules again after the KUBE-SERVICES chain was flushed', () => {
    const world = webWorld();
    const { netfilter } = networkOf(world.kernel.state, 'node-1');
    iptables(netfilter, ['-t', 'nat', '-F', 'KUBE-SERVICES']);
    world.put(slice('web', ['10.244.1.2']));
    world.advance(3);
    expect(world.call('node-1/caller', '10.96.0.50:80')).toMatchObject({ body: 'hello from 10.244.1.2' });
  });

  it('uses only endpoints hinted for its zone, and follows a change of the zone', () => {
    const world = webWorld();
    const hinted = slice('web', ['10.244.1.2', '10.244.2.2']);
    const zones = ['a', 'b'];
    const endpoints = hinted.endpoints!.map((endpoint, i) => ({
      ...endpoint,
      hints: { forZones: [{ name: zones[i] }] },
    }));
    world.put({ ...hinted, endpoints });
    world.put(node('node-1', '192.168.56.21', { 'topology.kubernetes.io/zone': 'b' }));
    world.advance(5);
    const targets = new Set(
      Array.from({ length: 6 }, () => (world.call('node-1/caller', '10.96.0.50:80') as { body: string }).body),
    );
    expect([...targets]).toEqual(['hello from 10.244.2.2']);
  });

  it('removes its own rules and no others with --cleanup', () => {
    const world = webWorld();
    const { netfilter } = networkOf(world.kernel.state, 'node-1');
    iptables(netfilter, ['-A', 'INPUT', '-p', 'tcp', '--dport', '9999', '-j', 'DROP']);
    world.kernel.processes.signal('node-1/kube-proxy', 'SIGKILL');
    world.proxy('node-1', ['--cleanup']);
    world.advance(1);
    expect(world.running('node-1/kube-proxy')).toBe(false);
    const rest = world.save('node-1');
    expect(rest).not.toMatch(/KUBE-(SVC|SEP|SERVICES|NODEPORTS|POSTROUTING)/);
    expect(rest).toContain('--dport 9999 -j DROP');
  });

  it('exits on invalid flags, and when its configuration file changes', () => {
    const refuse = (args: readonly string[]) => {
      const world = new ProxyWorld();
      world.proxy('node-1', args);
      world.advance(1);
      expect(world.running('node-1/kube-proxy')).toBe(false);
      return world.log('node-1', 'kube-proxy').at(-1);
    };
    expect(refuse(['--cleanup-iptables=true'])).toBe('Error: unknown flag: --cleanup-iptables');
    expect(refuse(['--config=/nowhere'])).toBe('Error: failed complete: open /nowhere: no such file or directory');
    expect(refuse(['--proxy-mode=userspace'])).toBe(
      'Error: failed validate: KubeProxyConfiguration.Mode.ProxyMode: Invalid value: "userspace": must be iptables, ipvs, nftables or blank (blank means the best-available proxy [currently iptables])',
    );
    expect(refuse(['--proxy-mode=ipvs'])).toBe('not simulated: proxy mode ipvs');
    const world = webWorld();
    world.kernel.files.writeHost('node-1', '/var/lib/kube-proxy/config.conf', 'kind: KubeProxyConfiguration\n');
    world.advance(1);
    expect(world.running('node-1/kube-proxy')).toBe(false);
  });

  it('keeps its memory as plain data, and nodes share equal rules', () => {
    const world = webWorld();
    const copy = clonePlain(world.kernel.state);
    expect(copy.processes.get('node-1/kube-proxy')).toBeDefined();
    const rulesOf = (host: string) => world.memory(host).rules!.ports.get('default/web');
    expect(rulesOf('node-1')).toBe(rulesOf('node-2'));
    const chains = (host: string) => networkOf(world.kernel.state, host).netfilter.tables.get('nat')!.chains;
    for (const [name, chain] of chains('node-1'))
      if (/^KUBE-(SVC|SEP|EXT)-/.test(name)) expect(chains('node-2').get(name)).toBe(chain);
  });
});

it('counts the syncs that cannot start iptables-restore, turns unhealthy, and recovers', () => {
  const world = webWorld();
  const get = (port: number, path: string) => world.call('node-1/caller', `127.0.0.1:${port}`, { method: 'GET', path });
  // A process of the same name makes the start fail.
  const name = 'kube-proxy/iptables-restore';
  world.kernel.processes.spawn('node-1', { name, program: 'caller', args: [], log: 'caller' });
  world.put(slice('web', ['10.244.1.2']));
  world.advance(65);
  expect(world.log('node-1', 'kube-proxy').join()).toContain('"Failed to execute iptables-restore"');
  expect(JSON.stringify(get(10_249, '/metrics'))).toMatch(/iptables_restore_failures_total\{ip_family=\S+ [1-9]/);
  expect(get(10_256, '/livez')).toMatchObject({ status: 503 });
  world.kernel.processes.signal(`node-1/${name}`, 'SIGKILL');
  world.advance(35);
  expect(get(10_256, '/livez')).toMatchObject({ status: 200 });
});
