/**
 * One pass of a controller's worker over one key: call `reconcile`, send its requests, then forget the key or retry it with back-off.
 * Models `processNextWorkItem` of the controllers in pkg/controller.
 */

import type { ReplyEvent } from '../../../kernel/events.ts';
import type { Io } from '../../../kernel/io.ts';
import { chartOf, dispatch, NO_TIMERS, start } from '../../../kernel/run-machine.ts';
import { givenByKernel, setup } from '../../../kernel/statechart.ts';
import { MILLISECOND } from '../../../lib/units.ts';
import { isFailure } from '../../api/status.ts';
import type { KubeList, KubeObject } from '../../api/types.ts';
import { type ApiReply, apiRequest, readReply } from '../../client/api-client.ts';
import { recordEvent } from '../../client/event-recorder.ts';
import { klog } from '../../client/klog.ts';
import { add, addAfter, addRateLimited, DEFAULT_BACKOFF, done, forget } from '../../client/work-queue.ts';
import { type EventSpec, NOTHING_TO_DO, type Write } from '../controller.ts';
import { controllerNamed } from '../controllers.ts';
import { EXPECTATION_TIMEOUT_US, expectWrite, hasExpectations, shareExpectations } from './expectations.ts';
import { clientOf } from './identities.ts';
import type { ControllerContext, ControllerManager, Reconcile } from './memory.ts';
import { recordDecision, recordEnd, recordWritten } from './rounds/record.ts';
import { viewOf } from './view.ts';

/** The tag of a request: the id of its reconcile, and its index among the writes. */
export type ReconcileTag = { readonly reconcile: string; readonly index: number };

type ReconcileEvent = ReplyEvent<ReconcileTag>;

interface ReconcileContext extends ControllerContext {
  readonly run: Reconcile;
}

interface ReconcileArgs {
  readonly context: ReconcileContext;
  readonly event: ReconcileEvent;
}

export const reconcileMachine = setup({
  types: {} as { context: ReconcileContext; events: ReconcileEvent },
  guards: {
    cacheLacksOwnWrites: ({ context: { me, io, run } }) => hasExpectations(me, io, run.id),
    needsRead: ({ context: { run } }) => run.result.read !== undefined,
    hasNextBatch: ({ context: { run } }) => run.pending === 0 && run.next < run.writes.length,
    hasFailed: ({ context: { run } }) => run.pending === 0 && run.failure !== undefined,
    hasSucceeded: ({ context: { run } }) => run.pending === 0,
  },
  actions: { postpone, reconcile, sendRead, sendBatch, recordReply, releaseKey, retryWithBackOff, forgetFailures },
}).createMachine({
  id: 'reconcile',
  description: 'A worker of a controller handles one key from its work queue.',
  context: givenByKernel,
  initial: 'dequeued',
  states: {
    dequeued: {
      description: 'The worker has taken the key, and no other worker can take it meanwhile.',
      always: [{ guard: 'cacheLacksOwnWrites', target: 'waitingForCache' }, 'reconciling'],
    },
    waitingForCache: {
      description: "The cache does not show the key's earlier writes yet; the key is queued again when it does.",
      entry: 'postpone',
    },
    reconciling: {
      description: 'The controller compares the desired state with the cached objects and decides what to write.',
      entry: 'reconcile',
      always: [{ guard: 'needsRead', target: 'reading' }, { guard: 'hasNextBatch', target: 'writing' }, 'done'],
    },
    reading: {
      description: 'The controller waits for something that no cache holds, such as the metrics of pods.',
      entry: 'sendRead',
      on: { REPLY: 'reconciling' },
    },
    writing: {
      description: 'The writes go to the API server one by one, or in batches of 1, 2, 4, 8 and so on.',
      entry: 'sendBatch',
      on: { REPLY: { actions: 'recordReply' } },
      always: [
        { guard: 'hasNextBatch', target: 'writing', reenter: true },
        { guard: 'hasFailed', target: 'backingOff' },
        { guard: 'hasSucceeded', target: 'done' },
      ],
    },
    backingOff: {
      description: 'A write failed; the key is queued again after a delay that doubles from 5 ms up to 1000 s.',
      entry: ['releaseKey', 'retryWithBackOff'],
    },
    done: {
      description:
        'The back-off is reset; the key returns with the next change, or after a delay that the controller chose.',
      entry: ['releaseKey', 'forgetFailures'],
    },
  },
});

/** Starts the reconcile of a key that has just been taken from the queue. */
export function startReconcile({ me, io, controller, running }: ControllerContext, key: string): void {
  const run: Reconcile = {
    state: '',
    controller: controller.name,
    key,
    id: `${controller.name}|${key}`,
    result: NOTHING_TO_DO,
    writes: NOTHING_TO_DO.writes,
    next: 0,
    pending: 0,
    batchSize: 1,
    failure: undefined,
  };
  start(chartOf(reconcileMachine), run, { me, io, controller, running, run } satisfies ReconcileContext, NO_TIMERS);
  if (run.state === 'reading' || run.state === 'writing') me.inFlight.set(run.id, run);
}

/** Passes the API server's reply to the reconcile that waits for it. */
export function continueReconcile(me: ControllerManager, io: Io, event: ReconcileEvent): void {
  const run = me.inFlight.get(event.tag.reconcile);
  const running = run && me.controllers.get(run.controller);
  if (run === undefined || running === undefined) return;
  const context: ReconcileContext = { me, io, controller: controllerNamed(run.controller), running, run };
  dispatch(chartOf(reconcileMachine), run, context, event, NO_TIMERS);
  if (run.state !== 'reading' && run.state !== 'writing') me.inFlight.delete(run.id);
}

