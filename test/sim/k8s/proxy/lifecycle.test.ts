/** How the running kube-proxy ends, recovers, and follows objects that come and go. */
import { describe, expect, it } from 'vitest';
import { connections } from '../../../../src/sim/linux/netfilter/conntrack.ts';
import { networkOf } from '../../../../src/sim/linux/network/connection-routing.ts';
import { enableIpv6 } from '../../../../src/sim/linux/network/host.ts';
import { NODE_IP, oneProxy } from './one-proxy.ts';
import { type ProxyWorld, service, slice } from './proxy-world.ts';

const LOCAL = '10.244.1.2';
const REMOTE = '10.244.2.2';
const WEB = service('web', '10.96.0.50');
const SLICE = slice('web', [LOCAL]);
const ALL = 'writes all of its rules';
const withIpv6 = (world: ProxyWorld) => enableIpv6(networkOf(world.kernel.state, 'node-1'), 'fd00::21', '', true);

describe('kube-proxy exits', () => {
  it.each([
    ['a missing kubeconfig', '--kubeconfig=/none', /^Error: .*\/none/],
    ['no kubeconfig outside a pod', '--kubeconfig=', /^Error: .*in-cluster configuration/],
  ])('with %s', (_title, flag, error) => {
    const { world } = oneProxy(flag);
    expect([world.running('node-1/kube-proxy'), world.log('node-1', 'kube-proxy').at(-1)]).toEqual([
      false,
      expect.stringMatching(error),
    ]);
  });

  it('on SIGTERM, and leaves its rules', () => {
    const { world } = oneProxy('', [WEB, SLICE]);
    world.kernel.processes.signal('node-1/kube-proxy', 'SIGTERM');
    world.advance(1);
    expect([world.running('node-1/kube-proxy'), world.save('node-1')]).toEqual([false, expect.stringContaining(LOCAL)]);
  });

  it.each(['iptables', 'nftables'])('after --cleanup has removed the rules of both families in %s mode', (mode) => {
    const { world, run, restart, log } = oneProxy(`--proxy-mode=${mode}`, [WEB, SLICE], withIpv6);
    const leftovers = () =>
      `${run('iptables-save')}${run('ip6tables-save')}${run('nft', 'list', 'tables')}`.match(
        /KUBE-SERVICES|kube-proxy/,
      );
    expect(leftovers()).not.toBeNull();
    restart('--cleanup --kubeconfig=/none');
    expect([leftovers(), world.running('node-1/kube-proxy'), log().includes('Error:')]).toEqual([null, false, false]);
  });
});

it('only a node with IPv6 gets IPv6 rules, and the jumps to them', () => {
  expect(oneProxy('').run('ip6tables-save')).not.toContain('KUBE-');
  expect(oneProxy('', [], withIpv6).run('ip6tables-save')).toMatch(/-A PREROUTING .* -j KUBE-SERVICES/);
});

it('marks packets with the bit of --iptables-masquerade-bit', () => {
  expect(oneProxy('--iptables-masquerade-bit=3').world.save('node-1')).toMatch(
    /-A KUBE-MARK-MASQ -j MARK --\S+ 0x0*8\b/,
  );
});

it('the canary chain causes no sync while it is there, and a full one when it is gone', () => {
  const { world, run, notes, log } = oneProxy('', [WEB, SLICE]);
  world.advance(65);
  expect([notes(), log().includes('canary was deleted')]).toEqual([[ALL], false]);
  run('iptables', '-t', 'mangle', '-X', 'KUBE-PROXY-CANARY');
  world.advance(65);
  expect([notes(), log().match(/canary was deleted/g)?.length]).toEqual([[ALL, ALL], 1]);
});

it('logs why iptables-restore has failed, and when it tries again', () => {
  const { run, put, log } = oneProxy('--iptables-sync-period=45s', [WEB, SLICE]);
  for (const flag of ['-F', '-X']) run('iptables', '-t', 'nat', flag);
  put(service('db', '10.96.0.51'));
  expect(log()).toMatch(/"Failed to execute iptables-restore" err="exit status \d+: \S.*\n.*retryingTime="45s"/);
});

it('rejects the traffic of a Service whose last slice is deleted, and counts the changes', () => {
  const { world, get, put } = oneProxy('', [WEB, SLICE]);
  put(slice('web', [REMOTE]));
  world.remove(SLICE);
  world.advance(2);
  expect(world.save('node-1').match(/has no endpoints|--to-destination/g)).toEqual(['has no endpoints']);
  expect(get(10_249, '/metrics').match(/(?<=rules_)\w+_changes_total \d+/g)).toEqual([
    'endpoint_changes_total 3',
    'service_changes_total 1',
  ]);
});

it('does not sync for a slice that belongs to no Service', () => {
  const { world, put } = oneProxy('', [WEB, SLICE]);
  put(slice('web', [REMOTE], { metadata: { name: 'other', namespace: 'default' } }));
  expect(world.memory('node-1').restores).toBe(1);
});

it('serves each page only on its own port', () => {
  const { get } = oneProxy('');
  const statuses = [
    get(10_256, '/metrics'),
    get(10_249, '/livez'),
    get(10_249, '/configz'),
    get(10_249, '/metrics?a=b'),
  ];
  expect(statuses.map((answer) => answer.slice(0, 3))).toEqual(['404', '404', '501', '200']);
});

it('moves the health check of a Service to its new port, and closes it with policy Cluster', () => {
  const balanced = (healthCheckNodePort: number, externalTrafficPolicy = 'Local') =>
    service('web', '10.96.0.50', { type: 'LoadBalancer', externalTrafficPolicy, healthCheckNodePort });
  const { get, put } = oneProxy('', [balanced(31_000), SLICE]);
  const open = () => [31_000, 31_001].filter((port) => get(port, '/', NODE_IP).startsWith('200'));
  put(balanced(31_001));
  expect(open()).toEqual([31_001]);
  put(balanced(31_001, 'Cluster'));
  expect(open()).toEqual([]);
});

it('clears stale UDP flows when their Service returns, and after a restart', () => {
  const ports = [
    { name: 'tcp', port: 53, protocol: 'TCP' },
    { name: 'udp', port: 53, protocol: 'UDP' },
  ];
  const dns = service('dns', '10.96.0.10', { ports });
  const { world, network, put, restart } = oneProxy('', [dns, slice('dns', [LOCAL], { ports })], (each) => {
    each.web('node-1', LOCAL);
    each.web('node-2', REMOTE);
  });
  const flows = () => connections(network.conntrack).filter(({ protocol, dnat }) => protocol === 'udp' && dnat).length;
  const ask = () => world.call('node-1/caller', '10.96.0.10:53', {}, true);
  ask();
  world.remove(dns);
  world.advance(2);
  put(slice('dns', [REMOTE], { ports }));
  expect(flows()).toBe(1);
  put(dns);
  expect(flows()).toBe(0);
  ask();
  expect(flows()).toBe(1);
  world.put(slice('dns', [LOCAL], { ports }));
  restart('');
  expect(flows()).toBe(0);
});
