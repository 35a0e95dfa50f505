/**
 * Tracks the messages of a running cluster for the map. In slow motion, time stops while a message travels; at higher speeds, only the connections used
 * recently are highlighted.
 */

import { type Hop, hopOf, type Message, subjectOf } from '../../../sim/cluster/observe/hops.ts';
import { createTraceReader } from '../../../sim/cluster/observe/trace.ts';
import type { World } from '../../../sim/cluster/world.ts';
import type { TrafficView } from './traffic-view.ts';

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
/** In slow motion, heartbeats are shown after this long without other messages, and at most this often. */
const quietMs = 2_500;
const arrivedKept = 60;
const lookBack = 3_000;
const subjectsKept = 8_000;

type ArrivedHop = Hop & { readonly atUs: number; readonly cause: number; readonly seq: number };

/** The messages seen so far in one world. A rewind or a look at the past begins a new record. */
interface TrafficRecord {
  readonly kernel: World['kernel'];
  readonly reader: ReturnType<typeof createTraceReader>;
  /** The object that each message is about, by its sequence number. */
  subjects: Map<number, string>;
  /** Virtual time of the last similar message, by its `messageKey`. */
  lastSeenUs: Map<string, number>;
  arrived: ArrivedHop[];
  flying: readonly Hop[];
  /** Sequence numbers of the messages whose flight has been shown. */
  readonly departed: Set<number>;
}

function newRecord({ kernel }: World): TrafficRecord {
  return {
    kernel,
    reader: createTraceReader(),
    subjects: new Map(),
    lastSeenUs: new Map(),
    arrived: [],
    flying: [],
    departed: new Set(),
  };
}

export class Traffic {
  readonly #shown: () => World;
  #record: TrafficRecord;
  /** The last view, reused while nothing visible changes. */
  #lastView: { readonly key: string; readonly view: TrafficView } | undefined;
  /** Real time of the last message on each connection. */
  readonly #lastUsedMs = new Map<string, number>();
  /** Real time of the last message that was no heartbeat. */
  #newsAtMs = 0;
  #travelledMs = 0;
  #flightMs = flightMs;
  /** Virtual time that has passed since the last event, not yet enough to reach the next. */
  #owedUs = 0;

  /** @param shown  the world on screen: the current world or a past world */
  constructor(shown: () => World) {
    this.#shown = shown;
    this.#record = newRecord(shown());
  }

