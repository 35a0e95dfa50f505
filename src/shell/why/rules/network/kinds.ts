import type { NoEvidence } from '../../../../sim/diagnosis/finding.ts';
import type { Ref } from '../../../../sim/diagnosis/refs.ts';
import type { LostAt, Tunnel } from '../../readers/failed-hop.ts';

/** The kinds of finding of this folder, each with its evidence. */
export interface NetworkKinds {
  usesNodeDns: { subject: Ref };
  wrongPort: { subject: Ref; port: number; target: string; ports: string };
  otherPortName: { subject: Ref; name: string; others: readonly string[] };
  closedOn: { subject: Ref; nodes: string };
  proxyMisnamed: { subject: Ref; host: string; name: string };
  noServerThere: { subject: Ref; addresses: string };
  wrongProtocol: { subject: Ref; protocol: string };
  onlyFromRanges: { ranges: string };
  onlyFromNodes: { nodes: string };
  strayPod: { subject: Ref; pod: Ref; port: number };
  noRoute: { subject: Ref; nodes: string };
  lostNoRule: { service: Ref };
  lostNoRoute: { ip: string };
  lostNoVeth: { ip: string };
  lostHairpin: { device: string };
  lostTooBig: { device: string; mtu: number; bytes: number };
  vxlanTunnel: { port: number };
  ipipTunnel: NoEvidence;
  noPlugin: { subject: Ref };
  notEnforced: { subject: Ref; nodes: string };
  forbidden: { subject: Ref; service: Ref; port: string; policies: readonly Ref[] };
  shutOut: { subject: Ref; policies: readonly Ref[] };
  limitedBy: { policies: readonly Ref[] };
  noLookups: { subject: Ref };
  usesOwnDns: { subject: Ref; addresses: string };
  noNameServer: { subject: Ref; address: string; service: Ref | undefined };
  wrongNameServer: { subject: Ref; address: string; corrected: string | undefined };
  strayPods: { subject: Ref; pods: string };
  podsOfOldRange: { subject: Ref; pods: string; range: string };
  unroutedPods: { subject: Ref; pods: string };
  oldBridge: { subject: Ref; bridge: string };
  wrongCniRange: { subject: Ref; range: string };
  tunnelTooWide: { subject: Ref; device: string; mtu: number; headers: number; narrow: string; room: number };
  noForwarding: { subject: Ref; file?: string | undefined };
  noAddress: { ranges: string };
  otherPodRange: { range: string; pod: Ref };
  noLocalListener: { subject: Ref; port: string };
  noLocalPod: { subject: Ref; host: string };
  firewall: { subject: Ref; from: Ref; to: Ref; port: number; tunnel: Tunnel | undefined; rule: string };
  unreachable: LostAt & { subject: Ref; to: Ref; port: number };
}

declare module '../../../../sim/diagnosis/finding.ts' {
  interface Kinds extends NetworkKinds {}
}
