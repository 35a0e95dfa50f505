/** The ways of the newest requests of users and applications, from what the kernel has recorded while they were under way. */

import type { CallId } from '../../../kernel/io.ts';
import {
  type ChosenRoute,
  HUNG_UP,
  type Party,
  type RecordedCall,
  type RecordedPacket,
  type SentRequest,
} from '../../../kernel/recorded-calls.ts';
import type { KernelState } from '../../../kernel/state.ts';
import { splitHostPort } from '../../../lib/address.ts';
import { isRecord } from '../../../lib/is-record.ts';
import { isDnsAnswer, isDnsQuestion } from '../../../lib/network/dns.ts';
import { isAddress } from '../../../lib/network/resolver.ts';
import type { Us } from '../../../lib/units.ts';
import { type Answer, type Asked, answerIn, askedIn } from './contents.ts';

export { isCommand } from '../../../kernel/recorded-calls.ts';
export type { Answer, Asked, RecordedPacket, SentRequest };

export interface Way {
  readonly id: CallId;
  readonly at: Us;
  readonly from: Place;
  readonly asked: Asked;
  /** The host and the port, as in its `SentRequest`. */
  readonly address: string;
  /** Undefined if the caller was given an address, or had the name in a file. */
  readonly name: NameLookup | undefined;
  /** '' if the name has no address. */
  readonly ip: string;
  /** 0 if the caller has only looked up a name. */
  readonly port: number;
  /** With the rule on the node that chose its destination, and the filters that it met. None within a pod or between two machines. */
  readonly packet: RecordedPacket | undefined;
  readonly server: (Place & { readonly port: number }) | undefined;
  /** Set if the server is the proxy of an Ingress or a Gateway. */
  readonly route: ChosenRoute | undefined;
  /** The requests that the server made in turn. */
  readonly calls: readonly Way[];
  /** Undefined while the caller waits. */
  readonly answer: Answer | undefined;
  /** Undefined while the caller waits. */
  readonly endedAt: Us | undefined;
  /** What is needed to send it again. */
  readonly sent: Pick<RecordedCall, 'body' | 'tls' | 'protocol' | 'stopsAfter'>;
}

/** A process, which may have ended since. */
export interface Place extends Party {
  readonly pod: { readonly namespace: string; readonly name: string; readonly container: string } | undefined;
}

export interface NameLookup {
  /** As the caller was given it, if that is known; else the name that it asked for last. */
  readonly name: string;
  readonly at: Us;
  /** Set if it found no address. */
  readonly failure:
    | {
        /** Of the name server; '' if none answered. */
        readonly code: string;
        readonly query: Way | undefined;
        /** The names in its queries, with the search domains. */
        readonly tried: readonly string[];
      }
    | undefined;
}

/** Oldest first. */
export function waysOf(state: KernelState): readonly Way[] {
  return waysIn(state.recording.roots);
}

export function wayOf(state: KernelState, id: CallId): Way | undefined {
  const call = state.recording.roots.find((each) => each.id === id);
  return call && requestWay(call);
}

/** The beginning of the body of the HTTP response to one of `waysOf`; empty if there is none. */
export function pageOf(state: KernelState, id: CallId): string {
  const response = state.recording.roots.find((each) => each.id === id)?.end?.body;
  return isRecord(response) && typeof response['body'] === 'string' ? response['body'] : '';
}

/** @param caller  a machine, or `pod/NAMESPACE/NAME`. @returns its requests that have ended, oldest first */
export function requestsSentBy({ recording }: KernelState, caller: string): readonly SentRequest[] {
  return recording.sent?.get(caller) ?? [];
}

/** The names for which the caller of a way has got an address since. Such a look-up is no way of its own. */
export function namesFoundAfter(state: KernelState, { at, from }: Way): readonly string[] {
  return namesIn(
    state.recording.roots.filter((call) => call.at > at && call.caller.ip === from.ip && hasAddress(call)),
  );
}

