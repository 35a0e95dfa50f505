/**
 * Creates a ResourceClaim for each template that a pod names, and releases the claims of pods that have ended.
 * Models pkg/controller/resourceclaim.
 */

import { objects, text } from '../../lib/fields.ts';
import { hasDeviceClaims } from '../api/pods/devices.ts';
import { hasEnded } from '../api/pods/pod-phase.ts';
import type { Pod } from '../api/types.ts';
import type { ResourceClaim } from '../api/validation/devices/device-claim.ts';
import { referenceTo } from '../client/event-recorder.ts';
import { keyOf } from '../client/informer.ts';
import {
  defineController,
  type EventSpec,
  NOTHING_TO_DO,
  type ReconcileResult,
  type View,
  type Write,
} from './controller.ts';
import { CLAIM_TEMPLATES, collectionPath, objectPath, RESOURCE_CLAIMS } from './resources.ts';
import { controllerKeys, patchMetadata } from './workloads/claim.ts';
import { controllerOf, isTerminating } from './workloads/pods.ts';

const POD_CLAIM_NAME = 'resource.kubernetes.io/pod-claim-name';
/** Whoever allocates a claim sets it, to have the devices freed with the last reservation. */
const PROTECTION = 'resource.kubernetes.io/delete-protection';
const MAX_PREFIX_LENGTH = 57;

export const resourceClaimController = defineController({
  name: 'resourceclaim-controller',
  account: 'resource-claim-controller',
  eventSource: 'resource_claim',
  watches: ['pods', RESOURCE_CLAIMS, CLAIM_TEMPLATES],
  startsOn: ({ resource, object }) => resource === 'pods' && hasDeviceClaims(object.spec),
  workers: 50,
  keysOf(change, view) {
    const { namespace = '' } = change.object.metadata;
    if (change.resource === RESOURCE_CLAIMS)
      return [`claim|${change.key}`, ...controllerKeys(change, 'Pod').map((key) => `pod|${key}`)];
    if (change.resource === CLAIM_TEMPLATES) {
      const pods = view.byIndex('pods', 'byNamespace', namespace).filter(({ spec }) => hasDeviceClaims(spec));
      return pods.map((pod) => `pod|${keyOf(pod)}`);
    }
    if (!hasDeviceClaims(change.object.spec)) return [];
    if (change.type !== 'deleted' && !isDone(change.object)) return [`pod|${change.key}`];
    const pod = change.object;
    const named = (pod.spec.resourceClaims ?? []).map((entry) => `${namespace}/${text(entry, 'resourceClaimName')}`);
    const owned = view.byIndex(RESOURCE_CLAIMS, 'byOwner', pod.metadata.uid ?? '').map(keyOf);
    return [...named, ...owned].map((key) => `claim|${key}`);
  },
  reconcile(key, view) {
    const [kind, name = ''] = key.split('|');
    const pod = kind === 'pod' ? view.get('pods', name) : undefined;
    if (pod !== undefined) return isTerminating(pod) || isDone(pod) ? NOTHING_TO_DO : createClaims(pod, view);
    const claim = kind === 'claim' ? view.get(RESOURCE_CLAIMS, name) : undefined;
    return claim === undefined ? NOTHING_TO_DO : { writes: release(claim, view) };
  },
});

function isDone(pod: Pod): boolean {
  return hasEnded(pod) || (isTerminating(pod) && !pod.spec.nodeName);
}

