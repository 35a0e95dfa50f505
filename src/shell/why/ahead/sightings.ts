/** Recognises a symptom in a copy of the world that has run ahead, where it may have another form, or other pods. */

import { objectNamed, objectsOf } from '../../../sim/cluster/observe/objects.ts';
import type { KernelState } from '../../../sim/cluster/world.ts';
import type { KubeObject, PersistentVolume, Pod } from '../../../sim/k8s/api/types.ts';
import { parseTime } from '../../../sim/lib/time/time.ts';
import { MILLISECOND } from '../../../sim/lib/units.ts';
import { causesOf, defined, type Finding, type Investigation } from '../finding.ts';
import { subjectCalled } from '../named-subject.ts';
import { stemOf } from '../origins/other-history.ts';
import { objectsMeantBy, subjectOf } from '../origins/subjects.ts';
import { topicOf, topicsOf, WORKS } from '../origins/topics.ts';
import type { Inquiry } from '../question.ts';
import { endedWithMachine } from '../workloads/containers.ts';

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
  const sentences = sentencesIn(symptom);
  const isNear = ({ metadata: { namespace } }: KubeObject) => (symptom.namespace ?? namespace) === namespace;
  const meant = (found: Finding) => {
    const alike = objectsOrNode(context.state, found);
    return alike.some(isNear) ? alike.filter(isNear) : alike;
  };
  const objects = sentences.flatMap(meant);
  const names = new Set(objects.map(({ metadata }) => stemOf(metadata.name)));
  const places = new Map(
    objects.flatMap(({ kind = '', metadata: { namespace } }) =>
      (namespace === undefined ? [kind] : [kind, 'Pod']).map((each) => [`${each} ${namespace}`, { each, namespace }]),
    ),
  );
  const subjects = new Map(
    sentences.map((found) => {
      const [subject, namespace] = [subjectOf(found.topic()), meant(found)[0]?.metadata.namespace];
      return [stemOf(subject), namespace === undefined ? subject : subject.replace('/', ` ${namespace}/`)];
    }),
  );
  const inquiries = [...subjects]
    .filter(([stem]) => isName(context, stem))
    .flatMap(([, name]) => subjectCalled(context, name)?.inquiry ?? []);
  const own = topicsOf([symptom]);
  const cordoned = `nodeCordoned ${subjectOf(topicOf(symptom))}`;
  return {
    symptom,
    objectsIn: (state) =>
      [...places.values()]
        .flatMap(({ each, namespace }) => objectsOf(state, each, namespace))
        .filter(({ metadata }) => names.has(stemOf(metadata.name))),
    inquiry: (other) => inquiries.flatMap((each) => each(other)),
    unrelated: new Set([...all.map(topicOf), cordoned].filter((topic) => !own.has(topic))),
    mustStay: meant(symptom).some((object) => !isBeingDeleted(context.state, object)),
  };
}

/** `deployment/web`, `cp-1/etcd` or `node-1`. The first argument of a sentence may also be a message or a number. */
export function isName({ state }: Investigation, subject: string): boolean {
  return /^[\w.-]+\/[\w./-]+$/.test(subject) || state.hosts.has(subject);
}

/** Sentences name a node without its kind. */
function objectsOrNode(state: KernelState, found: Finding): readonly KubeObject[] {
  const subject = subjectOf(found.topic());
  const node = state.hosts.has(subject) ? objectNamed(state, `node/${subject}`) : undefined;
  return node === undefined ? objectsMeantBy(state, found) : [node];
}

function isBeingDeleted(state: KernelState, object: KubeObject): boolean {
  // A volume may go with its claim.
  if (object.kind === 'PersistentVolume' && (object as PersistentVolume).status?.phase === 'Released') return true;
  const namespace = objectNamed(state, `namespace/${object.metadata.namespace}`);
  return [object, namespace].some((each) => each?.metadata.deletionTimestamp !== undefined);
}

/** A finding and its causes, without inputs and remarks. */
export function sentencesIn(found: Finding): readonly Finding[] {
  return found.atUs === undefined && found.isRemark !== true ? [found, ...causesOf(found).flatMap(sentencesIn)] : [];
}

export function haveOneSubject(one: Finding, other: Finding): boolean {
  return subjectOf(topicOf(one)) === subjectOf(topicOf(other));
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
    .filter(({ namespace }) => namespace === undefined || namespace === (symptom.namespace ?? namespace))
    .flatMap(sentencesIn)
    .filter((each) => haveOneSubject(each, symptom) && !unrelated.has(topicOf(each)));
  const same = alike.find((each) => topicOf(each) === topicOf(symptom)) ?? alike[0];
  if (same !== undefined) return same;
  if (topicOf(symptom).startsWith('requestBreaks ') && !topicsOf(answers).has(WORKS)) return symptom;
  if (mustStay && !wasAway && objectsOrNode(context.state, symptom).length === 0) return symptom;
  const name = subjectOf(symptom.topic());
  // A component that is stuck in another way is not well either, even if the sentence is about others.
  const isComponent = name.includes('/') && context.state.hosts.has(name.split('/')[0] ?? '');
  if (isComponent && defined(subjectCalled(context, name)?.inquiry(context) ?? []).length > 0) return symptom;
  const own = topicsOf([symptom]);
  const cause = defined(watch.inquiry(context))
    .filter(counts)
    .flatMap(sentencesIn)
    .find((each) => own.has(topicOf(each)) || topicOf(each).startsWith('fails pod/'));
  return cause && (own.has(topicOf(cause)) ? symptom : { ...symptom, because: [cause] });
}

/**
 * Whether a symptom came back only while further pods started, and these have turned out well: the next run of a CronJob, for example.
 * @param earlier  the names of the pods that were there before it came back
 */
export function isOtherWork({ context }: Look, found: Finding, earlier: ReadonlySet<string>): boolean {
  const ofPods = sentencesIn(found).filter((each) => subjectOf(each.topic()).startsWith('pod/'));
  return (
    ofPods.length > 0 &&
    ofPods.every((each) => {
      const name = subjectOf(each.topic()).slice('pod/'.length);
      const pod = context.objects<Pod>('pods').find(({ metadata }) => metadata.name === name);
      if (earlier.has(name) || /^(containerEnd|probeKills)/.test(each.topic())) return false;
      return pod === undefined || context.examine(context, pod) === undefined;
    })
  );
}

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
