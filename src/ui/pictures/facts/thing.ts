/**
 * The things of a cluster as plain data, without coordinates. Both arrangements of the scene are made of them, in every medium.
 * Logic reads the typed fields. A `word` is only printed.
 */

import type { Health } from '../../words/health.ts';

/** `word` names the state, as kubectl does where it can. It may be empty. */
export interface State {
  readonly health: Health;
  readonly word: string;
}

/** A medium has one shape for each of these. `other` is a plain box. */
export type Shape =
  | 'binding'
  | 'claim'
  | 'component'
  | 'file'
  | 'name'
  | 'namespace'
  | 'node'
  | 'other'
  | 'owner'
  | 'pod'
  | 'policy'
  | 'release'
  | 'role'
  | 'route'
  | 'service'
  | 'setting'
  | 'user'
  | 'visitor'
  | 'volume';

export interface Thing extends State {
  /**
   * Unique in a scene, and the same in both arrangements while the thing changes and moves. It is the thing's target as `spelledOut` gives it:
   * `service/default/web`, `node/default/node-1`, `cp-1/etcd`, `etcd` for all copies, `kubectl`, `dns`.
   */
  readonly key: string;
  readonly shape: Shape;
  /** As Kubernetes writes it, such as `ConfigMap`. Empty if the name says it. */
  readonly kind: string;
  readonly name: string;
  /** The id under which the X-ray opens it. */
  readonly id?: string | undefined;
  /** It does not exist, has no power or is not started, and leaves a dashed place. */
  readonly isMissing?: boolean | undefined;
  /** The most important detail of each kind comes first. */
  readonly details: readonly Detail[];
  /** Of a workload that keeps a number of pods running, and of a Job. */
  readonly tally?: Tally | undefined;
}

export interface Tally {
  readonly wanted: number;
  readonly ready: number;
  /** It has a further pod that is neither Ready nor leaving. */
  readonly hasUnready: boolean;
  /** Of a Job: `ready` counts the pods that have succeeded. */
  readonly countsCompletions?: true;
}

/** | kind | name | value | word |
 *  |---|---|---|---|
 *  | `address` | | `10.244.1.2`, `10.96.0.7:80` | |
 *  | `container` | `nginx` | its image | `2 restarts`, `init` |
 *  | `field` | `image` | `redis:8`, as in the manifest | `cluster: redis:7` |
 *  | `file` | its path | the beginning of its text | `lost` |
 *  | `label`, `selector` | `app` | `web` | |
 *  | `load` | of an autoscaler `target`, `cpu`, `pods`; of a pod empty | `50%`, `180%`, `4`; `360m` | `1 to 6 pods` |
 *  | `mount` | `/data` | the claim or the setting | |
 *  | `node` | | `node-1` | |
 *  | `nodeLabel` | of a workload `nodeSelector` | `disk=ssd` | |
 *  | `probe` | `readiness` | `/ready`, `TCP 80` | its last result |
 *  | `remark` | | | a short sentence, such as `next run in 40 s` |
 *  | `resource` | `requests`, `uses`; of a node `cpu` | `100m CPU, 64Mi`, `180Mi, limit 256Mi`; `3.2 of 4` | `reserved, 0.1 used` |
 *  | `rule` | `cafe.example/menu`, `get, list`, `app=web` | `menu`, `pods`, `80` | |
 *  | `taint` | `taint`; of a workload `tolerates` | `team=a` | `NoSchedule` |
 *  | `value` | `SPECIAL` | `brownie`; empty for a Secret | `old copy` |
 */
export type DetailKind =
  | 'address'
  | 'container'
  | 'field'
  | 'file'
  | 'label'
  | 'load'
  | 'mount'
  | 'node'
  | 'nodeLabel'
  | 'probe'
  | 'remark'
  | 'resource'
  | 'rule'
  | 'selector'
  | 'taint'
  | 'value';