/** The API server chooses the name of a claim, so the pod's status gets it in the next round. */
function createClaims(pod: Pod, view: View): ReconcileResult {
  const { namespace, uid = '' } = pod.metadata;
  const owned = view.byIndex(RESOURCE_CLAIMS, 'byOwner', uid);
  const reported = objects(pod, 'status', 'resourceClaimStatuses');
  const writes: Write[] = [];
  for (const entry of pod.spec.resourceClaims ?? []) {
    const [name, templateName] = [text(entry, 'name'), text(entry, 'resourceClaimTemplateName')];
    if (templateName === '') continue;
    const resourceClaimName = owned.find(({ metadata }) => metadata.annotations?.[POD_CLAIM_NAME] === name)?.metadata
      .name;
    if (resourceClaimName !== undefined) {
      if (reported.some((status) => status['resourceClaimName'] === resourceClaimName)) continue;
      const body = { status: { resourceClaimStatuses: [{ name, resourceClaimName }] } };
      const contentType = 'application/strategic-merge-patch+json';
      writes.push({ request: { method: 'PATCH', path: `${objectPath('pods', pod)}/status`, body, contentType } });
      continue;
    }
    const failure = (error: string): EventSpec => ({
      about: referenceTo(pod),
      type: 'Warning',
      reason: 'FailedResourceClaimCreation',
      message: `PodResourceClaim ${name}: ${error}`,
    });
    const template = view.get(CLAIM_TEMPLATES, `${namespace}/${templateName}`);
    if (template === undefined) {
      const error = `resourceclaimtemplate.resource.k8s.io "${templateName}" not found`;
      return { writes, events: [failure(`resource claim template "${templateName}": ${error}`)] };
    }
    const { metadata: given, spec } = template.spec ?? {};
    const metadata = {
      generateName: namePrefix(pod.metadata.name, name),
      labels: given?.labels,
      annotations: { ...given?.annotations, [POD_CLAIM_NAME]: name },
      ownerReferences: [{ apiVersion: 'v1', kind: 'Pod', name: pod.metadata.name, uid, controller: true }],
    };
    const body = { apiVersion: 'resource.k8s.io/v1', kind: 'ResourceClaim', metadata, spec };
    writes.push({
      request: { method: 'POST', path: collectionPath(RESOURCE_CLAIMS, namespace), body },
      failureEvent: failure('create ResourceClaim : {error}'),
    });
  }
  return { writes };
}

/** Long names are both shortened by the same share. */
function namePrefix(pod: string, claim: string): string {
  const whole = `${pod}-${claim}-`;
  const shorten = (part: string) => part.slice(0, (part.length * MAX_PREFIX_LENGTH) / whole.length);
  return whole.length > MAX_PREFIX_LENGTH ? `${shorten(pod)}-${shorten(claim)}` : whole;
}

/** Removes the reservations of ended pods, and with the last one the allocation and the finalizer. A claim that was made for such a pod is deleted. */
function release(claim: ResourceClaim, view: View): Write[] {
  const { metadata, status = {} } = claim;
  const path = objectPath(RESOURCE_CLAIMS, claim);
  const podOf = ({ name, uid }: { readonly name?: string; readonly uid?: string }) => {
    const pod = view.get('pods', `${metadata.namespace}/${name}`);
    return pod?.metadata.uid === uid ? pod : undefined;
  };
  const { reservedFor: before = [] } = status;
  const reservedFor = before.filter((consumer) => {
    const pod = podOf(consumer);
    return Boolean(consumer.apiGroup) || consumer.resource !== 'pods' || (pod !== undefined && !isDone(pod));
  });
  const isFree = metadata.finalizers?.includes(PROTECTION) === true && reservedFor.length === 0;
  if (reservedFor.length < before.length || (isFree && metadata.deletionTimestamp !== undefined)) {
    const body = { ...claim, status: isFree ? {} : { ...status, reservedFor } };
    const update: Write = { request: { method: 'PUT', path: `${path}/status`, body } };
    const unprotect = patchMetadata(RESOURCE_CLAIMS, claim, { '$deleteFromPrimitiveList/finalizers': [PROTECTION] });
    return isFree ? [update, unprotect] : [update];
  }
  const owner = controllerOf(claim);
  const pod = owner?.kind === 'Pod' ? podOf(owner) : undefined;
  if (pod === undefined || !isDone(pod) || reservedFor.length > 0 || metadata.deletionTimestamp) return [];
  return [{ request: { method: 'DELETE', path }, tolerate: [404] }];
}
