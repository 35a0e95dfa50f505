/**
 * Attach/detach controller: has a volume attached to the nodes whose pods use it, by VolumeAttachments that the driver's attacher acts on, and detached from the
 * others once it is unmounted there. From a node that has failed, it is detached after six minutes, or at once if the node is marked as out of service.
 * Models pkg/controller/volume/attachdetach.
 */

import { sha256Hex } from '../../../lib/certificates/certificate.ts';
import type { VolumeAttachment } from '../../api/kinds/storage/volumeattachments.ts';
import { claimNamesOf, mayMount } from '../../api/pods/pod-claims.ts';
import { hasEnded } from '../../api/pods/pod-phase.ts';
import { allowsManyNodes, type CsiSource, csiSourceOf } from '../../api/protocols/csi.ts';
import type { Node, PersistentVolume, PersistentVolumeClaim, Pod } from '../../api/types.ts';
import { referenceTo } from '../../client/event-recorder.ts';
import {
  defineController,
  type EventSpec,
  NOTHING_TO_DO,
  type ReconcileResult,
  type View,
  type Write,
} from '../controller.ts';
import { CSI_DRIVERS, objectPath, VOLUME_ATTACHMENTS } from '../resources.ts';

/** Plain data, by `VOLUME/NODE`. */
interface Own {
  /** When the volume was first no longer wanted on the node, and when its attachment began. */
  readonly unwantedSince: Map<string, number>;
  readonly attachingSince: Map<string, number>;
  /** The last problem reported for each pod, by its UID, because each problem is reported once. */
  readonly reported: Map<string, Map<string, string>>;
}

const OUT_OF_SERVICE = 'node.kubernetes.io/out-of-service';
const FORCE_AFTER_MS = 360_000;
const ATTACH_TIMEOUT_MS = 120_000;

export const attachDetachController = defineController({
  name: 'persistentvolume-attach-detach-controller',
  account: 'attachdetach-controller',
  eventSource: 'attachdetach-controller',
  watches: ['pods', 'nodes', 'persistentvolumes', 'persistentvolumeclaims', VOLUME_ATTACHMENTS, CSI_DRIVERS],
  startsOn: ({ resource, object }) => resource === 'persistentvolumes' && csiSourceOf(object) !== undefined,
  workers: 1,
  createOwn: (): Own => ({ unwantedSince: new Map(), attachingSince: new Map(), reported: new Map() }),
  keysOf({ resource, key, object }, view) {
    if (resource === 'persistentvolumes') return csiSourceOf(object) === undefined ? [] : [key];
    if (resource === 'persistentvolumeclaims') return boundTo(object);
    if (resource === 'pods') return volumesOf(object, view);
    if (resource === VOLUME_ATTACHMENTS) return [object.spec.source.persistentVolumeName ?? ''];
    if (resource === CSI_DRIVERS) return [];
    const onNode = view.byIndex(VOLUME_ATTACHMENTS, 'byNode', key);
    return onNode.map(({ spec }) => spec.source.persistentVolumeName ?? '');
  },
  reconcile(key, view) {
    const volume = view.get('persistentvolumes', key);
    const source = csiSourceOf(volume);
    if (volume === undefined || source === undefined) return NOTHING_TO_DO;
    const driver = view.get(CSI_DRIVERS, source.driver);
    if (driver?.spec?.attachRequired === false) return NOTHING_TO_DO;
    return converge(volume, source, view);
  },
});

function boundTo({ spec }: PersistentVolumeClaim): string[] {
  return spec.volumeName ? [spec.volumeName] : [];
}

function volumesOf(pod: Pod, view: View): string[] {
  if ((pod.spec.nodeName ?? '') === '') return [];
  return claimNamesOf(pod).flatMap((name) => {
    const claim = view.get('persistentvolumeclaims', `${pod.metadata.namespace}/${name}`);
    return claim === undefined ? [] : boundTo(claim);
  });
}

interface Step {
  readonly writes: readonly Write[];
  readonly events?: readonly EventSpec[];
  readonly againMs?: number;
}

