/**
 * The scene as plain data: the path of a request, or the machines. It holds only the subject, and its size does not grow with the cluster.
 * `ink/scene` draws it in characters, `web/scene` on the page, and `describe-scene.ts` says it in sentences.
 */

import type { Visit } from '../../../lessons/texts/strip-block.ts';
import type { Language } from '../../../sim/lib/language.ts';
import type { Chart } from '../charts/chart.ts';
import type { CloseUp } from '../close-ups/close-up.ts';
import type { Statement } from '../close-ups/frame.ts';
import type { Load } from '../close-ups/scheduler/data.ts';

export type Scene = PathScene | MachinesScene | CloseUpScene | ChartScene | EmptyScene;

/** The two scenes that every cluster has. */
export type ClusterSceneKind = (MachinesScene | PathScene)['kind'];

/** The colour of a state: `failing` is red, `waiting` yellow and `well` green. `plain` claims nothing. */
export type Tone = 'failing' | 'plain' | 'waiting' | 'well';

interface WithNotes {
  readonly language: Language;
  /** The most important note comes first. A medium drops the notes that do not fit, and never cuts one. */
  readonly notes: readonly Note[];
}

export interface Note {
  /**
   * A `symptom` is what `kubectl get` prints, and a `fact` is neutral, such as `cart: 2 of 8 Ready`. A `cause` and its repair (`mended`) also mark their place.
   * A `beat` is the sentence of `slowly`, and lights its place.
   */
  readonly moment: 'beat' | 'cause' | 'fact' | 'mended' | 'symptom';
  readonly tone: Tone;
  /** The key of a place. A note without a drawn place names its subject in its text. */
  readonly at: string | undefined;
  /** Without a sign. It is empty for a repair that is not one short value. */
  readonly text: string;
  /** Only for a repair: the words of the cause that the repair has removed. */
  readonly was?: string | undefined;
}

/** Something that is drawn with its name. */
export interface Place {
  /** Unique in the scene, and the same while the thing changes. */
  readonly key: string;
  /** The name is complete, so that it can be typed, or it shows where it is shortened: `web-…-2jx9q`. */
  readonly name: string;
  /** The id under which the X-ray opens this place. */
  readonly id?: string | undefined;
  readonly tone: Tone;
  /** The thing does not exist or has no power, and gets a dashed outline. */
  readonly isMissing?: boolean | undefined;
  /** The targets whose notes belong here besides its `id`, such as the ConfigMaps that a workload uses. See `moments/places.ts`. */
  readonly standsFor?: readonly string[] | undefined;
}

/** Where a pod is in its life. `wanted`: it does not exist yet. `waiting`: it has no node or does not run yet. `unready`: it runs and is not Ready. */
export type Lifecycle = 'done' | 'failing' | 'leaving' | 'ready' | 'unready' | 'waiting' | 'wanted';

export interface Pod {
  readonly key: string;
  readonly id?: string | undefined;
  /** The name of its workload, or its whole name. */
  readonly owner: string;
  /** The rest of its name, such as `-…-2jx9q` or `-0`. */
  readonly suffix: string;
  readonly lifecycle: Lifecycle;
  readonly tone: Tone;
  /** As in kubectl's STATUS column. */
  readonly status: string;
  /** Empty if it has none. */
  readonly node: string;
}

export interface PodCount {
  readonly lifecycle: Lifecycle;
  readonly tone: Tone;
  readonly count: number;
}

/** The pods in a box. `pods.ts` makes them. */
export interface Pods {
  /** All pods if they are few. Otherwise some, and among them those in trouble. */
  readonly listed: readonly Pod[];
  readonly counts: readonly PodCount[];
  readonly total: number;
}

export interface PathScene extends WithNotes {
  readonly kind: 'path';
  /** The most important path comes first. */
  readonly paths: readonly Path[];
  /** The subject is placement, so each pod is shown with its node. */
  readonly showsNodes: boolean;
}

/** From left to right, in the order of a request. */
export interface Path {
  readonly visitor?: Visitor | undefined;
  readonly tiers: readonly Tier[];
}

/** Who sends requests: the laptop, a machine or a pod. Its tone is that of its last request. */
export interface Visitor extends Place {
  /** The outcome of each of the visitor's latest requests, oldest first. Empty if the visitor does not keep sending. */
  readonly visits: readonly Visit[];
  /** Grows with each request, so that a medium can move a dot for a new one. */
  readonly sent: number;
  /** The path that the visitor requests, such as `/orders`; may be empty. */
  readonly request: string;
  /** A few words, such as `200 OK` or `no answer`; empty before the first request. */
  readonly result: string;
}

