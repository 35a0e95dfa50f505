/** What the kernel remembers of the newest requests of users and applications. `recorder.ts` writes it, and `cluster/observe/requests/ways.ts` reads it. */

import type { Us } from '../lib/units.ts';
import type { CallHistory } from './call-history.ts';
import type { Deletions } from './deletions.ts';
import type { Address, CallId, ClientTls, Protocol } from './network/call-types.ts';
import type { RoundTrip } from './network/round-trip.ts';

export interface Recording {
  /** The calls that no other recorded call has caused, oldest first. */
  readonly roots: RecordedCall[];
  /** By the seq of a timer or of a process's start: the call that was being served when it was queued. */
  readonly causes: Map<number, CallId>;
  /** Absent until its first call. */
  history?: CallHistory;
  /** Absent until the first deletion. */
  deletions?: Deletions;
  /** By caller, which is a machine or `pod/NAMESPACE/NAME`; oldest first. Absent until the first request has ended. */
  sent?: Map<string, SentRequest[]>;
}

/** A root that has ended, together with the look-up of its name. Frozen. */
export interface SentRequest {
  readonly at: Us;
  readonly endedAt: Us;
  readonly caller: Party;
  readonly address: Address;
  /** The id of the process that got it. Behind the proxy of an Ingress or a port-forward, that is the backend. */
  readonly server: string | undefined;
  /** No request has followed the look-up. */
  readonly isLookup: boolean;
  readonly isFailure: boolean;
  /** Up to and including this request: of all programs of its caller, or of its commands to this address. */
  readonly totals: RequestTotals;
}

export interface RequestTotals {
  readonly answered: number;
  readonly lost: number;
  /** When the first answer came, and how many requests were lost before it. */
  readonly firstAnswer: { readonly at: Us; readonly lost: number } | undefined;
}

export interface RecordedCall {
  readonly id: CallId;
  readonly at: Us;
  readonly caller: Party;
  readonly address: Address;
  /** The name for which the caller got the IP in `address`, when it asked a name server itself. */
  readonly resolved: ResolvedName | undefined;
  /** Set if it sends no request. */
  readonly stopsAfter: 'lookup' | 'connect' | undefined;
  readonly protocol: Protocol;
  readonly tls: ClientTls | undefined;
  /** Shortened, except in a root. */
  readonly body: unknown;
  /** Of the last attempt to connect: one for each leg, so two behind a TCP load balancer. */
  packets: readonly RecordedPacket[];
  server: (Party & { readonly port: number }) | undefined;
  /** Set by a server that routes requests. */
  route: ChosenRoute | undefined;
  end: CallEnd | undefined;
  /** The calls that were made to serve it. */
  readonly calls: RecordedCall[];
}

/** A process, which may have ended since. */
export interface Party {
  readonly process: string;
  readonly program: string;
  readonly host: string;
  readonly ip: string;
  readonly ownNetwork: boolean;
  readonly log: string;
}

/** Whether it is a command at a terminal, or one that was started in a running container. */
export function isCommand({ program, process }: Party): boolean {
  return program === 'external' || /^([^/]+\/){4}exec-/.test(process);
}

export interface ResolvedName {
  readonly name: string;
  readonly at: Us;
}

/** The error of a call whose caller has stopped waiting. */
export const HUNG_UP = 'the client closed the connection';

export interface CallEnd {
  readonly at: Us;
  /** Undefined if the server has answered. */
  readonly error: string | undefined;
  /** Shortened. */
  readonly body: unknown;
}

/** The first packet of a connection. */
export interface RecordedPacket {
  readonly ip: string;
  readonly port: number;
  readonly outcome: 'delivered' | 'refused' | 'rejected' | 'dropped' | 'noRoute';
  /** Where it ended. */
  readonly host: string;
  /** Without the hops in which rules only let it pass. */
  readonly trip: RoundTrip;
  /** The rule that changed its destination. */
  readonly translation: (PacketRule & { readonly ip: string; readonly port: number }) | undefined;
  /** The chains that led to that rule; none if conntrack knew the connection. */
  readonly chains?: readonly string[];
  /** Session affinity chose that rule. */
  readonly isSticky?: boolean;
  /** The last rule that it matched in each filter. If one has stopped it, that one comes last. */
  readonly filters: readonly (PacketRule & { readonly passes: boolean })[];
}

export interface PacketRule {
  readonly host: string;
  readonly chain: string;
  /** As `iptables-save` or `nft` prints it. */
  readonly text: string;
}

export interface ChosenRoute {
  /** `ingress/shop/web`; undefined if no route matches the request. */
  readonly object: string | undefined;
  /** The path of the rule that matches. */
  readonly path?: string;
}

/** Ties an open call to the record. */
export interface Trail {
  /** Its own record. A call that is not recorded, such as one to the API server, has that of its cause. */
  readonly record: RecordedCall;
  readonly isOwn: boolean;
  /** The call that its caller was serving. */
  readonly cause: CallId | undefined;
  /** How many more calls its root may record. */
  readonly room: { left: number };
}
