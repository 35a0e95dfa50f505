/**
 * Decides when a cluster's time passes: while the test waits for it, and in between as far as real clients need for their answers. While a client
 * in another process is connected, it also follows the real clock.
 */

import { nextTurn } from '../../platform/next-turn.ts';
import { createGateway, type Gateway } from '../../shell/laptop/gateway/gateway.ts';
import type { World } from '../../sim/cluster/world.ts';
import type { Us } from '../../sim/lib/units.ts';
import { realNowMs, realSleep } from '../nodejs/real-time.ts';
import { type Clients, createClients } from './clients.ts';
import type { FakeClock } from './fake-clock.ts';

export interface Clock {
  readonly gateway: Gateway;
  readonly clients: Clients;
  /** Aborted when the cluster is closed. */
  readonly signal: AbortSignal;
  /** @returns a function that removes the listener */
  onClose(listener: () => void): () => void;
  /** Runs work that lets time pass through its own gateway. Clients have caught up before it starts and when it ends. */
  drive<Result>(work: (gateway: Gateway) => Promise<Result>): Promise<Result>;
  /** Within `drive`: waits for the test's own promise, which may need the cluster. */
  release<Result>(gateway: Gateway, promise: PromiseLike<Result>): Promise<Result>;
  /** Whether a `drive` has not ended yet. */
  isDriven(): boolean;
  /** Call it after the world was changed or replaced from outside. */
  wake(): void;
  close(): void;
}

/** Time that passes for an answer at most: a little more than the API server's timeout. */
const PATIENCE_US = 65_000_000;
/** The same while the real clock brings slower answers anyway. */
const LEAD_US = 500_000;
/** Time that passes after a request, so that its watch events arrive. */
export const ECHO_US = 50_000;
/** Real time between two connections of other processes that the cluster makes up for at most. */
const MAX_ABSENCE_MS = 120_000;
const REST_MS = 10;
const NEVER = Number.NEGATIVE_INFINITY;

export function createClock(world: World, fakeClock: FakeClock | undefined): Clock {
  const closing = new AbortController();
  const { signal } = closing;
  // Not listeners of the signal: Node prints a warning if it has more than ten.
  const closers = new Set<() => void>();
  let drives = 0;
  let released = 0;
  let isAnswering = false;
  let endRest = () => {};
  /** A moment on both clocks; undefined until another process connects. */
  let origin: { readonly realMs: number; readonly us: Us } | undefined;
  const isTestWaiting = () => drives > released;
  const clients = createClients(world, { fakeClock, onActivity: answerSoon, isFast: isTestWaiting });
  const gateway = createGateway(world, clients);
  const hasOutsider = () => clients.connections()?.hasOutsider() === true;

  function wallUs(): Us {
    origin ??= { realMs: realNowMs(), us: world.now };
    const us = origin.us + (realNowMs() - origin.realMs) * 1_000;
    if (us - world.now <= MAX_ABSENCE_MS * 1_000) return us;
    origin = undefined;
    return world.now;
  }

  /** The time that clients need the cluster to reach. */
  function wantedUs(): Us {
    const askedAt = clients.calls.askedAt() ?? NEVER;
    if (hasOutsider()) return Math.max(wallUs(), askedAt + LEAD_US);
    const waitsSince = Math.max(askedAt, clients.calls.fedAt() ?? NEVER);
    return Math.max(waitsSince + PATIENCE_US, (clients.calls.spokeAt() ?? NEVER) + ECHO_US);
  }

  async function answer(): Promise<void> {
    const goesOn = () => !signal.aborted && !isTestWaiting();
    const mustExchange = () => clients.calls.hasResponses() || clients.hasWebhookWork();
    for (await nextTurn(); goesOn(); await nextTurn()) {
      const isLate = hasOutsider() && world.now + LEAD_US < wallUs() && !mustExchange();
      if (isLate) world.runUntil(Math.min(wallUs(), world.now + LEAD_US), mustExchange);
      else if (clients.isDue()) await clients.catchUp();
      else if (world.now < wantedUs()) world.runUntil(Math.min(wantedUs(), clients.nextUs()), clients.isDue);
      else if (hasOutsider()) await rest();
      else return;
    }
  }

  function rest(): Promise<void> {
    return new Promise((resolve) => {
      endRest = resolve;
      void realSleep(REST_MS).then(resolve);
    });
  }

  function answerSoon(): void {
    endRest();
    if (isAnswering || isTestWaiting()) return;
    isAnswering = true;
    void answer().finally(() => {
      isAnswering = false;
    });
  }

  /** The test goes on and may call again at once. Time passes for clients only when it has fallen silent. */
  function wake(): void {
    if (origin !== undefined) origin = { realMs: realNowMs(), us: world.now };
    if (clients.connections() === undefined) return;
    clients.expectWork();
    answerSoon();
  }

  return {
    gateway,
    clients,
    signal,
    onClose(listener) {
      if (signal.aborted) listener();
      closers.add(listener);
      return () => closers.delete(listener);
    },
    async drive(work) {
      drives++;
      clients.expectWork();
      try {
        return await gateway.runConcurrently(async (own) => {
          await clients.catchUp();
          const result = await work(own);
          await clients.catchUp();
          return result;
        }, true);
      } finally {
        drives--;
        wake();
      }
    },
    async release(own, promise) {
      released++;
      wake();
      try {
        return await own.waitOutside(Promise.resolve(promise));
      } finally {
        released--;
      }
    },
    isDriven: () => drives > 0,
    wake,
    close() {
      closing.abort();
      for (const listener of closers) listener();
      closers.clear();
      endRest();
      clients.close();
    },
  };
}
