/**
 * Persistent volume binder: binds claims to volumes, and reclaims volumes whose claim is gone. Provisioning is left to the class's external
 * provisioner. Models pkg/controller/volume/persistentvolume/pv_controller.go.
 */

import { semanticEqual } from '../../api/equal.ts';
import { csiDriverOf, isInTreePlugin } from '../../api/in-tree-volumes.ts';
import { hasEnded } from '../../api/pods/pod-phase.ts';
import type { KubeObject, PersistentVolume, PersistentVolumeClaim, StorageClass } from '../../api/types.ts';
import {
  attributesClassOf,
  bestMatch,
  classOfClaim,
  hasSameMode,
  isBoundTo,
  mismatch,
  namesClass,
} from '../../api/volume-match.ts';
import { referenceTo } from '../../client/event-recorder.ts';
import { keyOf } from '../../client/informer.ts';
import {
  defineController,
  type EventSpec,
  NOTHING_TO_DO,
  type ReconcileResult,
  type View,
  type Write,
} from '../controller.ts';
import { objectPath } from '../resources.ts';
import { isProvisioned, reclaim, volumePhase } from './reclaim.ts';

const BOUND_BY_US = 'pv.kubernetes.io/bound-by-controller';
const COMPLETED = 'pv.kubernetes.io/bind-completed';
const SELECTED_NODE = 'volume.kubernetes.io/selected-node';
const PROVISIONERS = ['volume.beta.kubernetes.io/storage-provisioner', 'volume.kubernetes.io/storage-provisioner'];
const DEFAULT_CLASS = [
  'storageclass.kubernetes.io/is-default-class',
  'storageclass.beta.kubernetes.io/is-default-class',
];
const CLAIM = '(claim)';
/** Volume plugins of the controller manager; none of them provisions. */
const OWN_PLUGINS = /^kubernetes\.io\/(csi|fc|host-path|iscsi|nfs)$/;

export const volumeBinderController = defineController({
  name: 'persistentvolume-binder-controller',
  account: 'persistent-volume-binder',
  eventSource: 'persistentvolume-controller',
  watches: ['persistentvolumes', 'persistentvolumeclaims', 'storageclasses'],
  workers: 1,
  keysOf({ resource, key, object, type }, view) {
    if (resource === 'storageclasses') return type === 'deleted' ? [] : pendingClaims(view);
    if (resource === 'persistentvolumeclaims') {
      const volume = object.spec.volumeName ?? '';
      return volume === '' ? [CLAIM + key] : [CLAIM + key, volume];
    }
    // A new volume may satisfy a pending claim; a deleted one leaves its claim Lost.
    const { claimRef } = object.spec;
    const claims = view.byIndex('persistentvolumeclaims', 'byVolume', key).map((claim) => CLAIM + keyOf(claim));
    if (claimRef !== undefined) claims.push(`${CLAIM}${claimRef.namespace}/${claimRef.name}`);
    else if (type !== 'deleted') claims.push(...pendingClaims(view));
    return [key, ...claims];
  },
  every: { periodMs: 15_000, flag: 'pvclaimbinder-sync-period', keys: pendingClaims },
  reconcile: (key, view) => (key.startsWith(CLAIM) ? syncClaim(key.slice(CLAIM.length), view) : syncVolume(key, view)),
});

function pendingClaims(view: View): string[] {
  const keys: string[] = [];
  for (const claim of view.list('persistentvolumeclaims'))
    if (claim.metadata.annotations?.[COMPLETED] === undefined) keys.push(CLAIM + keyOf(claim));
  return keys;
}

function syncClaim(key: string, view: View): ReconcileResult {
  const claim = view.get('persistentvolumeclaims', key);
  if (claim === undefined) return NOTHING_TO_DO;
  return claim.metadata.annotations?.[COMPLETED] === undefined ? syncUnbound(claim, view) : syncBound(claim, view);
}

function say(object: KubeObject, type: EventSpec['type'], reason: string, message: string): EventSpec {
  return { about: referenceTo(object), type, reason, message };
}

function syncUnbound(claim: PersistentVolumeClaim, view: View): ReconcileResult {
  const name = claim.spec.volumeName ?? '';
  if (name !== '') return syncRequested(claim, name, view);
  const storageClass = view.get('storageclasses', classOfClaim(claim));
  const delayed = storageClass?.volumeBindingMode === 'WaitForFirstConsumer';
  const provisioning = claim.metadata.annotations?.[SELECTED_NODE] !== undefined;
  const volume = bestMatch(view.list('persistentvolumes'), claim, delayed);
  if (volume !== undefined) return { writes: bind(volume, claim) };
  const defaulted = withDefaultClass(claim, view);
  if (defaulted !== undefined) return { writes: [defaulted] };
  const writes = phase(claim, 'Pending');
  if (delayed && !provisioning) {
    const pods = consumers(claim, view);
    const [reason, message] =
      pods.length === 0
        ? ['WaitForFirstConsumer', 'waiting for first consumer to be created before binding']
        : ['WaitForPodScheduled', `waiting for ${pods.length > 1 ? 'pods' : 'pod'} ${pods.join(',')} to be scheduled`];
    return { writes, events: [say(claim, 'Normal', reason, message)] };
  }
  if (classOfClaim(claim) !== '') return provision(claim, storageClass);
  const message = 'no persistent volumes available for this claim and no storage class is set';
  return { writes, events: [say(claim, 'Normal', 'FailedBinding', message)] };
}

