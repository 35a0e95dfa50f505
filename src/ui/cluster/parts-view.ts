/** The machines, components and pods of a cluster, and a component's statechart, as the screens show them. */
import type { ProgramCopy } from '../../lessons/format/lesson/project.ts';
import type { TakenTransition } from '../../sim/cluster/observe/transitions.ts';
import type { Health } from '../words/health.ts';

/** A program of the learner on one of its machines. */
export interface ProgramView extends Omit<ProgramCopy, 'state'> {
  /** A trial may start its programs late. The command of `--run` is `connecting` until its first request, and the learner runs it while it is `attached`. */
  readonly state: ProgramCopy['state'] | 'attached' | 'connecting' | 'unstarted';
  /** The component in whose place it stands. */
  readonly replaces?: string | undefined;
}

/** `notStarted` has never run, and `down` should run. `refuses` is an API server that answers only with errors. */
export type PartState = 'down' | 'frozen' | 'notStarted' | 'off' | 'refuses' | 'running' | 'starting' | 'unrevealed';

/** kubectl's STATUS of a Node, or why there is none. A machine that is no node, such as a load balancer, is `up`. */
export type NodeState =
  | `${'NotReady' | 'Ready'}${'' | ',SchedulingDisabled'}`
  | 'off'
  | 'unregistered'
  | 'unrevealed'
  | 'up';

/** A component process: an etcd member, an API server, a kubelet, … */
export interface PartView {
  /** The real component is out, and this program does its work. */
  readonly standIn?: ProgramView | undefined;
  /** `cp-1/etcd`, `node-2/kubelet`. */
  readonly id: string;
  /** `etcd`, `kube-apiserver`, … */
  readonly name: string;
  readonly host: string;
  readonly health: Health;
  readonly state: PartState;
  /** While it is `running`: the state of its statechart, in the real component's terms, such as `leader` or `syncing`. */
  readonly chartState?: string | undefined;
  /** True for the etcd leader, and the scheduler and controller manager that hold the lease. */
  readonly isLeader?: boolean;
}

export interface PodView {
  readonly namespace: string;
  readonly name: string;
  /** Empty if unscheduled. */
  readonly node: string;
  readonly health: Health;
  /** As in kubectl's STATUS column. */
  readonly state: string;
  /** `1/1`. */
  readonly ready: string;
  readonly restarts: number;
}

export interface NodeView {
  readonly name: string;
  readonly role: 'control-plane' | 'worker';
  readonly health: Health;
  readonly state: NodeState;
  readonly parts: readonly PartView[];
}

/** Faults of the network link between two machines. */
export interface LinkView {
  readonly from: string;
  readonly to: string;
  readonly isCut: boolean;
  /** Additional latency. */
  readonly extraMs: number;
  /** Share of packets lost, 0…1. */
  readonly loss: number;
}

export interface ClusterView {
  readonly name: string;
  readonly nodes: readonly NodeView[];
  readonly pods: readonly PodView[];
  readonly services: number;
  /** Only faulty links. */
  readonly links?: readonly LinkView[];
  /** The highest known raft term of etcd. */
  readonly term?: number;
  /** The open task, in a lesson. */
  readonly task?: TaskView;
}

export interface TransitionView {
  /** What triggers it: an event, delay or condition, such as `HEARTBEAT`, `after electionTimeout` or `always`. */
  readonly label: string;
  /** The guard, if any. */
  readonly guard: string;
  readonly target: string;
}

export interface StateView {
  readonly name: string;
  readonly transitions: readonly TransitionView[];
}

/** An XState statechart with its current state. */
export interface ChartView {
  readonly machine: string;
  readonly states: readonly StateView[];
  readonly current: string;
  readonly initial: string;
}

/** A component's statechart, last transitions and memory. */
export interface XRayView extends ChartView {
  readonly part: PartView;
  /** Newest first. */
  readonly recent: readonly TakenTransition[];
  readonly memory: readonly { readonly key: string; readonly value: string }[];
}

/** Limits what the cluster views may say during a lesson. */
export interface TaskView {
  /** The learner has not named a suspect yet, so show only what any dashboard would. */
  readonly isSecret: boolean;
  /** A goal is not met: do not say that all is well, even if all components are healthy. */
  readonly isOpen: boolean;
}
