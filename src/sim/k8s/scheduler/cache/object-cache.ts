/** Cache of the other objects that plugins look up, by kind, then by `namespace/name` (or `name` for cluster-scoped ones). */
import type {
  KubeObject,
  PersistentVolume,
  PersistentVolumeClaim,
  PodDisruptionBudget,
  ReplicaSet,
  Service,
} from '../../api/types.ts';
import type {
  CsiDriver,
  CsiNode,
  CsiStorageCapacity,
  ObjectWithSelector,
  StorageClass,
  VolumeAttachment,
} from './storage-types.ts';

export interface ObjectCache {
  readonly Namespace: Map<string, KubeObject>;
  readonly Service: Map<string, Service>;
  readonly ReplicationController: Map<string, ObjectWithSelector>;
  readonly ReplicaSet: Map<string, ReplicaSet>;
  readonly StatefulSet: Map<string, ObjectWithSelector>;
  readonly PersistentVolumeClaim: Map<string, PersistentVolumeClaim>;
  readonly PersistentVolume: Map<string, PersistentVolume>;
  readonly StorageClass: Map<string, StorageClass>;
  readonly CSINode: Map<string, CsiNode>;
  readonly CSIDriver: Map<string, CsiDriver>;
  readonly CSIStorageCapacity: Map<string, CsiStorageCapacity>;
  readonly VolumeAttachment: Map<string, VolumeAttachment>;
  readonly PodDisruptionBudget: Map<string, PodDisruptionBudget>;
  readonly DeviceClass: Map<string, KubeObject>;
  /** Namespace → name → Service, to find a pod's Services without reading all. */
  readonly servicesByNamespace: Map<string, Map<string, Service>>;
  /** Node name → names of VolumeAttachments. */
  readonly attachmentsByNode: Map<string, Set<string>>;
}

export type CachedKind = Exclude<keyof ObjectCache, 'servicesByNamespace' | 'attachmentsByNode'>;

export const CACHED_KINDS: readonly CachedKind[] = [
  'Namespace',
  'Service',
  'ReplicationController',
  'ReplicaSet',
  'StatefulSet',
  'PersistentVolumeClaim',
  'PersistentVolume',
  'StorageClass',
  'CSINode',
  'CSIDriver',
  'CSIStorageCapacity',
  'VolumeAttachment',
  'PodDisruptionBudget',
  'DeviceClass',
];

export function isCachedKind(kind: string): kind is CachedKind {
  return CACHED_KINDS.some((each) => each === kind);
}

export function newObjectCache(): ObjectCache {
  return {
    Namespace: new Map(),
    Service: new Map(),
    ReplicationController: new Map(),
    ReplicaSet: new Map(),
    StatefulSet: new Map(),
    PersistentVolumeClaim: new Map(),
    PersistentVolume: new Map(),
    StorageClass: new Map(),
    CSINode: new Map(),
    CSIDriver: new Map(),
    CSIStorageCapacity: new Map(),
    VolumeAttachment: new Map(),
    PodDisruptionBudget: new Map(),
    DeviceClass: new Map(),
    servicesByNamespace: new Map(),
    attachmentsByNode: new Map(),
  };
}

/** `namespace/name`, or `name` for cluster-scoped objects. */
export function objectKey(object: KubeObject): string {
  const { namespace, name } = object.metadata;
  return namespace === undefined || namespace === '' ? name : `${namespace}/${name}`;
}

/** Adds or updates an object; returns the previous version. */
export function putObject(cache: ObjectCache, kind: CachedKind, object: KubeObject): KubeObject | undefined {
  const key = objectKey(object);
  const before = cache[kind].get(key);
  if (before !== undefined) leaveIndexes(cache, kind, key, before);
  // TypeScript cannot relate `kind` to the type of the object, hence the cast.
  (cache[kind] as Map<string, KubeObject>).set(key, object);
  enterIndexes(cache, kind, key);
  return before;
}

/** Removes an object; returns its last version, or undefined when it was unknown. */
export function removeObject(cache: ObjectCache, kind: CachedKind, key: string): KubeObject | undefined {
  const before = cache[kind].get(key);
  if (before === undefined) return undefined;
  leaveIndexes(cache, kind, key, before);
  cache[kind].delete(key);
  return before;
}

function enterIndexes(cache: ObjectCache, kind: CachedKind, key: string): void {
  if (kind === 'Service') {
    const service = cache.Service.get(key);
    if (service === undefined) return;
    const namespace = service.metadata.namespace ?? '';
    const services = cache.servicesByNamespace.get(namespace) ?? new Map<string, Service>();
    services.set(service.metadata.name, service);
    cache.servicesByNamespace.set(namespace, services);
  } else if (kind === 'VolumeAttachment') {
    const node = cache.VolumeAttachment.get(key)?.spec?.nodeName ?? '';
    const names = cache.attachmentsByNode.get(node) ?? new Set<string>();
    names.add(key);
    cache.attachmentsByNode.set(node, names);
  }
}

function leaveIndexes(cache: ObjectCache, kind: CachedKind, key: string, before: KubeObject): void {
  if (kind === 'Service') {
    cache.servicesByNamespace.get(before.metadata.namespace ?? '')?.delete(before.metadata.name);
  } else if (kind === 'VolumeAttachment') {
    const node = cache.VolumeAttachment.get(key)?.spec?.nodeName ?? '';
    cache.attachmentsByNode.get(node)?.delete(key);
  }
}
