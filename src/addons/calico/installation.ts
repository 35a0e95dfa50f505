/** IP pools as an Installation asks for them. @source tigera/operator pkg/controller/ippool */

import type { KubeObject } from '../../k8s/api/types.ts';
import { contains, parseCidr } from '../../lib/address.ts';
import { GROUP } from './pools.ts';

/** If neither the Installation nor kubeadm has a range. */
const DEFAULT_RANGE = '192.168.0.0/16';

type Fields = Readonly<Record<string, unknown>>;

/**
 * @param range  of all pods, as kubeadm knows it
 * @returns the pools as Calico's own objects, or the error as text
 */
export function poolsOfInstallation({ spec }: KubeObject, range: string): readonly KubeObject[] | string {
  const network = fieldsOf(fieldsOf(spec)['calicoNetwork']);
  const given = Array.isArray(network['ipPools'])
    ? network['ipPools'].map(fieldsOf)
    : [{ cidr: range || DEFAULT_RANGE }];
  const whole = parseCidr(range);
  for (const { cidr } of given) {
    const part = parseCidr(String(cidr));
    if (part === undefined) return `error validating IP pool configuration: IP pool CIDR (${cidr}) is invalid`;
    if (whole !== undefined && (part.prefix < whole.prefix || !contains(whole, part))) {
      const problem = `IPPool ${cidr} is not within the platform's configured pod network CIDR(s) [${range}]`;
      return `error filling IP pool defaults: ${problem}`;
    }
  }
  return given.map(poolOf);
}

function poolOf(given: Fields, index: number): KubeObject {
  const encapsulation = String(given['encapsulation'] ?? 'IPIP');
  const mode = (kind: string) =>
    encapsulation === kind ? 'Always' : encapsulation === `${kind}CrossSubnet` ? 'CrossSubnet' : 'Never';
  const name = String(
    given['name'] ?? (index === 0 ? 'default-ipv4-ippool' : String(given['cidr']).replace(/[./]/g, '-')),
  );
  const spec = {
    allowedUses: ['Workload', 'Tunnel'],
    blockSize: given['blockSize'] ?? 26,
    cidr: given['cidr'],
    ipipMode: mode('IPIP'),
    natOutgoing: given['natOutgoing'] !== 'Disabled',
    nodeSelector: given['nodeSelector'] ?? 'all()',
    vxlanMode: mode('VXLAN'),
  };
  const labels = { 'app.kubernetes.io/managed-by': 'tigera-operator' };
  return { apiVersion: GROUP, kind: 'IPPool', metadata: { name, labels }, spec };
}

function fieldsOf(value: unknown): Fields {
  return typeof value === 'object' && value !== null ? (value as Fields) : {};
}