/** The claim requests a volume by name (spec.volumeName). */
function syncRequested(claim: PersistentVolumeClaim, name: string, view: View): ReconcileResult {
  const volume = view.get('persistentvolumes', name);
  const writes = phase(claim, 'Pending');
  if (volume === undefined) return { writes };
  if (volume.spec.claimRef === undefined) {
    const problem = mismatch(volume, claim);
    if (problem === undefined) return { writes: bind(volume, claim) };
    const message = `Cannot bind to requested volume "${name}": ${problem}`;
    return { writes, events: [say(claim, 'Warning', 'VolumeMismatch', message)] };
  }
  if (isBoundTo(volume, claim)) return { writes: bind(volume, claim) };
  return {
    writes,
    events: [say(claim, 'Warning', 'FailedBinding', `volume "${name}" already bound to a different claim.`)],
  };
}

function syncBound(claim: PersistentVolumeClaim, view: View): ReconcileResult {
  const lost = (reason: string, message: string): ReconcileResult => {
    const writes = phase(claim, 'Lost');
    return { writes, events: writes.length === 0 ? [] : [say(claim, 'Warning', reason, message)] };
  };
  const name = claim.spec.volumeName ?? '';
  if (name === '')
    return lost('ClaimLost', 'Bound claim has lost reference to PersistentVolume. Data on the volume is lost!');
  const volume = view.get('persistentvolumes', name);
  if (volume === undefined)
    return lost('ClaimLost', 'Bound claim has lost its PersistentVolume. Data on the volume is lost!');
  if (volume.spec.claimRef === undefined || volume.spec.claimRef.uid === claim.metadata.uid)
    return { writes: bind(volume, claim) };
  return lost('ClaimMisbound', 'Two claims are bound to the same volume, this one is bound incorrectly');
}

function provision(claim: PersistentVolumeClaim, storageClass: StorageClass | undefined): ReconcileResult {
  const failed = (message: string): ReconcileResult => ({
    writes: phase(claim, 'Pending'),
    events: [say(claim, 'Warning', 'ProvisioningFailed', message)],
  });
  if (storageClass === undefined) return failed(`storageclass.storage.k8s.io "${classOfClaim(claim)}" not found`);
  const { provisioner: named } = storageClass;
  const provisioner = isInTreePlugin(named) ? csiDriverOf(named) : named;
  if (OWN_PLUGINS.test(provisioner)) return failed('no provisionable volume plugin matched');
  if (provisioner.startsWith('kubernetes.io/')) return failed(`no volume plugin matched name: ${provisioner}`);
  const message =
    `Waiting for a volume to be created either by the external provisioner '${provisioner}' or manually by the system administrator. ` +
    'If volume creation is delayed, please verify that the provisioner is running and correctly registered.';
  const events = [say(claim, 'Normal', 'ExternalProvisioning', message)];
  const annotations = { ...claim.metadata.annotations };
  for (const annotation of PROVISIONERS) annotations[annotation] = provisioner;
  if (semanticEqual(annotations, claim.metadata.annotations)) return { writes: phase(claim, 'Pending'), events };
  const body = { ...claim, metadata: { ...claim.metadata, annotations } };
  const path = objectPath('persistentvolumeclaims', claim);
  return { writes: [{ request: { method: 'PUT', path, body }, tolerate: [404] }], events };
}

/** Sets the default StorageClass on a claim without one, even if the class was created later. */
function withDefaultClass(claim: PersistentVolumeClaim, view: View): Write | undefined {
  if (namesClass(claim)) return undefined;
  const defaults = [...view.list('storageclasses')].filter(({ metadata }) =>
    DEFAULT_CLASS.some((key) => metadata.annotations?.[key] === 'true'),
  );
  // With several default classes, the newest is used; of equally new ones, the first by name.
  defaults.sort(({ metadata: a }, { metadata: b }) => {
    const [first, second] = [a.creationTimestamp ?? '', b.creationTimestamp ?? ''];
    return (first === second ? a.name < b.name : first > second) ? -1 : 1;
  });
  const [chosen] = defaults;
  if (chosen === undefined) return undefined;
  const body = { ...claim, spec: { ...claim.spec, storageClassName: chosen.metadata.name } };
  return { request: { method: 'PUT', path: objectPath('persistentvolumeclaims', claim), body }, tolerate: [404] };
}

