/**
 * The newest calls of users to HTTPS servers, and the calls of programs that a server finds worth keeping, each with what its server has noted about it.
 * The kernel keeps them, because a call may never reach a server, and because they outlive it.
 */
import { has, text } from '../lib/fields.ts';
import type { Us } from '../lib/units.ts';
import type { Address, CallId } from './network/call-types.ts';

/** Both lists are oldest first. */
export interface CallHistory {
  readonly ofUsers: PastCall[];
  readonly ofPrograms: PastCall[];
  /** Grows with each change. */
  version: number;
}

/** Frozen. */
export interface PastCall {
  readonly id: CallId;
  readonly at: Us;
  readonly address: Address;
  readonly method: string;
  readonly path: string;
  readonly userAgent: string;
  readonly handling?: object;
  readonly end?: { readonly at: Us; readonly error: string | undefined };
  /** Calls of programs with the same topic are kept as one, with the time of the first. */
  readonly topic?: string;
  readonly count: number;
}

interface Keeper {
  readonly now: Us;
  readonly recording: { history?: CallHistory };
}

interface OpenCall {
  readonly id: CallId;
  readonly address: Address;
  readonly body: unknown;
  readonly tls: unknown;
}

const MAX_OF_USERS = 60;
/** A client that polls does not displace the writes. */
const MAX_READS = 40;
const MAX_OF_PROGRAMS = 16;

export function beginUserCall(state: Keeper, call: OpenCall): void {
  // kubectl without a kubeconfig uses no TLS.
  if (!has(call.body, 'path') || (call.tls === undefined && !has(call.body, 'userAgent'))) return;
  const { ofUsers } = historyToChange(state);
  if (ofUsers.length >= MAX_OF_USERS) {
    const isRead = ({ method }: PastCall) => method === 'GET';
    ofUsers.splice(ofUsers.filter(isRead).length > MAX_READS ? ofUsers.findIndex(isRead) : 0, 1);
  }
  ofUsers.push(Object.freeze(pastCall(call, state.now)));
}

/** Adds to a user's call, unless it has ended. */
export function updateUserCall(state: Keeper, id: CallId, news: Pick<PastCall, 'handling' | 'end'>): void {
  const calls = state.recording.history?.ofUsers ?? [];
  const index = calls.findLastIndex((call) => call.id === id);
  const known = calls[index];
  if (known && !known.end) historyToChange(state).ofUsers[index] = Object.freeze({ ...known, ...news });
}

export function keepProgramCall(state: Keeper, call: OpenCall, handling: object, topic: string): void {
  const { ofPrograms } = historyToChange(state);
  const index = ofPrograms.findIndex((each) => each.topic === topic);
  const [earlier] = index < 0 ? [] : ofPrograms.splice(index, 1);
  const count = (earlier?.count ?? 0) + 1;
  const end = { at: state.now, error: undefined };
  ofPrograms.push(Object.freeze({ ...pastCall(call, earlier?.at ?? state.now), handling, topic, count, end }));
  if (ofPrograms.length > MAX_OF_PROGRAMS) ofPrograms.shift();
}

function pastCall({ id, address, body }: OpenCall, at: Us): PastCall {
  const userAgent = text(body, 'userAgent');
  return { id, at, address, method: text(body, 'method'), path: text(body, 'path'), userAgent, count: 1 };
}

function historyToChange({ recording }: Keeper): CallHistory {
  recording.history ??= { ofUsers: [], ofPrograms: [], version: 0 };
  recording.history.version++;
  return recording.history;
}
