/** Checks a lesson's goals on a real cluster, with the same lacks as in the simulation. It stores nothing there. */

import { partsOfTarget } from '../../../sim/cluster/observe/objects.ts';
import type { KubeObject, Pod } from '../../../sim/k8s/api/types.ts';
import { at, objects, text } from '../../../sim/lib/fields.ts';
import type { Access, Forbidden, Predicate, PredicateOf } from '../../format/task/goal.ts';
import type { Lack } from '../../format/task/predicate-result.ts';
import { type ClusterView, viewOfObjects } from '../../goals/cluster-view.ts';
import { orphanAmong } from '../../goals/goals.ts';
import { lack, localized } from '../../goals/lack.ts';
import { missingLine } from '../../goals/machine-goals.ts';
import { nameOfTarget } from '../../goals/names.ts';
import { unmetExistence, unmetField, unmetPattern, unmetSet } from '../../goals/object-goals.ts';
import { unmetEndpoints, unmetPods } from '../../goals/pod-goals.ts';
import { accessReview } from '../../goals/request-goals.ts';
import { tooMuchAccess, unmetAccess, unmetRights } from '../../goals/rights.ts';
import type { LocalizedText } from '../../texts/localized-text.ts';

/** Runs kubectl in the lesson's context and namespace. @returns its output @throws with its message if it fails */
export type Kubectl = (words: readonly string[], stdin?: string) => Promise<string>;

/** Prints the HTTP status and the page of the URL in `$0`, with the client that the image has. */
const FETCH = `if command -v curl >/dev/null; then curl -si -m 3 "$0"; else wget -S -T 3 -O - "$0" 2>&1; fi; true`;

const WORKLOADS = 'pods,replicasets,deployments,statefulsets,daemonsets,jobs';

/** @returns what is missing; undefined if the predicate holds */
export async function unmetOn(kubectl: Kubectl, predicate: Predicate): Promise<Lack | undefined> {
  switch (predicate.kind) {
    case 'podsReady':
      return unmetPods(await viewOn(kubectl, predicate.of === undefined ? 'pods' : WORKLOADS), predicate);
    case 'endpoints':
      return unmetEndpoints(await viewOn(kubectl, `services,endpointslices,${WORKLOADS}`), predicate);
    case 'exists':
      return unmetExistence(await viewAround(kubectl, predicate.target), predicate);
    case 'object':
      return unmetField(await viewAround(kubectl, predicate.target), predicate);
    case 'like':
      return unmetPattern(await viewAround(kubectl, predicate.target), predicate);
    case 'objects':
      return unmetSet(await viewOn(kubectl, predicate.type), predicate);
    case 'rights':
      return unmetRights(await rightsOn(kubectl), predicate);
    case 'canI':
      return unmetAccess(await isAllowed(kubectl, predicate), predicate);
    case 'reach':
      return unmetReach(kubectl, predicate);
    case 'log':
      return unmetLog(kubectl, predicate);
    default:
      throw new Error(`a goal of the kind ${predicate.kind} cannot be checked with kubectl`);
  }
}

/** Describes a forbidden shortcut that was taken; undefined if none was. */
export async function violationOn(kubectl: Kubectl, forbidden: Forbidden): Promise<LocalizedText | undefined> {
  if (forbidden.kind === 'orphans') return orphanAmong(await podsOn(kubectl));
  if (forbidden.kind === 'canI') return (await isAllowed(kubectl, forbidden)) ? tooMuchAccess(forbidden) : undefined;
  return (await objectOn(kubectl, forbidden.target))
    ? undefined
    : localized((words) => words.gone(nameOfTarget(forbidden.target)));
}

async function listOn(kubectl: Kubectl, kinds: string): Promise<KubeObject[]> {
  return objects(JSON.parse(await kubectl(['get', kinds, '-o', 'json'])), 'items').filter(isObject);
}

function isObject(item: unknown): item is KubeObject {
  return text(item, 'kind') !== '' && text(item, 'metadata', 'name') !== '';
}

export async function podsOn(kubectl: Kubectl): Promise<Pod[]> {
  return (await listOn(kubectl, 'pods')).filter((pod): pod is Pod => pod.kind === 'Pod');
}

/** @param kinds  separated by commas */
async function viewOn(kubectl: Kubectl, kinds: string): Promise<ClusterView> {
  return viewOfObjects(await listOn(kubectl, kinds));
}

/** The target, and the objects that give names to its ports. */
async function viewAround(kubectl: Kubectl, target: string): Promise<ClusterView> {
  const object = await objectOn(kubectl, target);
  if (object === undefined) return viewOfObjects([]);
  const hasPorts = ['Service', 'Ingress', 'NetworkPolicy'].includes(object.kind);
  return viewOfObjects([object, ...(hasPorts ? await listOn(kubectl, 'pods,services') : [])]);
}

/** Only the bindings of the lesson's namespace: the rest of a real cluster is not the learner's work. */
async function rightsOn(kubectl: Kubectl): Promise<ClusterView> {
  const known = await listOn(kubectl, 'roles,rolebindings');
  for (const binding of known.filter((each) => text(each, 'roleRef', 'kind') === 'ClusterRole')) {
    const role = await objectOn(kubectl, `clusterrole/${text(binding, 'roleRef', 'name')}`);
    if (role) known.push(role);
  }
  return viewOfObjects(known);
}

async function objectOn(kubectl: Kubectl, target: string): Promise<KubeObject | undefined> {
  const { kind, name } = partsOfTarget(target);
  const found = await kubectl(['get', `${kind}/${name}`, '--ignore-not-found', '-o', 'json']);
  return found.trim() === '' ? undefined : (JSON.parse(found) as KubeObject);
}

async function isAllowed(kubectl: Kubectl, access: Access): Promise<boolean> {
  const { path, body } = accessReview(access);
  return (
    at(JSON.parse(await kubectl(['create', '--raw', path, '-f', '-'], JSON.stringify(body))), 'status', 'allowed') ===
    true
  );
}

async function unmetReach(kubectl: Kubectl, { from, to, status, says = '' }: PredicateOf<'reach'>) {
  const output = await kubectl(['exec', `pod/${partsOfTarget(from).name}`, '--', 'sh', '-c', FETCH, to]);
  const seen = Number(/HTTP\/[\d.]+ (\d{3})/.exec(output)?.[1] ?? 0);
  if (seen === status) return output.includes(says) ? undefined : lack((words) => words.otherPage);
  return lack((words) => (seen === 0 ? words.silent : words.answered(seen)));
}

async function unmetLog(kubectl: Kubectl, predicate: PredicateOf<'log'>) {
  const { pods, has, withinSeconds } = predicate;
  const all = await podsOn(kubectl);
  const running = all.filter(
    ({ metadata, status }) => `${metadata.namespace}/${metadata.name}`.startsWith(pods) && status?.phase === 'Running',
  );
  const since = withinSeconds === undefined ? [] : [`--since=${withinSeconds}s`];
  let last: string | undefined;
  for (const { metadata } of running) {
    const log = await kubectl(['logs', `pod/${metadata.name}`, '--all-containers', ...since]);
    if (log !== '' && log.includes(has)) return undefined;
    last = log.trim().split('\n').at(-1) || last;
  }
  return missingLine(viewOfObjects(all), predicate, running.length > 0, last);
}
