/**
 * The interface of a controller: the resources it watches, the keys a change enqueues, and a pure `reconcile(key, view)` that returns
 * writes.
 * The same statecharts run every controller: `manager/controller.machine.ts` and `manager/reconcile.machine.ts`.
 */

import type { ParsedFlags } from '../../lib/flags/flag-table.ts';
import type { HttpRequest } from '../api/http.ts';
import type { ObjectReference } from '../api/types.ts';
import type { ApiReply } from '../client/api-client.ts';
import type { Delta } from '../client/informer.ts';
import type { BackoffLimits } from '../client/work-queue.ts';
import type { ObjectOf, ResourceName } from './resources.ts';

/**
 * @typeParam Watched  the resources whose changes it receives
 * @typeParam Own      its private state
 */
export interface Controller<Watched extends ResourceName = ResourceName, Own = unknown> {
  /** As in --controllers and in the logs: `deployment-controller`. */
  readonly name: string;
  /** ServiceAccount in kube-system it uses under --use-service-account-credentials; '' = the controller manager's own identity. */
  readonly account: string;
  /** Multiples of --kube-api-qps and --kube-api-burst for its client; default 1. */
  readonly throughput?: { readonly qps: number; readonly burst: number } | undefined;
  /** `source.component` of its events; defaults to its name. */
  readonly eventSource?: string | undefined;
  readonly watches: readonly Watched[];
  /** Also receives changes of all custom resources. */
  readonly watchesCustom?: boolean | undefined;
  /**
   * Set if the controller is dormant until a change (of any resource) needs it. Clusters without such objects are spared its token, its
   * requests, and the caches that only it watches.
   */
  startsOn?(change: ResourceChange): boolean;
  /** Keys reconciled in parallel; `workersFlag` names the flag that overrides it. */
  readonly workers: number;
  readonly workersFlag?: string | undefined;
  /** The first and the longest delay before a failed key is retried; default 5 ms and 1000 s. */
  readonly backoff?: BackoffLimits | undefined;
  /** If a write still fails after this many retries, the key waits for its next change. Default: no limit. */
  readonly maxRetries?: number | undefined;
  /** Not included in `--controllers=*`: must be named. */
  readonly onlyWhenNamed?: boolean | undefined;
  /** Why the controller cannot be built with these flags, which ends the controller manager. */
  flagProblem?(flags: ParsedFlags, readFile: View['readFile']): string | undefined;
  /** Like `flagProblem`, for flags that contradict the objects in the filled caches. */
  cacheProblem?(view: View): string | undefined;
  /** Keys to enqueue when the controller starts, although nothing has changed. */
  readonly firstKeys?: readonly string[] | undefined;
  /** Keys to enqueue for this change. */
  keysOf(change: ResourceChange<Watched>, view: View<Own>): readonly string[];
  /** Delay before a key enqueued by this resource is reconciled, so that several changes are handled together. */
  delayMs?(resource: Watched, key: string, view: View): number;
  /** Returns what to write; may only modify the controller's `own` state. */
  reconcile(key: string, view: View<Own>): ReconcileResult;
  /** Keys to reconcile periodically, without a change. */
  readonly every?:
    | { readonly periodMs: number; readonly flag?: string; keys(view: View): readonly string[] }
    | undefined;
  /** Creates the controller's private state, plain data; absent = none. */
  readonly createOwn?: (() => Own) | undefined;
}

/** Infers the types of a controller from its `watches` and `createOwn`. */
export function defineController<Watched extends ResourceName, Own>(
  controller: Controller<Watched, Own>,
): Controller<Watched, Own> {
  return controller;
}

/** A change in a cache. A test of `resource` narrows `object` and `old`. */
export type ResourceChange<Name extends ResourceName = ResourceName> = Name extends unknown
  ? Delta<ObjectOf<Name>> & { readonly resource: Name }
  : never;

/** What a controller can read: the shared caches (which may lag behind etcd), flags and files of its process. */
export interface View<Own = unknown> {
  /** The host's wall clock, epoch milliseconds. */
  readonly nowMs: number;
  /** The monotonic clock, with which Go measures how long something took: a jump of the wall clock does not move it. */
  readonly monotonicMs: number;
  get<Name extends ResourceName>(resource: Name, key: string): ObjectOf<Name> | undefined;
  list<Name extends ResourceName>(resource: Name): Iterable<ObjectOf<Name>>;
  /** Objects by index value; the indexes are defined in resources.ts. */
  byIndex<Name extends ResourceName>(resource: Name, index: string, value: string): readonly ObjectOf<Name>[];
  /** False while the manager fills its caches, after its start. */
  readonly isSynced: boolean;
  /** The flag's value, '' when not set. */
  flag(name: string): string;
  readFile(path: string): string | undefined;
  /** The write error of the last reconcile of this key, which is now being retried. */
  readonly failure: WriteFailure | undefined;
  /** The state created by `createOwn`; mutable plain data. */
  readonly own: Own;
  /** The reply to the `read` of the last reconcile of this key. */
  readonly readReply: ApiReply | undefined;
  /** One klog line. */
  log(message: string): void;
}

/** The first write that failed. `status` 0: no response. */
export interface WriteFailure {
  readonly method: HttpRequest['method'];
  readonly path: string;
  readonly status: number;
  readonly reason: string;
  readonly message: string;
}

export interface ReconcileResult {
  /** A read needed before deciding: the key is reconciled again with the reply, and nothing is written before. */
  readonly read?: HttpRequest | undefined;
  /** Sent in order; a failure skips the rest and retries the key with back-off. */
  readonly writes: readonly Write[];
  /**
   * The status update and the writes that depend on it. Sent last, but first when a write failed in the previous attempt, so that the
   * status is updated even if that write fails again.
   */
  readonly statusWrites?: readonly Write[] | undefined;
  /** Reconcile the key again after this time, even if a write fails and the back-off is longer. */
  readonly requeueAfterMs?: number | undefined;
  /** Send creates in batches of 1, 2, 4, 8 … instead of one by one. */
  readonly slowStart?: boolean | undefined;
  /** Other keys of this controller to reconcile once the writes are done and the cache shows them. */
  readonly alsoKeys?: readonly string[] | undefined;
  /** An error to log, with its place in the real source. */
  readonly error?: { readonly source: string; readonly text: string } | undefined;
  /** Events to record even if the writes fail. */
  readonly events?: readonly EventSpec[] | undefined;
}

export interface Write {
  readonly request: HttpRequest;
  /** HTTP error statuses treated as success: 404 for a delete, 409 for a create of an object that exists already. */
  readonly tolerate?: readonly number[] | undefined;
  /**
   * A check before the writes that follow. Continue only if the object is gone or has another uid, the list is empty or missing, or the access
   * review allows it. Otherwise skip the rest without an error.
   */
  readonly continueIf?: { readonly gone: string } | 'empty' | 'missing' | 'allowed' | undefined;
  /** Recorded on success; `{name}` is replaced by the name of the returned object. */
  readonly event?: EventSpec | undefined;
  /** Continue with the next writes if this one fails; the key is retried all the same. */
  readonly continueOnError?: boolean | undefined;
  /** Recorded on failure; `{error}` is replaced by the error message. */
  readonly failureEvent?: EventSpec | undefined;
}

export interface EventSpec {
  readonly about: ObjectReference;
  readonly type: 'Normal' | 'Warning';
  readonly reason: string;
  readonly message: string;
}

export const NOTHING_TO_DO: ReconcileResult = Object.freeze({ writes: [] });
