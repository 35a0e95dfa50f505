/** Says on which machine a packet's round trip has failed, and why. */

import type { Statement } from '../../../sim/diagnosis/finding.ts';
import type { Ref } from '../../../sim/diagnosis/refs.ts';
import type { RoundTrip } from '../../../sim/kernel/network/round-trip.ts';
import { type Failure, failureOf } from '../../../sim/linux/network/failure.ts';
import { causeText } from '../../../sim/linux/network/hop-text.ts';
import { SYSCTLS } from '../../../sim/linux/network/host.ts';

/** Where a packet or its answer is lost, and why. */
export interface LostAt {
  host: string;
  isAnswer: boolean;
  reason: Statement<'lostNoRule' | 'lostNoRoute' | 'lostNoVeth' | 'lostHairpin' | 'lostTooBig'> | string;
}

export type Tunnel = Statement<'vxlanTunnel' | 'ipipTunnel'>;

export interface FailedHop {
  readonly lost: LostAt;
  /** Undefined if the machine lacks the rule of a Service. */
  readonly cause: Failure['cause'] | undefined;
  /** The command that shows it on that machine. */
  readonly look: string;
}

/**
 * @param service  set if a rule of kube-proxy should translate the destination
 * @returns undefined if the round trip has no fault
 */
export function failedHopOf(trip: RoundTrip, service?: Ref): FailedHop | undefined {
  const failure = failureOf(trip);
  const host = service && machineWithoutRule(trip, failure);
  if (service !== undefined && host !== undefined) {
    const lost: LostAt = { host, isAnswer: false, reason: { kind: 'lostNoRule', service } };
    return { lost, cause: undefined, look: `sudo iptables-save | grep -w ${trip.there.destination.ip}` };
  }
  if (failure === undefined) return undefined;
  const { cause, direction } = failure;
  const lost = { host: failure.host, isAnswer: direction === 'back', reason: reasonOf(cause) };
  return { lost, cause, look: lookAt(cause, trip[direction]?.destination.ip ?? '') };
}

/** The tunnel whose outer packet was lost. A firewall sees only that packet, and not the port of the pod. */
export function tunnelOf({ there, back }: RoundTrip): Tunnel | undefined {
  const hop = (back ?? there).hops.findLast(({ kind }) => kind === 'wrapped' || kind === 'unwrapped');
  if (hop?.kind !== 'wrapped') return undefined;
  return hop.tunnel === 'vxlan' ? { kind: 'vxlanTunnel', port: hop.destination.port } : { kind: 'ipipTunnel' };
}

/** Whether the fault is in what the CNI plugin has set up for one pod. */
export function isOfPodsPort({ reason }: LostAt): boolean {
  return typeof reason !== 'string' && (reason.kind === 'lostNoVeth' || reason.kind === 'lostHairpin');
}

/** Without DNAT, a packet for a node port arrives at the node itself, and one for a cluster IP leaves by the default route. */
function machineWithoutRule({ there }: RoundTrip, failure: Failure | undefined): string | undefined {
  if (there.hops.some(({ kind }) => kind === 'dnat')) return undefined;
  const last = there.hops.at(-1);
  if (last?.kind === 'arrived') return last.host;
  return failure?.cause.kind === 'onlyDefaultRoute' ? there.hops[0]?.host : undefined;
}

/** Rare causes keep the words of Linux's tools. */
function reasonOf(cause: Failure['cause']): LostAt['reason'] {
  switch (cause.kind) {
    case 'onlyDefaultRoute':
      return { kind: 'lostNoRoute', ip: cause.ip };
    case 'unplugged':
    case 'noPod':
      return { kind: 'lostNoVeth', ip: cause.ip };
    case 'hairpinModeOff':
      return { kind: 'lostHairpin', device: cause.device };
    case 'tooBig':
      return {
        kind: 'lostTooBig',
        device: cause.device,
        mtu: cause.mtu,
        bytes: cause.packetBytes + cause.overheadBytes,
      };
    default:
      return causeText(cause);
  }
}

function lookAt(cause: Failure['cause'], destination: string): string {
  switch (cause.kind) {
    case 'unplugged':
    case 'noPod':
      return 'ip -br link';
    case 'hairpinModeOff':
      return 'sudo grep -ri hairpin /etc/cni/net.d';
    case 'tooBig':
      return `ip link show ${cause.device}`;
    case 'forwardingOff':
      return `sysctl ${SYSCTLS[cause.family].forwarding}`;
    case 'conntrackFull':
      return 'sudo conntrack -C';
    case 'filtered':
      return cause.table === 'nft' ? 'sudo nft list ruleset' : 'sudo iptables-save';
    case 'noHairpinMasquerade':
      return 'sudo iptables-save';
    default:
      return `ip route get ${'ip' in cause ? cause.ip : destination}`;
  }
}