  /** @param speed  simulated seconds per real second; 0 while paused */
  view(speed: number): TrafficView {
    const isFollowed = speed < 1;
    const { arrived, flying } = this.#catchUp();
    const nowMs = performance.now();
    for (const [pair, atMs] of this.#lastUsedMs) if (nowMs - atMs > glowMs) this.#lastUsedMs.delete(pair);
    const newest = arrived.at(-1);
    const isFlying = isFollowed && flying.length > 0;
    const progress = isFlying ? Math.min(1, this.#travelledMs / this.#flightMs) : 1;
    const busy = isFollowed ? [] : [...this.#lastUsedMs.keys()];
    const isFresh = newest !== undefined && this.#shown().now - newest.atUs < landedUs;
    const key = [newest?.seq, isFollowed, isFresh, isFlying, progress, ...busy].join(' ');
    if (this.#lastView?.key === key) return this.#lastView.view;
    const landed = arrived.filter((hop) => hop.cause === newest?.cause && hop.atUs > newest.atUs - togetherUs);
    const view = {
      flying: isFlying ? flying : isFollowed && isFresh ? landed : [],
      progress,
      arrived: arrived.slice(-arrivedKept),
      busy: new Set(busy),
    };
    this.#lastView = { key, view };
    return view;
  }

  /** Advances the world in slow motion; time stops while a message is in transit. */
  live(elapsedMs: number, speed: number): void {
    const world = this.#shown();
    const record = this.#currentRecord();
    this.#flightMs = speed <= slowestSpeed ? slowestFlightMs : flightMs;
    if (record.flying.length > 0) {
      this.#travelledMs += elapsedMs;
      if (this.#travelledMs < this.#flightMs) return;
      record.flying = [];
    } else this.#owedUs += elapsedMs * 1_000 * speed;
    const untilUs = world.now + this.#owedUs;
    while ((record.kernel.nextAt() ?? Number.POSITIVE_INFINITY) <= untilUs && !this.#departs(record)) world.step();
    if (record.flying.length === 0) world.runUntil(Math.floor(untilUs));
    this.#owedUs = record.flying.length === 0 ? untilUs - Math.floor(untilUs) : 0;
  }

  /** @returns whether a message has arrived since the last call */
  hasArrived(): boolean {
    const before = this.#record.arrived.at(-1);
    return this.#catchUp().arrived.at(-1) !== before;
  }

  #currentRecord(): TrafficRecord {
    if (this.#record.kernel !== this.#shown().kernel) this.#record = newRecord(this.#shown());
    return this.#record;
  }

  #catchUp(): TrafficRecord {
    const record = this.#currentRecord();
    for (const { row } of record.reader.read(record.kernel.trace, lookBack)) this.#read(row, record);
    if (record.arrived.length > 2 * arrivedKept) record.arrived = record.arrived.slice(-arrivedKept);
    record.subjects = withoutOldest(record.subjects);
    record.lastSeenUs = withoutOldest(record.lastSeenUs);
    return record;
  }

  #read(row: Message, record: TrafficRecord): void {
    const hop = hopOf(row, record.kernel.state, record.subjects);
    const subject = subjectOf(row, hop, record.subjects);
    if (subject !== '') record.subjects.set(row.seq, subject);
    if (!hop || hop.act === 'pulse') return;
    const nowMs = performance.now();
    this.#lastUsedMs.set(`${hop.from}>${hop.to}`, nowMs);
    this.#newsAtMs = nowMs;
    // Messages with the same cause belong together; other repetitions are skipped.
    if (isEcho(hop, row.at, record) && record.arrived.at(-1)?.cause !== row.cause) return;
    record.lastSeenUs.set(messageKey(hop), row.at);
    record.arrived.push({ ...hop, atUs: row.at, cause: row.cause, seq: row.seq });
  }

  /** Checks the next event. @returns whether it is a message to show, for which time must stop */
  #departs(record: TrafficRecord): boolean {
    const { state } = record.kernel;
    const canReceive = ({ to }: Message) => state.processes.get(to)?.paused === false;
    const next = state.queue.heap[0];
    if (!next || next.from === '' || record.departed.has(next.seq) || !canReceive(next)) return false;
    this.#catchUp();
    const hop = hopOf(next, state, record.subjects);
    if (!hop || isEcho(hop, next.at, record)) return false;
    if (performance.now() - this.#newsAtMs < quietMs && hop.act === 'pulse') return false;
    this.#newsAtMs = performance.now();
    if (record.departed.size > subjectsKept) record.departed.clear();
    const flying: Hop[] = [];
    for (const row of state.queue.heap) {
      if (row.cause !== next.cause || row.at - next.at > togetherUs || !canReceive(row)) continue;
      const other = hopOf(row, state, record.subjects);
      if (other?.act !== hop.act || other.from !== hop.from) continue;
      flying.push(other);
      record.departed.add(row.seq);
    }
    record.flying = flying;
    this.#travelledMs = 0;
    return true;
  }
}

function withoutOldest<Key, Value>(map: Map<Key, Value>): Map<Key, Value> {
  return map.size > subjectsKept ? new Map([...map].slice(-subjectsKept / 2)) : map;
}

function isEcho(hop: Hop, atUs: number, { lastSeenUs }: TrafficRecord): boolean {
  const beforeUs = lastSeenUs.get(messageKey(hop));
  return beforeUs !== undefined && atUs - beforeUs < echoUs;
}

/** @returns a key that is equal for the same message between the same programs, on any machine */
function messageKey({ from, to, act, object }: Hop): string {
  const program = (part: string) => part.slice(part.indexOf('/') + 1);
  const isWatch = act === 'isNew' || act === 'isChanged' || act === 'isGone';
  return `${program(from)}>${isWatch ? to : program(to)} ${act} ${object}`;
}
