/** Tries whether a repair holds: restarts the workloads of the task's goals in a copy of the cluster, and waits for their new pods. */
import { isTooLargeToFork } from '../../../shell/why/core/finding.ts';
import { isTrue } from '../../../sim/cluster/observe/objects.ts';
import type { World } from '../../../sim/cluster/world.ts';
import { summarizePod } from '../../../sim/k8s/api/pods/pod-row.ts';
import type { KubeObject, Pod } from '../../../sim/k8s/api/types.ts';
import { at, integer, text } from '../../../sim/lib/fields.ts';
import { SECOND } from '../../../sim/lib/units.ts';
import type { Work } from '../../format/task/task.ts';
import { type ClusterView, isCordoned, podsOwnedBy, shortTarget, viewOf } from '../../goals/cluster-view.ts';
import { stableSeconds, unmetIn } from '../../goals/goals-in-copy.ts';
import { enter } from '../../start/prepare.ts';
import { letPass, runIn, unseenCopyOf } from '../../start/unseen.ts';
import type { LocalizedText } from '../../texts/localized-text.ts';
import { workloadsOfGoals } from './goal-workloads.ts';
import { targetOf } from './inventory.ts';
import { localized, type Phrase } from './words.ts';

export interface FailedRestart {
  readonly text: LocalizedText;
  /** The cluster also fails a plain pod, so the repair may be right. */
  readonly hasOtherCause: boolean;
}

interface Restarted {
  /** `deployment/shop/web` */
  readonly target: string;
  readonly readyBefore: number;
}

/** It begins anew with each new pod that becomes Ready, because a slow start or many replicas do not make a repair wrong. */
const PATIENCE_SECONDS = 120;
const LOOK_SECONDS = 2;
/** A container without a probe is Ready for a moment even if it crashes, so the goals must hold for a while. */
const LONGEST_HOLD_SECONDS = 10;
const COMMAND_SECONDS = 20;
const PLAIN_POD_SECONDS = 30;
const RESTARTED_AT = ['metadata', 'annotations', 'kubectl.kubernetes.io/restartedAt'] as const;

const PLAIN_PODS = 'daemonset/kube-system/plain-pod';
const PLAIN_PODS_MANIFEST = JSON.stringify({
  apiVersion: 'apps/v1',
  kind: 'DaemonSet',
  metadata: { name: 'plain-pod', namespace: 'kube-system' },
  spec: {
    selector: { matchLabels: { app: 'plain-pod' } },
    template: {
      metadata: { labels: { app: 'plain-pod' } },
      spec: {
        tolerations: [{ operator: 'Exists' }],
        containers: [{ name: 'pause', image: 'registry.k8s.io/pause:3.10' }],
      },
    },
  },
});

/**
 * @param world  a cluster in which the goals hold; it is only copied
 * @returns      undefined if the workloads come back, or if none can be restarted
 */
export async function tryRestart(world: World, task: Pick<Work, 'goals' | 'weak'>): Promise<FailedRestart | undefined> {
  const cluster = viewOf(world);
  const workloads = workloadsOfGoals(cluster, task.goals)
    .filter(replacesAllPods)
    .map(targetOf)
    .map((target) => ({ target, readyBefore: podsOwnedBy(cluster, target).filter(isReady).length }))
    .filter(({ readyBefore }) => readyBefore > 0);
  if (workloads.length === 0 || isTooLargeToFork(world.kernel.state)) return undefined;
  const copy = unseenCopyOf(world);
  // kubectl refuses a second restart within one second.
  await letPass(copy, 1);
  const restarted: Restarted[] = [];
  for (const workload of workloads) if (await restart(copy, workload.target)) restarted.push(workload);
  if (restarted.length === 0) return undefined;
  const awaitReturn = async () => (await awaitPods(copy, restarted)) ?? (await awaitGoals(copy, restarted, task));
  const outcome = await awaitReturn();
  if (outcome === undefined) return undefined;
  const otherCause = await troubleOfPlainPods(copy);
  // A fault elsewhere excuses the repair, unless the workload also fails without that fault.
  const ownOutcome = otherCause === undefined ? outcome : (await isCured(copy)) && (await awaitReturn());
  if (ownOutcome) return { hasOtherCause: false, text: localized((words) => words.untilRestart(ownOutcome(words))) };
  return (
    otherCause && {
      hasOtherCause: true,
      text: localized((words) => words.restartInDoubt(outcome(words), otherCause(words))),
    }
  );
}

/** Heals the injected faults and uncordons the nodes. @returns whether plain pods then start on every node */
async function isCured(copy: World): Promise<boolean> {
  await runIn(copy, 'fault heal all; kubectl uncordon $(kubectl get nodes -o name)', COMMAND_SECONDS);
  return (await troubleOfPlainPods(copy, PATIENCE_SECONDS)) === undefined;
}

function isReady(pod: Pod): boolean {
  return isTrue(pod, 'Ready');
}

