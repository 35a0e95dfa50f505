/** The defaults of kube-proxy's configuration and the errors with which it is refused, as in pkg/proxy/apis/config of v1.36. */

import { expect, it } from 'vitest';
import { readConfiguration } from '../../../../src/sim/k8s/proxy/configuration.ts';
import { proxyFlags } from '../../../../src/sim/k8s/proxy/flags.ts';
import { parseFlags } from '../../../../src/sim/lib/flags/flag-table.ts';
import { KUBERNETES_VERSION } from '../../../../src/sim/lib/versions/releases.ts';

const HEAD = 'apiVersion: kubeproxy.config.k8s.io/v1alpha1\nkind: KubeProxyConfiguration\n';

function load(text: string, args = ['--config=/c']) {
  const parsed = parseFlags(proxyFlags, args);
  return parsed.ok ? readConfiguration(parsed.flags, () => text, KUBERNETES_VERSION) : parsed;
}

function errorOf(text: string, args?: string[]): string | undefined {
  const read = load(text, args);
  return read.ok ? undefined : read.error;
}

// biome-ignore format: one line for each case
it.each([
  ['iptables: {masqueradeBit: 32}', 'KubeProxyIPTablesConfiguration.MasqueradeBit: Invalid value: 32: must be within the range [0, 31]'],
  ['mode: nftables\nnftables: {masqueradeBit: -1}', 'KubeProxyNFTablesConfiguration.MasqueradeBit: Invalid value: -1: must be within the range [0, 31]'],
  ['conntrack: {min: -1}', 'KubeProxyLinuxConfiguration.KubeProxyConntrackConfiguration.Min: Invalid value: -1: must be greater than or equal to 0'],
  ['conntrack: {maxPerCore: -1}', 'KubeProxyLinuxConfiguration.KubeProxyConntrackConfiguration.MaxPerCore: Invalid value: -1: must be greater than or equal to 0'],
  ['conntrack: {tcpEstablishedTimeout: -1s}', 'KubeProxyLinuxConfiguration.KubeProxyConntrackConfiguration.TCPEstablishedTimeout: Invalid value: "-1s": must be greater than or equal to 0'],
  ['metricsBindAddress: "0.0.0.0:0"', 'MetricsBindAddress: Invalid value: "0": must be a valid port'],
  ['clientConnection: {burst: -1}', 'ClientConnection.Burst: Invalid value: -1: must be greater than or equal to 0'],
  ['iptables: {minSyncPeriod: -2s}', 'MinSyncPeriod: Invalid value: "-2s": must be greater than or equal to 0'],
  ['iptables: {minSyncPeriod: 90s}', 'SyncPeriod: Invalid value: "1m30s": must be greater than or equal to KubeProxyConfiguration.MinSyncPeriod'],
  ['healthzBindAddress: "here:80"', 'HealthzBindAddress: Invalid value: "here": must be a valid IP'],
  ['healthzBindAddress: here', 'HealthzBindAddress: Invalid value: "here": must be IP:port'],
  ['metricsBindAddress: "0.0.0.0:70000"', 'MetricsBindAddress: Invalid value: "70000": must be a valid port'],
  ['nodePortAddresses: [primary, localhost, primary]', 'NodePortAddresses[2]: Duplicate value: "primary"'],
  ['nodePortAddresses: [10.0.0.0/8, x]', `NodePortAddresses[1]: Invalid value: "x": must be a valid CIDR or one of the keywords 'primary', 'localhost', 'all'`],
  ['detectLocalMode: Near', 'DetectLocalMode: Unsupported value: "Near": supported values: "ClusterCIDR", "NodeCIDR", "BridgeInterface", "InterfaceNamePrefix", ""'],
  ['detectLocalMode: BridgeInterface', 'DetectLocalConfiguration.InterfaceName: Invalid value: "": must not be empty'],
  ['detectLocalMode: InterfaceNamePrefix', 'DetectLocalConfiguration.InterfacePrefix: Invalid value: "": must not be empty'],
  ['clusterCIDR: 10.0.0.0/8,x', 'DetectLocalConfiguration.ClusterCIDRs[1]: Invalid value: "x": must be a valid CIDR block (e.g. 10.100.0.0/16 or fde4:8dba:82e1::/48)'],
  ['clusterCIDR: 10.0.0.0/8,11.0.0.0/8', 'DetectLocalConfiguration.ClusterCIDRs: Invalid value: ["10.0.0.0/8","11.0.0.0/8"]: must be a either a single CIDR or dual-stack pair of CIDRs (e.g. [10.100.0.0/16, fde4:8dba:82e1::/48]'],
])('refuses %j', (text, error) => {
  expect(errorOf(HEAD + text)).toBe(`failed validate: KubeProxyConfiguration.${error}`);
});

it.each([
  ['a: [b', "failed to decode: yaml: line 1: did not find expected ',' or ']'"],
  ['mode: iptables', "failed to decode: Object 'Kind' is missing in"],
  ['apiVersion: v1\nkind: Pod', 'no kind "Pod" is registered for version "v1"'],
  [HEAD.replace('KubeProxyConfiguration', 'Pod'), 'no kind "Pod" is registered'],
  [HEAD.replace('v1alpha1', 'v1'), 'no kind "KubeProxyConfiguration" is registered'],
  [`${HEAD}mode: [a]`, 'failed to decode: json: cannot unmarshal array'],
  [`${HEAD}featureGates: {Magic: true}`, 'unrecognized feature gate: Magic'],
])('cannot load %j', (text, error) => {
  expect(errorOf(text)).toContain(error);
});

