/** Reads the tree of owner references around an object, from the topmost owner down. */

import type { EtcdStore } from '../../../sim/cluster/observe/etcd.ts';
import { entriesBelow } from '../../../sim/cluster/observe/etcd.ts';
import type { StoredObject } from '../../../sim/cluster/observe/revisions.ts';
import type { Kind } from '../../../sim/k8s/api/kind.ts';
import { allKinds, storageRange } from '../../../sim/k8s/api/kinds.ts';
import { summarizePod } from '../../../sim/k8s/api/pods/pod-row.ts';
import type { KubeObject, OwnerReference, Pod } from '../../../sim/k8s/api/types.ts';
import { podHealth } from '../../cluster/cluster-view.ts';
import type { Health } from '../../words/health.ts';
import { subjectId } from '../subject/objects.ts';

export interface OwnersTab {
  readonly kind: 'owners';
  /** In tree order: owners before their dependents. */
  readonly nodes: readonly OwnerNode[];
}

export interface OwnerNode {
  readonly depth: number;
  /** Empty if the owner does not exist. */
  readonly id: string;
  readonly kind: string;
  readonly name: string;
  readonly isSelf: boolean;
  /** Number of omitted siblings. */
  readonly unlisted: number;
  /** `Running`, `2/3 ready`; undefined if the kind has no state. */
  readonly state: { readonly health: Health; readonly word: string } | undefined;
}

interface OfKind {
  readonly kind: Kind;
  readonly object: KubeObject;
}

/** Kinds to skip, because they have no dependents and there may be many. */
const skippedKinds = /^(events|leases)$/;
const deepest = 12;
/** Maximum number of dependents listed per owner. */
const widest = 50;

export function ownersTabOf({ store, kind, object }: StoredObject): OwnersTab {
  const all = relatedObjects(store, kind.namespaced ? object.metadata.namespace : undefined);
  const byUid = new Map(all.map((item) => [item.object.metadata.uid, item]));
  const children = new Map<string, OfKind[]>();
  for (const item of all)
    for (const { uid } of item.object.metadata.ownerReferences ?? [])
      children.set(uid, [...(children.get(uid) ?? []), item]);

  let top: OfKind = { kind, object };
  let missing: OwnerReference | undefined;
  for (let step = 0; step < deepest; step++) {
    const reference = ownerOf(top.object);
    const owner = reference && byUid.get(reference.uid);
    if (reference && !owner) missing = reference;
    if (!owner) break;
    top = owner;
  }
  const nodes: OwnerNode[] = [];
  if (missing)
    nodes.push({
      depth: 0,
      id: '',
      kind: missing.kind,
      name: missing.name,
      isSelf: false,
      unlisted: 0,
      state: undefined,
    });
  const add = (item: OfKind, depth: number, unlisted: number) => {
    const { uid, name } = item.object.metadata;
    const isSelf = uid === object.metadata.uid;
    const id = subjectId(item.kind, item.object);
    nodes.push({ depth, id, kind: item.kind.kind, name, isSelf, unlisted, state: stateOf(item.object) });
    if (depth === deepest) return;
    const all = children.get(uid ?? '') ?? [];
    const listed = all.filter((child, at) => at < widest || child.object.metadata.uid === object.metadata.uid);
    for (const [at, child] of listed.entries())
      add(child, depth + 1, at === listed.length - 1 ? all.length - listed.length : 0);
  };
  add(top, missing ? 1 : 0, 0);
  return { kind: 'owners', nodes };
}

/** @returns the controlling owner if there is one, otherwise the first */
function ownerOf({ metadata }: KubeObject): OwnerReference | undefined {
  return metadata.ownerReferences?.find(({ controller }) => controller === true) ?? metadata.ownerReferences?.[0];
}

/** @returns the objects that can be related: those in the same namespace and cluster-scoped ones */
function relatedObjects(store: EtcdStore, namespace: string | undefined): OfKind[] {
  return allKinds
    .filter(({ stored, plural }) => stored && !skippedKinds.test(plural))
    .flatMap((kind) =>
      entriesBelow(store, storageRange(kind, namespace)).map(({ value }) => ({ kind, object: value as KubeObject })),
    );
}

/** @returns undefined if the kind has no state */
export function stateOf(object: KubeObject): OwnerNode['state'] {
  const { spec, status } = object as {
    spec?: { replicas?: number };
    status?: { phase?: string; readyReplicas?: number };
  };
  if (status?.phase !== undefined && 'containers' in (spec ?? {})) {
    const { status: word, ready, total } = summarizePod(object as Pod & KubeObject);
    return { health: podHealth(word, ready === total), word: `${word} ${ready}/${total}` };
  }
  if (spec?.replicas === undefined) return undefined;
  const ready = status?.readyReplicas ?? 0;
  const health = spec.replicas === 0 ? 'off' : ready === spec.replicas ? 'good' : 'working';
  return { health, word: `${ready}/${spec.replicas}` };
}
