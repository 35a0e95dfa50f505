/**
 * Read-only access to the cluster's objects, even while components are down. Reads the etcd member that has applied the most entries. For
 * the UI, lesson goals and invariants; simulated components never use this.
 */

import type { Kind } from '../../k8s/api/kind.ts';
import { allKinds, findKind, kindOfResource, storageKey, storageRange } from '../../k8s/api/kinds.ts';
import type { ResourcePath } from '../../k8s/api/path.ts';
import type { KubeObject, Pod } from '../../k8s/api/types.ts';
import { withoutEncryption } from '../../k8s/client/encrypted-value.ts';
import { type StoredKeyValue, valueAt } from '../../k8s/etcd/store/mvcc.ts';
import type { KernelState } from '../../kernel/state.ts';
import { clusterStore, type EtcdStore, entriesBelow, entryAt, hasChangedAfter } from './etcd.ts';

/**
 * Objects of a kind (`pods`, `deploy`, `Deployment`) in one namespace or in all, sorted by key.
 * @param cluster  the name of the second cluster; without it, the first one
 */
export function objectsOf(state: KernelState, kindName: string, namespace?: string, cluster?: string): KubeObject[] {
  const kind = kindNamed(kindName);
  const store = clusterStore(state, cluster);
  if (kind === undefined || store === undefined) return [];
  return objectsBelow(store, storageRange(kind, namespace)).map((object) => withKind(kind, object));
}

/** @returns `read`, which runs again only after an object of these kinds has changed, or for another store */
export function untilChanged<T>(kindNames: readonly string[], read: (state: KernelState) => T) {
  const prefixes = kindNames.flatMap((name) => kindNamed(name) ?? []).map((kind) => storageRange(kind, undefined));
  let last: { readonly store: EtcdStore; readonly revision: number; readonly value: T } | undefined;
  return (state: KernelState): T => {
    const store = clusterStore(state);
    if (store === undefined) return read(state);
    const value = last?.store === store && !hasChangedAfter(store, last.revision, prefixes) ? last.value : read(state);
    last = { store, revision: store.revision, value };
    return value;
  };
}

function objectsBelow(store: EtcdStore, prefix: string): KubeObject[] {
  return entriesBelow(store, prefix).flatMap(({ value }) =>
    typeof value === 'object' && value !== null ? [withoutEncryption(value) as KubeObject] : [],
  );
}

interface Definition extends KubeObject {
  readonly spec: {
    readonly group: string;
    readonly names: {
      readonly plural: string;
      readonly kind: string;
      readonly singular?: string;
      readonly shortNames?: readonly string[];
    };
  };
}

/** The CustomResourceDefinition of a kind, by any of its names, with or without its group. */
export function definitionCalled(state: KernelState, kindName: string): Definition | undefined {
  const [resource = '', ...rest] = kindName.toLowerCase().split('.');
  return (objectsOf(state, 'customresourcedefinitions') as Definition[]).find(
    ({ spec: { group, names } }) =>
      (rest.length === 0 || rest.join('.') === group) &&
      [names.plural, names.singular, names.kind.toLowerCase(), ...(names.shortNames ?? [])].includes(resource),
  );
}

/** Custom resources of a kind (`ingressroute`, `ingressroutes.traefik.io`) in one namespace or in all. */
export function customObjects(state: KernelState, kindName: string, namespace?: string): KubeObject[] {
  const store = clusterStore(state);
  const found = definitionCalled(state, kindName);
  if (store === undefined || found === undefined) return [];
  const prefix = `/registry/${found.spec.group}/${found.spec.names.plural}/`;
  return objectsBelow(store, namespace === undefined ? prefix : `${prefix}${namespace}/`);
}

/** Finds an object by `deployment/web`, `pod/kube-system/coredns-x` (namespace in the middle, else `default`) or `node/cp-1`; also custom resources. */
export function objectNamed(state: KernelState, target: string): KubeObject | undefined {
  const { kind: kindName, namespace, name } = partsOfTarget(target);
  const kind = kindNamed(kindName);
  const store = clusterStore(state);
  if (kind === undefined)
    return customObjects(state, kindName).find(
      ({ metadata }) => metadata.name === name && (metadata.namespace ?? namespace) === namespace,
    );
  if (store === undefined) return undefined;
  const value = entryAt(store, storageKey(kind, namespace, name))?.value;
  return typeof value === 'object' && value !== null
    ? withKind(kind, withoutEncryption(value) as KubeObject)
    : undefined;
}

/** The object of an API request at a revision of etcd, and now. `isBeforeLost`: it existed then, and that version has been compacted. */
export function objectSince(state: KernelState, { group, resource, namespace, name }: ResourcePath, revision: number) {
  const kind = kindOfResource(group, resource);
  const key = kind
    ? storageKey(kind, namespace, name)
    : ['/registry', group, resource, namespace, name].filter(Boolean).join('/');
  const store = clusterStore(state);
  const history = store?.keys.get(key);
  const [then, now] = [history && valueAt(history, revision), store && entryAt(store, key)];
  const objectIn = (stored: StoredKeyValue | undefined) => {
    if (typeof stored?.value !== 'object' || stored.value === null) return undefined;
    const object = withoutEncryption(stored.value) as KubeObject;
    return kind ? withKind(kind, object) : object;
  };
  const isBeforeLost = then === undefined && now !== undefined && now.createRevision <= revision;
  return { before: objectIn(then), after: objectIn(now), isBeforeLost };
}

/** The parts of `deployment/shop/web`, or of `deployment/web` in `default`. */
export function partsOfTarget(target: string): Readonly<Record<'kind' | 'namespace' | 'name', string>> {
  const [kind = '', second = '', third] = target.split('/');
  return third === undefined ? { kind, namespace: 'default', name: second } : { kind, namespace: second, name: third };
}

function kindNamed(name: string): Kind | undefined {
  return findKind(name) ?? allKinds.find((kind) => kind.kind === name);
}

function withKind(kind: Kind, object: KubeObject): KubeObject {
  return object.kind === undefined ? { ...object, apiVersion: kind.apiVersion, kind: kind.kind } : object;
}

/** True if the pod has finished (Succeeded or Failed). */
export function isOver({ status }: Pod): boolean {
  return status?.phase === 'Succeeded' || status?.phase === 'Failed';
}

/** True if the object's status has this condition with status True. */
export function isTrue(object: KubeObject, condition: string): boolean {
  const { conditions } = (object['status'] ?? {}) as { conditions?: readonly { type: string; status: string }[] };
  return conditions?.some(({ type, status }) => type === condition && status === 'True') === true;
}
