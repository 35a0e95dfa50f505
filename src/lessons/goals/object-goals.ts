/** Checks the goals about API objects and their fields. */
import { partsOfTarget } from '../../sim/cluster/observe/objects.ts';
import { findKind } from '../../sim/k8s/api/kinds.ts';
import { matchesSelector, selectorOf } from '../../sim/k8s/api/selector.ts';
import type { KubeObject } from '../../sim/k8s/api/types.ts';
import { integer, record } from '../../sim/lib/fields.ts';
import { similarTo } from '../../sim/lib/schema/did-you-mean.ts';
import type { PredicateOf } from '../format/task/goal.ts';
import type { Lack } from '../format/task/predicate-result.ts';
import { type ClusterView, kindAndName, podsIn, withLabels } from './cluster-view.ts';
import { explainMismatch } from './explanations/mismatch.ts';
import { explainAbsence, explainSet, relatedKinds, titleOf } from './explanations/objects.ts';
import { explainUnready } from './explanations/readiness.ts';
import { explain, joined, lack, nothing, type Sentence } from './lack.ts';
import { mismatchWords } from './mismatch-sentences.ts';
import { isLike, isRolledOut, type Mismatch, mismatchOf } from './object-pattern.ts';
import { firstTrouble, shortTarget } from './pod-goals.ts';
import { fieldOf, hasText, isAbsent, isSameScalar, isScalar, type Place } from './spellings.ts';

export function unmetExistence(cluster: ClusterView, { target }: PredicateOf<'exists'>): Lack | undefined {
  return cluster.named(target) ? undefined : absence(cluster, target);
}

/** Says that an object is missing, and what the learner may have created instead. */
export function absence(cluster: ClusterView, target: string): Lack {
  return explain(absenceNearby(cluster, target), explainAbsence(cluster, target));
}

function absenceNearby(cluster: ClusterView, target: string): Lack {
  const { kind, namespace, name } = partsOfTarget(target);
  const symptom: Sentence = (words) => words.absent(target);
  const other = cluster.all(kind).find(({ metadata }) => metadata.name === name)?.metadata.namespace;
  if (other !== undefined) return lack(symptom, (words) => words.elsewhere(target, other));
  const otherKind = relatedKinds(kind).find((each) => cluster.named(`${each}/${namespace}/${name}`));
  if (otherKind !== undefined) return lack(symptom, (words) => words.instead(target, `${otherKind}/${name}`));
  const similar = similarTo(
    name,
    cluster.all(kind, namespace).map(({ metadata }) => metadata.name),
  );
  return lack(symptom, similar === undefined ? undefined : (words) => words.instead(target, `${kind}/${similar}`));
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
      lack(nothing, nothing, (words) => words.present(shortTarget(target))),
      (words) => words.present(titleOf(words, object)),
    );
  const symptom = isPart ? undefined : symptomOf(object, path, equals);
  if (symptom) return lack(symptom, path.startsWith('status.') ? withPodTrouble(symptom, cluster, object) : undefined);
  // The item that the path picks belongs to the field's name: `env.DB.value`.
  const named = path.includes('=')
    ? {
        ...place,
        path: path
          .replace(/\[\d+\]/g, '')
          .split('.')
          .map(withItemName),
      }
    : place;
  return difference(target, { place: named, seen, wanted });
}

