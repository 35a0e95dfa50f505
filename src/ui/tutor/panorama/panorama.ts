/**
 * The scene as plain data. From top to bottom: visitors, Services and what pods are given; the nodes with their pods; the control plane.
 * `ink/picture` lays it out in characters, `web/drawing` in SVG, and `describe-picture.ts` in sentences.
 */
import type { LessonLanguage } from '../../../lessons/lesson.ts';
import type { Chart } from '../charts/chart.ts';
import type { CloseUp } from '../close-ups/close-up.ts';
import type { Health } from '../health.ts';

export interface Panorama {
  readonly language: LessonLanguage;
  readonly requests: Requests | undefined;
  /** What stands above the nodes, the most important chain first. */
  readonly chains: readonly Chain[];
  readonly nodes: readonly NodeBox[];
  /** The nodes of a large cluster that have no box. */
  readonly otherNodes: readonly Thing[];
  readonly plane: ControlPlane;
  /** From a user through a binding and a role to a verb. */
  readonly access: readonly Chain[];
  /** The requests that have just ended, oldest first. */
  readonly trips: readonly Trip[];
  /** A step can ask for a statechart instead of the cluster. */
  readonly chart: Chart | undefined;
  /** The scene is drawn for a projector: large, and with a fixed place for everything. */
  readonly isPanorama?: boolean;
  /** Explains the subject, below or beside the scene. */
  readonly closeUp?: CloseUp | undefined;
}

/** `word` names the state, and is empty if `health` is `unrevealed`: there is no state, or it is not known or not revealed yet. */
export interface State {
  readonly health: Health;
  readonly word: string;
}

export interface Thing extends State {
  /** Stays the same while the thing changes and moves. */
  readonly key: string;
  readonly name: string;
  /** One telling fact, such as `selector app=web`; may be empty. */
  readonly detail: string;
  /** What the X-ray opens for it. */
  readonly id?: string | undefined;
  /** It belongs to the subject. The rest is dimmed, folded or left out. */
  readonly isLit: boolean;
  /** Nothing starts it any more, so it leaves an empty place. One that is started and fails is `broken` instead. */
  readonly isRemoved?: boolean;
}

/** From left to right. */
export type Chain = readonly Card[];

export interface Card extends Thing {
  /** A `pill` passes requests on, a `tag` is a stored object, a `fence` is a NetworkPolicy, and a `note` is a fact about something else. */
  readonly shape: 'fence' | 'note' | 'pill' | 'tag' | 'visitor';
  /** `Service`; empty if the name says it. */
  readonly kind: string;
  /** Of the arrow to the next card. Without it the two only stand side by side. */
  readonly link?: Health | undefined;
  readonly wires?: readonly Wire[] | undefined;
}

export interface Wire {
  /** The key of a pod. */
  readonly to: string;
  readonly health: Health;
}

/** Where a pod is in its life. `gone`: a rule still leads to its address. */
export type PodLifecycle = 'done' | 'gone' | 'leaving' | 'ready' | 'running' | 'starting' | 'waiting';

/** Its `name` is the end that tells replicas apart. */
export interface PodTile extends Thing {
  /** The name without its generated end; empty if it has none. */
  readonly group: string;
  readonly lifecycle: PodLifecycle;
  readonly restarts: number;
  /** A NetworkPolicy of the picture selects it. */
  readonly isFenced: boolean;
}

export interface NodeBox extends Thing {
  readonly pods: readonly PodTile[];
  /** Pods without a tile: those of the system, and those beyond the limit. */
  readonly morePods: number;
  /** Its kubelet and kube-proxy, and its container runtime if that is in trouble. */
  readonly parts: readonly Thing[];
  /** The share of its scarcest resource that is requested, 0…1. Set while scheduling is the subject. */
  readonly used?: number | undefined;
}

export interface Component extends Thing {
  /** Named by their machines. */
  readonly copies: readonly Copy[];
  /** Its copies are the subject, so a layout names each of them. */
  readonly namesCopies: boolean;
}

export interface Copy extends Thing {
  readonly isLeader: boolean;
}

export interface Workload extends Thing {
  readonly kind: string;
  /** Pods that it wants and that do not exist. */
  readonly missing: number;
}

export interface ControlPlane {
  readonly apiServer: Component;
  readonly etcd: Component;
  readonly scheduler: Component;
  readonly controllers: Component;
  /** Whether the learner's kubectl works. */
  readonly you: Thing;
  /** Pods without a node. */
  readonly waiting: readonly PodTile[];
  readonly moreWaiting: number;
  readonly workloads: readonly Workload[];
  /** The load balancer, and the control plane's machines that have no box among the nodes. */
  readonly machines: readonly Thing[];
}

/** The latest requests of a client. */
export interface Requests {
  readonly name: string;
  /** Oldest first. */
  readonly answered: readonly boolean[];
  /** Grows with each request. */
  readonly count: number;
  /** What the client logged about the last one. */
  readonly caption: string;
}

/** A real request, by the keys of the things that it passed. */
export interface Trip {
  readonly key: string;
  /** A visitor or a pod; undefined if the caller is not drawn. */
  readonly from: string | undefined;
  /** The last card that it reached. */
  readonly via: string | undefined;
  /** The pod to which it was sent. */
  readonly to: string | undefined;
  readonly isAnswered: boolean;
}

export const unrevealed: State = { health: 'unrevealed', word: '' };

/** Whether the state is not as it should be. `off` is no trouble: a finished pod, a workload scaled to zero. */
export function isTrouble(state: Pick<State, 'health'> | undefined): boolean {
  return state !== undefined && state.health !== 'good' && state.health !== 'unrevealed' && state.health !== 'off';
}

/** The things of the control plane, without the copies of its components. */
export function thingsOfPlane(plane: ControlPlane): Thing[] {
  const { apiServer, controllers, etcd, machines, scheduler, waiting, workloads, you } = plane;
  return [scheduler, ...waiting, controllers, ...workloads, apiServer, etcd, you, ...machines];
}

export function thingsOfNodes(nodes: readonly NodeBox[]): Thing[] {
  return nodes.flatMap((node) => [node, ...node.pods, ...node.parts]);
}

export const isLitTrouble = (thing: Thing): boolean => thing.isLit && isTrouble(thing);

export function hasTrouble({ access, chains, nodes, plane }: Panorama): boolean {
  return [...chains.flat(), ...thingsOfNodes(nodes), ...thingsOfPlane(plane), ...access.flat()].some(isLitTrouble);
}
