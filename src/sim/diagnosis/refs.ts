/** What a finding is about. A reference stays valid in a copy of the world, where uids and generated names differ. */

import type { KubeObject } from '../k8s/api/types.ts';

export interface ObjectRef {
  readonly type: 'object';
  /** `Deployment` */
  readonly kind: string;
  readonly namespace: string | undefined;
  readonly name: string;
  /** Set if the name is generated: the nearest owner whose name is not (`Deployment/web`), or else the `generateName`. */
  readonly family?: string;
}

export type Ref =
  | ObjectRef
  /** Without a host, it stands for all instances of the program. */
  | { readonly type: 'component'; readonly name: string; readonly host: string | undefined }
  | { readonly type: 'machine' | 'request' | 'user' | 'address' | 'release' | 'webhook'; readonly name: string };

/** For an object that may not exist. */
export function objectRef(kind: string, namespace: string | undefined, name: string): ObjectRef {
  return { type: 'object', kind, namespace: namespace || undefined, name };
}

/** A machine, or its Node. */
export function machineRef(name: string): Ref {
  return { type: 'machine', name };
}

export function componentRef(program: string, host?: string): Ref {
  return { type: 'component', name: program, host };
}

/** A key for maps and sets, never to be taken apart. All pods of one Deployment share it, in every copy of the world. */
export function keyOf(ref: Ref): string {
  if (ref.type === 'object') return JSON.stringify([ref.kind, ref.namespace, ref.family ?? ref.name]);
  return JSON.stringify([ref.type, ref.type === 'component' ? ref.host : undefined, ref.name]);
}

/** Whether one can stand for the other in a copy of the world. */
export function areAlike(one: Ref | undefined, other: Ref | undefined): boolean {
  return one !== undefined && other !== undefined && keyOf(one) === keyOf(other);
}

/** Unlike `areAlike`, it tells the pods of one workload apart. */
export function areSame(one: Ref | undefined, other: Ref | undefined): boolean {
  return one?.name === other?.name && areAlike(one, other);
}

/** Whether it refers to this very object. */
export function refersTo(ref: Ref | undefined, { kind, metadata }: KubeObject): boolean {
  return (
    ref?.type === 'object' && ref.kind === kind && ref.namespace === metadata.namespace && ref.name === metadata.name
  );
}

/** `Pod`; undefined if it refers to no object. */
export function kindOf(ref: Ref | undefined): string | undefined {
  return ref?.type === 'object' ? ref.kind : undefined;
}

/** The machine itself, or that of a component. */
export function hostOf(ref: Ref | undefined): string | undefined {
  if (ref?.type === 'component') return ref.host;
  return ref?.type === 'machine' ? ref.name : undefined;
}
