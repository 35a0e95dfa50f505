/** The conditions of a task: its goals, the fixes that it forbids or remarks on, and when its hints apply. */

import type { World } from '../../../sim/cluster/world.ts';
import type { LocalizedText } from '../../texts/localized-text.ts';
import type { PredicateResult, RepairStatus } from './predicate-result.ts';

/** An observable outcome. */
export interface Goal {
  readonly predicate: Predicate;
  /** Further conditions that must hold for the goal's sentence to be true. */
  readonly and?: readonly Predicate[] | undefined;
  readonly stableForSeconds: number;
  /** A script that looks for typical mistakes once the goal has failed. It never decides whether the goal is met. */
  readonly diagnosis?: string;
}

export function predicatesIn({ predicate, and = [] }: Goal): Predicate[] {
  return [predicate, ...and];
}

/** What the text of a step assumes about the cluster. */
export interface Premise {
  readonly holds: readonly Predicate[];
  /** None of these may hold. */
  readonly not: readonly Predicate[];
}

export type Predicate =
  /** An HTTP request from a pod or host returns this status, and a page with this text if given; 0 = no answer. */
  | {
      readonly kind: 'reach';
      readonly from: string;
      readonly to: string;
      readonly status: number;
      readonly says?: string | undefined;
    }
  /** About this share of the requests returns a page with this text. */
  | {
      readonly kind: 'share';
      readonly from: string;
      readonly to: string;
      readonly says: string;
      readonly percent: number;
    }
  /** This many pods match the selector and are Ready, on at least this many `nodes`. */
  | {
      readonly kind: 'podsReady';
      readonly namespace: string;
      readonly selector: string;
      readonly count: number;
      readonly nodes?: number | undefined;
      /** Only pods that belong to a controller count. */
      readonly owned?: boolean | undefined;
      /** Only pods of this controller count: `deployment/web`. */
      readonly of?: string | undefined;
      /** Only pods count in which a container's command, or without one its image, contains this text. */
      readonly runs?: string | undefined;
      /** Only pods count in which a readiness probe contains this text. */
      readonly probe?: string | undefined;
    }
  | { readonly kind: 'nodesReady'; readonly count: number }
  /** A field of an object is this text, or with `isPart` contains it. `target`: `deployment/web`; `path`: `spec.ports[name=http].port`. */
  | {
      readonly kind: 'object';
      readonly target: string;
      readonly path: string;
      readonly equals: string;
      readonly isPart?: boolean;
    }
  | { readonly kind: 'exists'; readonly target: string }
  /** The object matches this part of a manifest, see object-pattern.ts; with `ready` it, or all of its pods, are also Ready. */
  | { readonly kind: 'like'; readonly target: string; readonly pattern: unknown; readonly ready: boolean }
  /** The objects of a kind that match the selector and the pattern `where` have exactly these names, or are this many. */
  | {
      readonly kind: 'objects';
      readonly type: string;
      readonly namespace: string;
      readonly selector: string;
      readonly where: unknown;
      readonly names?: readonly string[] | undefined;
      readonly count?: number | undefined;
    }
  /** The Service has ready endpoints, and each is a pod of one of these controllers. */
  | { readonly kind: 'endpoints'; readonly target: string; readonly of: readonly string[] }
  /** RBAC allows the user nothing beyond these grants and what everyone may do; with `isExact` also all of them. */
  | {
      readonly kind: 'rights';
      readonly as: string;
      readonly groups: readonly string[];
      readonly grants: readonly Grant[];
      readonly isExact: boolean;
      /** If not empty, rights to other resources do not matter. */
      readonly about: readonly string[];
    }
  /** A file is a valid manifest in which the target matches the pattern; with `applied` the live object agrees with it. */
  | {
      readonly kind: 'manifest';
      readonly host: string;
      readonly path: string;
      readonly target: string;
      readonly pattern: unknown;
      readonly applied: boolean;
      readonly lacks?: string | undefined;
    }
  /** A file holds exactly these words; with `areNames` in any order, and with or without `kind/` before each. */
  | {
      readonly kind: 'answer';
      readonly host: string;
      readonly path: string;
      readonly words: readonly string[];
      readonly areNames: boolean;
    }
  /** This script ends with status 0 on the laptop, in a copy of the cluster. */
  | { readonly kind: 'succeeds'; readonly script: string }
  /** The same for a script that does something to a pod of this workload, once all its pods are Ready. It may take minutes. */
  | { readonly kind: 'experiment'; readonly on: string; readonly script: string }
  /** This many etcd members agree on a leader and have applied the same entries. */
  | { readonly kind: 'etcdHealthy'; readonly members: number }
  /** This machine's etcd member is the leader, or is not. */
  | { readonly kind: 'etcdLeader'; readonly machine: string; readonly leads: boolean }
  /** This many members of an etcd cluster started by the learner run as this systemd unit and have a leader. */
  | { readonly kind: 'etcdUnit'; readonly unit: string; readonly members: number }
  /** Value of a key in one member's store; '' = the key does not exist. */
  | {
      readonly kind: 'etcdKey';
      readonly machine: string;
      readonly key: string;
      readonly equals: string;
      /** Another key, whose present value takes the place of `equals`. Two prefixes that end with a slash must have the same keys and values. */
      readonly sameAs?: string | undefined;
    }
  /** All values below a key in the cluster's etcd are encrypted with this prefix, and there is at least one. */
  | { readonly kind: 'encrypted'; readonly keys: string; readonly prefix: string }
  /** On this node, host-local has reserved the address of each pod, and no other. */
  | { readonly kind: 'reservations'; readonly host: string }
  /** Status of the newest revision of a Helm release. */
  | { readonly kind: 'release'; readonly name: string; readonly namespace: string; readonly status: string }
  /** A file on a machine contains the text `has` outside its comments, and does not contain `lacks` anywhere. */
  | {
      readonly kind: 'file';
      readonly host: string;
      readonly path: string;
      readonly has: string;
      readonly lacks?: string | undefined;
    }
  /** The log of a container, as `kubectl logs` shows it, contains this text. `pods`: how its pod's name begins. */
  | {
      readonly kind: 'log';
      readonly pods: string;
      readonly has: string;
      /** Only running containers count, and only lines of the last so many seconds. */
      readonly withinSeconds?: number | undefined;
    }
  /** The disk at this path has this much free space. */
  | { readonly kind: 'room'; readonly host: string; readonly path: string; readonly kilobytes: number }
  /** Number of containers that actually run on the nodes, or on one `host`, for pods with this name prefix. */
  | { readonly kind: 'containers'; readonly pods: string; readonly host: string | undefined; readonly count: number }
  /** A process exists, in this state if given. */
  | { readonly kind: 'process'; readonly process: string; readonly state: string | undefined }
  /** A running program uses a setting that meets all of these conditions; a kubelet also after its next restart. */
  | {
      readonly kind: 'setting';
      readonly of: string;
      readonly name: string;
      readonly equals?: string | undefined;
      readonly not?: string | undefined;
      readonly has?: string | undefined;
      readonly lacks?: string | undefined;
      /** A number, or a Go duration. */
      readonly atLeast?: string | undefined;
      /** Another process, which must use the same value. */
      readonly sameAs?: string | undefined;
    }
  /** RBAC allows or forbids a request. */
  | ({ readonly kind: 'canI'; readonly allowed: boolean } & Access)
  /** A write through the API server succeeds. */
  | { readonly kind: 'apiWritable' }
  /** The API server answers a GET request for this path. */
  | { readonly kind: 'answers'; readonly path: string }
  /** A check of an incident, which no lesson file can name. It must not change the world. */
  | {
      readonly kind: 'judged';
      judge(world: World): Promise<PredicateResult>;
      /** @param last  the status at the last check. @returns undefined unless a long check is under way */
      progress?(world: World, last: RepairStatus | undefined): CheckProgress | undefined;
    };

