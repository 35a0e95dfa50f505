/**
 * Tracks the messages of a running cluster for the map. In slow motion, time stops while a message travels; at higher speeds, only the connections used
 * recently are highlighted.
 */

import type { World } from '../../cluster/world.ts';
import { peek } from '../../kernel/queue.ts';
import { isAfter, newestFirst, type TraceRow } from '../../kernel/trace.ts';
import { hopOf, type Message, subjectOf } from './hops.ts';
import type { Hop, TrafficView } from './traffic-view.ts';

export interface Traffic {
  /** @param speed  simulated seconds per real second; 0 while paused */
  view(speed: number): TrafficView;
  /** Advances the world in slow motion; time stops while a message is in transit. */
  live(elapsedMs: number, speed: number): void;
  /** @returns whether a message has arrived since the last call */
  hasArrived(): boolean;
}

/** Duration of the animation of a message; it is longer at lower speeds. */
const flightMs = 650;
const slowestFlightMs = 1_600;
const slowestSpeed = 0.01;
/** The same message to another member or watcher within this virtual time is not shown again. */
const echoUs = 20_000;
/** Messages that one part sends to several others within this virtual time are shown together. */
const togetherUs = 2_000;
const glowMs = 600;
/** Virtual time for which an arrived message stays highlighted. */
const landedUs = 2_000_000;
/** Heartbeats are shown after this long without other messages, and at most this often. */
const quietMs = 2_500;
const arrivedKept = 60;
const lookBack = 3_000;
const subjectsKept = 8_000;

