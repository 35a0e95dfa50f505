/** The machines of a cluster by their role. */
import { allHostsOf, type World } from '../../../sim/cluster/world.ts';

export function hostsOf({ spec }: World, role: 'controlPlane' | 'worker'): string[] {
  return allHostsOf(spec).flatMap((host) => (host.role === role && host.cluster === undefined ? host.name : []));
}
