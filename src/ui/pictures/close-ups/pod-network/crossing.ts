/** The facts about a call: its two ends, and the round trip that the kernel's own code finds between them now. */
import { listenerOf, sandboxAddressOf } from '../../../../sim/cluster/observe/close-ups/pod-network.ts';
import type { RoundTrip } from '../../../../sim/cluster/observe/packets/round-trips.ts';
import {
  type Endpoint,
  type Failure,
  failureOf,
  roundTripOf,
} from '../../../../sim/cluster/observe/packets/round-trips.ts';
import type { Attempt } from '../../../../sim/cluster/observe/packets/rules.ts';
import { serviceCalledBy, serviceIndexOf } from '../../../../sim/cluster/observe/packets/services.ts';
import type { KernelState } from '../../../../sim/cluster/world.ts';
import type { Pod } from '../../../../sim/k8s/api/types.ts';
import { joinHostPort } from '../../../../sim/lib/address.ts';
import { nodeWithRangeOf, podAt, podWithId } from './addresses.ts';

export interface Call extends Pick<Attempt, 'port' | 'protocol'> {
  /** A pod, or a machine's name. */
  readonly caller: Pod | string;
  readonly container?: string | undefined;
  /** Undefined if the pod that is meant has no address. */
  readonly ip: string | undefined;
  /** The pod that is drawn if no packet leads to one. */
  readonly meant?: Pod | undefined;
  /** `10.244.1.2:80`: where a Service's rules have sent it. */
  readonly endpoint?: string | undefined;
  readonly isLookup?: boolean | undefined;
}

export type Side = 'caller' | 'target';

export interface End {
  /** Undefined if the pod has no node, or if the address belongs to no machine. */
  readonly host: string | undefined;
  readonly pod: Pod | undefined;
  /** Undefined for a pod without a sandbox. */
  readonly ip: string | undefined;
  /** It uses the machine's own network, so it has no veth. */
  readonly isOnHost: boolean;
}

export interface Crossing {
  readonly call: Call;
  readonly caller: End;
  readonly target: End;
  /** `default/web`, if the address is a Service's. */
  readonly service: string | undefined;
  /** Undefined if an end has no address, or if the caller's machine is off. */
  readonly trip: RoundTrip | undefined;
  readonly failure: Failure | undefined;
  /** It stays in the caller's network namespace. */
  readonly isLocal: boolean;
  readonly listener: ReturnType<typeof listenerOf>;
  /** It arrives, but nothing listens on its port. */
  readonly isRefused: boolean;
  /** Of the pods to which a Service's rules lead, as far as they were tried. */
  readonly tried: { readonly all: number; readonly failing: number };
}

/** Enough to meet each of a few endpoints. */
const mostDraws = 40;
const mostEndpoints = 8;

export function crossingOf(state: KernelState, call: Call): Crossing {
  const caller = typeof call.caller === 'string' ? endOfMachine(state, call.caller) : endOfPod(state, call.caller);
  const { ip, port, protocol } = call;
  const attempt: Attempt | undefined =
    caller.host === undefined || caller.ip === undefined || ip === undefined
      ? undefined
      : {
          host: caller.host,
          fromHost: caller.host,
          fromPodIp: caller.isOnHost ? undefined : caller.ip,
          ip,
          port,
          protocol,
        };
  const called = attempt && serviceCalledBy(state, serviceIndexOf(state), attempt);
  const ready = called?.port?.endpoints.filter((each) => each.ready).length ?? 0;
  const trips = attempt ? tripsOf(state, attempt, ready, call.endpoint) : new Map<string, RoundTrip>();
  const failing = [...trips.values()].filter((each) => failureOf(each));
  const trip = trips.get(call.endpoint ?? '') ?? failing[0] ?? [...trips.values()][0];
  const last = trip?.there.hops.at(-1);
  const arrival = last?.kind === 'arrived' ? last : undefined;
  const isLocal =
    arrival !== undefined && trip?.there.hops.every(({ kind }) => kind === 'arrived' || kind === 'passed') === true;
  const listener = arrival && listenerOf(state, arrival, isLocal && arrival.isPod ? caller.ip : undefined);
  const server = listener?.pod && podWithId(state, `pod/${listener.pod.namespace}/${listener.pod.name}`);
  const address = (trip && translationOf(trip)?.ip) ?? ip;
  const target =
    arrival && !arrival.isPod
      ? {
          host: arrival.host,
          pod: server ?? (call.meant?.spec.hostNetwork ? call.meant : undefined),
          ip: address,
          isOnHost: true,
        }
      : isLocal
        ? caller
        : endAt(state, address, server ?? call.meant, arrival?.host);
  const failure = trip && failureOf(trip);
  const isRefused =
    arrival !== undefined && protocol !== 'icmp' && !listener && trip?.back?.hops.at(-1)?.kind === 'arrived';
  const tried = { all: trips.size, failing: failing.length };
  return { call, caller, target, service: called?.service, trip, failure, isLocal, listener, isRefused, tried };
}

/** One for each endpoint that the rules choose, by its address. */
function tripsOf(state: KernelState, attempt: Attempt, endpoints: number, wanted = ''): Map<string, RoundTrip> {
  const trips = new Map<string, RoundTrip>();
  for (let draw = 0; draw < mostDraws; draw++) {
    const trip = roundTripOf(state, attempt, draw);
    const chosen = trip && translationOf(trip);
    if (trip) trips.set(chosen ? joinHostPort(chosen.ip, chosen.port) : '', trip);
    if (!chosen || (trips.size >= Math.min(mostEndpoints, endpoints) && (wanted === '' || trips.has(wanted)))) break;
  }
  return trips;
}

function translationOf({ there }: RoundTrip): Endpoint | undefined {
  return there.hops.findLast((hop) => hop.kind === 'dnat')?.to;
}

function endOfMachine(state: KernelState, host: string): End {
  return { host, pod: undefined, ip: state.hosts.get(host)?.ip, isOnHost: true };
}

function endOfPod(state: KernelState, pod: Pod): End {
  const { hostNetwork, nodeName = '' } = pod.spec;
  const machine = state.hosts.get(nodeName);
  if (hostNetwork) return { host: machine?.name, pod, ip: machine?.ip, isOnHost: true };
  const ip = machine?.powered ? sandboxAddressOf(state, pod) : pod.status?.podIP;
  return { host: machine?.name, pod, ip, isOnHost: false };
}

/** @param arrivedAt  the machine at which the packet has arrived */
function endAt(state: KernelState, ip: string | undefined, meant: Pod | undefined, arrivedAt: string | undefined): End {
  const ofMeant = meant && endOfPod(state, meant);
  if (ofMeant && (ip === undefined || ofMeant.ip === ip)) return ofMeant;
  const machine = state.hostByIp.get(ip ?? '');
  if (machine !== undefined) return endOfMachine(state, machine);
  const pod = podAt(state, ip ?? '');
  const ofPod = pod && endOfPod(state, pod);
  // The API may still list the address of a sandbox that has been replaced.
  if (ofPod && (ofPod.ip ?? ip) === ip) return ofPod;
  const host = arrivedAt ?? ofPod?.host ?? nodeWithRangeOf(state, ip ?? '')?.host;
  return host === undefined && ofMeant ? ofMeant : { host, pod: undefined, ip, isOnHost: false };
}
