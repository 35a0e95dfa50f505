/** Reads the tree of owner references around an object, from the topmost owner down. */
import type { Kind } from '../../k8s/api/kind.ts';
import { allKinds, storageRange } from '../../k8s/api/kinds.ts';
import { summarizePod } from '../../k8s/api/pods/pod-row.ts';
import type { KubeObject, OwnerReference, Pod } from '../../k8s/api/types.ts';
import { type Mvcc, visitKeys } from '../../k8s/etcd/store/mvcc.ts';
import { podHealth } from '../cluster/cluster-view.ts';
import type { Health } from '../view.ts';
import type { StoredObject } from './object.ts';
import { subjectId } from './subjects.ts';

export interface OwnersTab {
  readonly tab: 'owners';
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

interface Placed {
  readonly kind: Kind;
  readonly object: KubeObject;
}

/** Kinds to skip, because they have no dependents and there may be many. */
const skippedKinds = /^(events|leases)$/;
const deepest = 12;
/** Maximum number of dependents listed per owner. */
const widest = 50;

export function ownersTabOf({ store, kind, object }: StoredObject): OwnersTab {
  const all = placedObjects(store, kind.namespaced ? object.metadata.namespace : undefined);
  const byUid = new Map(all.map((placed) => [placed.object.metadata.uid, placed]));
  const children = new Map<string, Placed[]>();
  for (const placed of all)
    for (const { uid } of placed.object.metadata.ownerReferences ?? [])
      children.set(uid, [...(children.get(uid) ?? []), placed]);

  let top: Placed = { kind, object };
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
  const add = (placed: Placed, depth: number, unlisted: number) => {
    const { uid, name } = placed.object.metadata;
    const isSelf = uid === object.metadata.uid;
    const id = subjectId(placed.kind, placed.object);
    nodes.push({ depth, id, kind: placed.kind.kind, name, isSelf, unlisted, state: stateOf(placed.object) });
    if (depth === deepest) return;
    const all = children.get(uid ?? '') ?? [];
    const listed = all.filter((child, at) => at < widest || child.object.metadata.uid === object.metadata.uid);
    for (const [at, child] of listed.entries())
      add(child, depth + 1, at === listed.length - 1 ? all.length - listed.length : 0);
  };
  add(top, missing ? 1 : 0, 0);
  return { tab: 'owners', nodes };
}

/** @returns the controlling owner if there is one, otherwise the first */
function ownerOf({ metadata }: KubeObject): OwnerReference | undefined {
  return metadata.ownerReferences?.find(({ controller }) => controller === true) ?? metadata.ownerReferences?.[0];
}

/** @returns the objects that can be related: those in the same namespace and cluster-scoped ones */
function placedObjects(store: Mvcc, namespace: string | undefined): Placed[] {
  return allKinds
    .filter(({ stored, plural }) => stored && !skippedKinds.test(plural))
    .flatMap((kind) => {
      const found: Placed[] = [];
      const prefix = storageRange(kind, namespace);
      visitKeys(store, prefix, `${prefix.slice(0, -1)}0`, ({ revisions }) => {
        const newest = revisions.at(-1);
        if (newest && newest.version > 0) found.push({ kind, object: newest.value as unknown as KubeObject });
        return true;
      });
      return found;
    });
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