it('checks flags too, lists all errors, and checks the cluster range only if it is used', () => {
  expect(errorOf('', ['--feature-gates=Magic=true'])).toContain('unrecognized feature gate: Magic');
  expect(errorOf('', ['--iptables-sync-period=0s'])).toMatch(/: \[.*"0s": must be greater than 0, .*"1s": must be/);
  expect(errorOf(`${HEAD}healthzBindAddress: '::1'\nmetricsBindAddress: 0.0.0.0`)).toBeUndefined();
  expect(errorOf(`${HEAD}detectLocalMode: NodeCIDR\nclusterCIDR: x`)).toBeUndefined();
});

const DEFAULTS = {
  qps: 5,
  burst: 10,
  detectLocalMode: 'ClusterCIDR',
  masqueradeAll: false,
  masqueradeBit: 14,
  localhostNodePorts: true,
  syncPeriodMs: 30_000,
  minSyncPeriodMs: 1_000,
  nodePortAddresses: [],
  healthzBindAddress: '0.0.0.0:10256',
  metricsBindAddress: '127.0.0.1:10249',
  conntrackMaxPerCore: 32_768,
  conntrackMin: 131_072,
  conntrackTCPBeLiberal: false,
  conntrackTCPEstablishedSeconds: 86_400,
};

// biome-ignore format: one line for each case
it.each([
  ['', {}],
  ['clientConnection: {qps: 0, burst: 0}\niptables: {syncPeriod: 0s, minSyncPeriod: 0s, masqueradeAll: false}\nconntrack: {tcpEstablishedTimeout: null}', {}],
  ['clientConnection: {qps: 7, burst: 8}\ndetectLocalMode: NodeCIDR', { qps: 7, burst: 8, detectLocalMode: 'NodeCIDR' }],
  ['iptables: {masqueradeAll: true, masqueradeBit: 0, localhostNodePorts: false}', { masqueradeAll: true, masqueradeBit: 0, localhostNodePorts: false }],
  ['iptables: {syncPeriod: 5s, minSyncPeriod: 5s}\nnftables: {masqueradeAll: true}', { syncPeriodMs: 5_000, minSyncPeriodMs: 5_000 }],
  ['mode: nftables\nnftables: {masqueradeBit: 31}\niptables: {masqueradeAll: true}', { masqueradeBit: 31, nodePortAddresses: ['primary'] }],
  ['mode: nftables\nnodePortAddresses: [10.0.0.0/8]', { nodePortAddresses: ['10.0.0.0/8'] }],
  ['conntrack: {maxPerCore: 0, min: 0, tcpEstablishedTimeout: 0s}', { conntrackMaxPerCore: 0, conntrackMin: 0, conntrackTCPEstablishedSeconds: 0 }],
  ['conntrack: {tcpBeLiberal: true, tcpEstablishedTimeout: 1h}', { conntrackTCPBeLiberal: true, conntrackTCPEstablishedSeconds: 3_600 }],
  ["healthzBindAddress: '::1'\nmetricsBindAddress: 0.0.0.0", { healthzBindAddress: '[::1]:10256', metricsBindAddress: '0.0.0.0:10249' }],
  ["healthzBindAddress: '0.0.0.0:1'\nmetricsBindAddress: '0.0.0.0:65535'", { healthzBindAddress: '0.0.0.0:1', metricsBindAddress: '0.0.0.0:65535' }],
  ['detectLocalMode: BridgeInterface\ndetectLocal: {bridgeInterface: cni0}', { detectLocalMode: 'BridgeInterface', bridgeInterface: 'cni0' }],
  ['detectLocalMode: InterfaceNamePrefix\ndetectLocal: {interfaceNamePrefix: veth}', { detectLocalMode: 'InterfaceNamePrefix', interfaceNamePrefix: 'veth' }],
])('reads %j, with defaults for the rest', (text, fields) => {
  expect(load(HEAD + text)).toMatchObject({ configuration: { ...DEFAULTS, ...fields } });
});

it('has the same defaults without a file, where a burst and a minimum sync period of 0 stay 0', () => {
  expect(load('', [])).toMatchObject({ configuration: DEFAULTS });
  expect(load('', ['--kube-api-burst=0', '--iptables-min-sync-period=0s'])).toMatchObject({
    configuration: { burst: 0, minSyncPeriodMs: 0 },
  });
});

it('ignores flags beside a file, except that --hostname-override wins', () => {
  const text = `${HEAD}hostnameOverride: file`;
  expect(load(text, ['--config=/c', '--masquerade-all'])).toMatchObject({
    configuration: { hostnameOverride: 'file', masqueradeAll: false },
  });
  expect(load(text, ['--config=/c', '--hostname-override=flag'])).toMatchObject({
    configuration: { hostnameOverride: 'flag' },
  });
});

it('takes at most two cluster ranges, and reports each invalid one', () => {
  expect(errorOf(`${HEAD}clusterCIDR: 10.0.0.0/8,fd00::/48,11.0.0.0/8`)).toContain('dual-stack pair');
  expect(errorOf(`${HEAD}clusterCIDR: x`)).toContain('ClusterCIDRs[0]: Invalid value: "x"');
});
