/** Builds the objects that scheduler plugins read, with only the fields that a test is about. */
import type { KubeObject, Node, Pod } from '../../../../src/sim/k8s/api/types.ts';

export const HOST = 'kubernetes.io/hostname';
export const ZONE = 'topology.kubernetes.io/zone';
export const DRIVER = 'disks.shop.test';

export function object(kind: string, name: string, fields: object = {}, metadata: object = {}): KubeObject {
  return { apiVersion: 'v1', kind, metadata: { name, uid: name, ...metadata }, ...fields };
}

/** A node with 8 CPUs and 16Gi of memory. */
export function node(name: string, { labels = {}, spec = {}, allocatable = {}, status = {} } = {}): Node {
  return {
    apiVersion: 'v1',
    kind: 'Node',
    metadata: { name, uid: name, labels: { [HOST]: name, ...labels } },
    spec,
    status: { allocatable: { cpu: '8', memory: '16Gi', pods: '110', ...allocatable }, ...status },
  };
}

/** The pod `web-1` has the label `app=web`. */
export function pod(name: string, spec: object = {}, metadata: object = {}): Pod {
  const labels = { app: name.replace(/-.*/, '') };
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name, uid: name, namespace: 'default', labels, ...metadata },
    spec: { containers: [{ name: 'main', image: 'shop' }], ...spec },
  };
}

export function podOn(nodeName: string, name: string, spec: object = {}, metadata: object = {}): Pod {
  return pod(name, { nodeName, ...spec }, metadata);
}

export function requesting(requests: object) {
  return { containers: [{ name: 'main', resources: { requests } }] };
}

export function mounting(...claims: string[]) {
  return { volumes: claims.map((claimName) => ({ name: claimName, persistentVolumeClaim: { claimName } })) };
}

/** An unbound claim for 6Gi of the class `disks`. */
export function claim(name: string, spec: object = {}, metadata: object = {}): KubeObject {
  const defaults = {
    storageClassName: 'disks',
    accessModes: ['ReadWriteOnce'],
    resources: { requests: { storage: '6Gi' } },
  };
  return object(
    'PersistentVolumeClaim',
    name,
    { spec: { ...defaults, ...spec } },
    { namespace: 'default', ...metadata },
  );
}

/** A claim that is bound to the volume of the same name. */
export function boundClaim(name: string, spec: object = {}): KubeObject {
  return claim(name, { volumeName: name, ...spec }, { annotations: { 'pv.kubernetes.io/bind-completed': 'yes' } });
}

/** An available CSI volume with 6Gi of the class `disks`. */
export function volume(name: string, spec: object = {}, metadata: object = {}): KubeObject {
  const defaults = {
    storageClassName: 'disks',
    accessModes: ['ReadWriteOnce'],
    capacity: { storage: '6Gi' },
    csi: { driver: DRIVER, volumeHandle: name },
  };
  return object('PersistentVolume', name, { spec: { ...defaults, ...spec }, status: { phase: 'Available' } }, metadata);
}

export function volumeOn(nodeName: string, name: string, spec: object = {}): KubeObject {
  return volume(name, { nodeAffinity: { required: { nodeSelectorTerms: [nodeTerm(HOST, 'In', nodeName)] } }, ...spec });
}

/** The class `disks`, which waits for the first consumer. */
export function storageClass(fields: object = {}): KubeObject {
  return object('StorageClass', 'disks', { provisioner: DRIVER, volumeBindingMode: 'WaitForFirstConsumer', ...fields });
}

export function nodeTerm(key: string, operator: string, ...values: string[]) {
  return { matchExpressions: [{ key, operator, values }] };
}

export function podTerm(app: string, topologyKey: string) {
  return { labelSelector: { matchLabels: { app } }, topologyKey };
}
