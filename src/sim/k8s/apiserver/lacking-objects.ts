/** Warns whoever asks for objects that a real cluster has and this one lacks, because an empty list or NotFound would look like an answer. */
import type { Kind } from '../api/kind.ts';
import type { ApiRequest, ApiServer } from './memory.ts';
import { warn } from './request.ts';
import { cached, cachedIn } from './watch/watch-cache.ts';

export function warnOfLackingObjects(me: ApiServer, request: ApiRequest, kind: Kind): void {
  const { name, verb } = request.attributes;
  if (verb === 'create' || request.attributes.user.name.startsWith('system:')) return;
  if (kind.kind === 'CSINode' && kind.group === 'storage.k8s.io') {
    const nodes = cachedIn(me, '/registry/minions', '').map(({ metadata }) => metadata.name);
    if (nodes.some((node) => (name === '' || name === node) && cached(me, kind.storagePrefix, node) === undefined))
      warn(request, 'not simulated: the CSINode of a node without a storage driver');
  } else if (kind.kind === 'Setting' && kind.group === 'longhorn.io' && name !== 'deleting-confirmation-flag')
    warn(request, "not simulated: Longhorn's settings other than deleting-confirmation-flag");
}
