/** The errors with which kube-proxy refuses its configuration, as in pkg/proxy/apis/config/validation of v1.36. */
import { expect, it } from 'vitest';
import { readConfiguration } from '../../../../src/sim/k8s/proxy/configuration.ts';
import { proxyFlags } from '../../../../src/sim/k8s/proxy/flags.ts';
import { parseFlags } from '../../../../src/sim/lib/flags/flag-table.ts';

const HEAD = 'apiVersion: kubeproxy.config.k8s.io/v1alpha1\nkind: KubeProxyConfiguration\n';

function errorOf(text: string, args = ['--config=/c']): string | undefined {
  const parsed = parseFlags(proxyFlags, args);
  const read = parsed.ok ? readConfiguration(parsed.flags, () => text) : parsed;
  return read.ok ? undefined : read.error;
}

// biome-ignore format: one line for each case
it.each([
  ['iptables: {masqueradeBit: 32}', 'KubeProxyIPTablesConfiguration.MasqueradeBit: Invalid value: 32: must be within the range [0, 31]'],
  ['mode: nftables\nnftables: {masqueradeBit: -1}', 'KubeProxyNFTablesConfiguration.MasqueradeBit: Invalid value: -1: must be within the range [0, 31]'],
  ['conntrack: {min: -1}', 'KubeProxyLinuxConfiguration.KubeProxyConntrackConfiguration.Min: Invalid value: -1: must be greater than or equal to 0'],
  ['clientConnection: {burst: -1}', 'ClientConnection.Burst: Invalid value: -1: must be greater than or equal to 0'],
  ['iptables: {minSyncPeriod: -2s}', 'MinSyncPeriod: Invalid value: "-2s": must be greater than or equal to 0'],
  ['iptables: {minSyncPeriod: 90s}', 'SyncPeriod: Invalid value: "1m30s": must be greater than or equal to KubeProxyConfiguration.MinSyncPeriod'],
  ['healthzBindAddress: "here:80"', 'HealthzBindAddress: Invalid value: "here": must be a valid IP'],
  ['healthzBindAddress: here', 'HealthzBindAddress: Invalid value: "here": must be IP:port'],
  ['metricsBindAddress: "0.0.0.0:70000"', 'MetricsBindAddress: Invalid value: "70000": must be a valid port'],
  ['nodePortAddresses: [primary, x]', `NodePortAddresses[0]: Invalid value: "primary": can't use both 'primary' and CIDRs`],
  ['nodePortAddresses: [10.0.0.0/8, x]', 'NodePortAddresses[1]: Invalid value: "x": must be a valid CIDR'],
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
