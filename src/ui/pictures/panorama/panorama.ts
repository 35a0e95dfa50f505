/**
 * The panorama as plain data. From top to bottom: a visitor and its Service, the nodes with their pods, and the control plane.
 * `ink/panorama` draws it in characters, and `web/drawing` in SVG.
 */

import type { Language } from '../../../sim/lib/language.ts';
import type { ReplayedHop } from '../../cluster/time/traffic-view.ts';
import type { Health } from '../../words/health.ts';
import type { CloseUp } from '../close-ups/close-up.ts';

export interface Panorama {
  readonly language: Language;
  /** The lesson's step asks for it with the entry `stage`. */
  readonly isAskedFor: boolean;
  readonly requests?: Requests | undefined;
  /** The pod that keeps sending requests. It is not drawn on its node, which its `detail` names. */
  readonly visitor?: Thing | undefined;
  /** The kube-proxy on the visitor's node, for the entry `rules`. */
  readonly proxy?: Thing | undefined;
  readonly service?: Service | undefined;
  readonly dns?: Thing | undefined;
  readonly nodes: readonly NodeBox[];
  readonly plane: ControlPlane;
  /** Only those with a fault. */
  readonly links: readonly Link[];
  /** For the entry `addons`. */
  readonly addons: readonly Thing[];
  /** The visitor's requests that have just ended, oldest first. */
  readonly trips: readonly Trip[];
  readonly closeUp?: CloseUp | undefined;
  /** Set while `slowly` plays. */
  readonly beat?: ReplayedHop | undefined;
}

/** `word` names the state, and is empty if `health` is `unrevealed`. */
export interface State {
  readonly health: Health;
  readonly word: string;
}

export interface Thing extends State {
  /** Stays the same while the thing changes and moves. */
  readonly key: string;
  readonly name: string;
  /** The id under which the X-ray opens this thing. */
  readonly id?: string | undefined;
  /** One more fact, such as `still running`. */
  readonly detail?: string | undefined;
  /** The thing belongs to the subject, or is in trouble. The rest is dimmed. */
  readonly isLit: boolean;
  /** The thing leaves a dashed, empty place: it is deleted, has no power, or nothing starts it. A thing that is started and fails is only `broken`. */
  readonly isRemoved?: boolean;
}

export interface Service extends Thing {
  readonly wires: readonly Wire[];
}

export interface Wire {
  /** The key of a pod. */
  readonly to: string;
  readonly health: Health;
}

/** Where a pod is in its life. `gone`: it does not run, but a rule still leads to its address, or the API still lists it on a machine without power. */
export type PodLifecycle = 'done' | 'gone' | 'leaving' | 'ready' | 'running' | 'starting' | 'waiting';

/** A pod. Its `name` is only the suffix that tells replicas apart. */
export interface PodTile extends Thing {
  /** The name of its workload; empty if its name has no generated end. */
  readonly group: string;
  readonly lifecycle: PodLifecycle;
  /** No text of a lesson introduces the pod, so its tile names its workload. */
  readonly showsGroup?: boolean;
  /** Empty if it has none. */
  readonly node: string;
}

export interface NodeBox extends Thing {
  /** Some of its pods, and the number of all. */
  readonly pods: readonly PodTile[];
  readonly podCount: number;
  /** The node's kubelet and kube-proxy, and its container runtime if that is in trouble. Empty if the node has no power. */
  readonly parts: readonly Thing[];
}

/** A fault of the network between machines. `word` names the fault. */
export interface Link extends State {
  /** The keys of two nodes, of a node or `laptop` and the API server, or of two copies of etcd. */
  readonly from: string;
  readonly to: string;
  /** The machines at both ends: `node-1 – cp-1 cp-2`. */
  readonly name: string;
}

export interface Component extends Thing {
  /** Named by their machines. */
  readonly copies: readonly Copy[];
}

export interface Copy extends Thing {
  readonly isLeader: boolean;
}

export interface ControlPlane {
  readonly apiServer: Component;
  readonly etcd: Component;
  readonly scheduler: Component;
  readonly controllers: Component;
  /** Whether the learner's kubectl works. */
  readonly you: Thing;
  /** Some of the pods without a node, and the number of all. */
  readonly waiting: readonly PodTile[];
  readonly waitingCount: number;
  /** Pods that a workload wants and that do not exist. */
  readonly missingCount: number;
}

/** How a client's requests went in one second. `silent`: it sent none. */
export type Outcome = 'answered' | 'failed' | 'silent';

/** The latest seconds of a client. */
export interface Requests {
  readonly name: string;
  /** Oldest first. */
  readonly seconds: readonly Outcome[];
  /** Grows by one each second. */
  readonly count: number;
}

/** A real request to the Service. */
export interface Trip {
  readonly key: string;
  /** The key of the pod to which it was sent. */
  readonly to: string | undefined;
  readonly isAnswered: boolean;
}

export const unrevealed: State = { health: 'unrevealed', word: '' };
export const good = (word: string): State => ({ health: 'good', word });
export const warning = (word: string): State => ({ health: 'warning', word });
export const broken = (word: string): State => ({ health: 'broken', word });
export const emptyPlace = (word: string) => ({ health: 'off', word, isRemoved: true }) as const;

/** Whether the state is not as it should be. `off` is no trouble: a finished pod, a workload scaled to zero. */
export function isTrouble(state: Pick<State, 'health'> | undefined): boolean {
  return state !== undefined && state.health !== 'good' && state.health !== 'unrevealed' && state.health !== 'off';
}

/** A trouble that is not on its way to being well. */
export function isFault({ health }: Pick<State, 'health'>): boolean {
  return health === 'broken' || health === 'warning';
}

export function isDown({ health, isRemoved }: Thing): boolean {
  return isRemoved === true || health === 'broken';
}
