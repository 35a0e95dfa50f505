/**
 * TypeScript types of Kubernetes objects in their JSON form (JSON names, RFC 3339 times, quantities as strings).
 * Only fields that the simulation reads are declared; all others are kept unchanged.
 * Objects are immutable, because stores, caches and messages share them by reference. A change creates a new object.
 * @source staging/src/k8s.io/api
 */

export type * from './types/access.ts';
export type * from './types/cluster.ts';
export type * from './types/meta.ts';
export type * from './types/network.ts';
export type * from './types/pod.ts';
export type * from './types/workloads.ts';