export interface CheckProgress {
  /** A whole number, 0…100. */
  readonly percent: number;
  readonly detail: LocalizedText;
}

export type PredicateOf<Kind extends Predicate['kind']> = Extract<Predicate, { kind: Kind }>;

/** A request of a user, as RBAC sees it. */
export type Access = Readonly<Record<'as' | 'verb' | 'resource' | 'namespace', string>>;

/** Each of these verbs on each of these resources. An empty namespace is the whole cluster; no names are all objects. */
export interface Grant {
  readonly namespace: string;
  readonly verbs: readonly string[];
  readonly resources: readonly string[];
  readonly names: readonly string[];
}

/** Predicates that only read the state; the others send requests. */
export const PASSIVE = [
  'podsReady',
  'nodesReady',
  'object',
  'exists',
  'like',
  'objects',
  'endpoints',
  'rights',
  'manifest',
  'answer',
  'release',
  'etcdHealthy',
  'etcdLeader',
  'etcdUnit',
  'etcdKey',
  'encrypted',
  'reservations',
  'containers',
  'process',
  'setting',
  'file',
  'log',
  'room',
] as const;
export type PassivePredicate = Extract<Predicate, { kind: (typeof PASSIVE)[number] }>;

export function isPassive(predicate: Predicate): predicate is PassivePredicate {
  return PASSIVE.some((kind) => kind === predicate.kind);
}

