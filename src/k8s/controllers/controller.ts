/**
 * The interface of a controller: the resources it watches, the keys a change enqueues, and a pure `reconcile(key, view)` that returns
 * writes.
 * One machine (`controller-manager.machine.ts`) runs all controllers: leader election, caches, work queues, back-off, read-your-writes.
 */

import type { ParsedFlags } from '../../lib/flags/flag-table.ts';
import type { HttpRequest } from '../api/http.ts';
import type { KubeObject, ObjectReference } from '../api/types.ts';
import type { ApiReply } from '../client/api-client.ts';
import type { Delta } from '../client/informer.ts';
import type { CustomName, ResourceName } from './resources.ts';

export interface Controller {
  /** As in --controllers and in the logs: `deployment-controller`. */
  readonly name: string;
  /** ServiceAccount in kube-system it uses under --use-service-account-credentials; '' = the controller manager's own identity. */
  readonly account: string;
  /** Multiples of --kube-api-qps and --kube-api-burst for its client; default 1. */
  readonly throughput?: { readonly qps: number; readonly burst: number } | undefined;
  /** `source.component` of its events; defaults to its name. */
  readonly eventSource?: string | undefined;
  readonly watches: readonly ResourceName[];
  /** Also receives changes of all custom resources. */
  readonly watchesCustom?: boolean | undefined;
  /**
   * The controller sleeps until an object needs it, so that clusters without such objects are spared its account, its caches and its requests. `caches`:
   * collections that only it watches.
   */
  readonly onDemand?:
    | { readonly caches: readonly CustomName[]; isNeeded(resource: ResourceName, object: KubeObject): boolean }
    | undefined;
  /** Keys reconciled in parallel; `workersFlag` names the flag that overrides it. */
  readonly workers: number;
  readonly workersFlag?: string | undefined;
  /** Not included in `--controllers=*`: must be named. */
  readonly onlyWhenNamed?: boolean | undefined;
  /** Why the controller cannot be built with these flags, which ends the controller manager. */
  flagProblem?(flags: ParsedFlags): string | undefined;
  /** Keys to enqueue for this change. */
  keysOf(resource: ResourceName, delta: Delta, view: View): readonly string[];
  /** Delay before a key enqueued by this resource is reconciled, so that several changes are handled together. */
  delayMs?(resource: ResourceName, key: string, view: View): number;
  /** Returns what to write; may only modify the controller's `own` state. */
  reconcile(key: string, view: View): Outcome;
  /** Keys to reconcile periodically, without a change. */
  readonly every?:
    | { readonly periodMs: number; readonly flag?: string; keys(view: View): readonly string[] }
    | undefined;
  /** Creates the controller's private state, plain data; absent = none. */
  readonly createOwn?: (() => unknown) | undefined;
}

/** What a controller can read: the shared caches (which may lag behind etcd), flags and files of its process. */
export interface View {
  /** The host's wall clock, epoch milliseconds. */
  readonly nowMs: number;
  /** The monotonic clock, with which Go measures how long something took: a jump of the wall clock does not move it. */
  readonly monotonicMs: number;
  get(resource: ResourceName, key: string): KubeObject | undefined;
  list(resource: ResourceName): Iterable<KubeObject>;
  /** Objects by index value; the indexes are defined in resources.ts. */
  by(resource: ResourceName, index: string, value: string): readonly KubeObject[];
  random(): number;
  /** The flag's value, '' when not set. */
  flag(name: string): string;
  readFile(path: string): string | undefined;
  /** The write error of the last reconcile of this key, which is now being retried. */
  readonly failure: Failure | undefined;
  /** The state created by `createOwn`; mutable plain data. */
  readonly own: unknown;
  /** The reply to the `ask` request of the last reconcile of this key. */
  readonly answer: ApiReply | undefined;
  /** One klog line. */
  log(message: string): void;
}

/** The first write that failed. `status` 0: no response. */
export interface Failure {
  readonly method: HttpRequest['method'];
  readonly path: string;
  readonly status: number;
  readonly reason: string;
  readonly message: string;
}

export interface Outcome {
  /** A read needed before deciding: the key is reconciled again with the reply, and nothing is written before. */
  readonly ask?: HttpRequest | undefined;
  /** Sent in order; a failure skips the rest and retries the key with back-off. */
  readonly writes: readonly Write[];
  /**
   * The status update and the writes that depend on it. Sent last, but first when a write failed in the previous attempt, so that the
   * status is updated even if that write fails again.
   */
  readonly statusWrites?: readonly Write[] | undefined;
  /** Reconcile the key again after this time. */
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
   * A check before the writes that follow. Go on only if the object is gone or has another uid, the list is empty or missing, or the access
   * review allows it. Otherwise skip the rest without an error.
   */
  readonly goOnIf?: { readonly gone: string } | 'empty' | 'missing' | 'allowed' | undefined;
  /** Recorded on success; `{name}` is replaced by the name of the returned object. */
  readonly event?: EventSpec | undefined;
  /** Continue with the next writes if this one fails; the key is retried all the same. */
  readonly goOnAfterFailure?: boolean | undefined;
  /** Recorded on failure; `{error}` is replaced by the error message. */
  readonly failureEvent?: EventSpec | undefined;
}

export interface EventSpec {
  readonly about: ObjectReference;
  readonly type: 'Normal' | 'Warning';
  readonly reason: string;
  readonly message: string;
}

export const NOTHING_TO_DO: Outcome = Object.freeze({ writes: [] });
