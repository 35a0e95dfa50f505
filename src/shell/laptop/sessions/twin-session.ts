/**
 * Runs the inputs of another simulator's session at their times. Once the two runs differ, generated names, call ids and resource versions do
 * too, so the inputs are adapted. The result is never shown: it only completes the session's saved state (`sim/cluster/save/complete-state.ts`).
 */

import { objectsOf } from '../../../sim/cluster/observe/objects.ts';
import { generatedPrefix, renamed, type Twin } from '../../../sim/cluster/save/complete-state.ts';
import {
  beginningOf,
  type Input,
  PIECE_STEPS,
  type SavedState,
  type Session,
  type World,
} from '../../../sim/cluster/world.ts';
import type { HttpRequest, HttpResponse } from '../../../sim/k8s/api/http.ts';
import type { KubeObject } from '../../../sim/k8s/api/types.ts';
import { isRecord } from '../../../sim/lib/is-record.ts';

export type History = Pick<Session, 'spec' | 'seed' | 'origin' | 'inputs' | 'forgotten' | 'step' | 'at'>;

export function* runTwin(history: History): Generator<number, Twin, void> {
  const { inputs, step, at } = history;
  const world = beginningOf(history);
  world.stopKeyframes();
  const adapter = createAdapter(world);
  let hasDiverged = false;
  let isFaithful = true;
  /** How many more events than the original the twin had run at the last input. */
  let lead = 0;

  /** Of the events at exactly that time, those run that had run in the original. */
  function* runTo(time: number, steps: number): Generator<number, void, void> {
    const { state } = world.kernel;
    const isDue = (next = Number.POSITIVE_INFINITY) => next < time || (next === time && state.steps < steps + lead);
    while (isDue(world.kernel.nextAt()) && world.step()) if (state.steps % PIECE_STEPS === 0) yield state.now / at;
    if (world.now < time) world.runUntil(time);
    lead = state.steps - steps;
    hasDiverged ||= lead !== 0;
  }

  for (const logged of inputs) {
    yield* runTo(logged.at, logged.step);
    if (hasDiverged && logged.refused === true) continue;
    const input = hasDiverged ? adapter.adapt(logged.input) : logged.input;
    const result = world.inject(input);
    if (!result.ok || result.call === undefined) continue;
    adapter.opened(result.call);
    if (hasDiverged && entersPod(input))
      world.onAnswer<HttpResponse>(result.call, (event) => {
        if (event.type === 'REPLY' && (!event.ok || event.body.status >= 400)) isFaithful = false;
      });
  }
  yield* runTo(at, step);
  return { image: world.save().image, pods: adapter.pods, isFaithful };
}

/** Whether a user or a `postStart` hook may have started a command in a container. A probe starts its commands again by itself. */
export function mayHaveExecs({ inputs }: History, { hosts }: SavedState): boolean {
  const keys = Object.values(hosts).flatMap(({ etcd = {} }) =>
    Object.values(etcd).flatMap((data) => Object.entries(data.keys)),
  );
  return (
    inputs.some(({ input }) => entersPod(input) || asksRuntimeToExec(input)) ||
    keys.some(([key, { value }]) => key.startsWith('/registry/pods/') && JSON.stringify(value).includes('"postStart":'))
  );
}

function asksRuntimeToExec(input: Input): boolean {
  return input.type === 'request' && isRecord(input.body) && String(input.body['method']).startsWith('Exec');
}

function entersPod(input: Input): boolean {
  const path = input.type === 'request' ? (input.body as Partial<HttpRequest> | undefined)?.path : undefined;
  return /\/pods\/[^/]+\/(exec|attach)$/.test(path ?? '');
}

function createAdapter(world: World) {
  const pods = new Map<string, string>();
  const calls = new Map<number, number>();
  const opened: number[] = [];

  /** The oldest sibling that stands for no other pod yet. */
  function podFor(name: string): string | undefined {
    const prefix = generatedPrefix(name);
    if (prefix === undefined || pods.has(name)) return pods.get(name);
    const taken = new Set(pods.values());
    const siblings = objectsOf(world.kernel.state, 'pods')
      .map(({ metadata }) => metadata.name)
      .filter((other) => generatedPrefix(other) === prefix && !taken.has(other));
    const other = siblings.includes(name) ? name : siblings[0];
    if (other !== undefined) pods.set(name, other);
    return other;
  }

  /** Requests are logged without their ids. Input and cancellation nearly always concern the newest open one. */
  function callFor(original: number): number {
    const taken = new Set(calls.values());
    const call =
      calls.get(original) ?? opened.findLast((id) => world.kernel.state.calls.has(id) && !taken.has(id)) ?? 0;
    calls.set(original, call);
    return call;
  }

  const withPods = <Part>(part: Part): Part => JSON.parse(renamed(JSON.stringify(part), podFor)) as Part;

  function adapt(input: Input): Input {
    if (input.type === 'feed' || input.type === 'cancel') return { ...input, call: callFor(input.call) };
    if (input.type === 'fault' || input.type === 'signal') return withPods(input);
    const request = input.type === 'request' ? (input.body as Partial<HttpRequest> | undefined) : undefined;
    if (input.type !== 'request' || request?.path === undefined || request.method === 'GET') return input;
    return { ...input, body: withPods({ ...request, body: withoutPreconditions(request.body) }) };
  }

  return { pods, adapt, opened: (call: number) => void opened.push(call) };
}

function withoutPreconditions(body: unknown): unknown {
  if (typeof body !== 'object' || body === null || Array.isArray(body)) return body;
  const { metadata, preconditions: _, ...rest } = body as Partial<KubeObject> & { readonly preconditions?: unknown };
  return { ...rest, ...(metadata && { metadata: { ...metadata, resourceVersion: undefined, uid: undefined } }) };
}