/** A fix that works but that an engineer would not leave in place. It counts as solved, with a remark, unless it keeps a goal open. */
export interface WeakFix {
  /** Key of the remark: heading `weak <say>` in the texts. */
  readonly say: string;
  /** Conditions that all hold after this fix, but not after a good solution. */
  readonly when: readonly WeakCondition[];
  /** The goal whose sentence stays false after this fix. The remark is then shown as the reason. */
  readonly keepsOpen?: string | undefined;
  /** Commands of this fix. */
  readonly run: readonly string[];
}

export type WeakCondition = HintCondition | { readonly kind: 'tried'; readonly predicate: Predicate };

/** A shortcut that avoids the actual problem. */
export type Forbidden =
  | { readonly kind: 'deleted'; readonly target: string }
  /** Pods of this namespace were orphaned from their controller. */
  | { readonly kind: 'orphans'; readonly namespace: string }
  | ({ readonly kind: 'canI' } & Access);

export interface Hint {
  /** With conditions: shown first, but only while all of them hold. Without: part of the regular sequence. */
  readonly when: readonly HintCondition[];
  /** Key of the hint: heading `hint <say>` in the texts. */
  readonly say: string;
  /** The goals that the hint is about. The hint is not given while all of them hold. */
  readonly goals?: readonly string[] | undefined;
  /** The hint is not given once all of these hold, because its fault is then repaired. */
  readonly until?: readonly HintCondition[] | undefined;
  /** Shown as soon as its conditions hold, without being requested; does not count as help. */
  readonly unasked: boolean;
}

export type HintCondition =
  /** The learner has not run a command with this text. For `run` too, a command that has failed does not count. */
  | { readonly kind: 'notRun'; readonly text: string }
  | { readonly kind: 'run'; readonly text: string }
  /** A command with this text has ended with an error and changed nothing. */
  | { readonly kind: 'failed'; readonly text: string }
  | { readonly kind: 'goal'; readonly goal: string; readonly met: boolean }
  /** A predicate holds in the cluster, or does not. */
  | { readonly kind: 'world'; readonly predicate: PassivePredicate; readonly met: boolean };

/** The keys of an object pattern that name no field. */
export const OPERATORS = ['$any', '$not', '$only', '$has', '$atLeast'];

/** @returns undefined if it is no http:// address */
export function partsOfUrl(url: string): Readonly<Record<'name' | 'port' | 'path', string>> | undefined {
  const [, name, port = '80', path = '/'] = /^http:\/\/([^/:]+)(?::(\d+))?(\/.*)?$/.exec(url) ?? [];
  return name === undefined ? undefined : { name, port, path };
}