function converge(volume: PersistentVolume, source: CsiSource, view: View<Own>): ReconcileResult {
  const existing = view.byIndex(VOLUME_ATTACHMENTS, 'byVolume', volume.metadata.name);
  const users = usersByNode(volume, view);
  const steps: Step[] = [];
  for (const attachment of existing)
    if (!users.has(attachment.spec.nodeName)) steps.push(detach(attachment, source, view));
  for (const [node, pods] of users) steps.push(attach(volume, source, node, pods, existing, users, view));
  const again = steps.flatMap(({ againMs }) => (againMs === undefined ? [] : [againMs]));
  return {
    writes: steps.flatMap(({ writes }) => writes),
    events: steps.flatMap(({ events = [] }) => events),
    ...(again.length > 0 && { requeueAfterMs: Math.min(...again) }),
  };
}

/** Pods that use the volume, by their node. */
function usersByNode({ spec }: PersistentVolume, view: View): Map<string, Pod[]> {
  const { namespace = '', name = '' } = spec.claimRef ?? {};
  const found = new Map<string, Pod[]>();
  const claim = view.get('persistentvolumeclaims', `${namespace}/${name}`);
  for (const pod of view.byIndex('pods', 'byClaim', `${namespace}/${name}`)) {
    const node = pod.spec.nodeName ?? '';
    if (node === '' || hasEnded(pod) || (claim !== undefined && !mayMount(pod, claim))) continue;
    found.set(node, [...(found.get(node) ?? []), pod]);
  }
  return found;
}

function uniqueName({ driver, volumeHandle }: CsiSource): string {
  return `kubernetes.io/csi/${driver}^${volumeHandle}`;
}

function placeOf({ spec }: VolumeAttachment): string {
  return `${spec.source.persistentVolumeName}/${spec.nodeName}`;
}

function detach(attachment: VolumeAttachment, source: CsiSource, view: View<Own>): Step {
  const own = view.own;
  const { nodeName } = attachment.spec;
  const place = placeOf(attachment);
  own.reported.delete(place);
  if (attachment.metadata.deletionTimestamp !== undefined) return { writes: [] };
  const since = own.unwantedSince.get(place) ?? view.nowMs;
  own.unwantedSince.set(place, since);
  const node = view.get('nodes', nodeName);
  const isMounted = node === undefined || node.status?.volumesInUse?.includes(uniqueName(source)) === true;
  const isOutOfService = node?.spec?.taints?.some(({ key }) => key === OUT_OF_SERVICE) === true;
  const waitedMs = view.nowMs - since;
  const isExpired = waitedMs > FORCE_AFTER_MS && view.flag('disable-force-detach-on-timeout') !== 'true';
  if (isMounted && !isOutOfService && !(isExpired && !isReady(node))) {
    const againMs = waitedMs > FORCE_AFTER_MS ? FORCE_AFTER_MS : FORCE_AFTER_MS - waitedMs + 100;
    return { writes: [], againMs };
  }
  if (isMounted) {
    const why = isOutOfService
      ? 'node has out-of-service taint, force detaching'
      : 'this volume is not safe to detach, but maxWaitForUnmountDuration expired, force detaching';
    view.log(`"attacherDetacher.DetachVolume started: ${why}" node="${nodeName}" volumeName="${uniqueName(source)}"`);
  }
  own.unwantedSince.delete(place);
  const path = `${VOLUME_ATTACHMENTS}/${attachment.metadata.name}`;
  const statusWrites = node === undefined ? [] : [reportAttached(node, view, attachment)];
  return { writes: [...statusWrites, { request: { method: 'DELETE', path }, tolerate: [404] }] };
}

function isReady(node: Node | undefined): boolean {
  return node?.status?.conditions?.some(({ type, status }) => type === 'Ready' && status === 'True') === true;
}

/** Lists the attached volumes in the node's status, where the kubelet waits for them. @param but  about to be detached */
function reportAttached(node: Node, view: View, but?: VolumeAttachment): Write {
  const here = view.byIndex(VOLUME_ATTACHMENTS, 'byNode', node.metadata.name).filter((other) => other !== but);
  const volumesAttached = here.flatMap(({ status, metadata, spec }) => {
    const volume = view.get('persistentvolumes', spec.source.persistentVolumeName ?? '');
    const source = csiSourceOf(volume);
    if (status?.attached !== true || metadata.deletionTimestamp !== undefined || source === undefined) return [];
    return [{ name: uniqueName(source), devicePath: '' }];
  });
  const path = `${objectPath('nodes', node)}/status`;
  const contentType = 'application/strategic-merge-patch+json';
  return { request: { method: 'PATCH', path, body: { status: { volumesAttached } }, contentType }, tolerate: [404] };
}

