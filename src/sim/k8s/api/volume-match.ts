/** Finds the best PersistentVolume for a claim. @source staging/src/k8s.io/component-helpers/storage/volume/pv_helpers.go FindMatchingVolume */
import { text } from '../../lib/fields.ts';
import { quantityValue } from './quantity.ts';
import { matchesSelector, selectorOf } from './selector.ts';
import type { PersistentVolume, PersistentVolumeClaim } from './types.ts';

export const BETA_CLASS = 'volume.beta.kubernetes.io/storage-class';

export function classOfClaim({ metadata, spec }: PersistentVolumeClaim): string {
  return metadata.annotations?.[BETA_CLASS] ?? spec.storageClassName ?? '';
}

/** An empty name counts: it asks for no class, so the claim does not get the default one. */
export function namesClass({ metadata, spec }: PersistentVolumeClaim): boolean {
  return typeof (metadata.annotations?.[BETA_CLASS] ?? spec.storageClassName) === 'string';
}

export function classOfVolume({ metadata, spec }: PersistentVolume): string {
  return metadata.annotations?.[BETA_CLASS] ?? spec.storageClassName ?? '';
}

/** The volume's claimRef names this claim; without a uid it was reserved for it in advance. */
export function isBoundTo({ spec }: PersistentVolume, claim: PersistentVolumeClaim): boolean {
  const reference = spec.claimRef;
  if (reference === undefined) return false;
  const { namespace, name, uid } = claim.metadata;
  const named = reference.name === name && reference.namespace === namespace;
  return named && ((reference.uid ?? '') === '' || reference.uid === uid);
}

/** Why the volume a claim requests by name cannot be bound; undefined = it can. */
export function mismatch(volume: PersistentVolume, claim: PersistentVolumeClaim): string | undefined {
  if (volume.metadata.deletionTimestamp !== undefined)
    return `the volume is marked for deletion "${volume.metadata.name}"`;
  if (capacityOf(volume) < requestOf(claim)) return 'requested PV is too small';
  if (classOfVolume(volume) !== classOfClaim(claim)) return 'storageClassName does not match';
  if (attributesClassOf(volume) !== attributesClassOf(claim)) return 'volumeAttributesClassName does not match';
  if (!hasSameMode(volume, claim)) return 'incompatible volumeMode';
  return hasAccessModes(volume, claim) ? undefined : 'incompatible accessMode';
}

/**
 * Of the suitable volumes with the fewest access modes, the one reserved for the claim, or else the smallest. With WaitForFirstConsumer (`delayed`) only reserved ones.
 * @source pkg/controller/volume/persistentvolume/index.go findByClaim
 */
export function bestMatch(
  volumes: Iterable<PersistentVolume>,
  claim: PersistentVolumeClaim,
  delayed: boolean,
): PersistentVolume | undefined {
  const selector = claim.spec.selector === undefined ? undefined : selectorOf(claim.spec.selector);
  let best: PersistentVolume | undefined;
  for (const volume of volumes) {
    if (!canHold(volume, claim) || !hasAccessModes(volume, claim)) continue;
    // The binder writes the claim's UID into a volume first, so this binding has begun.
    if (isBoundTo(volume, claim) && volume.spec.claimRef?.uid === claim.metadata.uid) return volume;
    if (!isBoundTo(volume, claim)) {
      if (delayed || volume.spec.claimRef !== undefined || volume.status?.phase !== 'Available') continue;
      if (selector !== undefined && !matchesSelector(selector, volume.metadata.labels)) continue;
      if (classOfVolume(volume) !== classOfClaim(claim)) continue;
    }
    if (best === undefined || compareVolumes(volume, best) < 0) best = volume;
  }
  return best;
}

/** What a volume must have even if it is reserved for the claim. */
export function canHold(volume: PersistentVolume, claim: PersistentVolumeClaim): boolean {
  return (
    volume.metadata.deletionTimestamp === undefined &&
    capacityOf(volume) >= requestOf(claim) &&
    hasSameMode(volume, claim) &&
    attributesClassOf(volume) === attributesClassOf(claim)
  );
}

function compareVolumes(a: PersistentVolume, b: PersistentVolume): number {
  const modes = ({ spec }: PersistentVolume) => new Set(spec.accessModes).size;
  const isFree = ({ spec }: PersistentVolume) => Number(spec.claimRef === undefined);
  return modes(a) - modes(b) || isFree(a) - isFree(b) || capacityOf(a) - capacityOf(b);
}

export function attributesClassOf(object: PersistentVolume | PersistentVolumeClaim): string {
  return text(object, 'spec', 'volumeAttributesClassName');
}

export function capacityOf({ spec }: PersistentVolume): number {
  return quantityValue(spec.capacity?.['storage'] ?? 0);
}

export function requestOf({ spec }: PersistentVolumeClaim): number {
  return quantityValue(spec.resources?.requests?.['storage'] ?? 0);
}

export function hasSameMode(volume: PersistentVolume, claim: PersistentVolumeClaim): boolean {
  return (volume.spec.volumeMode ?? 'Filesystem') === (claim.spec.volumeMode ?? 'Filesystem');
}

export function hasAccessModes(volume: PersistentVolume, claim: PersistentVolumeClaim): boolean {
  return (claim.spec.accessModes ?? []).every((mode) => volume.spec.accessModes?.includes(mode) === true);
}
