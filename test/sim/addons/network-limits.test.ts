/** Which network settings and hosts get a notice. */
import { expect, test } from 'vitest';
import { ignoredOfPool, ignoredVariables } from '../../../src/sim/addons/calico/ignored-settings.ts';
import { readOptions } from '../../../src/sim/addons/kube-router/options.ts';
import { internetLimit } from '../../../src/sim/lib/network/internet.ts';
import { ignoredSettings } from '../../../src/sim/linux/cni/ignored-settings.ts';

test.each([
  [{ type: 'bridge', isDefaultGateway: true }, []],
  [{ type: 'bridge', ipam: { routes: [{ dst: '0.0.0.0/0' }] }, vlan: 7 }, ['bridge with vlan, which has no effect']],
  [{ type: 'bridge', ipam: {} }, ['bridge without a default route; pods get one']],
  [{ type: 'firewall', ingressPolicy: 'same-bridge' }, ['firewall with ingressPolicy, which has no effect']],
  [{ type: 'bandwidth', capabilities: {} }, ['bandwidth with kubernetes.io/egress-bandwidth, which has no effect']],
])('the CNI plugin %j ignores %j', (plugin, ignored) => {
  expect(ignoredSettings(plugin, { 'kubernetes.io/egress-bandwidth': '1M' })).toEqual(ignored);
});

test('Calico names the variables and the fields of a pool that it ignores', () => {
  const env = { FELIX_BPFENABLED: 'true', FELIX_VXLANMTU: '0', IP6: 'none', CALICO_TYPHA_SERVICE_HOST: '10.96.0.9' };
  expect(ignoredVariables(env)).toEqual(['FELIX_BPFENABLED']);
  const spec = { cidr: '10.1.0.0/16', nodeSelector: 'rack == "a"' };
  const pool = { apiVersion: 'crd.projectcalico.org/v1', kind: 'IPPool', metadata: { name: 'a' }, spec };
  expect(ignoredOfPool(pool)).toEqual(['nodeSelector of the pool a']);
});

test('kube-router starts with other BGP peers, and names the flags that it ignores', () => {
  const args = ['--run-service-proxy=false', '--enable-cni', '--advertise-cluster-ip', '--peer-router-ips=10.0.0.1'];
  expect(readOptions(args)).toMatchObject({ options: { ignored: ['--advertise-cluster-ip', '--peer-router-ips'] } });
});

test('only public names and addresses are taken for the Internet', () => {
  const hosts = ['google.com.', 'pkg.go.dev', '8.8.8.8', 'web.dev', 'shop.example.com', '10.0.0.1', '192.0.2.1'];
  expect(hosts.filter(internetLimit)).toEqual(['google.com.', 'pkg.go.dev', '8.8.8.8']);
});
