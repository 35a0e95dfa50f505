/** The machines of a cluster by their role, and those that a picture names. */
import { allHostsOf, type World } from '../../../sim/cluster/world.ts';

export function hostsOf({ spec }: World, role: 'controlPlane' | 'worker'): string[] {
  return allHostsOf(spec).flatMap((host) => (host.role === role && host.cluster === undefined ? host.name : []));
}

/** The hosts that a picture's entries name as `node/NAME` or `machine/NAME`. */
export function namedHosts(entries: readonly string[]): string[] {
  return entries.flatMap((entry) => /^(?:node|machine)\/(.+)/.exec(entry)?.[1] ?? []);
}
