/**
 * The work queue of a controller: each key is queued at most once and never processed twice at the same time; failed keys are retried with
 * exponential back-off (5 ms doubling to 1000 s). Models client-go's util/workqueue. Plain data; delays are timers of the owner.
 */
import type { Io } from '../../kernel/io.ts';
import { MILLISECOND } from '../../lib/units.ts';

export interface WorkQueue {
  readonly name: string;
  readonly ready: string[];
  readonly dirty: Set<string>;
  readonly processing: Set<string>;
  readonly failures: Map<string, number>;
  /** For metrics. */
  adds: number;
  retries: number;
}

export interface BackoffLimits {
  readonly firstMs: number;
  readonly maxMs: number;
}

export const DEFAULT_BACKOFF: BackoffLimits = { firstMs: 5, maxMs: 1_000_000 };
export const WORK_DUE = 'WORK_DUE';

/** The delay of a key is over: the owner passes it to `add`. */
export type WorkDueEvent = { readonly type: typeof WORK_DUE; readonly queue: string; readonly key: string };

export function createWorkQueue(name: string): WorkQueue {
  return { name, ready: [], dirty: new Set(), processing: new Set(), failures: new Map(), adds: 0, retries: 0 };
}

export function add(queue: WorkQueue, key: string): void {
  if (queue.dirty.has(key)) return;
  queue.dirty.add(key);
  queue.adds++;
  if (!queue.processing.has(key)) queue.ready.push(key);
}

/** Takes the next key to process; undefined when the queue is empty. */
export function take(queue: WorkQueue): string | undefined {
  const key = queue.ready.shift();
  if (key === undefined) return undefined;
  queue.dirty.delete(key);
  queue.processing.add(key);
  return key;
}

/** Marks a key as processed. It is queued again if it was added in the meantime. */
export function done(queue: WorkQueue, key: string): void {
  queue.processing.delete(key);
  if (queue.dirty.has(key)) queue.ready.push(key);
}

/** Adds a key after a delay: the owner's timer sends `WORK_DUE {queue, key}`. Replaces an earlier delay of the same key. */
export function addAfter(queue: WorkQueue, io: Io, key: string, delayUs: number): void {
  if (delayUs <= 0) add(queue, key);
  else io.setTimer(`${queue.name}:${key}`, delayUs, { type: WORK_DUE, queue: queue.name, key } satisfies WorkDueEvent);
}

export function addRateLimited(queue: WorkQueue, io: Io, key: string, { firstMs, maxMs } = DEFAULT_BACKOFF): void {
  const failures = queue.failures.get(key) ?? 0;
  queue.failures.set(key, failures + 1);
  queue.retries++;
  addAfter(queue, io, key, Math.min(maxMs, firstMs * 2 ** Math.min(failures, 30)) * MILLISECOND);
}

export function forget(queue: WorkQueue, key: string): void {
  queue.failures.delete(key);
}
