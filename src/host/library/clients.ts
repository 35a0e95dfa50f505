/** Keeps everything outside a cluster in step with it: real clients, webhooks, and the test's fake timers. The cluster's time stands still meanwhile. */

import { nextTurn } from '../../platform/next-turn.ts';
import type { Outside } from '../../shell/laptop/gateway/gateway.ts';
import type { World } from '../../sim/cluster/world.ts';
import type { Us } from '../../sim/lib/units.ts';
import { realNowMs, realSleep } from '../nodejs/real-time.ts';
import { expireBrokenWatches } from '../serve/broken-watches.ts';
import { callOwnWebhooks } from '../serve/own-webhooks.ts';
import { type ClientCalls, createClientCalls } from './client-calls.ts';
import type { Connections } from './connections.ts';
import { type Endpoint, openEndpoint } from './endpoint.lazy.ts';
import type { FakeClock } from './fake-clock.ts';
import { watchShortTimers } from './short-timers.ts';
import { hasOperations, silence } from './silence.ts';

export interface Clients extends Outside {
  readonly calls: ClientCalls;
  /** Whether a webhook is working or has answered. */
  hasWebhookWork(): boolean;
  /** Undefined until the kubeconfig has been read. */
  connections(): Connections | undefined;
  kubeconfig(): string;
  /** Makes the next `catchUp` wait for this process, because the test may have given a client work. */
  expectWork(): void;
  /** If the world was restored or rewound: ends the open calls, and sets the date of the fake timers. */
  followJump(): void;
  close(): void;
}

export interface ClientsOptions {
  readonly fakeClock: FakeClock | undefined;
  /** Called when a client connects or sends something. */
  readonly onActivity: () => void;
  /** Whether the test lets time pass, which is faster than real time. */
  readonly isFast: () => boolean;
}

/** How often to look whether a watch has been accepted. */
const OPENING_STEP_US = 5_000;
/** How often fake timers follow, and the port opens or closes with the API server. */
const STEP_US = 100_000;
/** Real time that another process gets to react to a message. */
const REACTION_MS = 100;

export function createClients(world: World, { fakeClock, onActivity, isFast }: ClientsOptions): Clients {
  const calls = createClientCalls(world, noteActivity);
  const webhooks = callOwnWebhooks(world, onActivity);
  let endpoint: Endpoint | undefined;
  let catchingUp: Promise<void> | undefined;
  /** Whether code in this process may have work to do. */
  let mayHaveWork = false;
  let nextUs: Us = 0;
  /** The cluster's time that the fake timers have reached. */
  let fakeMs = 0;
  /** A restore or rewind replaces it. */
  let kernel: World['kernel'] | undefined;
  followJump();

  function followJump(): void {
    if (kernel === world.kernel) return;
    ({ kernel } = world);
    calls.endAll();
    fakeMs = Math.floor(world.now / 1_000);
    nextUs = 0;
    fakeClock?.setDate(dateOf(world).getTime());
  }

  function noteActivity(): void {
    if (endpoint?.connections.hasInsider() === true) mayHaveWork = true;
    onActivity();
  }

  async function moveTimers(): Promise<void> {
    const ms = Math.floor(world.now / 1_000) - fakeMs;
    if (fakeClock === undefined || ms <= 0) return;
    const fromEpochMs = world.kernel.state.startMs + fakeMs;
    fakeMs += ms;
    fakeClock.resumeAt(fromEpochMs);
    if (!(await fakeClock.advance(ms)) || endpoint === undefined) return;
    // Waiting for silence at every step would be slow. A client that a timer woke shows itself within two turns.
    await nextTurn();
    await nextTurn();
    if (hasOperations()) mayHaveWork = true;
  }

  async function waitForInsiders(connections: Connections): Promise<void> {
    mayHaveWork = false;
    // At other moments they are the test's own, which may be polling for the very answer that is held back.
    const timers = isFast() && fakeClock === undefined ? watchShortTimers() : undefined;
    await silence(async () => {
      // Fake timers also hold back `setImmediate` and `nextTick`.
      await fakeClock?.advance(0);
      const wasActive = mayHaveWork;
      mayHaveWork = false;
      return timers?.werePending() === true || wasActive || connections.isConnecting();
    });
    timers?.stop();
  }

  async function waitForOutsiders(connections: Connections): Promise<void> {
    const endMs = realNowMs() + REACTION_MS;
    while (!calls.hasRequests() && connections.hasOutsider() && realNowMs() < endMs) await realSleep(1);
  }

  /** Time stands still for a webhook, unless a client has asked something since: the webhook may be waiting for that answer. */
  function waitsForWebhook(): boolean {
    const sinceUs = webhooks.workingSince();
    return sinceUs !== undefined && (calls.askedAt() ?? Number.NEGATIVE_INFINITY) < sinceUs;
  }

  async function waitForWebhooks(): Promise<void> {
    while (waitsForWebhook() && !calls.hasRequests()) await realSleep(1);
    webhooks.admit();
  }

  function hasWebhookWork(): boolean {
    return webhooks.hasAnswers() || waitsForWebhook();
  }

  async function exchange(): Promise<void> {
    followJump();
    await moveTimers();
    calls.isOpening();
    const hasSpoken = calls.hasResponses();
    const connections = endpoint?.connections;
    if (hasSpoken && connections?.hasInsider() === true) mayHaveWork = true;
    calls.deliver();
    if (connections !== undefined && hasSpoken && isFast()) await waitForOutsiders(connections);
    if (connections !== undefined && mayHaveWork) await waitForInsiders(connections);
    mayHaveWork = false;
    if (hasWebhookWork()) await waitForWebhooks();
    calls.admit();
    const stepUs = calls.isOpening() ? OPENING_STEP_US : STEP_US;
    const isAlone = endpoint === undefined && fakeClock === undefined;
    nextUs = isAlone ? Number.MAX_SAFE_INTEGER : (Math.floor(world.now / stepUs) + 1) * stepUs;
  }

  return {
    calls,
    hasWebhookWork,
    isDue: () =>
      catchingUp !== undefined ||
      kernel !== world.kernel ||
      mayHaveWork ||
      world.now >= nextUs ||
      calls.hasResponses() ||
      calls.hasRequests() ||
      hasWebhookWork(),
    nextUs: () => nextUs,
    catchUp() {
      catchingUp ??= exchange().finally(() => {
        catchingUp = undefined;
      });
      return catchingUp;
    },
    connections: () => endpoint?.connections,
    kubeconfig() {
      endpoint ??= openEndpoint(expireBrokenWatches(calls.live), { onConnection: noteActivity });
      return endpoint.kubeconfig;
    },
    expectWork() {
      mayHaveWork = true;
    },
    followJump,
    close() {
      webhooks.close();
      endpoint?.close();
      endpoint = undefined;
    },
  };
}

/** The clock of a machine that has the right time. */
export function dateOf({ kernel: { state } }: World): Date {
  return new Date(state.startMs + Math.floor(state.now / 1_000));
}