/** One row inside a thing. A medium draws it whole or not at all. */
export interface Detail {
  readonly kind: DetailKind;
  readonly name: string;
  readonly value: string;
  readonly word?: string | undefined;
  /** Undefined if it claims nothing. */
  readonly health?: Health | undefined;
  /** The filled part of a gauge, 0…1. */
  readonly share?: number | undefined;
  /** If `share` is only reserved, the part of the same gauge that is in use, 0…1. */
  readonly usedShare?: number | undefined;
  /** What the three parts of such a gauge stand for. A medium with the room draws it in the place of the value and the word. */
  readonly legend?: Readonly<Record<'free' | 'reserved' | 'used', Pick<Detail, 'name' | 'value'>>> | undefined;
  /** Its past, as one row of a chart. */
  readonly bars?: Bars | undefined;
  /** It has a value that is never drawn. Dots stand in its place. */
  readonly isMasked?: boolean | undefined;
  /** A plain `kubectl get` prints it, so it stays while the cause is secret. */
  readonly isSymptom?: boolean | undefined;
  /** It stands for the details of its kind that no command has shown yet, and its text has a `?`. */
  readonly isUnknown?: boolean | undefined;
}

export interface Bars {
  /** 0…1, oldest first. */
  readonly heights: readonly number[];
  /** The row stands on the line of a target, and its bars are what exceeds it. */
  readonly isExcess: boolean;
  /** What the bars add to the present value, for those who cannot see them. It may be empty. */
  readonly summary: string;
}

/** A version of a workload's pods. Every medium calls it by `image || name` on its box, by `name` elsewhere, and by `sign` in one cell. */
export interface Revision {
  /** The tag of its image, such as `2.0`. If an older version has that tag: `version 2`, or the name of its workload among several behind one Service. No rollback changes it. */
  readonly name: string;
  /** `menu:2.0` if `name` is its tag; otherwise empty. */
  readonly image: string;
  /** `■` for the first image and `◆` for the second, so a restart or a new setting keeps it. It stays the same when the version is alone, and after a rollback. */
  readonly sign: string;
  /** 0…3, the same for the same sign; undefined while only its sign has pods or recent answers. An answer in a strip keeps its hue. */
  readonly hue: number | undefined;
}

/**
 * Where a pod is in its life. `wanted`: it does not exist yet. `waiting`: it has no node. `starting`: no container runs yet. `unready`: it runs and is not Ready.
 * `gone`: it was deleted a moment ago, its machine has no power, or only a stale rule still leads to its address.
 */
export type Lifecycle =
  | 'done'
  | 'failing'
  | 'gone'
  | 'leaving'
  | 'ready'
  | 'starting'
  | 'unready'
  | 'waiting'
  | 'wanted';

/** Its `name` tells it from its siblings: `bv8tx` for `menu-5d4f8-bv8tx`, and otherwise the whole name. */
export interface Pod extends Thing {
  readonly shape: 'pod';
  /** The name of its workload if `name` leaves that out; otherwise empty. */
  readonly group: string;
  readonly lifecycle: Lifecycle;
  /** It runs, but the API does not hear of it. Its word says so, also while it is well. */
  readonly isUnreported?: boolean | undefined;
  /** It is wanted, and Pod Security keeps it from being created. */
  readonly isRefused?: boolean | undefined;
  /** Empty if it has none. */
  readonly node: string;
  readonly revision?: Revision | undefined;
}

export interface PodCount {
  readonly lifecycle: Lifecycle;
  readonly health: Health;
  readonly count: number;
}

/** The pods in a box. Their number does not grow with the cluster. */
export interface Pods {
  /** Oldest first, so that a pod keeps its place. Of many pods it has some, and among them those in trouble. */
  readonly listed: readonly Pod[];
  readonly counts: readonly PodCount[];
  readonly total: number;
}

/** A workload. Its `word` counts its pods: `2/3`, or `3 → 2` for a ReplicaSet that changes. */
export interface Owner extends Thing {
  readonly shape: 'owner';
  /** Replicas, or the completions of a Job. */
  readonly wanted: number | undefined;
  readonly revision?: Revision | undefined;
  /** Only those that it owns itself. */
  readonly pods: Pods;
  /** The ReplicaSets of a Deployment that have or want pods, or the latest Jobs of a CronJob; oldest first. */
  readonly owners: readonly Owner[];
}

/** A link that exists now, between the keys of two things. With the health `unknown`, it is only meant to exist, and is drawn with a `?`.
 * With `off`, the learner has yet to create one of its ends. */
