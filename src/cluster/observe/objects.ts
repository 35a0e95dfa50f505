/**
 * Read-only access to the cluster's objects, even while components are down. Reads the etcd member that has applied the most entries. For
 * the UI, lesson goals and invariants; simulated components never use this.
 */

import type { Kind } from '../../k8s/api/kind.ts';
import { allKinds, findKind, storageKey, storageRange } from '../../k8s/api/kinds.ts';
import type { KubeObject, Pod } from '../../k8s/api/types.ts';
import { withoutEncryption } from '../../k8s/client/encrypted-value.ts';
import type { EtcdDisk, EtcdMemory } from '../../k8s/etcd/server-memory.ts';
import { currentValue, type Mvcc, visitKeys } from '../../k8s/etcd/store/mvcc.ts';
import type { Host, KernelState } from '../../kernel/state.ts';

const CLIENT_PORT = 2379;

/** Data directory of an etcd member; undefined if none has run on the host. Ignores members in pods, which keep their data in volumes. */
export function etcdDiskOf(state: KernelState, host: Host): EtcdDisk | undefined {
  let first: EtcdDisk | undefined;
  let later: EtcdDisk | undefined;
  let hasSeveral = false;
  for (const [path, disk] of host.disks) {
    if (path.startsWith('/var/lib/kubelet/') || !isEtcdDisk(disk)) continue;
    hasSeveral = first !== undefined;
    first ??= disk;
    if (hasSeveral && disk.initialized && hasCluster(disk)) later = disk;
  }
  if (!hasSeveral) return first;
  // A restore often goes to a new directory. While etcd is down, the newest one that it has used for the cluster counts.
  const server = state.listeners.get(`${host.ip}:${CLIENT_PORT}`)?.process ?? state.processes.get(`${host.name}/etcd`);
  const inUse = server?.program === 'etcd' ? (server.memory as EtcdMemory).server?.disk : undefined;
  return inUse ?? later ?? first;
}

/** kubeadm writes this ConfigMap once, and no component creates it again. */
export function hasCluster({ store }: EtcdDisk): boolean {
  return store.mvcc.keys.has('/registry/configmaps/kube-system/kubeadm-config');
}

/**
 * The store of the most advanced member of the cluster's etcd; undefined before there is one. Ignores etcd clusters that learners start
 * themselves. @param cluster  the name of the second cluster; without it, the first one
 */
export function truth(state: KernelState, cluster?: string): Mvcc | undefined {
  let best: EtcdDisk | undefined;
  let bestIsCluster = false;
  for (const host of state.hosts.values()) {
    if (host.cluster !== cluster) continue;
    const disk = etcdDiskOf(state, host);
    if (disk === undefined) continue;
    const isCluster = disk.store.mvcc.keys.has('/registry/namespaces/default');
    const isBetter =
      isCluster === bestIsCluster ? disk.store.appliedIndex > (best?.store.appliedIndex ?? -1) : isCluster;
    if (!isBetter) continue;
    best = disk;
    bestIsCluster = isCluster;
  }
  return best?.store.mvcc;
}

/** etcd's revision, which grows with every change of an object. */
export function revisionOf(state: KernelState): number {
  return truth(state)?.revision ?? 0;
}

/** Objects of a kind (`pods`, `deploy`, `Deployment`) in one namespace or in all, sorted by key. */
export function objectsOf(state: KernelState, kindName: string, namespace?: string): KubeObject[] {
  const kind = kindNamed(kindName);
  const store = truth(state);
  if (kind === undefined || store === undefined) return [];
  return objectsBelow(store, storageRange(kind, namespace)).map((object) => withKind(kind, object));
}

function objectsBelow(store: Mvcc, prefix: string): KubeObject[] {
  const objects: KubeObject[] = [];
  visitKeys(store, prefix, endOfPrefix(prefix), (history) => {
    const value = currentValue(store, history.key)?.value;
    if (typeof value === 'object' && value !== null) objects.push(withoutEncryption(value) as KubeObject);
    return true;
  });
  return objects;
}

interface Definition extends KubeObject {
  readonly spec: {
    readonly group: string;
    readonly names: { readonly plural: string; readonly kind: string; readonly singular?: string };
  };
}

/** Custom resources of a kind (`ingressroute`, `ingressroutes.traefik.io`) in one namespace or in all. */
export function customObjects(state: KernelState, kindName: string, namespace?: string): KubeObject[] {
  const store = truth(state);
  const wanted = kindName.toLowerCase();
  const found = (objectsOf(state, 'customresourcedefinitions') as Definition[]).find(({ spec: { names }, metadata }) =>
    [names.plural, names.singular, names.kind.toLowerCase(), metadata.name].includes(wanted),
  );
  if (store === undefined || found === undefined) return [];
  const prefix = `/registry/${found.spec.group}/${found.spec.names.plural}/`;
  return objectsBelow(store, namespace === undefined ? prefix : `${prefix}${namespace}/`);
}

/** Finds an object by `deployment/web`, `pod/kube-system/coredns-x` (namespace in the middle, else `default`) or `node/cp-1`; also custom resources. */
export function objectNamed(state: KernelState, target: string): KubeObject | undefined {
  const { kind: kindName, namespace, name } = partsOfTarget(target);
  const kind = kindNamed(kindName);
  const store = truth(state);
  if (kind === undefined)
    return customObjects(state, kindName).find(
      ({ metadata }) => metadata.name === name && (metadata.namespace ?? namespace) === namespace,
    );
  if (store === undefined) return undefined;
  const value = currentValue(store, storageKey(kind, namespace, name))?.value;
  return typeof value === 'object' && value !== null
    ? withKind(kind, withoutEncryption(value) as KubeObject)
    : undefined;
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

export function endOfPrefix(prefix: string): string {
  return prefix.slice(0, -1) + String.fromCharCode(prefix.charCodeAt(prefix.length - 1) + 1);
}

export function isEtcdDisk(disk: unknown): disk is EtcdDisk {
  return typeof disk === 'object' && disk !== null && 'wal' in disk && 'store' in disk;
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
