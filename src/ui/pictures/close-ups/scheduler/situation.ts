/** Reads how far a pod has come, from the pod itself and from the memory of its scheduler. */
import { clusterStore } from '../../../../sim/cluster/observe/etcd.ts';
import { type ProcessOf, processesRunning } from '../../../../sim/cluster/observe/processes.ts';
import { type DecisionRecord, strategyOf } from '../../../../sim/cluster/observe/scheduler.ts';
import type { KernelState } from '../../../../sim/cluster/world.ts';
import type { Pod } from '../../../../sim/k8s/api/types.ts';
import { parseTime } from '../../../../sim/lib/time/time.ts';
import { keyOf } from '../../subject/pods.ts';
import { eventsAbout } from '../pieces.ts';
import { scheduledCondition } from './pods.ts';

export type Schedulers = readonly ProcessOf<'kube-scheduler'>[];
export type Trouble = 'down' | 'frozen' | 'noLease' | 'noApi';

/** It has a node, and no scheduler remembers that it chose it. */
type Placed = 'named' | 'forgotten' | 'unrecorded';
type Undecided = 'idle' | 'queued' | 'unattended' | 'gated' | 'foreign';
type Decided = 'unschedulable' | 'preempting' | 'chosen' | 'volumes' | 'bindingFailed' | 'bound';
export type Phase = Placed | Undecided | Decided;

export interface Situation {
  readonly pod: Pod | undefined;
  readonly phase: Phase;
  readonly trouble: Trouble | undefined;
  readonly decision: DecisionRecord | undefined;
  /** The node that is bound, chosen or nominated; empty if there is none. */
  readonly node: string;
  /** How NodeResourcesFit scores. */
  readonly strategy: string;
  /** The node was nominated for the pod, so the scheduler has examined no other. */
  readonly isNominee?: boolean;
}

const defaultName = 'default-scheduler';

export function schedulersIn(state: KernelState): Schedulers {
  return processesRunning(state, 'kube-scheduler').filter(
    ({ exitCode, host }) => exitCode === undefined && state.hosts.get(host)?.cluster === undefined,
  );
}

export function situationOf(state: KernelState, schedulers: Schedulers, pod: Pod | undefined): Situation {
  const name = pod?.spec.schedulerName ?? defaultName;
  // A copy that is releasing its Lease exits a moment later.
  const copiesOf = (profile: string) =>
    schedulers.filter((each) => !each.timers.has('release') && strategyOf(each, profile) !== undefined);
  const copies = copiesOf(name);
  const isForeign = copies.length === 0 && name !== defaultName;
  const trouble = troubleOf(isForeign ? copiesOf(defaultName) : copies);
  const undecided = { pod, trouble, decision: undefined, node: pod?.spec.nodeName ?? '', strategy: '' };
  if (!pod) return { ...undecided, phase: 'idle' };
  const last = lastDecision(state, copies, pod);
  if (pod.spec.nodeName && pod.spec.nodeName !== last?.decision.node)
    return { ...undecided, phase: placedBy(state, pod) };
  if (pod.spec.schedulingGates?.length) return { ...undecided, phase: 'gated' };
  if (!last) return { ...undecided, phase: isForeign ? 'foreign' : trouble ? 'unattended' : 'queued' };
  const { decision, copy } = last;
  const node = decision.node || decision.nominatedNode || (pod.status?.nominatedNodeName ?? '');
  const phase = decision.node ? bindingOf(copy, pod) : node ? 'preempting' : 'unschedulable';
  const isNominee =
    decision.rejected.size === 0 &&
    copy.memory.decisions.some(
      (each) => each.uid === decision.uid && each.pod === decision.pod && each.nominatedNode === node,
    );
  return { pod, phase, trouble, decision, node, isNominee, strategy: strategyOf(copy, name) ?? '' };
}

function troubleOf(copies: Schedulers): Trouble | undefined {
  if (copies.length === 0) return 'down';
  const leaders = copies.filter(({ memory }) => memory.election?.leading !== false);
  const awake = (leaders.length > 0 ? leaders : copies).filter(({ paused }) => !paused);
  if (awake.length === 0) return 'frozen';
  if (awake.every(({ memory: { caches } }) => caches['pods']?.state !== 'watching' && caches['pods']?.lastError))
    return 'noApi';
  return leaders.length === 0 ? 'noLease' : undefined;
}

/** An earlier pod may have had the same name. */
function lastDecision(state: KernelState, copies: Schedulers, pod: Pod) {
  const isAboutPod = ({ uid, pod: key, atUs }: DecisionRecord) =>
    uid === undefined
      ? key === keyOf(pod) && state.startMs + atUs / 1_000 >= (parseTime(pod.metadata.creationTimestamp) ?? 0)
      : uid === pod.metadata.uid;
  return copies
    .flatMap((copy) => copy.memory.decisions.filter(isAboutPod).map((decision) => ({ copy, decision })))
    .sort((a, b) => a.decision.atUs - b.decision.atUs)
    .at(-1);
}

function bindingOf({ memory }: Schedulers[number], pod: Pod): Decided {
  const { uid = '' } = pod.metadata;
  if (pod.spec.nodeName) return 'bound';
  if (memory.bindings.get(uid)?.state === 'PreBind') return 'volumes';
  const isUnderWay = memory.assumed.has(uid) || memory.current?.pod.key === uid;
  return isUnderWay && scheduledCondition(pod)?.reason !== 'SchedulerError' ? 'chosen' : 'bindingFailed';
}

function placedBy(state: KernelState, pod: Pod): Placed {
  const { namespace = '', uid = '' } = pod.metadata;
  const first = clusterStore(state)
    ?.keys.get(`/registry/pods/${keyOf(pod)}`)
    ?.revisions.findLast(({ version }) => version === 1);
  if ((first?.value as Partial<Pod> | undefined)?.spec?.nodeName) return 'named';
  return eventsAbout(state, namespace, [uid]).some(({ reason }) => reason === 'Scheduled') ? 'forgotten' : 'unrecorded';
}