export interface Link extends State {
  /**
   * `traffic`: a request would take it. It is `broken` if it leads to a pod that cannot answer or to a route that its Gateway refuses, or if the latest request has ended on it.
   * `use`: from a setting to a pod that has its values, which is a `warning` if they are old; from a pod to its claim, and on to the volume; from a user to a binding, and on
   * to the role; from any other object to what it refers to.
   * `network`: a fault between two nodes, between a node or `kubectl` and `kube-apiserver`, or between two copies of etcd.
   */
  readonly kind: 'network' | 'traffic' | 'use';
  readonly from: string;
  readonly to: string;
  /** A packet filter stops the requests on it. If its pod stands inside a wall, the scene ends the link there. */
  readonly isFiltered?: boolean | undefined;
  /** On a link that ends at a wall or a gate, the keys of those whom it stops. If undefined, it stops all. */
  readonly senders?: readonly string[] | undefined;
}

/** How a visitor's requests went in one cell of its strip. `silent`: it sent none. */
export interface Visit {
  readonly outcome: 'answered' | 'failed' | 'silent' | 'slow';
  /** Of the pod that answered. */
  readonly revision?: Revision | undefined;
}

/** Who sends requests: the laptop, a machine or a pod. Its state is that of its last request: `200 OK`, `no answer`. */
export interface Visitor extends Thing {
  readonly shape: 'visitor';
  /** `http://menu/`; may be empty. */
  readonly request: string;
  /** The page that it got last, or its beginning and `…`, such as `Menu 2.0…`; may be empty. */
  readonly answer: string;
  /** Oldest first; empty if it does not keep sending. */
  readonly visits: readonly Visit[];
  /** Grows with each new cell, so that a medium can move the strip. */
  readonly count: number;
  /** Of all its requests, also those that have left the strip. Undefined without a strip. */
  readonly totals?: { readonly answered: number; readonly lost: number } | undefined;
  /** It names every sign of the latest answers. Undefined or empty while they all have one sign. */
  readonly shares?: readonly Share[] | undefined;
}

/** A version's part of the answers since the user's last change. */
export interface Share {
  readonly revision: Revision;
  /** Whole numbers that add up to 100. */
  readonly percent: number;
}

/** A real request that has just ended. */
export interface Trip {
  readonly key: string;
  /** The keys of the things that it passed, from the visitor to where it ended. */
  readonly way: readonly string[];
  readonly isAnswered: boolean;
}

export interface NodeBox extends Thing {
  readonly shape: 'node';
  readonly pods: Pods;
  /** Its kubelet and kube-proxy, and its container runtime if that is in trouble. Empty without power. */
  readonly parts: readonly Thing[];
}

export interface Component extends Thing {
  /** Named by their machines. */
  readonly copies: readonly Copy[];
}

export interface Copy extends Thing {
  readonly isLeader: boolean;
}

export interface ControlPlane {
  /** The machines that it runs on, at most three. */
  readonly machines: readonly Thing[];
  /** The learner's kubectl. It is `broken` if the API does not answer it. */
  readonly you: Thing;
  readonly apiServer: Component;
  readonly etcd: Component;
  readonly scheduler: Component;
  readonly controllers: Component;
  /** The pods without a node. */
  readonly waiting: Pods;
  /** The number of pods that a workload wants and that do not exist. */
  readonly missingCount: number;
}

export const noPods: Pods = { listed: [], counts: [], total: 0 };

export const unrevealed: State = { health: 'unrevealed', word: '' };
export const good = (word: string): State => ({ health: 'good', word });
export const working = (word: string): State => ({ health: 'working', word });
export const warning = (word: string): State => ({ health: 'warning', word });
export const broken = (word: string): State => ({ health: 'broken', word });
export const emptyPlace = (word: string) => ({ health: 'off', word, isMissing: true }) as const;

/** Whether the state is not as it should be. `off` is no trouble: a finished pod, a workload scaled to zero. */
export function isTrouble({ health }: Pick<State, 'health'>): boolean {
  return health !== 'good' && health !== 'unrevealed' && health !== 'off';
}

/** A trouble that is not on its way to being well. */
export function isFault({ health }: Pick<State, 'health'>): boolean {
  return health === 'broken' || health === 'warning';
}

/** Stands for a value that is never drawn, whatever its length. */
export const mask = '••••';
