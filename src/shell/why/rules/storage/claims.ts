/** Explains PersistentVolumeClaims without a volume. */

import { objectNamed, objectsOf } from '../../../../sim/cluster/observe/objects.ts';
import { compareQuantities } from '../../../../sim/k8s/api/quantity.ts';
import { formatSelector, matchesSelector, selectorOf } from '../../../../sim/k8s/api/selector.ts';
import type { KubeObject, PersistentVolume, PersistentVolumeClaim, Pod } from '../../../../sim/k8s/api/types.ts';
import { classOfClaim, isBoundTo, mismatch } from '../../../../sim/k8s/api/volume-match.ts';
import { text } from '../../../../sim/lib/fields.ts';
import { lastChangeToObject } from '../../changes/past-inputs.ts';
import { deepest } from '../../core/deepest.ts';
import { type Finding, finding, type Investigation, remark, type Statement } from '../../core/finding.ts';
import { refTo } from '../../core/object-refs.ts';
import { lastChangeToOwner, lastEvent } from '../../readers/owners.ts';
import { retiredNamedIn } from '../../retired/then-and-now.ts';
import { whyRefusedByCloud } from '../control-plane/cloud.ts';
import { whyNoDriver } from './volumes.ts';

/** @returns undefined if the claim is bound, or waits for its first pod */
export function whyClaim(context: Investigation, claim: PersistentVolumeClaim): Finding | undefined {
  if (claim.status?.phase === 'Bound') return undefined;
  const newest = lastEvent(context, claim);
  if (newest.includes('waiting for first consumer')) return undefined;
  const warning = lastEvent(context, claim, ({ type }) => type === 'Warning');
  const [, missing] = /storageclass\S* "([^"]+)" not found/i.exec(warning) ?? [];
  const isOutdated = missing !== undefined && objectNamed(context.state, `storageclass/${missing}`) !== undefined;
  const message = isOutdated || warning === '' ? newest : warning;
  const subject = refTo(context, claim);
  const deleted = missing && lastChangeToObject(context, { resource: 'storageclasses', namespace: '', name: missing });
  const storageClass = objectNamed(context.state, `storageclass/${text(claim, 'spec', 'storageClassName')}`);
  return finding(
    { kind: 'unbound', subject, error: message },
    ...unfitVolumes(context, claim),
    ...retiredNamedIn(`${message} ${text(storageClass, 'provisioner')}`).map((retired) =>
      remark({ kind: 'retired', entry: retired }),
    ),
    deepest(
      whyNoTopology(context, claim, message),
      whyRefusedByCloud(context, message),
      message.includes('by the external provisioner') ? whyNoProvisioner(context) : undefined,
      deleted || lastChangeToOwner(context, claim),
    ),
  );
}

/** A claim that asks for more than its volume has. */
export function whyNotGrown(context: Investigation, claim: PersistentVolumeClaim): Finding | undefined {
  const wanted = claim.spec.resources?.requests?.['storage'];
  const size = (claim.status?.capacity as Readonly<Record<string, string>> | undefined)?.['storage'];
  if (wanted === undefined || size === undefined || compareQuantities(wanted, size) <= 0) return undefined;
  const subject = refTo(context, claim);
  return finding(
    { kind: 'notGrown', subject, wanted: String(wanted), size, error: lastEvent(context, claim) },
    lastChangeToOwner(context, claim),
  );
}

/** A volume whose claim is gone, and that nobody deletes although its policy says so. */
export function whyNotReclaimed(context: Investigation, volume: PersistentVolume): Finding | undefined {
  const { spec, status } = volume;
  const isLeft = status?.phase === 'Released' && spec.persistentVolumeReclaimPolicy === 'Delete';
  if (!isLeft && status?.phase !== 'Failed') return undefined;
  const claim = {
    resource: 'persistentvolumeclaims',
    namespace: spec.claimRef?.namespace ?? '',
    name: spec.claimRef?.name ?? '',
  };
  return finding(
    { kind: 'notReclaimed', subject: refTo(context, volume), error: String(status?.['message'] ?? '') },
    whyNoProvisioner(context) ?? lastChangeToObject(context, claim),
  );
}

