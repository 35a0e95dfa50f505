/** Reads the kernel's record of deleted objects. */

import { findKind } from '../../k8s/api/kinds.ts';
import type { Deletion, ObjectType } from '../../kernel/deletions.ts';
import type { KernelState } from '../../kernel/state.ts';

/** An object as a user names it. What is undefined may be anything. */
export interface ObjectName {
  /** `Pod`, `deploy`, `certificates.cert-manager.io` */
  readonly kind: string | undefined;
  readonly namespace: string | undefined;
  readonly name: string;
}

/** The last deletion of each such object in the first cluster, newest first. The object may still be terminating, or exist again. */
export function deletionsOf({ recording }: KernelState, { kind, namespace, name }: ObjectName): Deletion[] {
  const timeOf = ({ begin, end }: Deletion) => (begin ?? end)?.at ?? 0;
  return [...(recording.deletions?.values() ?? [])]
    .flatMap((ofKind) => [...ofKind.values()].filter(({ object }) => object.name === name))
    .filter(({ object, cluster }) => cluster === undefined && (kind === undefined || isCalled(object.type, kind)))
    .filter(({ object }) => namespace === undefined || (object.namespace ?? namespace) === namespace)
    .sort((a, b) => timeOf(b) - timeOf(a));
}

/** The deletions of the first cluster's pods, by `NAMESPACE/NAME`, oldest first. */
export function podDeletionsOf({ recording }: KernelState): ReadonlyMap<string, Deletion> {
  return recording.deletions?.get('//pods') ?? new Map();
}

function isCalled({ group, kind, plural, singular, shortNames }: ObjectType, word: string): boolean {
  if (findKind(word)?.kind === kind) return true;
  const [resource = '', ...rest] = word.toLowerCase().split('.');
  const isInGroup = rest.length === 0 || rest.join('.') === group;
  return isInGroup && [kind.toLowerCase(), plural, singular, ...shortNames].includes(resource);
}
