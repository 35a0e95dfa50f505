/** Up to version 1.5.0, a session named its release only if that was not the default, and its nodes then had no list of packages. */
import { packageFiles } from '../../../sim/cluster/bootstrap/node-files.ts';
import { allHostsOf } from '../../../sim/cluster/spec/hosts.ts';
import type { ClusterSpec, SavedState, Session } from '../../../sim/cluster/world.ts';
import { UNRECORDED_VERSION } from '../../../sim/lib/versions/releases.ts';

type Stored = Pick<Session, 'spec' | 'origin' | 'image'>;

/** Writes that release down, so that the cluster does not take today's default for its own. */
export function withRelease<Saved extends Stored>(saved: Saved): Saved {
  if (Object.hasOwn(saved.spec, 'kubernetesVersion')) return saved;
  const spec = { ...saved.spec, kubernetesVersion: UNRECORDED_VERSION };
  const origin = saved.origin && withPackages(saved.origin, spec);
  return { ...saved, spec, ...(origin && { origin }), image: withPackages(saved.image, spec) };
}

/** A file that apt or the user has written stays. */
function withPackages(state: SavedState, spec: ClusterSpec): SavedState {
  const hosts = { ...state.hosts };
  for (const { name, role } of allHostsOf(spec)) {
    const host = hosts[name];
    if (host !== undefined && (role === 'controlPlane' || role === 'worker'))
      hosts[name] = { ...host, files: { ...packageFiles(spec.kubernetesVersion), ...host.files } };
  }
  return { ...state, hosts };
}
