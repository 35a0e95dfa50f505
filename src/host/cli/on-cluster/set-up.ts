/** Creates a lesson's objects and its fault on a real cluster. It waits for the pods instead of the lesson's clock. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Kubectl } from '../../../lessons/run/real/real-goals.ts';
import type { RealLesson } from '../../../lessons/run/real/real-lesson.ts';
import { integer, objects, text } from '../../../sim/lib/fields.ts';
import type { GoalWatch } from './goal-watch.ts';

const POLL_MS = 1_000;
/** Time for pods to start, including the download of their images. */
const START_LIMIT_MS = 120_000;
/** Time for a fault to show, such as a probe that kills its container. */
const FAULT_LIMIT_MS = 60_000;

/** @returns false if the cluster meets the goals in spite of the fault @throws if kubectl fails */
export async function setUpOnCluster(
  { lesson, steps }: RealLesson,
  kubectl: Kubectl,
  watch: GoalWatch,
  signal: AbortSignal,
): Promise<boolean> {
  for (const words of steps) {
    await kubectl(words);
    await pollUntil(() => hasSettled(kubectl), START_LIMIT_MS, signal);
  }
  const isBroken = async () => {
    await watch.observe();
    return watch.isSolved() || Object.keys(lesson.goals).some((goal) => watch.lackOf(goal) !== undefined);
  };
  return (await pollUntil(isBroken, FAULT_LIMIT_MS, signal)) && !watch.isSolved();
}

/** @returns false if the time is over first @throws if the signal is aborted */
export async function pollUntil(
  isDone: () => Promise<boolean>,
  limitMs: number,
  signal: AbortSignal,
): Promise<boolean> {
  const endMs = performance.now() + limitMs;
  while (!(await isDone())) {
    if (performance.now() > endMs) return false;
    await sleep(POLL_MS, undefined, { signal });
  }
  return true;
}

/** Whether the controllers have seen the last change, and no pod is being created. */
async function hasSettled(kubectl: Kubectl): Promise<boolean> {
  const items = objects(JSON.parse(await kubectl(['get', 'deployments,replicasets,pods', '-o', 'json'])), 'items');
  return items.every((item) => {
    if (text(item, 'kind') !== 'Pod')
      return integer(item, 'status', 'observedGeneration') >= integer(item, 'metadata', 'generation');
    const statuses = [
      ...objects(item, 'status', 'initContainerStatuses'),
      ...objects(item, 'status', 'containerStatuses'),
    ];
    // No kubelet has reported on it yet, although it has a node.
    if (statuses.length === 0) return text(item, 'spec', 'nodeName') === '';
    const isCreated = (status: unknown) =>
      !['ContainerCreating', 'PodInitializing'].includes(text(status, 'state', 'waiting', 'reason'));
    return objects(item, 'status', 'initContainerStatuses').length > 0
      ? statuses.some(isCreated)
      : statuses.every(isCreated);
  });
}
