/**
 * Records the way of a request as it happens: its packets, its server, its answer, and the calls that the server makes for it. Only users and
 * applications begin a record, so a cluster that nobody asks records nothing.
 */

import { isRecord } from '../lib/is-record.ts';
import { isDnsAnswer, isDnsQuestion } from '../lib/network/dns.ts';
import { beginUserCall, updateUserCall } from './call-history.ts';
import { callOf, isEvent } from './events.ts';
import { EXTERNAL } from './hosts.ts';
import type { CallId } from './io.ts';
import type { QueueRow } from './queue.ts';
import { isCommand, type Party, type RecordedCall, type RecordedPacket, type Trail } from './recorded-calls.ts';
import { keepRequest } from './sent-requests.ts';
import type { Call, KernelState, Process } from './state.ts';

const MAX_ROOTS = 100;
/** Of one caller to one address, so that a busy client does not displace the others. */
const MAX_ALIKE = 10;
const MAX_CALLS_PER_ROOT = 60;
const MAX_NAMES = 20;

export interface Recorder {
  /** Finds out which call the step of this row serves. */
  enter(row: QueueRow): void;
  leave(): void;
  /** Lets a timer or a new process go on serving the call that the running step serves. */
  passOn(row: QueueRow): void;
  begin(call: Call): void;
  /** Until the next call, the packets belong to this record. */
  dialFor(record: RecordedCall | undefined): void;
  readonly isDialing: boolean;
  addPacket(packet: RecordedPacket): void;
  end(call: Call, error: string | undefined, body?: unknown): void;
}

export function createRecorder(state: KernelState, isRecorded: (process: Process) => boolean): Recorder {
  const { roots, causes } = state.recording;
  let served: CallId | undefined;
  let dialing: RecordedCall | undefined;

  function servedBy({ seq, event }: QueueRow): CallId | undefined {
    const inherited = causes.get(seq);
    if (inherited !== undefined) causes.delete(seq);
    const call = state.calls.get(callOf(event) ?? 0);
    if (call?.trail === undefined) return inherited;
    return isEvent(event, 'REQUEST') || isEvent(event, 'INPUT') ? call.id : call.trail.cause;
  }

  /** The trail of the served call, as long as its client waits. */
  function openTrail(): Trail | undefined {
    const call = served === undefined ? undefined : state.calls.get(served);
    return call?.isAnswered === false ? call.trail : undefined;
  }

  function addRoot(record: RecordedCall): void {
    const alike = roots.filter((each) => isAlike(each, record));
    const oldest = alike.length >= MAX_ALIKE ? alike[0] : roots.length >= MAX_ROOTS ? leastNeeded(roots) : undefined;
    if (oldest !== undefined) roots.splice(roots.indexOf(oldest), 1);
    roots.push(record);
  }

  function trailOf(call: Call, above: Trail | undefined): Trail | undefined {
    if (above === undefined) {
      if (!isRecorded(call.caller) || !isOfApplication(call)) return undefined;
      const record = newRecord(call, call.body);
      addRoot(record);
      return { record, isOwn: true, cause: undefined, room: { left: MAX_CALLS_PER_ROOT } };
    }
    const { room } = above;
    if (room.left === 0 || !isOfApplication(call)) return { ...above, isOwn: false, cause: served };
    room.left--;
    const record = newRecord(call, shortened(call.body));
    above.record.calls.push(record);
    return { record, isOwn: true, cause: served, room };
  }

  function newRecord({ id, caller, address, options }: Call, body: unknown): RecordedCall {
    return {
      id,
      at: state.now,
      caller: partyOf(caller),
      address,
      resolved: caller.resolved?.get(address.slice(0, address.lastIndexOf(':'))),
      stopsAfter: options.stopsAfter,
      protocol: options.protocol ?? 'tcp',
      tls: options.tls,
      body,
      packets: [],
      server: undefined,
      route: undefined,
      end: undefined,
      calls: [],
    };
  }

  function rememberName(caller: Process, question: unknown, answer: unknown): void {
    if (!isDnsQuestion(question) || !isDnsAnswer(answer)) return;
    caller.resolved ??= new Map();
    for (const { type, data } of answer.answers)
      if (type === 'A' && (caller.resolved.size < MAX_NAMES || caller.resolved.has(data)))
        caller.resolved.set(data, Object.freeze({ name: question.name, at: state.now }));
  }

  return {
    enter(row) {
      served = roots.length === 0 ? undefined : servedBy(row);
    },
    leave() {
      served = undefined;
    },
    passOn({ seq }) {
      if (served !== undefined && openTrail() !== undefined) causes.set(seq, served);
    },
    begin(call) {
      if (call.caller.program === EXTERNAL) beginUserCall(state, call);
      // The kernel's own query for a name belongs to the call that waits for it.
      const waiting = call.lookup && state.calls.get(call.lookup.call);
      if (waiting === undefined) call.trail = trailOf(call, openTrail());
      else if (waiting.trail?.isOwn === true) call.trail = trailOf(call, waiting.trail);
    },
    dialFor(record) {
      dialing = record;
      if (record !== undefined) record.packets = [];
    },
    get isDialing() {
      return dialing !== undefined;
    },
    addPacket(packet) {
      if (dialing !== undefined) dialing.packets = [...dialing.packets, packet];
    },
    end(call, error, body) {
      if (call.caller.program === EXTERNAL) updateUserCall(state, call.id, { end: { at: state.now, error } });
      const record = recordOf(call);
      if (record === undefined) return;
      if (record.end === undefined) {
        record.end = { at: state.now, error, body: shortened(body) };
        state.recording.sent ??= new Map();
        if (call.trail?.cause === undefined && call.lookup === undefined)
          keepRequest(state.recording.sent, record, record.end);
      }
      rememberName(call.caller, call.body, body);
    },
  };
}

