/**
 * Creates the IPAddresses that Services lack, and deletes those that their Service does not use.
 * @source pkg/registry/core/service/ipallocator/controller/repairip.go
 */
import { contains, parseCidr, parseIp } from '../../../lib/address.ts';
import { text, texts } from '../../../lib/fields.ts';
import { parseTime } from '../../../lib/time/time.ts';
import type { KubeObject } from '../../api/types.ts';
import type { Server } from '../memory.ts';
import { requestSelf, SELF } from '../serving.ts';
import { cached, cachedIn } from '../watch/watch-cache.ts';
import { ipAddress } from '../write/service-allocation.ts';
import { ADDRESSES, serviceRanges } from '../write/service-ranges.ts';
import { recordWarning } from './own-event.ts';

const CONTROLLER = 'ipallocator-repair-controller';
const PATH = '/apis/networking.k8s.io/v1/ipaddresses';
/** The Service of a younger IPAddress may still be on its way. */
const GRACE_MS = 60_000;

export function repairAddresses(server: Server): undefined {
  const { me, io } = server;
  if (me.terminating || me.etcd.error !== '') return;
  const used = new Set<string>();
  for (const service of cachedIn(me, '/registry/services/specs', ''))
    for (const ip of texts(service, 'spec', 'clusterIPs')) {
      used.add(`${service.metadata.namespace}/${service.metadata.name} ${ip}`);
      if (cached(me, ADDRESSES, ip) === undefined) restore(server, service, ip);
    }
  for (const address of cachedIn(me, ADDRESSES, '')) {
    const { name, labels, creationTimestamp = '' } = address.metadata;
    const parent = ['namespace', 'name'].map((field) => text(address, 'spec', 'parentRef', field)).join('/');
    if (used.has(`${parent} ${name}`) || labels?.['ipaddress.kubernetes.io/managed-by'] !== 'ipallocator.k8s.io')
      continue;
    if (io.wallMs() - (parseTime(creationTimestamp) ?? 0) <= GRACE_MS) continue;
    const message = `IPAddress: ${name} for Service ${parent} appears to have leaked: cleaning up`;
    recordWarning(server, CONTROLLER, address, 'IPAddressNotAllocated', message);
    requestSelf(server, { method: 'DELETE', path: `${PATH}/${name}` }, SELF);
  }
}

function restore(server: Server, service: KubeObject, address: string): undefined {
  const ip = parseIp(address);
  if (ip === undefined) return;
  const ranges = serviceRanges(server.me).flatMap(({ spec }) =>
    (spec?.cidrs ?? []).flatMap((cidr) => parseCidr(cidr) ?? []),
  );
  const warn = (reason: string, what: string) =>
    recordWarning(server, CONTROLLER, service, reason, `Cluster IP [IPv${ip.family}]: ${address} ${what}`);
  if (!ranges.some((range) => contains(range, ip)))
    return warn('ClusterIPOutOfRange', 'is not within any configured Service CIDR; please recreate service');
  warn('ClusterIPNotAllocated', 'is not allocated; repairing');
  requestSelf(server, { method: 'POST', path: PATH, body: ipAddress(server, service.metadata, address) }, SELF);
}