/** `env[name=DB]` → `env.DB`. A sentence names a container by itself. */
function withItemName(field: string): string {
  return field.replace(/^(containers|initContainers)\[.*/, '$1').replace(/\[\w+=(.*)\]/, '.$1');
}

/** For the fields whose value is itself a symptom. */
function symptomOf(object: KubeObject, path: string, wanted: string): Sentence | undefined {
  const count = (field: string) => String(integer(object, 'status', field));
  if (wanted === '<none>') return undefined;
  const [, condition] = /^status\.conditions\[type=(\w+)\]\.status$/.exec(path) ?? [];
  if (condition !== undefined && wanted === 'True') return withoutCondition(kindAndName(object), condition);
  const asked = fieldText(object, 'spec.replicas') ?? wanted;
  switch (path) {
    case 'status.replicas':
      return (words) => words.replicas(kindAndName(object), count('replicas'), wanted);
    case 'status.readyReplicas':
      if (Number(count('readyReplicas')) > Number(wanted))
        return (words) => words.replicas(kindAndName(object), count('replicas'), wanted);
      return (words) =>
        words[asked === wanted ? 'podsReady' : 'readyCount'](
          Number(count('readyReplicas')),
          Number(wanted),
          object.metadata.name,
        );
    case 'status.updatedReplicas':
      if (Number(count('updatedReplicas')) > Number(wanted))
        return (words) => words.replicas(kindAndName(object), count('replicas'), wanted);
      if (asked !== wanted) return (words) => words.asksFor(kindAndName(object), Number(asked), Number(wanted));
      return (words) => words.updated(count('updatedReplicas'), wanted);
    case 'status.capacity.pods':
      return (words) => words.admits(object.metadata.name, fieldText(object, path) ?? '0');
    case 'status.phase': {
      // `kubectl get pods` prints why a container waits, not the pod's phase.
      const reason = fieldText(object, 'status.containerStatuses[0].state.waiting.reason');
      const phase = fieldText(object, path);
      if (reason !== undefined) return (words) => words.waiting(reason);
      return phase === undefined ? undefined : (words) => words.phase(phase);
    }
    default:
      return undefined;
  }
}

/** A condition of one word is an adjective, such as Ready. The other names mean nothing to a beginner. */
function withoutCondition(what: string, condition: string): Sentence {
  if (condition === 'ScalingActive') return (words) => words.cannotScale(what);
  if (condition === 'PodScheduled') return (words) => words.noNode(what);
  const spaced = condition.replace(/(?<=[a-z])(?=[A-Z])/g, ' ');
  if (spaced === condition) return (words) => words.lacksCondition(what, condition);
  return (words) => words.lacksNamedCondition(what, spaced.toLowerCase());
}

/** Adds the status of a workload's first pod that is not Ready. */
function withPodTrouble(symptom: Sentence, cluster: ClusterView, workload: KubeObject): Sentence | undefined {
  const selector = record(workload, 'spec', 'selector');
  if (!('matchLabels' in selector)) return undefined;
  const pods = podsIn(cluster, workload.metadata.namespace);
  const trouble = firstTrouble(pods.filter(({ metadata }) => matchesSelector(selectorOf(selector), metadata.labels)));
  return trouble && joined(symptom, trouble);
}

function difference(target: string, mismatch: Mismatch): Lack {
  const what = shortTarget(target);
  return explain(lack(nothing, ...mismatchWords(what, mismatch)), explainMismatch(what, mismatch));
}

export function unmetPattern(cluster: ClusterView, { target, pattern, ready }: PredicateOf<'like'>): Lack | undefined {
  const object = cluster.named(target);
  if (object === undefined) return absence(cluster, target);
  if (object.metadata.deletionTimestamp !== undefined) return lack((words) => words.deleting(shortTarget(target)));
  const mismatch = mismatchOf(object, pattern, cluster);
  if (mismatch) {
    // A controller sets these fields, so the cause says more than the value.
    const isOutcome = /^status\.(?!nodeInfo)|^spec\.volumeName$/.test(mismatch.place.path.join('.'));
    return explain(difference(target, mismatch), isOutcome ? explainUnready(cluster, object) : undefined);
  }
  if (!ready || isRolledOut(object)) return undefined;
  // `kubectl get` may show all pods as Ready while they are of the old version.
  const sentence = hasReadyPods(object) ? 'notRolledOut' : 'notReady';
  const symptom: Sentence = (words) => words[sentence](shortTarget(target));
  const asPod = podsIn(cluster, object.metadata.namespace).filter(
    ({ metadata }) => metadata.uid === object.metadata.uid,
  );
  const lacking = lack(symptom, firstTrouble(asPod) ?? withPodTrouble(symptom, cluster, object));
  return explain(lacking, explainUnready(cluster, object) ?? stalledRollout(shortTarget(target), object));
}

/** True for a workload that has as many Ready pods as it wants, of any version. */
function hasReadyPods(object: KubeObject): boolean {
  const [wanted, ready] =
    object.kind === 'DaemonSet'
      ? [integer(object, 'status', 'desiredNumberScheduled'), integer(object, 'status', 'numberReady')]
      : [integer(object, 'spec', 'replicas'), integer(object, 'status', 'readyReplicas')];
  return wanted > 0 && ready >= wanted;
}

function stalledRollout(what: string, workload: KubeObject): Sentence | undefined {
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
  const singular = findKind(type)?.singular ?? type;
  const named = (name: string) => `${singular}/${name}`;
  const extra =
    count === 0 ? seen[0] : names && seen.find((name, index) => !names.includes(name) || seen.indexOf(name) < index);
  if (extra !== undefined) {
    // If another namespace has an object of this name, the learner could delete the wrong object.
    const hasNamesake = cluster.all(type).filter(({ metadata }) => metadata.name === extra).length > 1;
    const target = hasNamesake && namespace !== '' ? `${singular}/${namespace}/${extra}` : named(extra);
    return lack(nothing, (words) => words[count === 0 ? 'present' : 'oneTooMany'](target));
  }
  const missing = names?.find((name) => !seen.includes(name));
  if (missing !== undefined) return lack(nothing, (words) => words.notAmong(named(missing)));
  if (count === undefined || count === seen.length) return undefined;
  return lack(nothing, (words) => words.counted(seen.length, count, singular, findKind(type)?.plural ?? type));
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
  if (newest !== undefined) return lack(nothing, (words) => words.releaseIs(name, newest));
  const other = revisionsIn()[0]?.namespace;
  return lack(
    (words) => words.noRelease(name),
    other === undefined ? undefined : (words) => words.elsewhere(`release/${namespace}/${name}`, other),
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
