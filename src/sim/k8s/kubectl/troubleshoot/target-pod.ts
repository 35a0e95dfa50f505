/**
 * Resolves `web`, `deploy/web` or `svc/web` to a pod and one of its containers.
 * @source staging/src/k8s.io/kubectl/pkg/polymorphichelpers, pkg/cmd/util/podcmd
 */

import { compareText, nameOf, objects, record, text } from '../../../lib/fields.ts';
import type { JsonObject } from '../../../lib/is-record.ts';
import { objectGoType } from '../change/set.ts';
import { selectorText } from '../describe/writer.ts';
import { pathOf } from '../discovery.ts';
import { KubectlError, throwAll } from '../errors.ts';
import { type ResourceInfo, type ResourceQuery, select } from '../resources.ts';
import type { Session } from '../session.ts';
import type { Task } from '../task.ts';

/** The single object that a command such as exec works on. */
export function* oneObject(session: Session, query: ResourceQuery): Task<ResourceInfo> {
  const { infos, errors } = yield* select(session, { ...query, defaultType: 'pods', latest: true });
  throwAll(errors);
  const [info] = infos;
  if (info === undefined || infos.length > 1) throw new KubectlError('cannot exec into multiple objects at a time');
  return info;
}

/** The pod selector of a workload or Service. @param failure  error message for kinds without pods */
export function podSelector(info: ResourceInfo, failure: string): string {
  const type = objectGoType(info.object);
  const spec = record(info.object, 'spec');
  switch (info.resource.kind) {
    case 'Deployment':
    case 'ReplicaSet':
    case 'StatefulSet':
    case 'DaemonSet':
    case 'Job':
      return selectorText(spec['selector']);
    case 'ReplicationController':
      return selectorText({ matchLabels: record(spec, 'selector') });
    case 'Service': {
      const selector = record(spec, 'selector');
      if (Object.keys(selector).length === 0)
        throw new KubectlError(
          `${failure} ${type}: invalid service '${info.name}': Service is defined without a selector`,
        );
      return selectorText({ matchLabels: selector });
    }
    default:
      throw new KubectlError(`${failure} ${type}: selector for ${type} not implemented`);
  }
}

export function* podsOf(session: Session, namespace: string, selector: string): Task<JsonObject[]> {
  const resource = yield* session.mapping('pods');
  const list = yield* session.object({
    method: 'GET',
    path: pathOf(resource, namespace),
    query: { labelSelector: selector },
  });
  return [...objects(list, 'items')].sort(byActivity).map((pod) => ({ apiVersion: 'v1', kind: 'Pod', ...pod }));
}

const phases = ['Pending', 'Unknown', 'Running'];

/** Sorts assigned pods before unassigned, running before pending, ready before unready, then older before newer. */
function byActivity(a: JsonObject, b: JsonObject): number {
  const rank = (pod: JsonObject): number[] => [
    text(pod, 'spec', 'nodeName') === '' ? 1 : 0,
    2 - Math.max(0, phases.indexOf(text(pod, 'status', 'phase'))),
    isReady(pod) ? 0 : 1,
  ];
  const left = rank(a);
  const right = rank(b);
  for (let i = 0; i < left.length; i++) if (left[i] !== right[i]) return (left[i] ?? 0) - (right[i] ?? 0);
  return compareText(text(a, 'metadata', 'creationTimestamp'), text(b, 'metadata', 'creationTimestamp'));
}

export function isReady(pod: JsonObject): boolean {
  return objects(pod, 'status', 'conditions').some(
    (condition) => text(condition, 'type') === 'Ready' && text(condition, 'status') === 'True',
  );
}

/** The pod itself, or the first pod of its owner. Waits for a pod up to --pod-running-timeout. */
export function* podFor(session: Session, info: ResourceInfo): Task<JsonObject> {
  if (info.resource.kind === 'Pod') return info.object;
  const selector = podSelector(info, 'cannot attach to');
  const deadlineMs = session.connection.now() + session.flags.durationMs('pod-running-timeout');
  for (;;) {
    const [pod] = yield* podsOf(session, info.namespace, selector);
    if (pod !== undefined) return pod;
    if (session.connection.now() >= deadlineMs) throw new KubectlError('timed out waiting for the condition');
    yield* session.connection.sleep(1000);
  }
}

export interface ContainerRef {
  readonly name: string;
  readonly list: 'containers' | 'initContainers' | 'ephemeralContainers';
  readonly spec: JsonObject;
}

export function containersOf(pod: JsonObject): ContainerRef[] {
  const places: ContainerRef[] = [];
  for (const list of ['containers', 'ephemeralContainers', 'initContainers'] as const) {
    for (const spec of objects(pod, 'spec', list)) places.push({ name: text(spec, 'name'), list, spec });
  }
  return places;
}

/** List of a pod's containers: `web, debugger (ephem), setup (init)`. */
function containerNames(pod: JsonObject): string {
  const suffix = { containers: '', ephemeralContainers: ' (ephem)', initContainers: ' (init)' };
  return containersOf(pod)
    .map((place) => place.name + suffix[place.list])
    .join(', ');
}

/**
 * The container that is named, or else the one in the pod's annotation, or else the first. Prints a note if that is one of several.
 * @throws KubectlError if the pod has no container of that name
 */
export function containerFor(session: Session, pod: JsonObject, named: string, quiet: boolean): string {
  const places = containersOf(pod);
  const wanted = named || annotatedContainer(pod);
  if (wanted !== '') {
    if (places.some((place) => place.name === wanted)) return wanted;
    throw new KubectlError(`container ${wanted} is not valid for pod ${nameOf(pod)} out of: ${containerNames(pod)}`);
  }
  const first = places[0]?.name ?? '';
  if (places.length > 1 && !quiet) session.err(`Defaulted container "${first}" out of: ${containerNames(pod)}\n`);
  return first;
}

export function annotatedContainer(pod: JsonObject): string {
  return text(pod, 'metadata', 'annotations', 'kubectl.kubernetes.io/default-container');
}

export function isFinished(pod: JsonObject): boolean {
  return ['Succeeded', 'Failed'].includes(text(pod, 'status', 'phase'));
}
