/** IP pools as an Installation asks for them, and its fields that have no effect. @source tigera/operator pkg/controller/ippool */

import type { KubeObject } from '../../k8s/api/types.ts';
import { contains, parseCidr } from '../../lib/address.ts';
import { isRecord, type JsonObject } from '../../lib/is-record.ts';
import { GROUP } from './pools.ts';

/** If neither the Installation nor kubeadm has a range. */
const DEFAULT_RANGE = '192.168.0.0/16';

/**
 * @param range  of all pods, as kubeadm knows it
 * @returns the pools as Calico's own objects, or the error as text
 */
export function poolsOfInstallation({ spec }: KubeObject, range: string): readonly KubeObject[] | string {
  const network = fieldsOf(fieldsOf(spec)['calicoNetwork']);
  const configured = Array.isArray(network['ipPools'])
    ? network['ipPools'].map(fieldsOf)
    : [{ cidr: range || DEFAULT_RANGE }];
  const whole = parseCidr(range);
  for (const { cidr } of configured) {
    const part = parseCidr(String(cidr));
    if (part === undefined) return `error validating IP pool configuration: IP pool CIDR (${cidr}) is invalid`;
    if (whole !== undefined && (part.prefix < whole.prefix || !contains(whole, part))) {
      const problem = `IPPool ${cidr} is not within the platform's configured pod network CIDR(s) [${range}]`;
      return `error filling IP pool defaults: ${problem}`;
    }
  }
  return configured.map(poolOf);
}

/** The fields that work. */
const SIMULATED = /^calicoNetwork\.ipPools\.(name|cidr|blockSize|encapsulation|natOutgoing)$/;
/** Values that ask for what is installed anyway. */
const USUAL: Readonly<Record<string, unknown>> = {
  variant: 'Calico',
  'cni.type': 'Calico',
  'cni.ipam.type': 'Calico',
  'calicoNetwork.bgp': 'Enabled',
  'calicoNetwork.hostPorts': 'Enabled',
  'calicoNetwork.linuxDataplane': 'Iptables',
  'calicoNetwork.nodeAddressAutodetectionV4.firstFound': true,
  'calicoNetwork.ipPools.disableBGPExport': false,
  'calicoNetwork.ipPools.nodeSelector': 'all()',
};

/** The paths of the fields that are set and have no effect, such as `spec.calicoNetwork.mtu`. */
export function ignoredFields({ spec }: KubeObject): readonly string[] {
  const ignored = leavesOf(spec, []).filter(([path, value]) => !SIMULATED.test(path) && USUAL[path] !== value);
  return [...new Set(ignored.map(([path]) => `spec.${path}`))];
}

/** The items of a list have the path of the list. */
function leavesOf(value: unknown, path: readonly string[]): (readonly [path: string, value: unknown])[] {
  if (Array.isArray(value)) return value.flatMap((item) => leavesOf(item, path));
  if (isRecord(value)) return Object.entries(value).flatMap(([name, inner]) => leavesOf(inner, [...path, name]));
  return value === undefined || value === null || value === '' ? [] : [[path.join('.'), value]];
}

function poolOf(configured: JsonObject, index: number): KubeObject {
  const encapsulation = String(configured['encapsulation'] ?? 'IPIP');
  const mode = (kind: string) =>
    encapsulation === kind ? 'Always' : encapsulation === `${kind}CrossSubnet` ? 'CrossSubnet' : 'Never';
  const name = String(
    configured['name'] ?? (index === 0 ? 'default-ipv4-ippool' : String(configured['cidr']).replace(/[./]/g, '-')),
  );
  const spec = {
    allowedUses: ['Workload', 'Tunnel'],
    blockSize: configured['blockSize'] ?? 26,
    cidr: configured['cidr'],
    ipipMode: mode('IPIP'),
    natOutgoing: configured['natOutgoing'] !== 'Disabled',
    nodeSelector: configured['nodeSelector'] ?? 'all()',
    vxlanMode: mode('VXLAN'),
  };
  const labels = { 'app.kubernetes.io/managed-by': 'tigera-operator' };
  return { apiVersion: GROUP, kind: 'IPPool', metadata: { name, labels }, spec };
}

function fieldsOf(value: unknown): JsonObject {
  return typeof value === 'object' && value !== null ? (value as JsonObject) : {};
}
