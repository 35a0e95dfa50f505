/** A pod as it really is, and the pods in a box. */

import { podsThatRun } from '../../../../sim/cluster/observe/machines.ts';
import { incarnationsOf, storedObject } from '../../../../sim/cluster/observe/revisions.ts';
import type { Pod as ApiPod } from '../../../../sim/k8s/api/types.ts';
import { SECOND } from '../../../../sim/lib/units.ts';
import type { Health } from '../../../words/health.ts';
import { splitPodName } from '../../../words/pod-name.ts';
import { MomentMemo } from '../../subject/moment-memo.ts';
import { targetOf } from '../../subject/objects.ts';
import type { Subject } from '../../subject/subject.ts';
import { isOfSystem } from '../../subject/workloads.ts';
import { isPod, secondsSince } from '../ages.ts';
import { good, isFault, isTrouble, type Lifecycle, type Pod, type Pods, type Revision, warning } from '../thing.ts';
import { justDeletedPods } from './deleted.ts';
import { detailsOfPod } from './details.ts';
import { isReporting, stateOfPod } from './pod-state.ts';
import type { PodSubject } from './readers.ts';
import { revisionOfPod } from './revisions.ts';
import { podWords } from './words.ts';

const mostListed = 24;
/** No medium has room for the details of more pods in one box. */
const mostDetailed = 12;
/** More pods than this are only counted. */
export const mostExamined = 200;

/** The order in which counts are shown. */
const lifecycles: readonly Lifecycle[] = [
  'ready',
  'done',
  'leaving',
  'gone',
  'unready',
  'failing',
  'starting',
  'waiting',
  'wanted',
];
const worstFirst: readonly Health[] = ['broken', 'warning', 'working', 'unknown', 'unrevealed', 'good', 'off'];

/** @param pod  may have been deleted */
export function podOf(subject: Subject, pod: ApiPod): Pod {
  return { ...plainPodOf(subject, pod), details: detailsOfPod(subject, pod) };
}

/** The pods of one or several boxes in this order, with their details if they are few. */
export function podThingsOf(subject: Subject, pods: readonly ApiPod[], boxCount = 1): Pod[] {
  const thingOf =
    pods.length > mostExamined ? countedPodOf : pods.length > boxCount * mostDetailed ? plainPodOf : podOf;
  return pods.map((pod) => thingOf(subject, pod));
}

const readyPods = new WeakMap<ApiPod, Pod>();

/** A Ready pod is not examined again until its object changes, or its node stops reporting. */
function countedPodOf(subject: Subject, pod: ApiPod): Pod {
  const known = readyPods.get(pod);
  const revision = known && revisionOfPod(subject, pod);
  const isAlike = known?.revision?.hue === revision?.hue && known?.revision?.name === revision?.name;
  if (known && isAlike && isReporting(subject.world, known.node)) return known;
  const thing = plainPodOf(subject, pod);
  if (thing.lifecycle === 'ready' && thing.health === 'good' && !thing.isUnreported) readyPods.set(pod, thing);
  return thing;
}

const presentPods = new MomentMemo<ApiPod, Pod>();

/** Without its details, which cost more than the rest. */
function plainPodOf(subject: PodSubject, pod: ApiPod): Pod {
  const { language, readers, world } = subject;
  const make = (): Pod => {
    const key = targetOf(pod);
    const place = { key, id: key, node: pod.spec.nodeName ?? '', revision: revisionOfPod(subject, pod) };
    // With several spreads, V8 takes many times as long.
    return Object.assign(namesOf(pod.metadata.name), (readers?.stateOfPod ?? stateOfPod)(subject, pod), place);
  };
  return presentPods.read(world, pod, make, language, readers);
}

function namesOf(whole: string): Pick<Pod, 'details' | 'group' | 'kind' | 'name' | 'shape'> {
  const { end, owner } = splitPodName(whole);
  const isGenerated = /^-\w{5}$/.test(end);
  return {
    group: isGenerated ? owner : '',
    name: isGenerated ? end.slice(1) : whole,
    shape: 'pod',
    kind: 'Pod',
    details: [],
  };
}

/** The users' pods that the API no longer has: those that were deleted a moment ago, and containers that have outlived their pod. */
export function unlistedPodsOf(subject: Subject): Pod[] {
  const { language, world } = subject;
  const deleted = justDeletedPods(subject).filter(({ metadata }) => !isOfSystem(metadata.namespace));
  const isKnown = (target: string, node: string) => {
    const stored = storedObject(world.kernel.state, target);
    const pods = [...(stored?.isDeleted === false && isPod(stored.object) ? [stored.object] : []), ...deleted];
    return pods.some((pod) => pod.spec.nodeName === node && targetOf(pod) === target);
  };
  const strays = [...podsThatRun(world.kernel.state).values()].flatMap(({ name, namespace, node }): Pod[] => {
    const isStatic = name.endsWith(`-${node}`);
    // A kubelet that hears from the API stops the containers of a deleted pod.
    if (isOfSystem(namespace) || (!isStatic && isReporting(world, node))) return [];
    const target = `pod/${namespace}/${name}`;
    if (isKnown(target, node)) return [];
    // A static pod needs no API server.
    const state = isStatic
      ? { ...good(podWords[language].staticPod), isUnreported: true }
      : warning(podWords[language].stillRuns);
    // The API may have a new pod of this name on another node.
    const key = storedObject(world.kernel.state, target)?.isDeleted === false ? `${target}@${node}` : target;
    return [{ ...namesOf(name), ...state, key, node, lifecycle: 'ready', isUnreported: true }];
  });
  return [...deleted.map((pod) => podOf(subject, pod)), ...strays];
}

/**
 * @param lacking  the number of further pods that their owner wants and that do not exist
 * @param owner    its key, which sets their places apart from those in other boxes
 */
export function podsOf(pods: readonly Pod[], lacking = 0, owner = '', health: Health = 'working'): Pods {
  const places = Array.from({ length: Math.min(lacking, mostListed) }, (_, index): Pod => {
    const key = `wanted/${owner}/${index}`;
    return { ...namesOf(''), key, node: '', lifecycle: 'wanted', health, word: '', isMissing: true };
  });
  const whole = [...pods, ...places];
  const urgency = (pod: Pod) => (pod.lifecycle === 'wanted' ? 0 : Number(isFault(pod)) + Number(isTrouble(pod)));
  const kept = new Set(whole.toSorted((a, b) => urgency(b) - urgency(a)).slice(0, mostListed));
  const counts = lifecycles.flatMap((lifecycle) => {
    const alike = whole.filter((pod) => pod.lifecycle === lifecycle);
    const worst = worstFirst.find((each) => alike.some((pod) => pod.health === each));
    return worst ? { lifecycle, health: worst, count: lifecycle === 'wanted' ? lacking : alike.length } : [];
  });
  return { listed: whole.filter((pod) => kept.has(pod)), counts, total: pods.length + lacking };
}

/**
 * A StatefulSet gives the same name to pods of several versions, so the time decides.
 * @param target  of a pod, which may be gone by now
 */
export function revisionsOverTime(subject: Subject, target: string): (atUs: number) => Revision | undefined {
  const { world } = subject;
  const pods = incarnationsOf(world.kernel.state, target)
    .filter(isPod)
    .map((pod) => ({
      createdUs: world.now - secondsSince(world, pod.metadata.creationTimestamp) * SECOND,
      revision: revisionOfPod(subject, pod),
    }));
  return (atUs) => (pods.findLast(({ createdUs }) => createdUs <= atUs) ?? pods[0])?.revision;
}