/** The newest query of busybox's `nslookup` from the pod with this address. */
export function lastNslookupFrom({ recording }: KernelState, ip: string | undefined) {
  const { body, end } = recording.roots.findLast((call) => call.caller.ip === ip && isOfNslookup(call)) ?? {};
  if (!isDnsQuestion(body) || body.nslookup === undefined) return undefined;
  return { ...body.nslookup, found: isDnsAnswer(end?.body) && end.body.answers.length > 0 ? body.name : undefined };
}

function isOfNslookup({ body }: RecordedCall): boolean {
  return isDnsQuestion(body) && body.nslookup !== undefined;
}

/** Whether the request got no answer or an error. */
export function hasFailed({ answer, name, packet }: Way): boolean {
  return answer === undefined ? name?.failure !== undefined || packet?.outcome === 'dropped' : answer.isFailure;
}

/** The call of the server that explains its error, or that it was waiting for. A call that it tried again with success does not count. */
export function failedCallOf(way: Way): Way | undefined {
  const last = way.calls.at(-1);
  // A program may try older names of a server after the one that it wants.
  const unnamed = way.calls[way.calls.findLastIndex(({ name }) => name?.failure === undefined) + 1];
  if (unnamed !== undefined) return unnamed;
  if (last !== undefined && (isBroken(last) || last.answer === undefined)) return last;
  return hasFailed(way) ? way.calls.findLast(isBroken) : undefined;
}

/** Also true if the server has answered well although its last call failed. */
export function isBroken(way: Way): boolean {
  return hasFailed(way) || failedCallOf(way) !== undefined;
}

/** A look-up that found an address is part of the request that follows it. A ping is no request. */
function waysIn(calls: readonly RecordedCall[]): readonly Way[] {
  const requests = calls.filter(({ protocol }) => protocol !== 'icmp');
  return groupsIn(requests).flatMap((group) => {
    const last = group.at(-1);
    if (last === undefined) return [];
    if (!isQuery(last) && last.stopsAfter !== 'lookup') return requestWay(last);
    if (hasAddress(last)) return [];
    if (!isQuery(last)) return lookupWay(last, last.calls);
    return lookupWay(group.findLast(({ end }) => end !== undefined) ?? last, group);
  });
}

/** The queries of one caller for the search domains of one name form a group; any other call is alone. */
function groupsIn(calls: readonly RecordedCall[]): readonly (readonly RecordedCall[])[] {
  const groups = new Set<RecordedCall[]>();
  const newest = new Map<string, RecordedCall[]>();
  for (const call of calls) {
    const before = newest.get(call.caller.process) ?? [];
    const last = before.at(-1);
    const group = last !== undefined && continues(last, call) ? before : [];
    group.push(call);
    newest.set(call.caller.process, group);
    // It moves to the end.
    groups.delete(group);
    groups.add(group);
  }
  return [...groups];
}

function isQuery({ body }: RecordedCall): boolean {
  return isDnsQuestion(body);
}

function hasAddress({ end }: RecordedCall): boolean {
  return isDnsAnswer(end?.body) && end.body.answers.length > 0;
}

/** Whether the resolver has gone on to the next search domain, type or try. */
function continues(query: RecordedCall, later: RecordedCall): boolean {
  const label = ({ body }: RecordedCall) => (isDnsQuestion(body) ? body.name.split('.')[0] : undefined);
  return isQuery(query) && !hasAddress(query) && label(query) === label(later);
}

function lookupWay(call: RecordedCall, queries: readonly RecordedCall[]): Way {
  const name = isDnsQuestion(call.body) ? (call.body.nslookup?.given ?? givenName(queries)) : call.address;
  const failure = failureOf(call, queries);
  const answer = call.end && {
    status: undefined,
    error: call.end.error ?? failure?.code,
    isFailure: true,
    isFromServer: false,
  };
  return {
    ...plainWay(call),
    asked: { protocol: 'dns' },
    name: { name, at: call.at, failure },
    ip: '',
    port: 0,
    packet: undefined,
    server: undefined,
    answer,
  };
}

