import type { NoEvidence, Statement } from '../../../sim/diagnosis/finding.ts';
import type { Ref } from '../../../sim/diagnosis/refs.ts';

/** Where a packet or its answer is lost, and why. */
export interface LostAt {
  host: string;
  isAnswer: boolean;
  reason: Statement<'lostNoRule' | 'lostNoRoute' | 'lostNoVeth' | 'lostHairpin' | 'lostTooBig'> | string;
}

export type Tunnel = Statement<'vxlanTunnel' | 'ipipTunnel'>;

/** The kinds of finding of this folder, each with its evidence. */
export interface NetworkKinds {
  behindGateway: { subject: Ref; gateway: Ref };
  routeToNowhere: { subject: Ref; target: Ref | string; port: string | undefined };
  usesNodeDns: { subject: Ref };
  gatewayIdle: { subject: Ref; name: string; controller: string };
  wrongCertificate: { subject: Ref; secret: Ref; error: string };
  wrongPort: { subject: Ref; port: number; target: string; ports: string };
  otherPortName: { subject: Ref; name: string; others: readonly string[] };
  closedOn: { subject: Ref; nodes: string };
  proxyMisnamed: { subject: Ref; host: string; name: string };
  noServerThere: { subject: Ref; addresses: string };
  wrongProtocol: { subject: Ref; protocol: string };
  onlyFromRanges: { ranges: string };
  onlyFromNodes: { nodes: string };
  noIngressClass: { subject: Ref; name: string; others: string };
  classIdle: { subject: Ref; name: string };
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
  onlyOwnNamespace: { subject: Ref; listener: string; own: string; namespace: string };
  namespaceNotSelected: { subject: Ref; listener: string; selector: string; namespace: string };
  onlyOtherKinds: { subject: Ref; listener: string; kinds: string };
  strayPods: { subject: Ref; pods: string };
  podsOfOldRange: { subject: Ref; pods: string; range: string };
  unroutedPods: { subject: Ref; pods: string };
  oldBridge: { subject: Ref; bridge: string };
  wrongCniRange: { subject: Ref; range: string };
  noRange: NoEvidence;
  tunnelTooWide: { subject: Ref; device: string; mtu: number; headers: number; narrow: string; room: number };
  noForwarding: { subject: Ref; file?: string | undefined };
  noAddress: { ranges: string };
  requestFails: { subject: Ref; error: string };
  otherPodRange: { range: string; pod: Ref };
  openPort: { subject: Ref; setting: string };
  podsFromUrl: { subject: Ref; url: string };
  noLocalListener: { subject: Ref; port: string };
  noRangeYet: { subject: Ref };
  rangesUsedUp: { subject: Ref; range: string; mask: string; nodes: number };
  rangeFull: { subject: Ref; range: string; pods: number };
  rangeSize: { mask: string };
  rangeStays: { subject: Ref };
  leakedAddresses: { subject: Ref; count: number; directory: string };
  unreserved: { subject: Ref; addresses: string };
}

declare module '../../../sim/diagnosis/finding.ts' {
  interface Kinds extends NetworkKinds {}
}