/** The pods that keep a deleted claim from going away. */
export function usersOf(context: Investigation, { metadata }: KubeObject): readonly Finding[] {
  return (objectsOf(context.state, 'pods', metadata.namespace) as Pod[])
    .filter(({ spec }) => spec.volumes?.some((volume) => volume.persistentVolumeClaim?.claimName === metadata.name))
    .map((pod) => remark({ kind: 'stillUses', subject: refTo(context, pod) }));
}

/** Provisioners run in Deployments, and their images are called so. */
function whyNoProvisioner(context: Investigation): Finding | undefined {
  const idle = objectsOf(context.state, 'deployments').find(
    ({ spec, status }) =>
      /"image":"[^"]*provisioner/.test(JSON.stringify(spec)) &&
      !(status as { readyReplicas?: number } | undefined)?.readyReplicas,
  );
  return (
    idle &&
    finding(
      { kind: 'componentGone', subject: refTo(context, idle) },
      lastChangeToOwner(context, idle) ?? context.examine(context, idle),
    )
  );
}

/** The scheduler chose a node where the driver cannot create the volume. */
function whyNoTopology(context: Investigation, { metadata }: KubeObject, message: string): Finding | undefined {
  const [, node] = /no topology key found for node (\S+)/.exec(message) ?? [];
  const driver = metadata.annotations?.['volume.kubernetes.io/storage-provisioner'] ?? '';
  return node === undefined ? undefined : whyNoDriver(context, driver, node);
}

const MAX_VOLUMES = 3;

/** The volumes that may be meant for a claim, each with the reason why the claim does not get it. */
function unfitVolumes(context: Investigation, claim: PersistentVolumeClaim): Finding[] {
  const { volumeName } = claim.spec;
  const obstacles = context
    .objects<PersistentVolume>('persistentvolumes')
    .filter(({ metadata }) => !volumeName || metadata.name === volumeName)
    .toSorted((a, b) => Number(a.status?.phase === 'Bound') - Number(b.status?.phase === 'Bound'))
    .flatMap((volume) => obstacleIn(context, volume, claim) ?? []);
  return obstacles.slice(0, MAX_VOLUMES).map((obstacle) => (volumeName ? finding(obstacle) : remark(obstacle)));
}

function obstacleIn(
  context: Investigation,
  volume: PersistentVolume,
  claim: PersistentVolumeClaim,
): Statement | undefined {
  const { metadata, spec, status } = volume;
  const subject = refTo(context, volume);
  const problem = mismatch(volume, claim);
  if (status?.phase === 'Released')
    return (spec.storageClassName ?? '') === classOfClaim(claim) ? { kind: 'volumeReleased', subject } : undefined;
  if (spec.claimRef !== undefined && !isBoundTo(volume, claim)) {
    const isMeant = claim.spec.volumeName || (problem === undefined && subject.family === undefined);
    const { namespace = '', name = '' } = spec.claimRef;
    return isMeant ? { kind: 'volumeTaken', subject, claim: `${namespace}/${name}` } : undefined;
  }
  if (status?.phase !== 'Available') return undefined;
  if (problem !== undefined) return { kind: 'volumeUnfit', subject, problem };
  const selector = claim.spec.selector && selectorOf(claim.spec.selector);
  if (!selector || matchesSelector(selector, metadata.labels)) return undefined;
  return { kind: 'volumeNotSelected', subject, selector: formatSelector(selector) };
}

export function claimsOf(context: Investigation, { metadata, spec }: Pod): readonly PersistentVolumeClaim[] {
  const names = (spec.volumes ?? []).map(({ persistentVolumeClaim }) => persistentVolumeClaim?.claimName);
  return context
    .objects<PersistentVolumeClaim>('persistentvolumeclaims')
    .filter((claim) => claim.metadata.namespace === metadata.namespace && names.includes(claim.metadata.name));
}
