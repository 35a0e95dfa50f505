/** The PersistentVolumeClaims of a pod. @source staging/src/k8s.io/component-helpers/storage/ephemeral */
import type { KubeObject, Pod, Volume } from '../types.ts';

/** The claim that a volume names, or the one that is created for an ephemeral volume; undefined for other types. */
export function claimNameOf({ metadata }: Pod, volume: Volume): string | undefined {
  return volume['ephemeral'] ? `${metadata.name}-${volume.name}` : volume.persistentVolumeClaim?.claimName;
}

export function claimNamesOf(pod: Pod): string[] {
  return (pod.spec.volumes ?? []).flatMap((volume) => claimNameOf(pod, volume) ?? []);
}

/** Why the pod may not use this claim for its ephemeral volume; undefined if the pod owns it. */
export function foreignClaim({ metadata: pod }: Pod, { metadata: claim }: KubeObject): string | undefined {
  if (claim.ownerReferences?.some(({ controller, uid }) => controller === true && uid === pod.uid)) return undefined;
  return `PVC ${claim.namespace}/${claim.name} was not created for pod ${pod.namespace}/${pod.name} (pod is not owner)`;
}

/** True if a volume of the pod is this claim of its namespace. An ephemeral volume counts only if the pod owns the claim. */
export function mayMount(pod: Pod, claim: KubeObject): boolean {
  return (pod.spec.volumes ?? []).some(
    (volume) =>
      claimNameOf(pod, volume) === claim.metadata.name &&
      (!volume['ephemeral'] || foreignClaim(pod, claim) === undefined),
  );
}