function namesIn(queries: readonly RecordedCall[]): readonly string[] {
  return queries.flatMap(({ body }) => (isDnsQuestion(body) ? body.name : []));
}

/** A resolver asks for the given name after its search domains or, with enough dots, before them. */
function givenName(queries: readonly RecordedCall[]): string {
  const names = namesIn(queries);
  const last = names.at(-1) ?? '';
  if (names.some((name) => name.startsWith(`${last}.`))) return last;
  return names.findLast((name) => last.startsWith(`${name}.`)) ?? last;
}

/** Three search domains, the name itself, and a second try. */
const QUERIES_OF_A_LOOKUP = 5;

function failureOf(call: RecordedCall, queries: readonly RecordedCall[]): NameLookup['failure'] {
  const last = queries.at(-1);
  const tried = namesIn(queries);
  if (last === undefined)
    return call.end?.error?.includes('lookup ') === true ? { code: 'NXDOMAIN', query: undefined, tried } : undefined;
  if (hasAddress(last)) return undefined;
  // The last query is passed on to the outside, and an impatient client does not wait for that answer.
  const isDelivered = last.server !== undefined;
  const answered = queries.slice(isDelivered ? -QUERIES_OF_A_LOOKUP : -1).findLast(({ end }) => isDnsAnswer(end?.body));
  const body = answered?.end?.body;
  if (answered !== undefined && isDnsAnswer(body))
    return call.end && { code: body.code, query: plainWay(answered), tried };
  const isLost = call.end !== undefined || last.end !== undefined || last.packets.at(-1)?.outcome === 'dropped';
  return isLost ? { code: '', query: plainWay(last), tried } : undefined;
}

function requestWay(call: RecordedCall): Way {
  const { host } = splitHostPort(call.address);
  // The kernel's queries for this call are recorded below it, before anything that the server does.
  const queries = call.calls.filter(
    (each) => isQuery(each) && each.caller.process === call.caller.process && !isAddress(host),
  );
  const isNamed = !isAddress(host) && host !== 'localhost';
  const isConnecting = call.packets.length > 0 || call.server !== undefined;
  const failure = isNamed && !isConnecting ? failureOf(call, queries) : undefined;
  const name = isNamed ? { name: host, at: call.at, failure } : call.resolved && { ...call.resolved, failure };
  return { ...plainWay(call), name, calls: waysIn(call.calls.filter((each) => !queries.includes(each))) };
}

function plainWay(call: RecordedCall): Way {
  const { id, at, caller, address, body, tls, protocol, stopsAfter, packets, server, route, end } = call;
  const { host, port = 0 } = splitHostPort(address);
  const given = host === 'localhost' ? '127.0.0.1' : isAddress(host) ? host : undefined;
  // A client that has its answer, or has lost interest, closes an open connection.
  const hasLeft = end?.error === HUNG_UP && server !== undefined;
  return {
    id,
    at,
    from: placeOf(caller),
    address,
    asked: askedIn(body, tls !== undefined),
    name: undefined,
    ip: given ?? packets[0]?.ip ?? server?.ip ?? '',
    port,
    packet: packets.at(-1),
    server: server && { ...placeOf(server), port: server.port },
    route,
    calls: [],
    answer: hasLeft ? undefined : end && answerIn(end.error, isRecord(end.body) ? end.body : {}),
    endedAt: end?.at,
    sent: { body, tls, protocol, stopsAfter },
  };
}

/** The processes of containers have the ids `HOST/NAMESPACE/POD/CONTAINER…`. */
export function placeOf(party: Party): Place {
  const [, namespace = '', name = '', container] = party.process.split('/');
  return {
    ...party,
    pod: container === undefined ? undefined : { namespace, name, container: container.replace(/#.*/, '') },
  };
}
