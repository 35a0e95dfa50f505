/**
 * Finds the volumes to bind a pod's claims to on a given node, or why there are none.
 * @source pkg/scheduler/framework/plugins/volumebinding/binder.go, staging/src/k8s.io/component-helpers/storage/volume/pv_helpers.go
 */

import { volumeAffinity } from '../../api/in-tree-volumes.ts';
import { matchesTermsByLabels } from '../../api/pods/node-selector.ts';
import { quantityValue } from '../../api/quantity.ts';
import { matchesSelector, selectorOf } from '../../api/selector.ts';
import type { Node, PersistentVolume, PersistentVolumeClaim } from '../../api/types.ts';
import {
  canHold,
  capacityOf,
  classOfClaim,
  classOfVolume,
  hasAccessModes,
  isBoundTo,
  requestOf,
} from '../../api/volume-match.ts';
import type { ClusterCache } from '../cache/cluster-cache.ts';
import type { CsiStorageCapacity, StorageClass } from '../cache/storage-types.ts';

export interface PodClaims {
  readonly bound: readonly PersistentVolumeClaim[];
  /** Unbound claims with WaitForFirstConsumer. */
  readonly delayed: readonly PersistentVolumeClaim[];
}

export interface PodVolumes {
  readonly bindings: readonly { readonly claim: PersistentVolumeClaim; readonly volume: PersistentVolume }[];
  readonly provisions: readonly {
    readonly claim: PersistentVolumeClaim;
    readonly capacity: CsiStorageCapacity | undefined;
  }[];
}

export type VolumeSearchResult =
  | { readonly kind: 'found'; readonly volumes: PodVolumes }
  | { readonly kind: 'rejected'; readonly reasons: readonly string[] };

const NODE_CONFLICT = "node(s) didn't match PersistentVolume's node affinity";
const BIND_CONFLICT = "node(s) didn't find available persistent volumes to bind";
const NOT_ENOUGH_SPACE = 'node(s) did not have enough free storage';
const NO_SUCH_VOLUME = 'node(s) unavailable due to one or more pvc(s) bound to non-existent pv(s)';

export function findPodVolumes(cluster: ClusterCache, claims: PodClaims, node: Node): VolumeSearchResult {
  const reasons: string[] = [];
  let volumeIsMissing = false;
  for (const claim of claims.bound) {
    const volume = cluster.objects.PersistentVolume.get(claim.spec.volumeName ?? '');
    if (volume === undefined) {
      volumeIsMissing = true;
      break;
    }
    if (isReachable(cluster, volume, node)) continue;
    reasons.push(NODE_CONFLICT);
    break;
  }
  const delayed = placeDelayed(cluster, claims.delayed, node);
  if (delayed.kind === 'rejected') reasons.push(...delayed.reasons);
  if (volumeIsMissing) reasons.push(NO_SUCH_VOLUME);
  return reasons.length > 0 ? { kind: 'rejected', reasons } : delayed;
}

function placeDelayed(cluster: ClusterCache, claims: readonly PersistentVolumeClaim[], node: Node): VolumeSearchResult {
  const toProvision: PersistentVolumeClaim[] = [];
  const toMatch: PersistentVolumeClaim[] = [];
  for (const claim of claims) {
    const selected = claim.metadata.annotations?.['volume.kubernetes.io/selected-node'];
    if (selected === undefined) toMatch.push(claim);
    else if (selected !== node.metadata.name) return { kind: 'rejected', reasons: [BIND_CONFLICT] };
    else toProvision.push(claim);
  }
  toMatch.sort((a, b) => requestOf(a) - requestOf(b));
  const bindings: { claim: PersistentVolumeClaim; volume: PersistentVolume }[] = [];
  const chosen = new Set<string>();
  for (const claim of toMatch) {
    const volume = findMatchingVolume(cluster, claim, node, chosen);
    if (volume === undefined) {
      toProvision.push(claim);
      continue;
    }
    chosen.add(volume.metadata.name);
    bindings.push({ claim, volume });
  }
  const provisions: { claim: PersistentVolumeClaim; capacity: CsiStorageCapacity | undefined }[] = [];
  for (const claim of toProvision) {
    const storageClass = cluster.objects.StorageClass.get(classOfClaim(claim));
    if (storageClass === undefined || !canProvision(storageClass, node))
      return { kind: 'rejected', reasons: [BIND_CONFLICT] };
    const room = findCapacity(cluster, claim, storageClass, node);
    if (room === 'none') return { kind: 'rejected', reasons: [NOT_ENOUGH_SPACE] };
    provisions.push({ claim, capacity: room === 'not tracked' ? undefined : room });
  }
  return { kind: 'found', volumes: { bindings, provisions } };
}

