/**
 * The plugin calico: gives the pod an interface without a bridge, and the host a route to it. The real plugin asks the API server for addresses;
 * this one uses the blocks that calico-node has taken for the node.
 * @source projectcalico/calico cni-plugin/pkg/plugin/plugin.go
 */

import { hostLinks, setRoute } from '../../k8s/client/netlink.ts';
import type { Io } from '../../kernel/io.ts';
import { addressAt, parseCidr } from '../../lib/address.ts';
import { type Attached, connectPod } from './bridge.ts';
import { fieldsOf, type PluginConfig, textOf } from './configuration.ts';
import { type AddressResult, reserveAddress } from './host-local.ts';
import { findPlugin } from './plugin-files.ts';

const STATE = '/var/lib/calico';
const ETHERNET_MTU = 1_500;

export function attachToCalico(io: Io, network: string, config: PluginConfig, sandbox: string): Attached {
  const stat = (path: string) => `stat ${path}: no such file or directory`;
  if (io.readFile(`${STATE}/nodename`) === undefined) {
    const hint = 'check that the calico/node container is running and has mounted /var/lib/calico/';
    return { ok: false, error: `${stat(`${STATE}/nodename`)}: ${hint}` };
  }
  const kubeconfig = textOf(fieldsOf(config['kubernetes'])['kubeconfig']);
  if (kubeconfig !== undefined && io.readFile(kubeconfig) === undefined)
    return { ok: false, error: `error creating calico client: ${stat(kubeconfig)}` };
  const ipam = textOf(fieldsOf(config['ipam'])['type']) ?? '';
  const missing = findPlugin(io, ipam);
  if (missing !== undefined) return { ok: false, error: missing };
  if (ipam !== 'calico-ipam')
    return { ok: false, error: `not simulated: CNI plugin calico with the IPAM plugin "${ipam}"` };
  const reserved = addressOf(io, network, sandbox);
  if (!reserved.ok) return reserved;
  const { ip } = reserved.address;
  const device = `cali${sandbox.slice(0, 11)}`;
  const given = Number(config['mtu'] ?? 0);
  const mtu = given === 0 ? Number(io.readFile(`${STATE}/mtu`) ?? ETHERNET_MTU) : given;
  connectPod(io, [ip], { device, hairpin: true, mtu, network }, []);
  setRoute(hostLinks(io), { to: `${ip}/32`, dev: device });
  return { ok: true, ips: [ip] };
}

function addressOf(io: Io, network: string, sandbox: string): AddressResult {
  const blocks = (io.readFile(`${STATE}/blocks`) ?? '').split('\n').filter((line) => line !== '');
  const node = io.readFile(`${STATE}/nodename`);
  let result: AddressResult = {
    ok: false,
    error: `failed to request IPv4 addresses: no configured Calico pools for node ${node}`,
  };
  for (const subnet of blocks) {
    const range = parseCidr(subnet);
    if (range === undefined) continue;
    // The first address belongs to the tunnel, and a block has no broadcast address.
    const rangeEnd = addressAt(range, 2 ** (32 - range.prefix) - 1);
    result = reserveAddress(io, network, { subnet, gateway: addressAt(range, 0), rangeEnd }, sandbox);
    if (result.ok) break;
  }
  return result;
}
