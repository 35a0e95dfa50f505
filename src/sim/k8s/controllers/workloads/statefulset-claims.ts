/**
 * Claims of a StatefulSet's pods: their names, their creation, and their owners by persistentVolumeClaimRetentionPolicy.
 * Models pkg/controller/statefulset (stateful_set_utils.go, stateful_pod_control.go).
 */
import { semanticEqual } from '../../api/equal.ts';
import { aggregateText } from '../../api/field-error.ts';
import type { KubeObject, OwnerReference, PersistentVolumeClaim, Pod, StatefulSet } from '../../api/types.ts';
import { referenceTo } from '../../client/event-recorder.ts';
import type { EventSpec, View, Write } from '../controller.ts';
import { collectionPath, objectPath } from '../resources.ts';
import { ownerReference } from './pods.ts';

export function podName(set: StatefulSet, ordinal: number): string {
  return `${set.metadata.name}-${ordinal}`;
}

export function claimOf(set: StatefulSet, template: PersistentVolumeClaim, ordinal: number) {
  return {
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata: {
      name: claimName(set, template, ordinal),
      namespace: set.metadata.namespace,
      labels: { ...template.metadata.labels, ...set.spec.selector.matchLabels },
      ...(template.metadata.annotations === undefined ? {} : { annotations: template.metadata.annotations }),
      ...(template.metadata.finalizers === undefined ? {} : { finalizers: template.metadata.finalizers }),
      ...(retention(set, 'whenDeleted') === 'Delete' ? { ownerReferences: [ownerReference(set)] } : {}),
    },
    spec: template.spec,
  };
}

/** Creates the missing claims of a pod. */
export function createClaims(set: StatefulSet, ordinal: number, view: View): Write[] {
  const { namespace } = set.metadata;
  return (set.spec.volumeClaimTemplates ?? []).flatMap((template): Write[] => {
    const name = claimName(set, template, ordinal);
    if (view.get('persistentvolumeclaims', `${namespace}/${name}`) !== undefined) return [];
    const body = claimOf(set, template, ordinal);
    const about = referenceTo(set);
    const [pod, parent] = [podName(set, ordinal), set.metadata.name];
    return [
      {
        request: { method: 'POST', path: collectionPath('persistentvolumeclaims', namespace), body },
        tolerate: [409],
        event: {
          about,
          type: 'Normal',
          reason: 'SuccessfulCreate',
          message: `Create Claim ${name} Pod ${pod} in StatefulSet ${parent} success`,
        },
        failureEvent: {
          about,
          type: 'Warning',
          reason: 'FailedCreate',
          message: `Create Claim ${name} for Pod ${pod} in StatefulSet ${parent} failed error: {error}`,
        },
      },
    ];
  });
}

/** True if the set would give this name to a claim. */
export function isClaimName(set: StatefulSet, name: string): boolean {
  const ordinal = Number(name.slice(name.lastIndexOf('-') + 1));
  return set.spec.volumeClaimTemplates?.some((template) => claimName(set, template, ordinal) === name) === true;
}

/** A claim still belongs to the pod that was scaled down, so the garbage collector is about to delete it. */
export function hasStaleClaim(set: StatefulSet, ordinal: number, view: View): boolean {
  if (retention(set, 'whenScaled') === 'Retain') return false;
  return claimsOf(set, ordinal, view).some(({ metadata }) =>
    metadata.ownerReferences?.some(({ kind, name }) => kind === 'Pod' && name === podName(set, ordinal)),
  );
}

/** Why the pod cannot be created yet, if some of its claims are being deleted. */
export function terminatingClaims(set: StatefulSet, ordinal: number, view: View): string | undefined {
  const errors = claimsOf(set, ordinal, view)
    .filter(({ metadata }) => metadata.deletionTimestamp !== undefined)
    .map(({ metadata }) => `pvc ${metadata.name} is being deleted`);
  return errors.length === 0 ? undefined : aggregateText(errors);
}

/** Sets the owners of a pod's claims: the StatefulSet (whenDeleted), the pod if it is condemned (whenScaled), or none. */
export function retainClaims(set: StatefulSet, pod: Pod, ordinal: number, view: View): Write[] {
  const start = set.spec.ordinals?.start ?? 0;
  const isCondemned = ordinal < start || ordinal >= start + (set.spec.replicas ?? 1);
  let owner: KubeObject | undefined = retention(set, 'whenDeleted') === 'Delete' ? set : undefined;
  if (isCondemned && retention(set, 'whenScaled') === 'Delete') owner = pod;
  return claimsOf(set, ordinal, view).flatMap((claim): Write[] => {
    const references = claim.metadata.ownerReferences ?? [];
    const named = (reference: OwnerReference) => [set, pod].find((object) => hasName(object, reference));
    const ours = references.filter(named);
    // The claim of an earlier set or pod with the same name is left to the garbage collector.
    if (ours.some((reference) => named(reference)?.metadata.uid !== reference.uid)) return [];
    const others = references.filter((reference) => !ours.includes(reference));
    const wanted = owner === undefined || others.some(isController) ? [] : [ownerReference(owner)];
    if (semanticEqual(ours, wanted)) return [];
    const body = { ...claim, metadata: { ...claim.metadata, ownerReferences: [...others, ...wanted] } };
    return [{ request: { method: 'PUT', path: objectPath('persistentvolumeclaims', claim), body }, tolerate: [404] }];
  });
}

/** Warnings about the claims of a pod whose retention policy is ignored, because they have another controller. */
export function conflictsOf(set: StatefulSet, ordinal: number, view: View): EventSpec[] {
  if (retention(set, 'whenDeleted') === 'Retain' && retention(set, 'whenScaled') === 'Retain') return [];
  const isForeign = (owner: OwnerReference) =>
    isController(owner) && !hasName(set, owner) && !(owner.kind === 'Pod' && owner.name === podName(set, ordinal));
  return claimsOf(set, ordinal, view)
    .filter(({ metadata }) => metadata.ownerReferences?.some(isForeign))
    .map(({ metadata }) => ({
      about: referenceTo(set),
      type: 'Warning',
      reason: 'ConflictingController',
      message: `PersistentVolumeClaim ${metadata.name} has a conflicting OwnerReference that acts as a manging controller, the retention policy is ignored for this claim`,
    }));
}

function hasName({ apiVersion, kind, metadata }: KubeObject, reference: OwnerReference): boolean {
  return reference.apiVersion === apiVersion && reference.kind === kind && reference.name === metadata.name;
}

function isController({ controller }: OwnerReference): boolean {
  return controller === true;
}

function claimsOf(set: StatefulSet, ordinal: number, view: View): PersistentVolumeClaim[] {
  return (set.spec.volumeClaimTemplates ?? []).flatMap((template) => {
    const key = `${set.metadata.namespace}/${claimName(set, template, ordinal)}`;
    const claim = view.get('persistentvolumeclaims', key);
    return claim === undefined ? [] : [claim];
  });
}

export function claimName(set: StatefulSet, template: PersistentVolumeClaim, ordinal: number): string {
  return `${template.metadata.name}-${podName(set, ordinal)}`;
}

function retention({ spec }: StatefulSet, when: 'whenDeleted' | 'whenScaled'): string {
  return spec.persistentVolumeClaimRetentionPolicy?.[when] ?? 'Retain';
}
