/**
 * PersistentVolumeClaims of a pod's volumes: named ones, and those created for ephemeral volumes.
 * @source staging/src/k8s.io/component-helpers/storage/{volume,ephemeral}
 */
import { claimNameOf } from '../../api/pods/pod-claims.ts';
import type { Pod, Volume } from '../../api/types.ts';

export interface ClaimedVolume {
  readonly claimName: string;
  /** The claim was created from the pod's volumeClaimTemplate and must be owned by the pod. */
  readonly isEphemeral: boolean;
}

/** The claim of a volume; undefined for other volume types. */
export function claimOf(pod: Pod, volume: Volume): ClaimedVolume | undefined {
  const claimName = claimNameOf(pod, volume);
  return claimName === undefined ? undefined : { claimName, isEphemeral: !volume.persistentVolumeClaim };
}

/** True if the pod uses the claim. */
export function usesClaim(
  pod: Pod,
  claim: { readonly metadata: { readonly namespace?: string | undefined; readonly name: string } },
): boolean {
  if ((claim.metadata.namespace ?? '') !== (pod.metadata.namespace ?? '')) return false;
  return (pod.spec.volumes ?? []).some((volume) => claimOf(pod, volume)?.claimName === claim.metadata.name);
}