/** Unscheduled pods that use the claim. */
function consumers(claim: PersistentVolumeClaim, view: View): string[] {
  const pods = view.byIndex('pods', 'byClaim', keyOf(claim));
  return pods.filter((pod) => (pod.spec.nodeName ?? '') === '' && !hasEnded(pod)).map(({ metadata }) => metadata.name);
}

/** Binds both sides, then updates both statuses; writes only what differs. */
function bind(volume: PersistentVolume, claim: PersistentVolumeClaim): Write[] {
  const writes: Write[] = [];
  const { namespace, name, uid, resourceVersion } = claim.metadata;
  if (volume.spec.claimRef?.uid !== uid) {
    const claimRef = { kind: 'PersistentVolumeClaim', namespace, name, uid, apiVersion: 'v1', resourceVersion };
    const annotations =
      volume.spec.claimRef === undefined
        ? { ...volume.metadata.annotations, [BOUND_BY_US]: 'yes' }
        : volume.metadata.annotations;
    const body = { ...volume, metadata: { ...volume.metadata, annotations }, spec: { ...volume.spec, claimRef } };
    return [{ request: { method: 'PUT', path: objectPath('persistentvolumes', volume), body } }];
  }
  if (volume.status?.phase !== 'Bound') writes.push(volumePhase(volume, 'Bound'));
  const annotations = claim.metadata.annotations ?? {};
  if (claim.spec.volumeName !== volume.metadata.name || annotations[COMPLETED] === undefined) {
    const byUs = claim.spec.volumeName === volume.metadata.name ? {} : { [BOUND_BY_US]: 'yes' };
    const metadata = { ...claim.metadata, annotations: { ...annotations, [COMPLETED]: 'yes', ...byUs } };
    const body = { ...claim, metadata, spec: { ...claim.spec, volumeName: volume.metadata.name } };
    writes.push({ request: { method: 'PUT', path: objectPath('persistentvolumeclaims', claim), body } });
    return writes;
  }
  const { accessModes } = volume.spec;
  // The capacity of a bound claim is that of its file system, which grows after the volume.
  const capacity = claim.status?.phase === 'Bound' ? claim.status['capacity'] : volume.spec.capacity;
  const current = claim.status?.phase === 'Pending' ? attributesClassOf(volume) : '';
  const attributes = current === '' ? {} : { currentVolumeAttributesClassName: current };
  return [...writes, ...phase(claim, 'Bound', { accessModes, capacity, ...attributes })];
}

function phase(claim: PersistentVolumeClaim, wanted: string, more: object = {}): Write[] {
  const { accessModes: _modes, capacity: _capacity, ...kept } = claim.status ?? {};
  const status = { ...kept, phase: wanted, ...more };
  if (semanticEqual(status, claim.status)) return [];
  const path = `${objectPath('persistentvolumeclaims', claim)}/status`;
  return [{ request: { method: 'PUT', path, body: { ...claim, status } }, tolerate: [404] }];
}

function syncVolume(name: string, view: View): ReconcileResult {
  const volume = view.get('persistentvolumes', name);
  if (volume === undefined) return NOTHING_TO_DO;
  const be = (wanted: string): ReconcileResult =>
    volume.status?.phase === wanted ? NOTHING_TO_DO : { writes: [volumePhase(volume, wanted)] };
  const reference = volume.spec.claimRef;
  if (reference === undefined || (reference.uid ?? '') === '') return be('Available');
  const claim = view.get('persistentvolumeclaims', `${reference.namespace}/${reference.name}`);
  if (claim === undefined || claim.metadata.uid !== reference.uid) return reclaim(volume, view);
  if ((claim.spec.volumeName ?? '') === '')
    return hasSameMode(volume, claim)
      ? { writes: [], alsoKeys: [CLAIM + keyOf(claim)] }
      : { writes: [], events: modeMismatch(volume, claim) };
  if (claim.spec.volumeName === name) return be('Bound');
  // The claim is bound to another volume.
  if (isProvisioned(volume) && volume.spec.persistentVolumeReclaimPolicy === 'Delete') return reclaim(volume, view);
  const { claimRef: _lost, ...spec } = volume.spec;
  const annotations = { ...volume.metadata.annotations };
  const ours = annotations[BOUND_BY_US] !== undefined;
  delete annotations[BOUND_BY_US];
  const left = ours ? spec : { ...spec, claimRef: { ...reference, uid: undefined } };
  const body = { ...volume, metadata: { ...volume.metadata, annotations }, spec: left };
  return { writes: [{ request: { method: 'PUT', path: objectPath('persistentvolumes', volume), body } }] };
}

function modeMismatch(volume: PersistentVolume, claim: PersistentVolumeClaim): EventSpec[] {
  const warn = (object: KubeObject, binding: string) =>
    say(object, 'Warning', 'VolumeMismatch', `Cannot bind ${binding} due to incompatible volumeMode.`);
  return [
    warn(volume, `PersistentVolume to requested PersistentVolumeClaim "${claim.metadata.name}"`),
    warn(claim, `PersistentVolume "${volume.metadata.name}" to requested PersistentVolumeClaim`),
  ];
}