function attach(
  volume: PersistentVolume,
  source: CsiSource,
  nodeName: string,
  pods: readonly Pod[],
  existing: readonly VolumeAttachment[],
  users: ReadonlyMap<string, readonly Pod[]>,
  view: View<Own>,
): Step {
  const own = view.own;
  const { name } = volume.metadata;
  const place = `${name}/${nodeName}`;
  own.unwantedSince.delete(place);
  const attachment = existing.find(({ spec }) => spec.nodeName === nodeName);
  if (attachment !== undefined) return follow(attachment, source, pods, view);
  const others = existing.filter(({ spec }) => spec.nodeName !== nodeName);
  if (others.length > 0 && !allowsManyNodes(volume.spec.accessModes))
    return {
      writes: [],
      events: reportOnce(own, place, 'Multi-Attach', pods, () => multiAttachText(name, others, users)),
    };
  own.attachingSince.set(place, view.nowMs);
  const body = {
    apiVersion: 'storage.k8s.io/v1',
    kind: 'VolumeAttachment',
    metadata: { name: `csi-${sha256Hex(source.volumeHandle + source.driver + nodeName)}` },
    spec: { attacher: source.driver, nodeName, source: { persistentVolumeName: name } },
  };
  return {
    writes: [{ request: { method: 'POST', path: VOLUME_ATTACHMENTS, body }, tolerate: [409] }],
    againMs: ATTACH_TIMEOUT_MS,
  };
}

/** Reports how an attachment goes. */
function follow(attachment: VolumeAttachment, source: CsiSource, pods: readonly Pod[], view: View<Own>): Step {
  const own = view.own;
  const { status = {}, metadata, spec } = attachment;
  const place = placeOf(attachment);
  const name = spec.source.persistentVolumeName;
  const failed = (why: string) => `AttachVolume.Attach failed for volume "${name}" : ${why}`;
  if (metadata.deletionTimestamp !== undefined) return { writes: [] };
  if (status.attached === true) {
    own.attachingSince.delete(place);
    const node = view.get('nodes', spec.nodeName);
    const isKnown = node?.status?.volumesAttached?.some((other) => other.name === uniqueName(source)) === true;
    if (isKnown || node === undefined) return { writes: [] };
    const message = `AttachVolume.Attach succeeded for volume "${name}" `;
    return { writes: [reportAttached(node, view)], events: reportOnce(own, place, 'attached', pods, () => message) };
  }
  const { message, time } = status.attachError ?? {};
  if (message !== undefined)
    return { writes: [], events: reportOnce(own, place, `${time}`, pods, () => failed(message)) };
  const waitedMs = view.nowMs - (own.attachingSince.get(place) ?? view.nowMs);
  if (waitedMs < ATTACH_TIMEOUT_MS) return { writes: [], againMs: ATTACH_TIMEOUT_MS - waitedMs + 100 };
  own.attachingSince.set(place, view.nowMs);
  const why = `timed out waiting for external-attacher of ${source.driver} CSI driver to attach volume ${source.volumeHandle}`;
  return {
    writes: [],
    events: reportOnce(own, place, `${view.nowMs}`, pods, () => failed(why)),
    againMs: ATTACH_TIMEOUT_MS,
  };
}

/** Events for the pods that wait for the volume and do not know it yet. */
function reportOnce(
  { reported }: Own,
  place: string,
  what: string,
  pods: readonly Pod[],
  text: () => string,
): EventSpec[] {
  const isGood = what === 'attached';
  const known = reported.get(place);
  const unreported = pods.filter(({ metadata }) => known?.get(metadata.uid ?? '') !== what);
  reported.set(place, new Map(pods.map(({ metadata }) => [metadata.uid ?? '', what])));
  return unreported.map((pod) => ({
    about: referenceTo(pod),
    type: isGood ? 'Normal' : 'Warning',
    reason: isGood ? 'SuccessfulAttachVolume' : 'FailedAttachVolume',
    message: text(),
  }));
}

function multiAttachText(
  volume: string,
  others: readonly VolumeAttachment[],
  users: ReadonlyMap<string, readonly Pod[]>,
): string {
  const names = others.flatMap(({ spec }) => (users.get(spec.nodeName) ?? []).map(({ metadata }) => metadata.name));
  const why =
    names.length === 0
      ? 'Volume is already exclusively attached to one node, waiting on detach before it can be attached to another node'
      : `Volume is already used by pod(s) ${names.join(', ')}`;
  return `Waiting for detach for volume "${volume}" ${why}`;
}
