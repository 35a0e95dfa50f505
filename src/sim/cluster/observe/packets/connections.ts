/** The recorded connections, each with the machine whose rules it has met. */
import { HUNG_UP, isCommand, type RecordedCall, type RecordedPacket } from '../../../kernel/recorded-calls.ts';
import type { KernelState } from '../../../kernel/state.ts';
import { joinHostPort } from '../../../lib/address.ts';
import { isRecord } from '../../../lib/is-record.ts';
import { isDnsQuestion } from '../../../lib/network/dns.ts';
import { type Answer, answerIn } from '../requests/contents.ts';
import { placeOf } from '../requests/ways.ts';
import type { Attempt } from './rules.ts';

export interface SentPacket {
  readonly id: number;
  readonly atUs: number;
  /** A machine, or `pod/default/client`. */
  readonly caller: string;
  readonly container: string | undefined;
  /** It comes from a command, or from a server that works for one. */
  readonly isOfCommand: boolean;
  readonly isLookup: boolean;
  /** The address of the load balancer that the caller has called, and that has passed the connection on. */
  readonly balancer: string | undefined;
  readonly attempt: Attempt;
  readonly packet: RecordedPacket;
  /** `10.244.1.2:80`, if a rule has translated it. */
  readonly target: string | undefined;
  readonly answer: Answer | undefined;
  readonly hasEnded: boolean;
}

const ended = new WeakMap<RecordedCall, SentPacket>();

/** Oldest first, except that a request follows those that its server made for it. */
export function sentPacketsOf(state: KernelState): SentPacket[] {
  const found: SentPacket[] = [];
  const add = (call: RecordedCall, root: RecordedCall) => {
    for (const each of call.calls) add(each, root);
    const sent = ended.get(call) ?? sentBy(state, call, isCommand(root.caller));
    if (sent?.hasEnded) ended.set(call, sent);
    if (sent) found.push(sent);
  };
  for (const root of state.recording.roots) add(root, root);
  return found;
}

function sentBy(state: KernelState, call: RecordedCall, isOfCommand: boolean): SentPacket | undefined {
  const { id, at, body, caller, end, packets, protocol } = call;
  const [first, packet] = [packets[0], packets.at(-1)];
  if (!first || !packet) return undefined;
  const { ip, port, translation } = packet;
  const isDirect = first === packet;
  const fromHost = isDirect ? caller.host : first.host;
  const stop = packet.filters.find(({ passes }) => !passes);
  const announcer = state.network.arp.has(ip) ? packet.host : undefined;
  const host = translation?.host ?? stop?.host ?? state.hostByIp.get(ip) ?? announcer ?? fromHost;
  const { pod } = placeOf(caller);
  return {
    id,
    atUs: at,
    caller: pod ? `pod/${pod.namespace}/${pod.name}` : caller.host,
    container: pod?.container,
    isOfCommand,
    isLookup: isDnsQuestion(body),
    balancer: isDirect ? undefined : joinHostPort(first.ip, first.port),
    attempt: { host, fromHost, fromPodIp: isDirect && caller.ownNetwork ? caller.ip : undefined, ip, port, protocol },
    packet,
    target: translation && joinHostPort(translation.ip, translation.port),
    answer: end && end.error !== HUNG_UP ? answerIn(end.error, isRecord(end.body) ? end.body : {}) : undefined,
    hasEnded: end !== undefined,
  };
}
