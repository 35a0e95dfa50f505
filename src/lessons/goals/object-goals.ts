/** Checks the goals about API objects and their fields. */
import { isTrue } from '../../sim/cluster/observe/objects.ts';
import { findKind } from '../../sim/k8s/api/kinds.ts';
import { matchesSelector, selectorOf } from '../../sim/k8s/api/selector.ts';
import type { KubeObject } from '../../sim/k8s/api/types.ts';
import { integer, objects, record, text } from '../../sim/lib/fields.ts';
import type { PredicateOf } from '../format/task/goal.ts';
import type { Lack } from '../format/task/predicate-result.ts';
import { absence } from './absence.ts';
import { type ClusterView, podsIn, withLabels } from './cluster-view.ts';
import { explainMismatch } from './explanations/mismatch.ts';
import { explainSet } from './explanations/objects.ts';
import { explainUnready } from './explanations/readiness.ts';
import { explain, lack, nothing, type Sentence } from './lack.ts';
import { mismatchWords } from './mismatch-sentences.ts';
import { type Named, named, nameOf, titleOf, typeIn } from './names.ts';
import { isLike, isRolledOut, type Mismatch, mismatchOf } from './object-pattern.ts';
import { firstTrouble } from './pod-goals.ts';
import { fieldOf, hasText, isAbsent, isSameScalar, isScalar, type Place } from './spellings.ts';

export function unmetExistence(cluster: ClusterView, { target }: PredicateOf<'exists'>): Lack | undefined {
  return cluster.named(target) ? undefined : absence(cluster, target);
}

export function unmetField(cluster: ClusterView, predicate: PredicateOf<'object'>): Lack | undefined {
  const { target, path, equals, isPart } = predicate;
  const object = cluster.named(target);
  const [seen, place] = fieldAt(object, path, cluster);
  const wanted = isPart ? { $has: equals } : equals === '<none>' ? null : equals;
  if (wanted === null && (seen === undefined || (isScalar(seen) && isAbsent(seen, place)))) return undefined;
  if (isPart ? hasText(seen, equals, place) : isSameScalar(seen, equals, place) || fieldText(object, path) === equals)
    return undefined;
  if (object === undefined) return absence(cluster, target);
  // The learner may have to find out which object must go.
  if (wanted === null && path === 'metadata.name')
    return explain(
      lack(nothing, nothing, (words) => words.present(nameOf(object))),
      (words) => words.present(titleOf(object)),
    );
  const symptom = isPart ? undefined : symptomOf(object, path, equals);
  if (symptom) return lack(symptom, path.startsWith('status.') ? podTroubleOf(cluster, object) : undefined);
  // The item that the path picks belongs to the field's name: `env.DB.value`.
  const withItem = path.includes('=')
    ? {
        ...place,
        path: path
          .replace(/\[\d+\]/g, '')
          .split('.')
          .map(withItemName),
      }
    : place;
  return difference(object, { place: withItem, seen, wanted });
}

