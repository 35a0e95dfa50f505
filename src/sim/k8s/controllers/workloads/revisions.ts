/**
 * ControllerRevisions: store the current and past pod templates of a DaemonSet or StatefulSet.
 * Models pkg/controller/history and the history part of pkg/controller/daemon/update.go.
 */
import { semanticEqual } from '../../api/equal.ts';
import type { ControllerRevision, KubeObject, PodTemplateSpec, StringMap } from '../../api/types.ts';
import type { View, Write } from '../controller.ts';
import { collectionPath, objectPath } from '../resources.ts';
import { ownerReference } from './pods.ts';

export interface History {
  /** Revision of the current template; undefined while it is being written. */
  readonly current: ControllerRevision | undefined;
  /** The others, oldest first. */
  readonly old: readonly ControllerRevision[];
  /** Writes to send before any others. */
  readonly writes: readonly Write[];
  /** The name is taken by a different revision: increase collisionCount. */
  readonly collision: boolean;
}

/** Data of a revision: a strategic merge patch that restores the template. */
export function revisionData(template: PodTemplateSpec): unknown {
  return { spec: { template: { ...template, $patch: 'replace' } } };
}

/** Finds, renumbers or creates the revision of the current template, labelled `hashLabel: hash`. */
export function historyOf(
  owner: KubeObject & { readonly spec: { readonly template: PodTemplateSpec } },
  known: readonly ControllerRevision[],
  hash: string,
  hashLabel: string,
  view: View,
): History {
  const data = revisionData(owner.spec.template);
  const sorted = [...known].sort(byNumber);
  const current = sorted.findLast((revision) => semanticEqual(revision.data, data));
  const old = sorted.filter((revision) => revision !== current);
  const number = Math.max(0, ...old.map(({ revision }) => revision)) + 1;
  if (current !== undefined) {
    if (current.revision >= number) return { current, old, writes: [], collision: false };
    const body = { ...current, revision: number };
    const write: Write = { request: { method: 'PUT', path: objectPath('controllerrevisions', current), body } };
    return { current, old, writes: [write], collision: false };
  }
  const { namespace, annotations } = owner.metadata;
  const name = `${owner.metadata.name}-${hash}`;
  const path = collectionPath('controllerrevisions', namespace);
  // An earlier owner with the same name may have left its revision, which the garbage collector has yet to delete.
  const other = view.get('controllerrevisions', `${namespace}/${name}`);
  if (other !== undefined) {
    const collision = !semanticEqual(other.data, data);
    return { current: collision ? undefined : other, old, writes: [], collision };
  }
  const labels: StringMap = { ...owner.spec.template.metadata?.labels, [hashLabel]: hash };
  const body: ControllerRevision = {
    apiVersion: 'apps/v1',
    kind: 'ControllerRevision',
    metadata: { name, namespace, labels, annotations, ownerReferences: [ownerReference(owner)] },
    data,
    revision: number,
  };
  return { current, old, writes: [{ request: { method: 'POST', path, body } }], collision: false };
}

/** Deletes the oldest unused revisions beyond the limit; a negative limit keeps all. */
export function truncate(
  old: readonly ControllerRevision[],
  limit: number,
  isUsed: (revision: ControllerRevision) => boolean = () => false,
): Write[] {
  const surplus = old.length - limit;
  if (limit < 0 || surplus <= 0) return [];
  return old
    .filter((revision) => !isUsed(revision))
    .slice(0, surplus)
    .map((revision) => ({
      request: { method: 'DELETE', path: objectPath('controllerrevisions', revision) },
      tolerate: [404],
    }));
}

function byNumber(a: ControllerRevision, b: ControllerRevision): number {
  return a.revision - b.revision || (a.metadata.name < b.metadata.name ? -1 : 1);
}
