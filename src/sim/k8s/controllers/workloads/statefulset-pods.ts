/**
 * Identity of a StatefulSet's pods: ordinal, name, hostname, volumes. Models pkg/controller/statefulset (stateful_set_utils.go,
 * stateful_pod_control.go).
 */
import type { ControllerRevision, Pod, PodSpec, PodTemplateSpec, StatefulSet, Volume } from '../../api/types.ts';
import { referenceTo } from '../../client/event-recorder.ts';
import type { EventSpec, View, Write } from '../controller.ts';
import { collectionPath, objectPath } from '../resources.ts';
import { podFromTemplate } from './pods.ts';
import { claimName, createClaims, podName, retainClaims } from './statefulset-claims.ts';

export const REVISION_LABEL = 'controller-revision-hash';
const POD_NAME = 'statefulset.kubernetes.io/pod-name';
const POD_INDEX = 'apps.kubernetes.io/pod-index';

/** `web-3` → 3 for the set `web`; undefined for other names. */
export function ordinalOf(set: StatefulSet, pod: Pod): number | undefined {
  const { name } = pod.metadata;
  const dash = name.lastIndexOf('-');
  const ordinal = name.slice(dash + 1);
  return name.slice(0, dash) === set.metadata.name && /^\d+$/.test(ordinal) ? Number(ordinal) : undefined;
}

/** The pod template stored in a revision. */
export function templateOf(revision: ControllerRevision): PodTemplateSpec {
  const data = revision.data as {
    readonly spec: { readonly template: PodTemplateSpec & { readonly $patch?: string } };
  };
  const { $patch: _, ...template } = data.spec.template;
  return template;
}

/** @param revision  name of the ControllerRevision with this template */
export function podOf(set: StatefulSet, template: PodTemplateSpec, revision: string, ordinal: number): object {
  const name = podName(set, ordinal);
  const labels = {
    ...template.metadata?.labels,
    [REVISION_LABEL]: revision,
    [POD_NAME]: name,
    [POD_INDEX]: String(ordinal),
  };
  const spec = { ...withClaims(set, template.spec, ordinal), hostname: name, subdomain: set.spec.serviceName };
  return podFromTemplate({ metadata: { ...template.metadata, labels }, spec }, set, name);
}

function withClaims(set: StatefulSet, spec: PodSpec, ordinal: number): PodSpec {
  const claimed = claimVolumes(set, ordinal);
  if (claimed.length === 0) return spec;
  const others = (spec.volumes ?? []).filter((volume) => !claimed.some(({ name }) => name === volume.name));
  return { ...spec, volumes: [...claimed, ...others] };
}

function claimVolumes(set: StatefulSet, ordinal: number): Volume[] {
  return (set.spec.volumeClaimTemplates ?? []).map((claim) => ({
    name: claim.metadata.name,
    persistentVolumeClaim: { claimName: claimName(set, claim, ordinal) },
  }));
}

/** The events of an action on a pod; `{error}` stands for the reason of a failure. */
export function eventsOf(
  set: StatefulSet,
  verb: 'Create' | 'Update' | 'Delete',
  pod: string,
  error = '{error}',
): { event: EventSpec; failureEvent: EventSpec } {
  const about = referenceTo(set);
  const action = `${verb} Pod ${pod} in StatefulSet ${set.metadata.name}`;
  return {
    event: { about, type: 'Normal', reason: `Successful${verb}`, message: `${action} successful` },
    failureEvent: { about, type: 'Warning', reason: `Failed${verb}`, message: `${action} failed error: ${error}` },
  };
}

/** Creates the pod's missing claims, then the pod. */
export function createPod(set: StatefulSet, revision: ControllerRevision, ordinal: number, view: View): Write[] {
  const body = podOf(set, templateOf(revision), revision.metadata.name, ordinal);
  const request = { method: 'POST', path: collectionPath('pods', set.metadata.namespace), body } as const;
  const events = eventsOf(set, 'Create', podName(set, ordinal));
  // A pod that has the name but is not ours blocks the set without an Event.
  const isTaken = view.get('pods', `${set.metadata.namespace}/${podName(set, ordinal)}`) !== undefined;
  return [...createClaims(set, ordinal, view), isTaken ? { request, event: events.event } : { request, ...events }];
}

export function deletePod(set: StatefulSet, pod: Pod): Write {
  return {
    request: { method: 'DELETE', path: objectPath('pods', pod), body: { preconditions: { uid: pod.metadata.uid } } },
    tolerate: [404, 409],
    ...eventsOf(set, 'Delete', pod.metadata.name),
  };
}

/**
 * Restores the pod's identity labels, its volumes and the owners of its claims. The API server refuses to change volumes, so an adopted pod
 * without them blocks the set until it is deleted.
 */
export function updatePod(set: StatefulSet, pod: Pod, ordinal: number, view: View): Write[] {
  const { labels, name } = pod.metadata;
  const hasVolumes = claimVolumes(set, ordinal).every((wanted) =>
    pod.spec.volumes?.some(
      (volume) =>
        volume.name === wanted.name &&
        volume.persistentVolumeClaim?.claimName === wanted.persistentVolumeClaim?.claimName,
    ),
  );
  const writes = hasVolumes ? [] : createClaims(set, ordinal, view);
  writes.push(...retainClaims(set, pod, ordinal, view));
  const hasIdentity = labels?.[POD_NAME] === name;
  if (hasIdentity && hasVolumes && writes.length === 0) return [];
  const identity = hasIdentity ? {} : { [POD_NAME]: name, [POD_INDEX]: String(ordinal) };
  const metadata = { ...pod.metadata, labels: { ...labels, ...identity } };
  const body = { ...pod, metadata, spec: hasVolumes ? pod.spec : withClaims(set, pod.spec, ordinal) };
  const request = { method: 'PUT', path: objectPath('pods', pod), body } as const;
  return [...writes, { request, tolerate: [404, 409], ...eventsOf(set, 'Update', name) }];
}
