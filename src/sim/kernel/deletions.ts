/**
 * Who has deleted the newest objects of each kind. The kernel keeps this, because it outlives the API server that noted it,
 * etcd's history and the trace. No simulated program reads it; `cluster/observe/deletions.ts` does.
 */

import type { Us } from '../lib/units.ts';

/** By cluster and kind, then by namespace and name. Both maps have the oldest first. */
export type Deletions = Map<string, Map<string, Deletion>>;

/** Frozen. */
export interface Deletion {
  readonly object: DeletedObject;
  /** The cluster's name; undefined for the first one. */
  readonly cluster: string | undefined;
  /** The first request to delete it; undefined if that came before this record began. */
  readonly begin: DeletionStep | undefined;
  /** The request that removed it, which may be the same; undefined while the object is terminating. */
  readonly end: DeletionStep | undefined;
}

/** As it was at the first recorded step. */
export interface DeletedObject {
  readonly type: ObjectType;
  readonly namespace: string | undefined;
  readonly name: string;
  readonly uid: string;
  readonly owners: readonly Owner[];
  /** Of a pod: its node, and the reason of its condition DisruptionTarget. */
  readonly node: string;
  readonly disruption: string;
}

/** The names of a kind, which outlive a deleted CustomResourceDefinition here. */
export interface ObjectType {
  readonly group: string;
  readonly kind: string;
  readonly plural: string;
  readonly singular: string;
  readonly shortNames: readonly string[];
}

export interface Owner {
  readonly kind: string;
  readonly name: string;
  readonly uid: string;
  readonly isController: boolean;
}

export interface DeletionRequest {
  readonly method: string;
  /** As the client has sent it, so it may name a collection or an eviction. */
  readonly path: string;
  readonly user: string;
  readonly userAgent: string;
  /** The pod to which the client's token is bound. */
  readonly pod: string | undefined;
  /** Those that this request has taken off the object. */
  readonly finalizers: readonly string[];
}

export interface DeletionStep extends DeletionRequest {
  readonly at: Us;
  /** The request is in the input log. */
  readonly isExternal: boolean;
}

/** What a stored write has done. Most deletions both begin and end with one request. */
export interface DeletionNews {
  readonly object: DeletedObject;
  readonly request: DeletionRequest;
  readonly begins: boolean;
  readonly ends: boolean;
}

/** Each kind has its own room, so that a flood of pods does not displace a Secret. */
const MAX_OF_KIND = 300;
const MAX_KINDS = 100;

export function keepDeletion(
  deletions: Deletions,
  cluster: string | undefined,
  { object, begins, ends }: DeletionNews,
  step: DeletionStep,
): void {
  const kindKey = `${cluster ?? ''}/${object.type.group}/${object.type.plural}`;
  const ofKind = deletions.get(kindKey) ?? new Map<string, Deletion>();
  const key = `${object.namespace ?? ''}/${object.name}`;
  const known = ofKind.get(key);
  const earlier = !begins && known?.object.uid === object.uid ? known : undefined;
  const deletion = {
    object: earlier?.object ?? object,
    cluster,
    begin: begins ? step : earlier?.begin,
    end: ends ? step : undefined,
  };
  setNewest(ofKind, key, Object.freeze(deletion), MAX_OF_KIND);
  setNewest(deletions, kindKey, ofKind, MAX_KINDS);
}

function setNewest<Value>(map: Map<string, Value>, key: string, value: Value, maxSize: number): void {
  map.delete(key);
  map.set(key, value);
  if (map.size > maxSize) map.delete(map.keys().next().value ?? '');
}