/** The smallest free volume that matches the claim and is accessible from the node; a volume reserved for the claim comes first. */
function findMatchingVolume(
  cluster: ClusterCache,
  claim: PersistentVolumeClaim,
  node: Node,
  chosen: ReadonlySet<string>,
): PersistentVolume | undefined {
  const className = classOfClaim(claim);
  const selector = claim.spec.selector ? selectorOf(claim.spec.selector) : undefined;
  let smallest: PersistentVolume | undefined;
  for (const volume of cluster.objects.PersistentVolume.values()) {
    if (classOfVolume(volume) !== className || chosen.has(volume.metadata.name)) continue;
    const isOurs = isBoundTo(volume, claim);
    if (volume.spec.claimRef && !isOurs) continue;
    if (!canHold(volume, claim)) continue;
    const reachable = isReachable(cluster, volume, node);
    if (isOurs) return reachable ? volume : undefined;
    if (volume.status?.phase !== 'Available' || !reachable) continue;
    if (selector !== undefined && !matchesSelector(selector, volume.metadata.labels)) continue;
    if (!hasAccessModes(volume, claim)) continue;
    if (smallest === undefined || capacityOf(volume) < capacityOf(smallest)) smallest = volume;
  }
  return smallest;
}

function isReachable(cluster: ClusterCache, volume: PersistentVolume, node: Node): boolean {
  const terms = volumeAffinity(volume, cluster.objects.CSINode.get(node.metadata.name));
  return terms === undefined || matchesTermsByLabels(terms, node.metadata.labels);
}

function canProvision(storageClass: StorageClass, node: Node): boolean {
  if (!storageClass.provisioner || storageClass.provisioner === 'kubernetes.io/no-provisioner') return false;
  const terms = storageClass.allowedTopologies ?? [];
  if (terms.length === 0) return true;
  return terms.some(({ matchLabelExpressions: expressions = [] }) => {
    if (expressions.length === 0) return false;
    return expressions.every(({ key, values }) => values?.includes(node.metadata.labels?.[key] ?? '\u0000') ?? false);
  });
}

function findCapacity(
  cluster: ClusterCache,
  claim: PersistentVolumeClaim,
  storageClass: StorageClass,
  node: Node,
): CsiStorageCapacity | 'none' | 'not tracked' {
  if (claim.spec.resources?.requests?.['storage'] === undefined) return 'not tracked';
  const driver = cluster.objects.CSIDriver.get(storageClass.provisioner ?? '');
  if (driver?.spec?.storageCapacity !== true) return 'not tracked';
  const wanted = requestOf(claim);
  for (const capacity of cluster.objects.CSIStorageCapacity.values()) {
    if (capacity.storageClassName !== storageClass.metadata.name || !capacity.nodeTopology) continue;
    const limit = volumeLimit(capacity);
    if (limit === undefined || limit < wanted) continue;
    if (matchesSelector(selectorOf(capacity.nodeTopology), node.metadata.labels)) return capacity;
  }
  return 'none';
}

/** Maximum size of a new volume, in bytes. */
export function volumeLimit(capacity: CsiStorageCapacity): number | undefined {
  const limit = capacity.maximumVolumeSize ?? capacity.capacity;
  return limit === undefined ? undefined : quantityValue(limit);
}
