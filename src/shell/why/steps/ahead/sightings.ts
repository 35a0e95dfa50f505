/** Recognises a symptom in a copy of the world that has run ahead, where it may have another form, or other pods. */

import { objectNamed } from '../../../../sim/cluster/observe/objects.ts';
import { endedWithMachine } from '../../../../sim/cluster/observe/unready/ends.ts';
import type { KernelState } from '../../../../sim/cluster/world.ts';
import {
  areAlike,
  areSame,
  keyOf,
  kindOf,
  type ObjectRef,
  objectRef,
  type Ref,
} from '../../../../sim/diagnosis/refs.ts';
import type { KubeObject, PersistentVolume, Pod } from '../../../../sim/k8s/api/types.ts';
import { parseTime } from '../../../../sim/lib/time/time.ts';
import { MILLISECOND } from '../../../../sim/lib/units.ts';
import { defined, type Finding, type Investigation, isKind, type Kind, problemsOf } from '../../core/finding.ts';
import { objectOf, objectsLike, refTo } from '../../core/object-refs.ts';
import type { Inquiry } from '../../core/question.ts';
import { groupOf, hasWorkingRequest, topicOf, topicsOf } from '../../core/topics.ts';
import { isReplaced } from '../../readers/floods.ts';
import { subjectAt } from '../subjects/named-subject.ts';

/** The answers of the rules at one moment in the copy. */
export interface Look {
  readonly context: Investigation;
  readonly answers: readonly Finding[];
  /** Without an API server the rules examine no objects, and so find nothing wrong with them. */
  readonly isBlind: boolean;
}

export interface Watch {
  readonly symptom: Finding;
  /** The objects that the symptom and its causes are about, their pods, and their successors. */
  objectsIn(state: KernelState): readonly KubeObject[];
  /** Asks about each subject of the symptom and its causes. */
  readonly inquiry: Inquiry;
  /** Topics that are no later form of the symptom, even if they have its subject. */
  readonly unrelated: ReadonlySet<string>;
  /** Whether its subject is an object that nobody has deleted. */
  readonly mustStay: boolean;
}

export function watchOf(context: Investigation, symptom: Finding, all: readonly Finding[]): Watch {
  const subjects = new Map(problemsOf(symptom).flatMap(({ subject }) => (subject ? [[keyOf(subject), subject]] : [])));
  const objects = [...subjects.values()].flatMap((subject) => objectsOrNode(context.state, subject).slice(0, 1));
  // A failed pod stays as it is, even when its successor works.
  const inquiries = [...subjects.values()]
    .filter((subject) => !isReplaced(objectOf(context.state, subject)))
    .flatMap((subject) => subjectAt(context, subject)?.inquiry ?? []);
  const own = topicsOf([symptom]);
  const cordoned = symptom.subject === undefined ? [] : [topicOf({ kind: 'nodeCordoned', subject: symptom.subject })];
  return {
    symptom,
    objectsIn: relativesOf(objects.map((object) => refTo(context, object))),
    inquiry: (other) => inquiries.flatMap((each) => each(other)),
    unrelated: new Set([...all.map(topicOf), ...cordoned].filter((topic) => !own.has(topic))),
    mustStay: objectsOrNode(context.state, symptom.subject).some((object) => !isBeingDeleted(context.state, object)),
  };
}

/** @returns a search for the objects that can stand for these, and for their pods */
function relativesOf(refs: readonly ObjectRef[]): Watch['objectsIn'] {
  const pods = refs
    .filter(({ kind, namespace }) => kind !== 'Pod' && namespace !== undefined)
    .map((ref) => ({ ...ref, kind: 'Pod', family: ref.family ?? `${ref.kind}/${ref.name}` }));
  const families = new Map([...refs, ...pods].map((ref) => [keyOf(ref), ref]));
  return (state) => [...families.values()].flatMap((ref) => objectsLike(state, ref));
}

/** Whether it is an object or a component. A machine holds many of them, each with faults of its own. */
export function isPart(subject: Ref | undefined): subject is Ref & { type: 'object' | 'component' } {
  return subject?.type === 'object' || subject?.type === 'component';
}

/** Whether the rules can be asked about it, unlike a request or a user. */
export function isExaminable(subject: Ref | undefined): boolean {
  return subject?.type === 'machine' || isPart(subject);
}

function objectsOrNode(state: KernelState, subject: Ref | undefined): readonly KubeObject[] {
  return objectsLike(state, subject?.type === 'machine' ? objectRef('Node', undefined, subject.name) : subject);
}

function isBeingDeleted(state: KernelState, object: KubeObject): boolean {
  // A volume may go with its claim.
  if (object.kind === 'PersistentVolume' && (object as PersistentVolume).status?.phase === 'Released') return true;
  const namespace = objectNamed(state, `namespace/${object.metadata.namespace}`);
  return [object, namespace].some((each) => each?.metadata.deletionTimestamp !== undefined);
}

