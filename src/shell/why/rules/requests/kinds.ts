import type { NoEvidence, Statement } from '../../../../sim/diagnosis/finding.ts';
import type { Ref } from '../../../../sim/diagnosis/refs.ts';
import type { LostAt } from '../../readers/failed-hop.ts';

/** What a caller got: a status, or else an error; neither while it waits. */
export interface Result {
  result: string;
  error?: string;
}

/** The setting from which a value comes. */
export type Source = Statement<'settingIn' | 'inCommand'>;

/** The kinds of finding of this folder, each with its evidence. */
export interface RequestsKinds {
  requestWorks: Result & { subject: Ref; client: Ref };
  requestBreaks: Result & { subject: Ref; client: Ref; isPartly: boolean; missing?: string };
  hopName: { name: string; ip: string };
  hopNoName: { name: string; code: string };
  hopNoNameServer: { name: string };
  hopService: { address: string; service: Ref };
  hopNobodys: { ip: string };
  hopNoPort: { service: Ref; port: number };
  hopRule: { host: string; to: string };
  hopNoEndpoints: { host: string; service: Ref };
  hopLost: LostAt;
  hopAllowed: { policies: readonly Ref[] };
  hopDenied: { policies: readonly Ref[] };
  hopListens: { server: Ref; port: number };
  hopNobody: { place: Ref; port: number };
  hopRoute: { route: Ref; path: string };
  hopNoRoute: { target: string };
  hopCall: { caller: Ref; request: string };
  hopForward: { node: string; port: number };
  hopAnswer: Result & { server: Ref };
  hopUntrusted: Result & { server: Ref };
  hopSilent: { server: Ref };
  settingIn: { name: string; object: Ref };
  inCommand: { subject: Ref };
  callsOtherPort: { subject: Ref; service: Ref; port: number; where: Source | undefined; ports: string };
  callsPodPort: { subject: Ref; pod: Ref; port: number; where: Source | undefined; ports: string };
  callsItself: { subject: Ref; port: number; where: Source | undefined; ports: string; service: Ref | undefined };
  callsOtherNamespace: {
    subject: Ref;
    name: string;
    where: Source | undefined;
    service: Ref;
    namespace: string;
    right: string;
  };
  callsUnknown: { subject: Ref; name: string; where: Source | undefined; namespace: string; others: string };
  callsOutside: { subject: Ref; name: string; where: Source | undefined };
  callsNobody: { subject: Ref; address: string; ip: string; where: Source | undefined };
  noSearchDomains: { subject: Ref; name: string; where: Source | undefined; full: string };
  nslookupAsksExactly: { subject: Ref; name: string; full: string };
  nslookupAsksAll: { subject: Ref; name: string; full: string };
  staleAddress: { subject: Ref; name: string; old: string; service: Ref; now: string };
  hostsEntry: { subject: Ref; name: string; ip: string; owner: Ref; service: Ref | undefined };
  severalWorkloads: { subject: Ref; owners: readonly Ref[]; selector: string };
  hostOfIngress: { subject: Ref; name: string; ingress: Ref; ip: string };
  nameOfService: { subject: Ref; service: Ref };
  clusterIpOutside: { subject: Ref; ip: string; service: Ref };
  closedPort: { subject: Ref; port: number; nodePorts: string };
  onlyLoopback: { subject: Ref; port: number };
  policyDrops: { subject: Ref; target: Ref; port: number };
  keepsCalling: { subject: Ref; address: string };
  rejectsCertificate: { subject: Ref; server: Ref };
  expectsTls: { subject: Ref; server: Ref; port: number };
  otherProtocol: { subject: Ref; protocol: string; server: Ref; port: number; others: string };
  noRoutes: { target: string };
  otherHost: { subject: Ref; own: string; asked: string };
  otherPath: { subject: Ref; own: string; isExact: boolean; asked: string };
  routeNotUsed: { subject: Ref };
  routeAnswers: Result & { subject: Ref; annotations: string };
  passesPath: { subject: Ref; path: string; server: Ref };
  noSuchPath: { subject: Ref; path: string; caller: Ref; where: Source | undefined };
  answersError: Result & { subject: Ref; caller: Ref };
  staysSilent: { subject: Ref };
  user: NoEvidence;
  password: NoEvidence;
  database: NoEvidence;
  loginDiffers: {
    subject: Ref;
    field: Statement<'user' | 'password' | 'database'>;
    sent: string;
    where: Source | undefined;
    theirs: Statement<'hasValue' | 'refusesIt'>;
  };
  hasValue: { subject: Ref; value: string; where: Source };
  refusesIt: { subject: Ref };
  otherAuthSource: { subject: Ref; user: string; database: string };
  noConnectionLeft: { subject: Ref; count: number; clients: string };
  initialisedEarlier: {
    subject: Ref;
    field: Statement<'user' | 'password' | 'database'>;
    value: string;
    where: Source;
  };
  nearestRule: { subject: Ref; mismatches: readonly Statement[] };
  noRule: { subject: Ref; direction: string };
  rulePort: { allowed: string; port: string };
  ruleNamespace: { selector: string; namespace: string };
  ruleNoNamespace: { selector: string };
  ruleOwnNamespace: { own: string; pod: Ref; namespace: string };
  rulePods: { selector: string; pod: Ref; labels: string };
  ruleBlock: { cidr: string; pod: Ref; ip: string };
  laptopIsNoNode: { subject: Ref; port: number };
  podIpOutside: { subject: Ref; pod: Ref };
  wayIn: { subject: Ref; address: string | undefined };
  anyWayIn: NoEvidence;
  otherFullName: { subject: Ref; name: string; where: Source | undefined; full: string };
  lacksSearchDomain: { subject: Ref; domain: string };
  noSuchMember: { subject: Ref; hostname: string; subdomain: string };
  deadAlias: { subject: Ref; target: string };
  mapsNoPorts: { subject: Ref; port: number; target: string };
  sourceReplaced: { subject: Ref; client: Ref; node: Ref };
  sourceIsNode: { subject: Ref; node: Ref };
}

declare module '../../../../sim/diagnosis/finding.ts' {
  interface Kinds extends RequestsKinds {}
}