/** `env[name=DB]` → `env.DB`. A sentence names a container by itself. */
function withItemName(field: string): string {
  return field.replace(/^(containers|initContainers)\[.*/, '$1').replace(/\[\w+=(.*)\]/, '.$1');
}

/** For the fields whose value is itself a symptom. */
function symptomOf(object: KubeObject, path: string, equals: string): Sentence | undefined {
  if (equals === '<none>') return undefined;
  const [what, wanted] = [nameOf(object), Number(equals)];
  const [, condition] = /^status\.conditions\[type=(\w+)\]\.status$/.exec(path) ?? [];
  if (condition !== undefined && equals === 'True') return withoutCondition(what, condition);
  const count = (field: string) => integer(object, 'status', field);
  const asked = Number(fieldText(object, 'spec.replicas') ?? wanted);
  const allPods: Sentence = (words) => words.replicas(what, count('replicas'), wanted);
  switch (path) {
    case 'status.replicas':
      return allPods;
    case 'status.readyReplicas':
      if (count('readyReplicas') > wanted) return allPods;
      return (words) => words[asked === wanted ? 'podsReady' : 'readyCount'](count('readyReplicas'), wanted, what.name);
    case 'status.updatedReplicas':
      if (count('updatedReplicas') > wanted) return allPods;
      if (asked !== wanted) return (words) => words.asksFor(what, asked, wanted);
      return (words) => words.updated(count('updatedReplicas'), wanted, what.name);
    case 'status.succeeded':
      return count('succeeded') < wanted ? withoutCondition(what, 'Complete') : undefined;
    case 'status.capacity.pods':
      return (words) => words.admits(what.name, fieldText(object, path) ?? '0');
    case 'status.phase': {
      // `kubectl get pods` prints why a container waits, not the pod's phase.
      const status = fieldText(object, 'status.containerStatuses[0].state.waiting.reason') ?? fieldText(object, path);
      return status === undefined ? undefined : (words) => words.status(what, status);
    }
    default:
      return undefined;
  }
}

/** The names of conditions mean nothing to a beginner. */
function withoutCondition(what: Named, condition: string): Sentence {
  switch (condition) {
    case 'Ready':
      return (words) => words.notReady(what);
    case 'Complete':
      return (words) => words.notComplete(what);
    case 'ScalingActive':
      return (words) => words.cannotScale(what);
    case 'PodScheduled':
      return (words) => words.noNode(what);
    default:
      return (words) => words.lacksCondition(what, condition.replace(/(?<=[a-z])(?=[A-Z])/g, ' ').toLowerCase());
  }
}

/** The status of a workload's first pod that is not Ready. */
function podTroubleOf(cluster: ClusterView, workload: KubeObject): Sentence | undefined {
  const selector = record(workload, 'spec', 'selector');
  if (!('matchLabels' in selector)) return undefined;
  const pods = podsIn(cluster, workload.metadata.namespace);
  return firstTrouble(pods.filter(({ metadata }) => matchesSelector(selectorOf(selector), metadata.labels)));
}

function difference(object: KubeObject, mismatch: Mismatch): Lack {
  const what = nameOf(object);
  return explain(lack(nothing, ...mismatchWords(what, mismatch)), explainMismatch(what, mismatch));
}

export function unmetPattern(cluster: ClusterView, { target, pattern, ready }: PredicateOf<'like'>): Lack | undefined {
  const object = cluster.named(target);
  if (object === undefined) return absence(cluster, target);
  if (object.metadata.deletionTimestamp !== undefined) return lack((words) => words.deleting(nameOf(object)));
  const mismatch = mismatchOf(object, pattern, cluster);
  if (mismatch) {
    const lacked = objects(pattern, 'status', 'conditions').find(
      (condition) => condition['status'] === 'True' && !isTrue(object, text(condition, 'type')),
    );
    const isCondition = lacked && mismatch.place.path[0] === 'status';
    const found = isCondition && lack(nothing, withoutCondition(nameOf(object), text(lacked, 'type')));
    // A controller sets these fields, so the cause says more than the value.
    const isOutcome = /^status\.(?!nodeInfo)|^spec\.volumeName$/.test(mismatch.place.path.join('.'));
    return explain(
      { ...difference(object, mismatch), ...found },
      isOutcome ? explainUnready(cluster, object) : undefined,
    );
  }
  if (!ready || isRolledOut(object)) return undefined;
  // `kubectl get` may show all pods as Ready while they are of the old version.
  const sentence = hasReadyPods(object) ? 'notRolledOut' : 'notReady';
  const symptom: Sentence = (words) => words[sentence](nameOf(object));
  const asPod = podsIn(cluster, object.metadata.namespace).filter(
    ({ metadata }) => metadata.uid === object.metadata.uid,
  );
  const lacking = lack(symptom, firstTrouble(asPod) ?? podTroubleOf(cluster, object));
  return explain(lacking, explainUnready(cluster, object) ?? stalledRollout(nameOf(object), object));
}

/** True for a workload that has as many Ready pods as it wants, of any version. */
function hasReadyPods(object: KubeObject): boolean {
  const [wanted, ready] =
    object.kind === 'DaemonSet'
      ? [integer(object, 'status', 'desiredNumberScheduled'), integer(object, 'status', 'numberReady')]
      : [integer(object, 'spec', 'replicas'), integer(object, 'status', 'readyReplicas')];
  return wanted > 0 && ready >= wanted;
}

function stalledRollout(what: Named, workload: KubeObject): Sentence | undefined {
  const wanted = integer(workload, 'spec', 'replicas');
  const count = (field: string) => integer(workload, 'status', field);
  return wanted === 0
    ? undefined
    : (words) => words.rollout(what, wanted, count('updatedReplicas'), count('readyReplicas'));
}

export function unmetSet(cluster: ClusterView, predicate: PredicateOf<'objects'>): Lack | undefined {
  const { type, namespace, selector } = predicate;
  const present = cluster.all(type, namespace).filter(({ metadata }) => !metadata.deletionTimestamp);
  const selected = withLabels(present, selector);
  const lacking = wrongSet(cluster, predicate, selected);
  return lacking && explain(lacking, explainSet(cluster, predicate, selected));
}

function wrongSet(
  cluster: ClusterView,
  predicate: PredicateOf<'objects'>,
  selected: readonly KubeObject[],
): Lack | undefined {
  const { type, namespace, where, names, count } = predicate;
  const seen = selected.filter((object) => isLike(object, where, cluster)).map(({ metadata }) => metadata.name);
  const kind = typeIn(cluster, type)?.kind ?? type;
  const extra =
    count === 0 ? seen[0] : names && seen.find((name, index) => !names.includes(name) || seen.indexOf(name) < index);
  if (extra !== undefined) {
    // If another namespace has an object of this name, the learner could delete the wrong object.
    const hasNamesake = cluster.all(type).filter(({ metadata }) => metadata.name === extra).length > 1;
    const what = named(kind, extra, hasNamesake ? namespace : undefined);
    return lack(nothing, (words) => words[count === 0 ? 'present' : 'oneTooMany'](what));
  }
  const missing = names?.find((name) => !seen.includes(name));
  if (missing !== undefined) {
    const exists = cluster.all(type, namespace).some(({ metadata }) => metadata.name === missing);
    return lack(nothing, (words) => words[exists ? 'notAmong' : 'absent'](named(kind, missing)));
  }
  if (count === undefined || count === seen.length) return undefined;
  return lack(nothing, (words) =>
    words.counted(seen.length, count, named(kind, '').kind, findKind(type)?.plural ?? type),
  );
}

/** Helm stores each revision of a release as a Secret with the labels name, version and status. */
export function unmetRelease(
  cluster: ClusterView,
  { name, namespace, status }: PredicateOf<'release'>,
): Lack | undefined {
  const revisionsIn = (where?: string) =>
    cluster
      .all('secrets', where)
      .map(({ metadata }) => metadata)
      .filter(({ labels }) => labels?.['owner'] === 'helm' && labels['name'] === name)
      .sort((a, b) => Number(b.labels?.['version']) - Number(a.labels?.['version']));
  const newest = revisionsIn(namespace)[0]?.labels?.['status'];
  if (newest === status) return undefined;
  const release = named('release', name);
  if (newest !== undefined) return lack(nothing, (words) => words.status(release, newest));
  const other = revisionsIn()[0]?.namespace;
  return lack(
    (words) => words.absent(release),
    other === undefined ? undefined : (words) => words.elsewhere({ ...release, namespace }, other),
  );
}

/** @param path  such as `spec.replicas` or `spec.ports[0].port`; `conditions[type=Ready]` picks an item by a field */
function fieldAt(object: KubeObject | undefined, path: string, cluster?: ClusterView): [unknown, Place] {
  let value: unknown = object;
  let place: Place = { path: [], holders: [], cluster };
  for (const [part, index] of path.matchAll(/\[([^\]]+)\]|[^.[\]]+/g)) {
    const [field = '', wanted] = (index ?? part).split('=');
    if (Array.isArray(value))
      value = wanted === undefined ? Reflect.get(value, field) : value.find((item) => item?.[field] === wanted);
    else if (value !== undefined || index === undefined) [value, place] = fieldOf(value, index ?? part, place);
  }
  return [value, place];
}

/** @returns the value as text, lists and maps as JSON; undefined if it is absent */
function fieldText(object: KubeObject | undefined, path: string): string | undefined {
  const [value] = fieldAt(object, path);
  if (value === undefined) return undefined;
  return typeof value === 'object' ? JSON.stringify(value) : String(value);
}
