/** The machines of a cluster by their role. */

import { allHostsOf, type World } from '../../../sim/cluster/world.ts';
import { memoizeLast } from '../../../sim/lib/memoize-last.ts';

const lastHosts = memoizeLast<ReturnType<typeof allHostsOf>>();

export function hostsOf({ spec }: World, role: 'controlPlane' | 'worker'): string[] {
  return lastHosts([spec], () => allHostsOf(spec)).flatMap((host) =>
    host.role === role && host.cluster === undefined ? host.name : [],
  );
}