export function recordOf({ trail }: Call): RecordedCall | undefined {
  return trail?.isOwn === true ? trail.record : undefined;
}

export function partyOf({ id, program, host, ip, ownNetwork, log }: Process): Party {
  return { process: id, program, host, ip, ownNetwork, log };
}

function isAlike(one: RecordedCall, other: RecordedCall): boolean {
  return (
    one.address === other.address &&
    one.caller.ip === other.caller.ip &&
    one.caller.host === other.caller.host &&
    (one.caller.process === other.caller.process || isCommand(one.caller) === isCommand(other.caller))
  );
}

/** The oldest that has been repeated since, so that a user's single request outlasts those of many busy clients. */
function leastNeeded(roots: readonly RecordedCall[]): RecordedCall | undefined {
  return roots.find((root) => roots.findLast((each) => isAlike(each, root)) !== root) ?? roots[0];
}

/** HTTP, DNS, a database's protocol, plain text, a ping or a mere connection. Kubernetes' own requests use TLS and have no headers. */
function isOfApplication({ body, options }: Call): boolean {
  if (!isRecord(body)) return options.stopsAfter !== undefined || options.protocol === 'icmp';
  if (typeof body['path'] === 'string') return options.tls === undefined || 'headers' in body;
  const isLookup = isDnsQuestion(body) && 'type' in body && body.nslookup?.isSurplus !== true;
  return 'dialect' in body || 'redis' in body || 'text' in body || isLookup;
}

const MAX_TEXT_LENGTH = 500;
const MAX_ITEMS = 20;
const MAX_DEPTH = 5;

/** A small copy, so that the record does not keep large answers alive. */
function shortened(value: unknown, depth = 0): unknown {
  if (typeof value === 'string') return value.slice(0, MAX_TEXT_LENGTH);
  if (typeof value !== 'object' || value === null) return value;
  if (depth === MAX_DEPTH) return undefined;
  if (Array.isArray(value)) return Object.freeze(value.slice(0, MAX_ITEMS).map((item) => shortened(item, depth + 1)));
  const fields = Object.entries(value).slice(0, MAX_ITEMS);
  return Object.freeze(Object.fromEntries(fields.map(([name, field]) => [name, shortened(field, depth + 1)])));
}
