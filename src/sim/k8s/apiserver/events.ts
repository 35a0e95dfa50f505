/** The replies that the API server gets, by the kind of their tag. */

import type { ReplyEvent, StreamEvent } from '../../kernel/events.ts';
import type { AppResponse } from '../../lib/network/http.ts';
import type { EtcdResult, WatchResponse } from '../api/protocols/etcd.ts';
import type { HookTag } from './admit/webhooks.ts';
import type { ConversionTag } from './convert/conversion.ts';
import type { KubeletTag } from './proxy/kubelet-proxy.ts';
import type { ComponentTag } from './read/component-status.ts';
import type { EtcdTag } from './store/etcd-connection.ts';

export interface CheckTag {
  readonly kind: 'api-service';
  readonly name: string;
  readonly url: string;
  /** Answers to an earlier round are ignored. */
  readonly round: number;
  readonly isFirst: boolean;
}

export type EtcdReply = ReplyEvent<EtcdTag, EtcdResult>;
export type CheckReply = ReplyEvent<CheckTag, AppResponse>;
/** From a program that may answer anything: a kubelet, a webhook, a pod. */
export type BackendReply = ReplyEvent<KubeletTag | ComponentTag | HookTag | ConversionTag>;
export type ServerReply = EtcdReply | CheckReply | BackendReply;

/** Items of a kubelet's stream are passed on unread; the only other stream is the watch of etcd. */
export type ServerStream = StreamEvent<KubeletTag | EtcdTag, WatchResponse>;

const BACKENDS: ReadonlySet<string | undefined> = new Set(['kubelet', 'component', 'webhook', 'conversion']);

export function isBackendReply(event: ServerReply): event is BackendReply {
  return BACKENDS.has(event.tag?.kind);
}

export function isCheckReply(event: ServerReply): event is CheckReply {
  return event.tag?.kind === 'api-service';
}
