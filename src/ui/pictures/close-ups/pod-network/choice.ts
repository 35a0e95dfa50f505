/** Chooses the call that is drawn: the user's own latest one, else the one that the entries name, else one between two nodes. */
import { type MadeCall, madeCallsOf, sandboxAddressOf } from '../../../../sim/cluster/observe/close-ups/pod-network.ts';
import type { Attempt } from '../../../../sim/cluster/observe/packets/rules.ts';
import { isInServiceRange, serviceIndexOf } from '../../../../sim/cluster/observe/packets/services.ts';
import { isChange, type KernelState, type LoggedInput } from '../../../../sim/cluster/world.ts';
import type { Pod } from '../../../../sim/k8s/api/types.ts';
import { isLoopback, parseIp } from '../../../../sim/lib/address.ts';
import { keyOf, storedPods } from '../../subject/pods.ts';
import { isOfSystem } from '../../subject/workloads.ts';
import { heldUs } from '../packet/choice.ts';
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
  /** The requests before this time have set up the lesson, or belong to an earlier step. */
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
  const madeCalls = madeCallsOf(state);
  const typedCall = typedCallOf(state, wish, madeCalls);
  if (typedCall) return crossingOf(state, typedCall);
  const clientCalls = madeCalls.filter(({ atUs, isOfCommand }) => !isOfCommand && state.now - atUs < silenceUs);
  const caller = wish.caller ?? anyCaller(state, clientCalls, wish.target);
  if (caller === undefined) return undefined;
  const callerCalls = clientCalls.filter((sent) => sent.caller === idOf(caller));
  const wishedCall = wishedCallOf(state, { ...wish, caller }, callerCalls);
  const wishedCrossing = wishedCall && crossingOf(state, wishedCall);
  return failureInstead(state, callerCalls.at(-1), wishedCrossing) ?? wishedCrossing;
}

/**
 * The picture must not say that all is well while the caller's real requests are lost. So a lost call is drawn instead of a wished one that arrives.
 * A lost lookup is drawn instead of any wished call, because the caller never gets as far as that.
 */
function failureInstead(
  state: KernelState,
  latestCall: MadeCall | undefined,
  wished: Crossing | undefined,
): Crossing | undefined {
  const failedCall = latestCall?.isLost ? callOf(state, latestCall) : undefined;
  const looksWell = wished?.trip && !wished.failure;
  if (!failedCall || !(failedCall.isLookup || looksWell)) return undefined;
  // Without its veth the caller loses every packet alike, and a lookup never learns to which machine it would go.
  if (wished?.failure?.direction === 'there' && wished.failure.cause.kind === 'unplugged') return undefined;
  const crossing = crossingOf(state, failedCall);
  // The fault may have been repaired since the call was lost.
  return crossing.failure ? crossing : undefined;
}

/**
 * The latest call that a command of the user has made, while it is held on screen.
 * If the wish names no caller, a call to a pod or a Service is held for good. If it names another caller, the user's next change ends the hold.
 */
function typedCallOf(state: KernelState, wish: Wish, madeCalls: readonly MadeCall[]): SentCall | undefined {
  const { caller, inputs = [], sinceUs = 0 } = wish;
  const recorded = madeCalls.findLast((sent) => sent.isOfCommand && callOf(state, sent));
  const input = inputs.findLast((each) => callOfInput(state, each));
  const [latest] = [recorded && callOf(state, recorded), input && callOfInput(state, input)]
    .flatMap((call) => (call && call.atUs >= sinceUs ? call : []))
    .sort((a, b) => b.atUs - a.atUs);
  if (!latest) return undefined;
  const isRecent = state.now - latest.atUs < heldUs;
  const isToMachine = state.hostByIp.has(latest.ip ?? '');
  if (caller === undefined) return isRecent || !isToMachine ? latest : undefined;
  const isOutdated =
    idOf(latest.caller) !== idOf(caller) && inputs.some((each) => each.at > latest.atUs && isChange(each.input));
  return isRecent && !isOutdated ? latest : undefined;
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
function anyCaller(state: KernelState, clientCalls: readonly MadeCall[], target: Pod | undefined): Pod | undefined {
  const callers = clientCalls.flatMap((sent) => (callOf(state, sent) && podWithId(state, sent.caller)) ?? []);
  const others = callers.filter((pod) => pod !== target).sort((a, b) => (keyOf(a) < keyOf(b) ? -1 : 1));
  return others[0] ?? podApartFrom(state, target);
}

/** One of the machine's pods, or else the machine itself. */
export function callerOn(state: KernelState, host: string): Pod | string {
  return podApartFrom(state, undefined, host) ?? host;
}

/** A running pod with its own network. One on another node than `other` is preferred, and then one of the user's. */
function podApartFrom(state: KernelState, other: Pod | string | undefined, onNode?: string): Pod | undefined {
  const otherNode = typeof other === 'object' ? other.spec.nodeName : other;
  let [best, bestRank]: [Pod | undefined, number] = [undefined, -1];
  for (const pod of storedPods(state)) {
    const { metadata, spec, status } = pod;
    if (spec.hostNetwork || status?.phase !== 'Running') continue;
    if (onNode !== undefined && spec.nodeName !== onNode) continue;
    if (other !== undefined && idOf(other) === idOf(pod)) continue;
    const rank = 2 * Number(spec.nodeName !== otherNode) + Number(!isOfSystem(metadata.namespace));
    if (rank === 3) return pod;
    if (rank > bestRank) [best, bestRank] = [pod, rank];
  }
  return best;
}

/** A call to the wished Service, else to the wished pod, else to the address that the caller has called last, else to any pod. */
function wishedCallOf(
  state: KernelState,
  { caller, service, target }: Wish & Pick<Call, 'caller'>,
  callerCalls: readonly MadeCall[],
): Call | undefined {
  const port = serviceIndexOf(state).ports.get(service ?? '')?.[0];
  if (port) {
    const protocol = port.protocol === 'udp' || port.protocol === 'sctp' ? port.protocol : 'tcp';
    return { caller, ip: port.clusterIP, port: port.port, protocol, meant: target, isLookup: port.port === DNS_PORT };
  }
  const latestRequest = target ? undefined : callerCalls.findLast((sent) => !sent.isLookup && callOf(state, sent));
  const repeatedCall = latestRequest && callOf(state, latestRequest);
  if (repeatedCall) return { ...repeatedCall, endpoint: undefined };
  const targetPod = target ?? podApartFrom(state, caller);
  if (!targetPod) return undefined;
  const { containers, hostNetwork, nodeName = '' } = targetPod.spec;
  const ip = hostNetwork
    ? state.hosts.get(nodeName)?.ip
    : (sandboxAddressOf(state, targetPod) ?? targetPod.status?.podIP);
  const declaredPort = containers.flatMap(({ ports = [] }) => ports).find(({ protocol = 'TCP' }) => protocol === 'TCP');
  // The port that was really called counts more than the declared one. Without a port, the call is a ping.
  const latestToPod = callerCalls.findLast(({ attempt }) => attempt.ip === ip && attempt.protocol === 'tcp');
  const targetPort = latestToPod?.attempt.port ?? declaredPort?.containerPort ?? 0;
  return { caller, ip, port: targetPort, protocol: targetPort === 0 ? 'icmp' : 'tcp', meant: targetPod };
}