/** A column of a path. It has a pill, a box, or a pill with a box below it. */
export interface Tier {
  /** The wire that leads here from the left; undefined if this tier only stands beside the one before. It is `broken` where a request really ended. */
  readonly wire: 'broken' | 'meant' | 'mended' | undefined;
  readonly pill?: Pill | undefined;
  readonly box?: Workload | undefined;
}

/** An object without pods: a Service, an Ingress, a claim, a Certificate, a Role. */
export interface Pill extends Place {
  /** `Service`; empty if the name says it. */
  readonly kind: string;
}

/** A workload with its pods, or a pod without an owner. */
export interface Workload extends Place {
  readonly kind: string;
  /** As in kubectl's READY column: `2/2`. May be empty. */
  readonly ready: string;
  readonly pods: Pods;
}

export interface MachinesScene extends WithNotes {
  readonly kind: 'machines';
  /** The learner's kubectl. It is `failing` if the API does not answer it. */
  readonly you: Place;
  readonly apiServer: Component;
  readonly etcd: Component;
  /** `pods` are the pods that are wanted and do not exist yet. */
  readonly controllers: Component & { readonly pods: Pods };
  /** `pods` are the pods that have no node yet. */
  readonly scheduler: Component & { readonly pods: Pods };
  /** At most three, or four with `cpu`. Of a larger cluster, the last stands for all others and is named `97 more`. */
  readonly nodes: readonly NodePlace[];
  /** Only outside a lesson: a client that keeps sending requests, which shows whom a fault hurts. */
  readonly visitor?: Visitor | undefined;
}

export interface NodePlace extends Place {
  readonly pods: Pods;
  /** Set where the learner's program is the scheduler. Its text is `3.1/4`. */
  readonly cpu?: Load | undefined;
}

export interface Component extends Place {
  /** A program of the learner stands in its place. */
  readonly isProgram?: boolean;
  /** Empty if there is only one copy. */
  readonly copies: readonly { readonly tone: Tone; readonly isLeader: boolean }[];
}

export type MechanismScene = ChartScene | CloseUpScene;

/** What stands below a close-up or a statechart. */
export interface Caption extends WithNotes {
  /** The latest requests of the lesson's visitor, oldest first. Empty if it sends none now. */
  readonly visits: readonly Visit[];
  /** Set if the picture is a step of `slowly`, and not the present. `index` counts from 0. */
  readonly replayed?: { readonly index: number; readonly count: number; readonly sentence: string } | undefined;
  /** Set if the picture is a step of a touch's motion, which stays for `ms`. */
  readonly moving?: { readonly index: number; readonly ms: number } | undefined;
}

export interface CloseUpScene extends Caption {
  readonly kind: 'closeUp';
  readonly closeUp: CloseUp;
}

export interface ChartScene extends Caption {
  readonly kind: 'chart';
  readonly chart: Chart;
}

/** Nothing is drawn. Its notes, if it has any, take one row. */
export interface EmptyScene extends WithNotes {
  readonly kind: 'empty';
}

export function emptyScene(language: Language): EmptyScene {
  return { kind: 'empty', language, notes: [] };
}

export function isMechanism(scene: Scene): scene is MechanismScene {
  return scene.kind === 'closeUp' || scene.kind === 'chart';
}

export function headlineOf(scene: MechanismScene): Statement {
  return scene.kind === 'chart' ? scene.chart.headline : scene.closeUp.headline;
}

export function isTrouble({ tone }: { readonly tone: Tone }): boolean {
  return tone === 'failing' || tone === 'waiting';
}

export function placesOfTier({ pill, box }: Tier): (Pill | Workload)[] {
  return [pill ?? [], box ?? []].flat();
}

/** From left to right. */
export function placesOf(scene: Scene): Place[] {
  switch (scene.kind) {
    case 'path':
      return scene.paths.flatMap(({ visitor, tiers }) => [
        ...(visitor ? [visitor] : []),
        ...tiers.flatMap(placesOfTier),
      ]);
    case 'machines':
      return [scene.you, scene.apiServer, scene.etcd, scene.controllers, scene.scheduler, ...scene.nodes];
    default:
      return [];
  }
}
