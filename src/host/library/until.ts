/** `until`: lets time pass until a condition holds. */

import { nextTurn } from '../../platform/next-turn.ts';
import type { Gateway } from '../../shell/laptop/gateway/gateway.ts';
import { revisionOf } from '../../sim/cluster/observe/etcd.ts';
import { formatGoDuration } from '../../sim/lib/time/time.ts';
import type { Us } from '../../sim/lib/units.ts';
import { realNowMs, realSleep } from '../nodejs/real-time.ts';
import { shown } from './arguments.ts';
import type { Clock } from './clock.ts';
import { hasOperations } from './silence.ts';

export interface Waiting<Value = unknown> {
  readonly condition: () => Value | PromiseLike<Value>;
  readonly timeoutUs: Us;
  readonly description: string | undefined;
  readonly hasFakeTimers: boolean;
}

/** A condition is checked after an object has changed or a client has worked, but no more often than this. */
const SHORTEST_STEP_US = 10_000;
/** And at least this often. One that returns a promise only this often, because it usually makes requests. */
const MAX_STEP_US = 500_000;
/** Real time after which other code gets a turn, such as the timeout of the test. */
const SLICE_MS = 20;
const MAX_SOURCE_LENGTH = 200;
/** A condition's promise waits for the cluster's time if nothing has happened for this many rounds. A round is too long to count as a client's timer. */
const STANDSTILL_ROUNDS = 8;
const STANDSTILL_ROUND_MS = 125;
const PENDING = Symbol('pending');

type Truthy<Value> = Exclude<Value, false | 0 | '' | null | undefined>;

/** @returns the first truthy value of the condition */
export function waitUntil<Value>(clock: Clock, waiting: Waiting<Value>): Promise<Truthy<Value>> {
  const { world } = clock.gateway;
  return clock.drive(async (gateway) => {
    const endUs = world.now + waiting.timeoutUs;
    const realEndMs = realNowMs() + waiting.timeoutUs / 1_000;
    let turnedAtMs = realNowMs();
    while (!clock.signal.aborted) {
      const returned = waiting.condition();
      const value = isPromise(returned) ? await outcomeOf(clock, gateway, returned, endUs) : returned;
      if (value === PENDING) throw new Error(timeoutText(clock, waiting, value));
      if (value) return value as Truthy<Value>;
      const stepEndUs = Math.min(endUs, world.now + MAX_STEP_US);
      if (world.now >= endUs) {
        // Other processes work in real time, so they get the whole timeout on the wall as well.
        if (!mayHaveOutsider(clock) || realNowMs() >= realEndMs) throw new Error(timeoutText(clock, waiting, value));
        await followWall(clock, gateway);
      } else if (isPromise(returned)) await gateway.sleep((stepEndUs - world.now) / 1_000, clock.signal);
      else await nextChange(clock, gateway, stepEndUs);
      if (clock.clients.isDue()) await clock.clients.catchUp();
      if (realNowMs() - turnedAtMs < SLICE_MS) continue;
      await nextTurn();
      turnedAtMs = realNowMs();
    }
    throw new Error('until: the cluster is closed.');
  });
}

/** Time passes only for the requests of the promise, unless that is not enough to settle it: it may wait for an informer or a fake timer. */
async function outcomeOf<Value>(
  clock: Clock,
  gateway: Gateway,
  promise: PromiseLike<Value>,
  endUs: Us,
): Promise<Value | typeof PENDING> {
  let isSettled = false;
  const outcome = Promise.resolve(promise).finally(() => {
    isSettled = true;
  });
  const isOver = () => isSettled || clock.signal.aborted;
  await clock.release(gateway, Promise.race([outcome, standstill(clock, isOver)]));
  while (!isOver() && gateway.world.now < endUs) {
    await nextChange(clock, gateway, Math.min(endUs, gateway.world.now + MAX_STEP_US));
    await nextTurn();
  }
  return isSettled ? outcome : PENDING;
}

async function standstill(clock: Clock, isOver: () => boolean): Promise<void> {
  const { world } = clock.gateway;
  for (let rounds = 0; rounds < STANDSTILL_ROUNDS && !isOver(); ) {
    const { now } = world;
    await realSleep(STANDSTILL_ROUND_MS);
    rounds = world.now === now && !hasOperations() && !mayHaveOutsider(clock) ? rounds + 1 : 0;
  }
}

async function nextChange({ clients, signal }: Clock, gateway: Gateway, endUs: Us): Promise<void> {
  const { world } = gateway;
  const [revision, delivered] = [revisionOf(world.kernel.state), clients.calls.delivered()];
  const hasChanged = () => revisionOf(world.kernel.state) !== revision || clients.calls.delivered() !== delivered;
  do await gateway.sleep(Math.min(SHORTEST_STEP_US, endUs - world.now) / 1_000, signal);
  while (world.now < endUs && !signal.aborted && !hasChanged());
}

async function followWall({ signal }: Clock, gateway: Gateway): Promise<void> {
  const fromMs = realNowMs();
  await realSleep(SLICE_MS);
  await gateway.sleep(realNowMs() - fromMs, signal);
}

function mayHaveOutsider({ clients }: Clock): boolean {
  const connections = clients.connections();
  return connections !== undefined && (connections.hasOutsider() || connections.expectsOutsider());
}

function isPromise<Value>(value: Value | PromiseLike<Value>): value is PromiseLike<Value> {
  return typeof value === 'object' && value !== null && 'then' in value && typeof value.then === 'function';
}

function timeoutText({ clients }: Clock, waiting: Waiting, value: unknown): string {
  const source = String(waiting.condition).replace(/\s+/g, ' ');
  const what =
    waiting.description ?? (source.length > MAX_SOURCE_LENGTH ? `${source.slice(0, MAX_SOURCE_LENGTH)}…` : source);
  const state = value === PENDING ? 'its promise is still pending' : `the condition still returns ${shown(value)}`;
  const text = `until: waited ${durationText(waiting.timeoutUs)} of the cluster's time for ${what}; ${state}.`;
  if (waiting.hasFakeTimers || clients.connections()?.hasInsider() !== true) return text;
  return `${text} If your client waits on a timer, pass fake timers to createCluster: real ones do not follow the cluster's time.`;
}

/** `1m` rather than Go's `1m0s`. */
export function durationText(us: Us): string {
  return formatGoDuration(us)
    .replace(/(?<=m)0s$/, '')
    .replace(/(?<=h)0m$/, '');
}
