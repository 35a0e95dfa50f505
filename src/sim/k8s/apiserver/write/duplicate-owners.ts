/** Drops repeated owner references, with a warning. @source staging/src/k8s.io/apiserver/pkg/endpoints/handlers/rest.go */
import { deepEqual } from '../../api/equal.ts';
import type { KubeObject } from '../../api/types.ts';

/** @param stage  a patched object is only checked after admission */
export function withDistinctOwners(
  object: KubeObject,
  stage: 'sent' | 'admitted',
  warn: (text: string) => void,
): KubeObject {
  const all = object.metadata.ownerReferences;
  if (all === undefined || new Set(all.map(({ uid }) => uid)).size === all.length) return object;
  const isFirst = all.map((owner, i) => all.findIndex((other) => deepEqual(owner, other)) === i);
  const repeated = all.filter((_, i) => !isFirst[i]).map(({ uid }) => uid);
  if (repeated.length === 0) return object;
  const when = stage === 'admitted' ? ' after mutating admission happens' : '';
  warn(
    `.metadata.ownerReferences contains duplicate entries${when}; API server dedups owner references in 1.20+, and may reject such requests as early as 1.24; please fix your requests; duplicate UID(s) observed: ${repeated.join(', ')}`,
  );
  return { ...object, metadata: { ...object.metadata, ownerReferences: all.filter((_, i) => isFirst[i]) } };
}
