/** The notes of a scene by owner: the worst thing that `kubectl get` prints about each box, and what is not drawn. */

import { shortName } from '../../../../lessons/run/moments/target.ts';
import type { Pod as ApiPod } from '../../../../sim/k8s/api/types.ts';
import { podView } from '../../../cluster/cluster-view.ts';
import type { Health } from '../../../words/health.ts';
import { isRecent } from '../../facts/ages.ts';
import { hasJustRestarted } from '../../facts/pods/details.ts';
import { hasNoPower } from '../../facts/pods/pod-state.ts';
import { podWords } from '../../facts/pods/words.ts';
import { isFault, type Owner, type Pod, type Pods, type Thing } from '../../facts/thing.ts';
import { all, textAt } from '../../subject/objects.ts';
import type { Subject } from '../../subject/subject.ts';
import { podsOfEntry, workloadNamed } from '../../subject/workloads.ts';
import { type Group, type Note, thingsOfGroup } from '../cluster-scene.ts';
import { sceneWordsIn } from '../spoken-words.ts';
import { byOwnerWords } from './words.ts';

const mostNames = 3;
const mostChecked = 24;

export function notesOf(subject: Subject, groups: readonly Group[], leftOut: readonly string[]): Note[] {
  const words = byOwnerWords[subject.language];
  const tiers = groups.flatMap((group) => group.tiers);
  const symptoms = tiers.flatMap(({ owners, pods }) => [
    ...owners.flatMap((owner) => symptomOfOwner(subject, owner) ?? []),
    ...pods.listed.flatMap((pod) => symptomOfPods(pod.key, [pod]) ?? symptomOfRestarts(subject, pod.key) ?? []),
  ]);
  const names = leftOut.slice(0, mostNames).map(shortName);
  const facts = [
    ...(groups.length === 0 ? [words.noApplication] : []),
    ...(leftOut.length > 0 ? [words.leftOut(names, leftOut.length - names.length)] : []),
  ];
  return [
    ...notesOnPower(subject, groups),
    ...symptoms.toSorted((a, b) => Number(b.health === 'broken') - Number(a.health === 'broken')),
    ...facts.map((text): Note => ({ moment: 'fact', health: 'unrevealed', at: undefined, text })),
  ];
}

function symptom(at: string | undefined, health: Health, text: string): Note {
  return { moment: 'symptom', health, at, text };
}

function boxesOf(owner: Owner): Pods[] {
  // Only the newest Job of a CronJob says how it is now.
  const owners = owner.kind === 'CronJob' ? owner.owners.slice(-1) : owner.owners;
  return [owner.pods, ...owners.flatMap(boxesOf)];
}

function symptomOfOwner(subject: Subject, owner: Owner): Note | undefined {
  const pods = boxesOf(owner).flatMap(({ listed }) => listed);
  return symptomOfPods(owner.key, pods) ?? symptomOfCount(subject, owner) ?? symptomOfRestarts(subject, owner.key);
}

/** A pod that does not exist says so in its own place. */
function symptomOfPods(at: string, pods: readonly Pod[]): Note | undefined {
  const faulty = pods.filter((pod) => isFault(pod) && !pod.isMissing);
  const worst = faulty.findLast(({ health }) => health === 'broken') ?? faulty.at(-1);
  if (!worst) return undefined;
  const count = faulty.filter(({ word }) => word === worst.word).length;
  // Without a number, the word would seem to be said of the whole workload.
  return symptom(
    at,
    worst.health,
    pods.filter(({ isMissing }) => !isMissing).length > 1 ? `${count} ${worst.word}` : worst.word,
  );
}

function symptomOfCount({ focus, language, world }: Subject, owner: Owner): Note | undefined {
  const words = byOwnerWords[language];
  const workload = workloadNamed(world, owner.key);
  const counts = boxesOf(owner).flatMap((pods) => pods.counts);
  const lacking = counts.filter((each) => each.lifecycle === 'wanted' && isFault(each));
  const lackingCount = lacking.reduce((sum, { count }) => sum + count, 0);
  if (boxesOf(owner).some(({ listed }) => listed.some(({ isRefused }) => isRefused)))
    return symptom(owner.key, 'broken', words.refused(lackingCount));
  if (lacking.length > 0) return symptom(owner.key, 'warning', words.notCreated(lackingCount));
  const isChanging = counts.some(({ health, lifecycle }) => health === 'working' || /^(leaving|gone)$/.test(lifecycle));
  if (!workload || workload.kind.endsWith('Job') || isChanging || isRecent(world, workload.metadata.creationTimestamp))
    return undefined;
  if (owner.wanted === 0) return focus ? symptom(owner.key, 'warning', sceneWordsIn[language].noPods) : undefined;
  // A rollout waits a moment between its steps.
  if (podsOfEntry(world, owner.key).some(({ metadata }) => isRecent(world, metadata.creationTimestamp)))
    return undefined;
  const updated = Number(
    textAt(workload, `status.${workload.kind === 'DaemonSet' ? 'updatedNumberScheduled' : 'updatedReplicas'}`),
  );
  const present = counts.reduce((sum, { count }) => sum + count, 0);
  return updated < Math.min(present, owner.wanted ?? 0)
    ? symptom(owner.key, 'warning', words.upToDate(updated))
    : undefined;
}

/** While a repair is open, every restart is a symptom, and otherwise only a recent one. */
function symptomOfRestarts(subject: Subject, key: string): Note | undefined {
  const { focus, language, world } = subject;
  const goals = Object.keys(focus?.lesson.goals ?? {});
  const isOpen = focus?.lesson.mode !== 'learn' && goals.some((id) => focus?.goals[id]?.since === undefined);
  // Each change of a pod's image raises its generation, and restarts its container on purpose.
  const isUnasked = (pod: ApiPod) => podView(pod).restarts >= (pod.metadata.generation ?? 1);
  const hasRestarted = (pod: ApiPod) => isOpen || (isUnasked(pod) && hasJustRestarted(subject, pod));
  const pod = podsOfEntry(world, key)
    .slice(0, mostChecked)
    .find((each) => !each.metadata.deletionTimestamp && podView(each).restarts > 0 && hasRestarted(each));
  return pod && symptom(key, 'warning', podWords[language].restarts(podView(pod).restarts));
}

/** A lesson names only the machines on which it has lost pods. */
function notesOnPower(subject: Subject, groups: readonly Group[]): Note[] {
  const { focus, language, world } = subject;
  const isGone = (thing: Thing): thing is Pod => 'lifecycle' in thing && thing.lifecycle === 'gone';
  const used = groups.flatMap(thingsOfGroup).flatMap((thing) => (isGone(thing) ? thing.node : []));
  const machines = focus ? used : all(world, 'Node').map(({ metadata }) => metadata.name);
  const dead = [...new Set(machines)].filter((machine) => hasNoPower(world, machine)).sort();
  const text = byOwnerWords[language].noPower(dead.slice(0, mostNames), dead.length - mostNames);
  return dead.length === 0 ? [] : [symptom(undefined, 'broken', text)];
}