function postpone({ context: { me, io, running, run } }: ReconcileArgs): void {
  done(running.queue, run.key);
  addAfter(running.queue, io, run.key, EXPECTATION_TIMEOUT_US);
  me.blocked.add(run.id);
}

function reconcile({ context, event }: ReconcileArgs): void {
  const { me, io, controller, run } = context;
  const reply = event.type === 'REPLY' ? readReply(event) : undefined;
  run.result = controller.reconcile(run.key, viewOf(me, io, controller, run.id, reply));
  const { read, error, events = [], writes, statusWrites = [] } = run.result;
  if (read !== undefined) return;
  if (error !== undefined) klog(io, 'E', error.source, error.text);
  for (const spec of events) emitEvent(context, spec);
  run.writes = me.failures.has(run.id) ? [...statusWrites, ...writes] : [...writes, ...statusWrites];
  recordDecision(context, run);
}

function sendRead({ context: { me, io, controller, run } }: ReconcileArgs): void {
  const tag: ReconcileTag = { reconcile: run.id, index: -1 };
  if (run.result.read !== undefined) apiRequest(clientOf(me, controller), io, run.result.read, tag);
}

function sendBatch({ context: { me, io, controller, run } }: ReconcileArgs): void {
  for (const { request } of run.writes.slice(run.next, run.next + run.batchSize)) {
    const tag: ReconcileTag = { reconcile: run.id, index: run.next++ };
    apiRequest(clientOf(me, controller), io, request, tag);
    run.pending++;
  }
  if (run.result.slowStart === true) run.batchSize *= 2;
}

function recordReply({ context, event }: ReconcileArgs): void {
  const { me, io, run } = context;
  const write = run.writes[event.tag.index]!;
  const reply = readReply<KubeObject | undefined>(event);
  run.pending--;
  if (write.continueIf !== undefined && reply.ok) {
    if (!holds(write.continueIf, reply.body)) run.next = run.writes.length;
  } else if (reply.ok) {
    const object = reply.body;
    recordWritten(me, run, write, object?.metadata?.name);
    if (object?.metadata?.name !== undefined) expectWrite(me, io, run.id, write, object);
    if (write.event !== undefined) emitEvent(context, fill(write.event, '{name}', object?.metadata?.name ?? ''));
  } else if (!isTolerated(write, reply)) {
    const { status, reason, error: message } = reply;
    const { method, path } = write.request;
    run.failure ??= { method, path, status, reason, message };
    if (write.continueOnError !== true) run.next = run.writes.length;
    if (write.failureEvent !== undefined) emitEvent(context, fill(write.failureEvent, '{error}', message));
  }
}

function isTolerated(write: Write, reply: ApiReply): boolean {
  if (write.tolerate?.includes(reply.status) === true) return true;
  if (write.continueIf !== undefined && reply.status === 404) return true;
  // Creating objects in a terminating namespace fails by design.
  const causes = isFailure(reply.body) ? reply.body.details?.causes : undefined;
  return write.request.method === 'POST' && causes?.some(({ reason }) => reason === 'NamespaceTerminating') === true;
}

function holds(condition: NonNullable<Write['continueIf']>, body: unknown): boolean {
  if (condition === 'missing') return false;
  if (condition === 'allowed') return (body as { readonly status: { readonly allowed: boolean } }).status.allowed;
  if (condition === 'empty') return (body as KubeList).items.length === 0;
  return (body as KubeObject).metadata.uid !== condition.gone;
}

function releaseKey({ context: { me, running, run } }: ReconcileArgs): void {
  done(running.queue, run.key);
  recordEnd(me, run);
  for (const key of run.result.alsoKeys ?? []) {
    shareExpectations(me, run.id, `${run.controller}|${key}`);
    add(running.queue, key);
  }
}

function retryWithBackOff({ context: { me, io, controller, running, run } }: ReconcileArgs): void {
  if (run.failure === undefined) return;
  me.failures.set(run.id, run.failure);
  klog(io, 'E', `${run.controller}.go:1`, `"Unhandled Error" err="syncing ${run.key}: ${run.failure.message}"`);
  if ((running.queue.failures.get(run.key) ?? 0) >= (controller.maxRetries ?? Infinity)) {
    forget(running.queue, run.key);
    return;
  }
  const { firstMs, maxMs } = controller.backoff ?? DEFAULT_BACKOFF;
  // A deadline of the object must not wait for the back-off.
  const dueMs = Math.max(firstMs, run.result.requeueAfterMs ?? maxMs);
  addRateLimited(running.queue, io, run.key, { firstMs, maxMs: Math.min(maxMs, dueMs) });
}

function forgetFailures({ context: { me, io, running, run } }: ReconcileArgs): void {
  const { requeueAfterMs } = run.result;
  me.failures.delete(run.id);
  forget(running.queue, run.key);
  if (requeueAfterMs !== undefined) addAfter(running.queue, io, run.key, requeueAfterMs * MILLISECOND);
}

function emitEvent(
  { me, io, controller, running }: ControllerContext,
  { about, type, reason, message }: EventSpec,
): void {
  recordEvent(running.recorder, clientOf(me, controller), io, about, type, reason, message);
}

function fill(event: EventSpec, placeholder: string, text: string): EventSpec {
  return { ...event, message: event.message.replace(placeholder, () => text) };
}
