/**
 * Runs a world in real time. Requests of clients are logged as inputs, so they can be replayed. Clients do not wait for the simulated network
 * latency: the world runs slightly ahead of the clock until the response is there, then pauses until the clock catches up.
 */

import type { AnswerEvent, Input, World } from '../../sim/cluster/world.ts';
import type { HttpResponse } from '../../sim/k8s/api/http.ts';
import type { CallId } from '../../sim/kernel/io.ts';
import { text } from '../../sim/lib/fields.ts';
import { callOwnWebhooks } from './own-webhooks.ts';
import { reportOpenedStreams } from './streams/opened-streams.ts';

export type ClientRequest = Extract<Input, { type: 'request' }>;

export interface LiveWorld {
  readonly world: World;
  /** While false, requests are refused. */
  isShown(): boolean;
  /** Sends a request; `listener` gets every STREAM event and the REPLY. @returns the call, or an error message */
  ask<Body = HttpResponse, Item = unknown>(
    clientRequest: ClientRequest,
    listener: (event: AnswerEvent<Body, Item>) => void,
  ): CallId | string;
  /** Sends more input to an open call. */
  feed(call: CallId, item: unknown): void;
  /** Calls back when a streaming call has been accepted. After that it may be silent for long, so the world stops running ahead for it. */
  whenOpen(call: CallId, tell: () => void): void;
  /** The client disconnected. */
  closeConnections(call: CallId): void;
  /** Calls back each time the world has advanced; with `isElsewhere`, it was rewound or replaced. */
  onMove(listener: (isElsewhere: boolean) => void): void;
  stop(): void;
}

export interface RealTimeWorld extends LiveWorld {
  /** Call it after the world was moved or replaced from outside: the clock goes on from the world's time. */
  setClock(): void;
  /** Whether a webhook on this machine is working. The world then runs at speed 1, so that the webhook gets its whole timeout. */
  isCallingOut(): boolean;
}

/** How far the world may run ahead for a response, in virtual microseconds. Slower responses arrive in real time. */
const LEAD_US = 500_000;
/** How long the simulation runs before the event loop handles connections. */
const SLICE_MS = 6;
/** After a longer pause, such as a suspended machine, the missed time is skipped. */
const MAX_ABSENCE_MS = 120_000;
const MAX_REST_MS = 100;
const WRITES: ReadonlySet<string> = new Set(['POST', 'PUT', 'PATCH', 'DELETE']);
/** From etcd to the API server, to a load balancer and to the client. On each, jitter may let a response overtake its watch event. */
const HOPS = 3;

/** @param usualSpeed  simulated seconds per real second */
export function runInRealTime(world: World, usualSpeed: number): RealTimeWorld {
  const awaited = new Set<CallId>();
  const opening = new Map<CallId, () => void>();
  const moveListeners: ((isElsewhere: boolean) => void)[] = [];
  let originMs = performance.now();
  let originUs = world.now;
  let rest: NodeJS.Timeout | undefined;
  let isDue = false;
  let isStopped = false;
  let speed = usualSpeed;
  let hasAnsweredWrite = false;
  const webhooks = callOwnWebhooks(world, followWebhooks);
  const isCallingOut = () => webhooks.workingSince() !== undefined;

  function followWebhooks(): void {
    const wanted = isCallingOut() ? 1 : usualSpeed;
    if (wanted !== speed) [speed, originMs, originUs] = [wanted, performance.now(), world.now];
    wake();
  }

  function clockUs(): number {
    const now = performance.now();
    const us = originUs + Math.floor((now - originMs) * 1_000 * speed);
    if (us - world.now <= MAX_ABSENCE_MS * 1_000 * speed) return us;
    originMs = now;
    originUs = world.now;
    return originUs;
  }

  function run(clock: number, limit: number): void {
    const sliceEnd = performance.now() + SLICE_MS;
    const before = speed;
    let count = 0;
    world.runUntil(
      limit,
      () =>
        speed !== before ||
        (awaited.size === 0 && world.now >= clock) ||
        ((++count & 31) === 0 && performance.now() > sliceEnd),
    );
  }

  /** A write's watch events would otherwise wait for the clock or for the next request, and a client's cache would lag more than on a real cluster. */
  function deliverWatchEvents(): void {
    hasAnsweredWrite = false;
    world.runUntil(world.now + Math.min(LEAD_US, HOPS * world.spec.latencies.jitterUs));
  }

  function turn(): void {
    isDue = false;
    if (isStopped) return;
    webhooks.admit();
    const clock = clockUs();
    const limit = awaited.size > 0 ? clock + LEAD_US : clock;
    if (world.now < limit) run(clock, limit);
    if (hasAnsweredWrite) deliverWatchEvents();
    for (const listener of moveListeners) listener(false);
    reportOpenedStreams(world, opening, awaited);
    const isBusy = world.now < clock || (awaited.size > 0 && world.now < limit);
    if (isBusy) wake();
    else {
      const aheadUs = (awaited.size > 0 ? world.now - LEAD_US : (world.kernel.nextAt() ?? 0)) - clock;
      rest = setTimeout(turn, Math.min(MAX_REST_MS, Math.max(1, aheadUs / 1_000 / speed)));
    }
  }

  function wake(): void {
    if (isDue || isStopped) return;
    clearTimeout(rest);
    isDue = true;
    setImmediate(turn);
  }

  wake();
  return {
    world,
    isShown: () => true,
    ask<Body, Item>(clientRequest: ClientRequest, listener: (event: AnswerEvent<Body, Item>) => void) {
      const clock = clockUs();
      if (world.now < clock) run(clock, clock);
      const result = world.inject(clientRequest);
      if (!result.ok || result.call === undefined) return result.ok ? 'no call was opened' : result.error;
      const { call } = result;
      awaited.add(call);
      const stop = world.onAnswer<Body, Item>(call, (event) => {
        awaited.delete(call);
        if (event.type === 'REPLY') {
          stop();
          hasAnsweredWrite ||= WRITES.has(text(clientRequest.body, 'method'));
        }
        listener(event);
      });
      wake();
      return call;
    },
    feed(call, item) {
      const clock = clockUs();
      if (world.now < clock) run(clock, clock);
      world.inject({ type: 'feed', call, item });
      wake();
    },
    whenOpen: (call, tell) => opening.set(call, tell),
    closeConnections(call) {
      awaited.delete(call);
      world.inject({ type: 'cancel', call });
      wake();
    },
    onMove: (listener) => moveListeners.push(listener),
    isCallingOut,
    setClock() {
      originMs = performance.now();
      originUs = world.now;
      reportOpenedStreams(world, opening, awaited);
      for (const listener of moveListeners) listener(false);
      wake();
    },
    stop() {
      isStopped = true;
      webhooks.close();
      clearTimeout(rest);
    },
  };
}
