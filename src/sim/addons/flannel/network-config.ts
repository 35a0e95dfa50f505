/** net-conf.json: the range of all pods, and how packets get from node to node. @source pkg/subnet/config.go, pkg/backend/vxlan/vxlan.go */

import { formatCidr, parseCidr } from '../../lib/address.ts';
import { jsonSyntaxError } from '../../lib/go-json.ts';
import type { JsonObject } from '../../lib/is-record.ts';

export interface NetworkConfig {
  /** Range of all pods. */
  readonly network: string;
  /** The same for IPv6, with `EnableIPv6`. */
  readonly ipv6Network?: string;
  readonly backend: Backend;
}

export type Backend =
  | { readonly kind: 'host-gw' }
  | {
      readonly kind: 'vxlan';
      readonly id: number;
      /** 0: that of the kernel. */
      readonly port: number;
      /** MTU of the network between the nodes; undefined: that of the interface. */
      readonly mtu: number | undefined;
      /** Nodes in the same network get a plain route. */
      readonly isDirect: boolean;
    };

export function readNetworkConfig(
  text: string | undefined,
  path: string,
): NetworkConfig | { readonly error: string; readonly status: number } {
  const fail = (error: string) => ({ error, status: 1 });
  if (text === undefined)
    return fail(`Failed to create SubnetManager: failed to read net conf: open ${path}: no such file or directory`);
  const complaint = jsonSyntaxError(text, true);
  if (complaint !== undefined)
    return fail(`Failed to create SubnetManager: error parsing subnet config: ${complaint.message}`);
  const root = lowerCase(JSON.parse(text));
  if (root['enableipv4'] === false) return { error: 'not simulated: flannel without IPv4', status: 64 };
  const range = parseCidr(String(root['network']));
  if (range === undefined)
    return fail(
      `Failed to create SubnetManager: error parsing subnet config: invalid CIDR address: ${String(root['network'] ?? '')}`,
    );
  if (root['enablenftables'] === true) return { error: 'not simulated: flannel with EnableNFTables', status: 64 };
  const ipv6Range = root['enableipv6'] === true ? parseCidr(String(root['ipv6network'])) : undefined;
  if (root['enableipv6'] === true && ipv6Range?.family !== 6)
    return fail('please define a correct IPv6Network parameter in the flannel config');
  const network = formatCidr(range);
  const ranges = { network, ...(ipv6Range !== undefined && { ipv6Network: formatCidr(ipv6Range) }) };
  const backend = lowerCase(root['backend']);
  const type = String(backend['type'] ?? 'udp');
  const number = (name: string) => (typeof backend[name] === 'number' ? backend[name] : undefined);
  if (type === 'host-gw') return { ...ranges, backend: { kind: type } };
  if (type === 'vxlan')
    return {
      ...ranges,
      backend: {
        kind: type,
        id: number('vni') ?? 1,
        port: number('port') ?? 0,
        mtu: number('mtu'),
        isDirect: backend['directrouting'] === true,
      },
    };
  const isKnown = /^(alloc|extension|ipip|ipsec|tencent-vpc|udp|wireguard)$/.test(type);
  return isKnown
    ? { error: `not simulated: flannel with the backend ${type}`, status: 64 }
    : fail(`Error fetching backend: unknown backend type: ${type}`);
}

/** Go ignores the case of JSON fields. */
function lowerCase(value: unknown): JsonObject {
  if (typeof value !== 'object' || value === null) return {};
  return Object.fromEntries(Object.entries(value).map(([name, field]) => [name.toLowerCase(), field]));
}
