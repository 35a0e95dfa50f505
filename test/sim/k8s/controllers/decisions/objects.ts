/** API objects for the tests of single decisions. An object is a default with patches merged into it. */

import { findKind } from '../../../../../src/sim/k8s/api/kinds.ts';
import type { KubeObject } from '../../../../../src/sim/k8s/api/types.ts';
import { formatTime } from '../../../../../src/sim/lib/time/time.ts';

/** Maps are merged, lists are replaced, and `undefined` removes a field. */
export type Patch = object;

export const NOW_MS = Date.parse('2026-01-01T10:00:00Z');
export const ago = (seconds: number) => formatTime(NOW_MS - seconds * 1_000);
export const NOW = ago(0);

const isMap = (value: unknown): value is object => typeof value === 'object' && value !== null && !Array.isArray(value);

export function patched<T extends object>(base: T, ...patches: readonly Patch[]): T {
  const result: Record<string, unknown> = Object.fromEntries(Object.entries(base));
  for (const [key, value] of patches.flatMap((patch) => Object.entries(patch))) {
    const before = result[key];
    if (value === undefined) delete result[key];
    else result[key] = isMap(value) ? patched(isMap(before) ? before : {}, value) : value;
  }
  return result as T;
}

/** An object that was created an hour ago, in the namespace `default`. Its uid is like `pod-a`. */
export function object(kind: string, name: string, ...patches: readonly Patch[]): KubeObject {
  const { apiVersion, namespaced } = findKind(kind)!;
  const metadata = { name, uid: `${kind.toLowerCase()}-${name}`, generation: 1, creationTimestamp: ago(3_600) };
  return patched({ apiVersion, kind, metadata }, namespaced ? meta({ namespace: 'default' }) : {}, ...patches);
}

export const meta = (metadata: object): Patch => ({ metadata });
export const spec = (fields: object): Patch => ({ spec: fields });
export const status = (fields: object): Patch => ({ status: fields });
export const labelled = (labels: object) => meta({ labels });
export const annotated = (annotations: object) => meta({ annotations });
export const finalized = (...finalizers: string[]) => meta({ finalizers });
export const created = (secondsAgo: number) => meta({ creationTimestamp: ago(secondsAgo) });
export const phase = (name: string) => status({ phase: name });
export const onNode = (nodeName: string | undefined) => spec({ nodeName });
export const conditions = (...list: object[]) => status({ conditions: list });
export const tainted = (...taints: object[]) => spec({ taints });

export function condition(type: string, value = 'True', secondsAgo = 600, more: object = {}): object {
  return { type, status: value, lastTransitionTime: ago(secondsAgo), ...more };
}

export function referenceTo({ apiVersion, kind, metadata: { name, uid } }: KubeObject, more: object = {}): object {
  return { apiVersion, kind, name, uid, controller: true, blockOwnerDeletion: true, ...more };
}

export const owners = (...ownerReferences: object[]) => meta({ ownerReferences });
export const ownedBy = (owner: KubeObject, more: object = {}) => owners(referenceTo(owner, more));
export const readyFor = (seconds: number) => conditions(condition('Ready', 'True', seconds));

export const DELETING = meta({ deletionTimestamp: NOW });
export const ORPHANED = meta({ ownerReferences: undefined });
export const UNREADY = conditions(condition('Ready', 'False'));
export const OTHER_APP = labelled({ app: 'other' });
export const SELECTOR = { matchLabels: { app: 'web' } };

export function template(image = 'v2') {
  return { metadata: { labels: { app: 'web' } }, spec: { containers: [{ name: 'main', image }] } };
}

/** A pod with the label `app: web` that has been ready on `node-1` for ten minutes. */
export function pod(name: string, ...patches: readonly Patch[]): KubeObject {
  return object('Pod', name, template(), onNode('node-1'), phase('Running'), readyFor(600), ...patches);
}

export function node(name: string, ...patches: readonly Patch[]): KubeObject {
  return object('Node', name, readyFor(600), ...patches);
}

/** A claim for 1Gi that one node may write. */
export function volumeClaim(name: string, ...patches: readonly Patch[]): KubeObject {
  const request = spec({ accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } });
  return object('PersistentVolumeClaim', name, request, ...patches);
}

export const mounting = (claimName: string) =>
  spec({ volumes: [{ name: 'data', persistentVolumeClaim: { claimName } }] });

/** An object named `web` with a selector and a pod template. */
export function workload(kind: string, ...patches: readonly Patch[]): KubeObject {
  return object(kind, 'web', labelled({ app: 'web' }), spec({ selector: SELECTOR, template: template() }), ...patches);
}

/** The ControllerRevision `web-IMAGE` of a DaemonSet or StatefulSet. */
export function revision(owner: KubeObject, image: string, number: number): KubeObject {
  const data = { spec: { template: { ...template(image), $patch: 'replace' } } };
  const labels = labelled({ app: 'web', 'controller-revision-hash': image });
  return object('ControllerRevision', `web-${image}`, ownedBy(owner), labels, { data, revision: number });
}

export function times<T>(count: number, make: (index: number) => T): T[] {
  return Array.from({ length: count }, (_, index) => make(index));
}