/** @param shown  the world on screen: the current one or a past one */
export function createTraffic(shown: () => World): Traffic {
  let { kernel } = shown();
  let lastRead: TraceRow | undefined;
  let subjects = new Map<number, string>();
  let arrived: (Hop & { readonly atUs: number; readonly cause: number; readonly seq: number })[] = [];
  /** The last view, reused while nothing visible changes. */
  let last: { readonly look: string; readonly view: TrafficView } | undefined;
  /** Virtual time of the last similar message, by its `messageKey`. */
  let said = new Map<string, number>();
  const spoke = new Map<string, number>();
  let newsAtMs = 0;
  let flying: readonly Hop[] = [];
  let travelledMs = 0;
  let lastsMs = flightMs;
  /** Virtual time that has passed since the last event, not yet enough to reach the next. */
  let owedUs = 0;
  const left = new Set<number>();

  const forget = () => {
    ({ kernel } = shown());
    lastRead = undefined;
    subjects = new Map();
    said = new Map();
    arrived = [];
    flying = [];
    left.clear();
  };
  const isEcho = (hop: Hop, atUs: number) => {
    const before = said.get(messageKey(hop));
    return before !== undefined && atUs - before < echoUs;
  };
  const read = ({ row }: TraceRow) => {
    const hop = hopOf(row, kernel.state, subjects);
    const subject = subjectOf(row, hop, subjects);
    if (subject !== '') subjects.set(row.seq, subject);
    if (!hop) return;
    const nowMs = performance.now();
    if (hop.act === 'pulse' && nowMs - newsAtMs < quietMs) return;
    spoke.set(`${hop.from}>${hop.to}`, nowMs);
    if (hop.act === 'pulse') return;
    newsAtMs = nowMs;
    // Messages with the same cause belong together; other repetitions are skipped.
    if (isEcho(hop, row.at) && arrived.at(-1)?.cause !== row.cause) return;
    said.set(messageKey(hop), row.at);
    arrived.push({ ...hop, atUs: row.at, cause: row.cause, seq: row.seq });
  };
  const catchUp = () => {
    if (kernel !== shown().kernel) forget();
    const fresh: TraceRow[] = [];
    for (const row of newestFirst(kernel.trace)) {
      if (!isAfter(row, lastRead) || fresh.length >= lookBack) break;
      fresh.push(row);
    }
    lastRead = fresh[0] ?? lastRead;
    for (const row of fresh.reverse()) read(row);
    if (arrived.length > 2 * arrivedKept) arrived = arrived.slice(-arrivedKept);
    if (subjects.size > subjectsKept) subjects = new Map([...subjects].slice(-subjectsKept / 2));
    if (said.size > subjectsKept) said = new Map([...said].slice(-subjectsKept / 2));
  };

  /** Whether the receiver exists and is not paused. */
  const isHeard = ({ to }: Message) => kernel.state.processes.get(to)?.paused === false;
  /** Checks the next event. @returns whether it is a message to show, for which time must stop */
  const departs = () => {
    const next = peek(kernel.state.queue);
    if (!next || next.from === '' || left.has(next.seq) || !isHeard(next)) return false;
    catchUp();
    const hop = hopOf(next, kernel.state, subjects);
    if (!hop || isEcho(hop, next.at)) return false;
    if (performance.now() - newsAtMs < quietMs && hop.act === 'pulse') return false;
    newsAtMs = performance.now();
    if (left.size > subjectsKept) left.clear();
    flying = [];
    for (const row of kernel.state.queue.heap) {
      if (row.cause !== next.cause || row.at - next.at > togetherUs || !isHeard(row)) continue;
      const other = hopOf(row, kernel.state, subjects);
      if (other?.act !== hop.act || other.from !== hop.from) continue;
      flying = [...flying, other];
      left.add(row.seq);
    }
    travelledMs = 0;
    return true;
  };

  return {
    view(speed) {
      const isFollowed = speed < 1;
      catchUp();
      const now = performance.now();
      for (const [pair, at] of spoke) if (now - at > glowMs) spoke.delete(pair);
      const newest = arrived.at(-1);
      const isFlying = isFollowed && flying.length > 0;
      const progress = isFlying ? Math.min(1, travelledMs / lastsMs) : 1;
      const busy = isFollowed ? [] : [...spoke.keys()];
      const isFresh = newest !== undefined && shown().now - newest.atUs < landedUs;
      const look = [newest?.seq, isFollowed, isFresh, isFlying, progress, ...busy].join(' ');
      if (last?.look === look) return last.view;
      const landed = arrived.filter((hop) => hop.cause === newest?.cause && hop.atUs > newest.atUs - togetherUs);
      const view = {
        flying: isFlying ? flying : isFollowed && isFresh ? landed : [],
        progress,
        arrived: arrived.slice(-arrivedKept),
        busy: new Set(busy),
      };
      last = { look, view };
      return view;
    },
    live(elapsedMs, speed) {
      const world = shown();
      if (kernel !== shown().kernel) forget();
      lastsMs = speed <= slowestSpeed ? slowestFlightMs : flightMs;
      if (flying.length > 0) {
        travelledMs += elapsedMs;
        if (travelledMs < lastsMs) return;
        flying = [];
      } else {
        owedUs += elapsedMs * 1_000 * speed;
      }
      const until = world.now + owedUs;
      for (let at = kernel.nextAt(); at !== undefined && at <= until; at = kernel.nextAt()) {
        if (departs()) break;
        world.step();
      }
      if (flying.length === 0) world.runUntil(Math.floor(until));
      owedUs = flying.length === 0 ? until - Math.floor(until) : 0;
    },
    hasArrived() {
      const { length } = arrived;
      const before = arrived.at(-1);
      catchUp();
      return arrived.length !== length || arrived.at(-1) !== before;
    },
  };
}

/** @returns a key that is equal for the same message between the same programs, on any machine */
function messageKey({ from, to, act, object }: Hop): string {
  const program = (part: string) => part.slice(part.indexOf('/') + 1);
  const isWatch = act === 'isNew' || act === 'isChanged' || act === 'isGone';
  return `${program(from)}>${isWatch ? to : program(to)} ${act} ${object}`;
}