/** Findings without a subject are about the same thing if they are of one kind. */
export function haveOneSubject(one: Finding, other: Finding): boolean {
  return areAlike(one.subject, other.subject) || isSameProblem(one, other);
}

/** Unlike a topic, it tells the pods of a workload apart, and the forms of a failure. */
export function isSameProblem(one: Finding, other: Finding): boolean {
  return one.kind === other.kind && (one.subject === other.subject || areSame(one.subject, other.subject));
}

export function isFailingPod(found: Finding): boolean {
  return groupOf(found) === 'fails' && kindOf(found.subject) === 'Pod';
}

/**
 * @param wasAway  at the look before; an object that works may be removed, such as a Job that is complete
 * @returns the symptom as it shows now; itself if nothing can be said; undefined if it is away, together with its causes
 */
export function sightingIn({ context, answers, isBlind }: Look, watch: Watch, wasAway: boolean): Finding | undefined {
  const { symptom, unrelated, mustStay } = watch;
  if (isBlind) return symptom;
  const counts = ({ mustRecur }: Finding) => mustRecur !== true || symptom.mustRecur === true;
  const alike = answers
    .filter(counts)
    .flatMap(problemsOf)
    .filter((each) => haveOneSubject(each, symptom) && !unrelated.has(topicOf(each)));
  const same = alike.find((each) => topicOf(each) === topicOf(symptom)) ?? alike[0];
  if (same !== undefined) return same;
  if (symptom.kind === 'requestBreaks' && !hasWorkingRequest(answers)) return symptom;
  if (mustStay && !wasAway && objectsOrNode(context.state, symptom.subject).length === 0) return symptom;
  // A component that is stuck in another way is not well either, even if the sentence is about others.
  const component = symptom.subject?.type === 'component' ? subjectAt(context, symptom.subject) : undefined;
  if (defined(component?.inquiry(context) ?? []).length > 0) return symptom;
  const own = topicsOf([symptom]);
  const cause = defined(watch.inquiry(context))
    .filter(counts)
    .flatMap(problemsOf)
    .filter((each) => !isEvicted(each) || isEvicted(symptom))
    .find((each) => own.has(topicOf(each)) || isFailingPod(each));
  return cause && (own.has(topicOf(cause)) ? symptom : { ...symptom, because: [cause] });
}

/** An evicted pod stays after another has replaced it, so it does not show that its workload still fails. */
export function isEvicted(found: Finding): boolean {
  return isKind(found, 'podWaits') && found.reason === 'Evicted';
}

/** Whether it tells that a node has run out of memory or disk. */
export function isShortage(found: Finding): boolean {
  return found.kind === 'nodePressure' || found.kind === 'outOfMemory' || isEvicted(found);
}

/**
 * Whether a symptom came back only while further pods started, and these have turned out well: the next run of a CronJob, for example.
 * @param earlier  `namespace/name` of the pods that were there before it came back
 */
export function isOtherWork({ context }: Look, found: Finding, earlier: ReadonlySet<string>): boolean {
  const ofPods = problemsOf(found).filter((each) => kindOf(each.subject) === 'Pod');
  return (
    ofPods.length > 0 &&
    ofPods.every(({ kind, subject }) => {
      if (subject?.type !== 'object' || earlier.has(`${subject.namespace}/${subject.name}`) || ENDS.has(kind))
        return false;
      const pod = objectOf(context.state, subject);
      return pod === undefined || context.examine(context, pod) === undefined;
    })
  );
}

const ENDS = new Set<Kind>(['containerEnds', 'containerEnded', 'probeKills']);

function containersIn(objects: readonly KubeObject[]) {
  return objects
    .filter((object): object is Pod => object.kind === 'Pod')
    .flatMap(({ status }) => status?.containerStatuses ?? []);
}

export function restartsOf(objects: readonly KubeObject[]): number {
  return containersIn(objects).reduce((sum, { restartCount = 0 }) => sum + restartCount, 0);
}

/** The pods of these workloads that are up to date, and those that are available. */
export function progressOf(objects: readonly KubeObject[]): number {
  const counts = ['updatedReplicas', 'availableReplicas', 'updatedNumberScheduled', 'numberAvailable'];
  return objects
    .flatMap(({ status }) => Object.entries(status ?? {}))
    .reduce((sum, [field, count]) => sum + (counts.includes(field) ? Number(count) : 0), 0);
}

/** The longest time that one of the containers has run before it ended. */
export function longestRunUs(objects: readonly KubeObject[]): number {
  const runsMs = containersIn(objects)
    .flatMap(({ state, lastState }) => state?.terminated ?? lastState?.terminated ?? [])
    .filter((terminated) => !endedWithMachine(terminated))
    .map(
      ({ startedAt, finishedAt }) => (parseTime(finishedAt) ?? 0) - (parseTime(startedAt) || Number.POSITIVE_INFINITY),
    );
  return Math.min(Math.max(0, ...runsMs), MAX_RUN_MS) * MILLISECOND;
}

/** After so long a run the kubelet forgets its back-off. */
const MAX_RUN_MS = 600_000;
