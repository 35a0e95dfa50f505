/** Makes references to objects, and finds the objects again, also in a copy of the world. Generated names are matched through owners. */

import { customObjects, objectNamed, objectsOf } from '../../../sim/cluster/observe/objects.ts';
import { areAlike, type ObjectRef, objectRef, type Ref } from '../../../sim/diagnosis/refs.ts';
import type { KubeObject } from '../../../sim/k8s/api/types.ts';
import type { KernelState } from '../../../sim/kernel/state.ts';

export function refTo({ state }: { readonly state: KernelState }, object: KubeObject): ObjectRef {
  const { namespace, name } = object.metadata;
  const family = familyOf(state, object);
  return { ...objectRef(object.kind ?? '', namespace, name), ...(family !== undefined && { family }) };
}

/** The object of a reference, if it exists. */
export function objectOf(state: KernelState, ref: Ref | undefined): KubeObject | undefined {
  return ref?.type === 'object' ? objectNamed(state, `${ref.kind}/${ref.namespace ?? ''}/${ref.name}`) : undefined;
}

/** The objects that can stand for a reference in this world: itself, or all of its family if its name is generated. */
export function objectsLike(state: KernelState, ref: Ref | undefined): readonly KubeObject[] {
  if (ref?.type !== 'object') return [];
  if (ref.family === undefined) return [objectOf(state, ref)].filter((object) => object !== undefined);
  const all = [...objectsOf(state, ref.kind, ref.namespace), ...customObjects(state, ref.kind, ref.namespace)];
  return all.filter((object) => areAlike(refTo({ state }, object), ref));
}

/** Controllers that append a hash or a time to their own name, and set no `generateName`. */
const NAMED_BY = new Map([
  ['ReplicaSet', 'Deployment'],
  ['Job', 'CronJob'],
  ['PersistentVolumeClaim', 'Pod'],
]);
/** Objects can own each other in a circle. */
export const MAX_OWNERS = 4;

function familyOf(state: KernelState, object: KubeObject, depth = 0): string | undefined {
  const { kind = '', metadata } = object;
  if (kind === 'PersistentVolume') return claimOfProvisioned(object);
  const owner = metadata.ownerReferences?.find(({ controller }) => controller === true);
  if (owner === undefined) return metadata.generateName;
  // The pods of a StatefulSet have a `generateName`, but fixed names.
  const isGenerated = metadata.generateName ? owner.kind !== 'StatefulSet' : NAMED_BY.get(kind) === owner.kind;
  if (!isGenerated) return undefined;
  const parent = objectNamed(state, `${owner.kind}/${metadata.namespace ?? ''}/${owner.name}`);
  const above = parent !== undefined && depth < MAX_OWNERS ? familyOf(state, parent, depth + 1) : undefined;
  return above ?? `${owner.kind}/${owner.name}`;
}

interface Volume extends KubeObject {
  readonly spec?: { readonly claimRef?: Readonly<Record<'namespace' | 'name' | 'uid', string | undefined>> };
}

/** A provisioner names a volume after the uid of its claim. */
function claimOfProvisioned({ metadata, spec }: Volume): string | undefined {
  const claim = spec?.claimRef;
  const isProvisioned = claim !== undefined && metadata.name === `pvc-${claim.uid}`;
  return isProvisioned ? `PersistentVolumeClaim/${claim.namespace}/${claim.name}` : undefined;
}
