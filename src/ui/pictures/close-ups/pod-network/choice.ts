/** Chooses the call that is drawn: the user's own latest one, else the one that the entries name, else one between two nodes. */
import { type MadeCall, madeCallsOf, sandboxAddressOf } from '../../../../sim/cluster/observe/close-ups/pod-network.ts';
import type { Attempt } from '../../../../sim/cluster/observe/packets/rules.ts';
import { isInServiceRange, serviceIndexOf } from '../../../../sim/cluster/observe/packets/services.ts';
import { isChange, type KernelState, type LoggedInput } from '../../../../sim/cluster/world.ts';
import type { Pod } from '../../../../sim/k8s/api/types.ts';
import { isLoopback, parseIp } from '../../../../sim/lib/address.ts';
import { isOfSystem } from '../../scene/workloads.ts';
import { heldUs } from '../packet/choice.ts';
import { keyOf, storedPods } from '../pieces.ts';
import { nodeWithRangeOf, podAt, podWithId } from './addresses.ts';
import { type Call, type Crossing, crossingOf } from './crossing.ts';

/** What a lesson or the X-ray asks for. */
export interface Wish {
  /** A pod, or a machine's name. */
  readonly caller?: Pod | string | undefined;
  /** With a Service, one of the pods that it selects. */
  readonly target?: Pod | undefined;
  /** `default/web` */
  readonly service?: string | undefined;
  /** The user's latest inputs. A machine's ping leaves no recorded connection. */
  readonly inputs?: readonly LoggedInput[] | undefined;
  /** The requests before this time have set up the lesson. */
  readonly sinceUs?: number | undefined;
}

interface SentCall extends Call {
  readonly atUs: number;
}

const SSH_PORT = 22;
const DNS_PORT = 53;
/** A client that has sent nothing for this long has stopped. */
const silenceUs = 10_000_000;

export function choose(state: KernelState, wish: Wish): Crossing | undefined {
  const packets = madeCallsOf(state);
  const own = ownCall(state, wish, packets);
  if (own) return crossingOf(state, own);
  const steady = packets.filter(({ atUs, isOfCommand }) => !isOfCommand && state.now - atUs < silenceUs);
  const caller = wish.caller ?? anyCaller(state, steady, wish.target);
  if (caller === undefined) return undefined;
  const calls = steady.filter((sent) => sent.caller === idOf(caller));
  const call = wishedCall(state, { ...wish, caller }, calls);
  const named = call && crossingOf(state, call);
  // The picture must not say that all is well while the caller's real requests are lost, such as its lookups.
  const last = calls.at(-1);
  const failing = last?.isLost ? callOf(state, last) : undefined;
  if (!failing || !(failing.isLookup || (named?.trip && !named.failure))) return named;
  // Without its veth the caller loses every packet alike, and a lookup never learns to which machine it would go.
  if (named?.failure?.direction === 'there' && named.failure.cause.kind === 'unplugged') return named;
  const lost = crossingOf(state, failing);
  return lost.failure ? lost : named;
}

/** After the user has changed something, the picture returns to the caller that the lesson is about. */
function ownCall(state: KernelState, wish: Wish, packets: readonly MadeCall[]): SentCall | undefined {
  const { caller, inputs = [], sinceUs = 0 } = wish;
  const recorded = packets.findLast((sent) => sent.isOfCommand && callOf(state, sent));
  const input = inputs.findLast((each) => callOfInput(state, each));
  const [own] = [recorded && callOf(state, recorded), input && callOfInput(state, input)]
    .flatMap((call) => (call && call.atUs >= sinceUs ? call : []))
    .sort((a, b) => b.atUs - a.atUs);
  if (!own) return undefined;
  const isRecent = state.now - own.atUs < heldUs;
  if (caller === undefined) return isRecent || !state.hostByIp.has(own.ip ?? '') ? own : undefined;
  const isOutdated =
    idOf(own.caller) !== idOf(caller) && inputs.some((each) => each.at > own.atUs && isChange(each.input));
  return isRecent && !isOutdated ? own : undefined;
}

/** @returns undefined if its caller is gone, or if it has called something outside of the cluster */
export function callOf(state: KernelState, sent: MadeCall): SentCall | undefined {
  const { atUs, attempt, container, isLookup, target } = sent;
  const caller = sent.caller.includes('/') && !sent.balancer ? podWithId(state, sent.caller) : attempt.fromHost;
  if (caller === undefined || !isInCluster(state, attempt)) return undefined;
  const { ip, port, protocol } = attempt;
  return { atUs, caller, container, ip, port, protocol, isLookup, endpoint: target };
}

