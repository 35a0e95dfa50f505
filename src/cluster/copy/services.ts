/** Gives new addresses to the Services whose own cannot work in the copy. */

import type { Service } from '../../k8s/api/types.ts';
import { addressAt, parseCidr, parseIp } from '../../lib/address.ts';
import { all, type Dump, nameOf, note, put } from './dump.ts';
import { clusterIpsOf } from './ranges.ts';

/** Where kubeadm puts kube-dns. The addresses before it are left to Services that ask for one. */
export const DNS_INDEX = 10;

/** Support bundles hide addresses. In a virtual cluster, `kubernetes` lacks the first address, for which the API server has its certificate. */
export function correctAddresses(dump: Dump, range: string): void {
  const first = addressAt(parseCidr(range)!, 1);
  for (const service of all<Service>(dump, 'Service')) {
    const [ip] = clusterIpsOf(service);
    const isApi = nameOf(service) === 'default/kubernetes';
    const isRight = isApi
      ? ip === first
      : ip === undefined || ip === 'None' || (ip !== first && parseIp(ip) !== undefined);
    if (isRight) continue;
    if (ip !== undefined) note(dump, 'addresses', `Service ${nameOf(service)}`);
    put(dump, withAddress(service, isApi ? first : undefined));
  }
}

export function withAddress(service: Service, clusterIP: string | undefined): Service {
  const clusterIPs = clusterIP === undefined ? undefined : [clusterIP];
  return { ...service, spec: { ...service.spec, clusterIP, clusterIPs } };
}

/** The addresses that no Service has, from the one with this index. */
export function* freeAddresses(dump: Dump, range: string, from: number): Generator<string, never, void> {
  const taken = new Set(all<Service>(dump, 'Service').flatMap(clusterIpsOf));
  for (let index = from; ; index++) {
    const address = addressAt(parseCidr(range)!, index);
    if (!taken.has(address)) yield address;
  }
}
