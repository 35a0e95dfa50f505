/** The events of an etcd member. */

import type { ReplyEvent, StreamEvent, SystemEvent } from '../../kernel/events.ts';
import type { DnsAnswer } from '../../lib/network/dns.ts';
import type { HttpRequest } from '../api/http.ts';
import type { EtcdRequest, EtcdResult, WatchResponse } from '../api/protocols/etcd.ts';
import type { HashView } from './corruption.ts';
import type { ClusterView, PeerRequest, PeerTag } from './peers.ts';
import type { RaftMessage } from './raft/message.ts';
import type { DiscoveryTag } from './start/discovery.ts';
import type { SrvTag } from './start/discovery-srv.ts';

type Tag = PeerTag | DiscoveryTag | SrvTag;

type Timer =
  | 'ELECTION_TIMEOUT'
  | 'HEARTBEAT'
  | 'LEASE_EXPIRY'
  | 'CHECKPOINT'
  | 'READ_RETRY'
  | 'TIMEOUTS'
  | 'PROGRESS'
  | 'NO_LEADER'
  | 'COMPACTION'
  | 'CORRUPTION'
  | 'COMPACT_HASH'
  | 'DISCOVERY_RETRY'
  | 'VERSIONS'
  | 'STOP';

export type MemberEvent =
  | SystemEvent<Tag, EtcdRequest | PeerRequest | HttpRequest>
  | RaftMessage
  | { readonly type: Timer | 'BOOTED' }
  | { readonly type: 'DIAL'; readonly id: string };

/** The body of the response to each kind of request that a member makes. */
interface Responses {
  readonly members: { readonly body: ClusterView };
  readonly hash: { readonly body: HashView };
  readonly discovery: EtcdResult<'Range'>;
  readonly dns: DnsAnswer;
}

export type ReplyTo<Kind extends keyof Responses> = ReplyEvent<Extract<Tag, { readonly kind: Kind }>, Responses[Kind]>;

export function isReplyTo<Kind extends keyof Responses>(event: MemberEvent, kind: Kind): event is ReplyTo<Kind> {
  return event.type === 'REPLY' && event.tag.kind === kind;
}

/** A reply of the discovery service, or changes from our watch of it. */
export type DiscoveryEvent = ReplyTo<'discovery'> | StreamEvent<DiscoveryTag, WatchResponse>;

export function isDiscoveryEvent(event: MemberEvent): event is DiscoveryEvent {
  return (event.type === 'REPLY' || event.type === 'STREAM') && event.tag.kind === 'discovery';
}

export function isRaftMessage(event: MemberEvent): event is RaftMessage {
  return 'to' in event;
}