export function callOfInput(state: KernelState, { at, input }: LoggedInput): SentCall | undefined {
  if (input.type !== 'packet' || input.port === SSH_PORT) return undefined;
  const { host, to: ip, port, protocol } = input;
  const caller = input.ip === undefined ? host : podAt(state, input.ip);
  const attempt = { host, fromHost: host, fromPodIp: input.ip, ip, port, protocol };
  return caller && isInCluster(state, attempt) ? { atUs: at, caller, ip, port, protocol } : undefined;
}

function isInCluster(state: KernelState, attempt: Attempt): boolean {
  const { fromHost, ip } = attempt;
  const [address, host] = [parseIp(ip), state.hosts.get(fromHost)];
  if (!address || !host || host.cluster !== undefined) return false;
  if (isLoopback(address)) return fromHost !== 'laptop';
  const index = serviceIndexOf(state);
  const isKnown = state.hostByIp.has(ip) || index.ports.has(ip) || podAt(state, ip) !== undefined;
  return isKnown || isInServiceRange(state, index, attempt) || nodeWithRangeOf(state, ip) !== undefined;
}

function idOf(caller: Pod | string): string {
  return typeof caller === 'string' ? caller : `pod/${keyOf(caller)}`;
}

/** The first by name of the pods that call, so that the picture does not flicker between them. */
function anyCaller(state: KernelState, steady: readonly MadeCall[], target: Pod | undefined): Pod | undefined {
  const callers = steady.flatMap((sent) => (callOf(state, sent) && podWithId(state, sent.caller)) ?? []);
  const others = callers.filter((pod) => pod !== target).sort((a, b) => (keyOf(a) < keyOf(b) ? -1 : 1));
  return others[0] ?? podApartFrom(state, target);
}

/** One of the machine's pods, or else the machine itself. */
export function callerOn(state: KernelState, host: string): Pod | string {
  return podApartFrom(state, undefined, host) ?? host;
}

/** A pod with its own network: if possible one of the user's, and on another node. */
function podApartFrom(state: KernelState, other: Pod | string | undefined, only?: string): Pod | undefined {
  const host = typeof other === 'object' ? other.spec.nodeName : other;
  let [best, bestRank]: [Pod | undefined, number] = [undefined, -1];
  for (const pod of storedPods(state)) {
    const { metadata, spec, status } = pod;
    if (spec.hostNetwork || status?.phase !== 'Running' || (only ?? spec.nodeName) !== spec.nodeName) continue;
    if (other !== undefined && idOf(other) === idOf(pod)) continue;
    const rank = 2 * Number(spec.nodeName !== host) + Number(!isOfSystem(metadata.namespace));
    if (rank === 3) return pod;
    if (rank > bestRank) [best, bestRank] = [pod, rank];
  }
  return best;
}

/** @param calls  the caller's latest ones */
function wishedCall(
  state: KernelState,
  { caller, service, target }: Wish & Pick<Call, 'caller'>,
  calls: readonly MadeCall[],
): Call | undefined {
  const port = serviceIndexOf(state).ports.get(service ?? '')?.[0];
  if (port) {
    const protocol = port.protocol === 'udp' || port.protocol === 'sctp' ? port.protocol : 'tcp';
    return { caller, ip: port.clusterIP, port: port.port, protocol, meant: target, isLookup: port.port === DNS_PORT };
  }
  const usual = target ? undefined : calls.findLast((sent) => !sent.isLookup && callOf(state, sent));
  const call = usual && callOf(state, usual);
  if (call) return { ...call, endpoint: undefined };
  const meant = target ?? podApartFrom(state, caller);
  if (!meant) return undefined;
  const { containers, hostNetwork, nodeName = '' } = meant.spec;
  const ip = hostNetwork ? state.hosts.get(nodeName)?.ip : (sandboxAddressOf(state, meant) ?? meant.status?.podIP);
  const declared = containers.flatMap(({ ports = [] }) => ports).find(({ protocol = 'TCP' }) => protocol === 'TCP');
  const called = calls.findLast(({ attempt }) => attempt.ip === ip && attempt.protocol === 'tcp');
  const number = called?.attempt.port ?? declared?.containerPort ?? 0;
  return { caller, ip, port: number, protocol: number === 0 ? 'icmp' : 'tcp', meant };
}