function replacesAllPods(workload: KubeObject): boolean {
  const strategy = at(workload, 'spec', 'updateStrategy');
  return text(strategy, 'type') !== 'OnDelete' && integer(strategy, 'rollingUpdate', 'partition') === 0;
}

async function restart(copy: World, target: string): Promise<boolean> {
  const command = `kubectl -n ${target.split('/')[1]} rollout restart ${shortTarget(target)}`;
  return (await runIn(copy, command, COMMAND_SECONDS)).exitCode === 0;
}

function rolloutOf(cluster: ClusterView, { target, readyBefore }: Restarted) {
  const workload = cluster.named(target);
  const stamp = text(workload, 'spec', 'template', ...RESTARTED_AT);
  const pods = podsOwnedBy(cluster, target).filter((pod) => text(pod, ...RESTARTED_AT) === stamp);
  // The count before may include a surge pod, and an autoscaler may have scaled down since.
  const desired = workload?.kind === 'DaemonSet' ? ['status', 'desiredNumberScheduled'] : ['spec', 'replicas'];
  const wanted = Math.min(readyBefore, integer(workload, ...desired));
  return { target, pods, wanted, ready: Math.min(wanted, pods.filter(isReady).length) };
}

/** @returns what happened to a new pod; undefined if enough of them are Ready */
async function awaitPods(copy: World, workloads: readonly Restarted[]): Promise<Phrase | undefined> {
  let [mostReady, progressAtUs] = [0, copy.now];
  for (;;) {
    await letPass(copy, LOOK_SECONDS);
    const rollouts = workloads.map((workload) => rolloutOf(viewOf(copy), workload));
    const stuck = rollouts.find(({ ready, wanted }) => ready < wanted);
    if (stuck === undefined) return undefined;
    const allReady = rollouts.reduce((sum, { ready }) => sum + ready, 0);
    if (allReady > mostReady) [mostReady, progressAtUs] = [allReady, copy.now];
    if (copy.now - progressAtUs >= PATIENCE_SECONDS * SECOND) return fateOf(shortTarget(stuck.target), stuck.pods);
  }
}

function fateOf(workload: string, newPods: readonly Pod[]): Phrase {
  const pod = newPods.find((each) => !isReady(each));
  if (pod === undefined) return (words) => words.noNewPod(workload);
  if (!pod.spec.nodeName) return (words) => words.newPodWithoutNode(workload);
  const { status } = summarizePod(pod);
  return (words) => (status === 'Running' ? words.newPodUnready(workload) : words.newPodIn(workload, status));
}

/** @returns undefined if the goals hold again */
async function awaitGoals(
  copy: World,
  workloads: readonly Restarted[],
  task: Pick<Work, 'goals' | 'weak'>,
): Promise<Phrase | undefined> {
  const { gateway } = enter(copy);
  const holdAfter = async (seconds: number) => {
    await letPass(copy, seconds);
    return (await unmetIn(gateway, task).next()).done === true;
  };
  const holdSeconds = Math.min(stableSeconds(task), LONGEST_HOLD_SECONDS);
  const endUs = copy.now + PATIENCE_SECONDS * SECOND;
  for (let pause = LOOK_SECONDS; copy.now < endUs; pause += LOOK_SECONDS)
    if ((await holdAfter(pause)) && (await holdAfter(holdSeconds))) return undefined;
  const rollouts = workloads.map((workload) => rolloutOf(viewOf(copy), workload));
  const stuck = rollouts.find(({ ready, wanted }) => ready < wanted);
  if (stuck) return fateOf(shortTarget(stuck.target), stuck.pods);
  return (words) => words.goalsLost(rollouts.map(({ target }) => shortTarget(target)).join(', '));
}

/** The control experiment: a pod that needs nothing, on each node. @returns undefined if all of them start */
async function troubleOfPlainPods(copy: World, limitSeconds = PLAIN_POD_SECONDS): Promise<Phrase | undefined> {
  await runIn(copy, `echo '${PLAIN_PODS_MANIFEST}' | kubectl create -f -`, COMMAND_SECONDS);
  const nodes = viewOf(copy).all('nodes');
  const idleNodes = () => {
    const started = podsOwnedBy(viewOf(copy), PLAIN_PODS).filter(isReady);
    return nodes.filter(({ metadata }) => !started.some(({ spec }) => spec.nodeName === metadata.name));
  };
  for (let waited = 0; waited < limitSeconds && idleNodes().length > 0; waited += LOOK_SECONDS)
    await letPass(copy, LOOK_SECONDS);
  const idle = idleNodes();
  if (idle.length === nodes.length) return (words) => words.noPodStarts;
  // The pods of a DaemonSet also start on a cordoned node.
  const closed = idle[0] ?? nodes.find(isCordoned);
  return closed && ((words) => words.nodeTakesNoPods(closed.metadata.name));
}
