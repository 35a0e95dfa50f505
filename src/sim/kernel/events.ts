/**
 * The events that the kernel sends to a process. A machine declares what it receives as `SystemEvent<Tag, Request, Response> | Own`, and the
 * compiler then checks every field that it reads.
 *
 * A body is `unknown` unless the machine names its type, because any process can connect to any port.
 */
import type { Address, CallId, ClientTls } from './io.ts';
import type { KernelEvent } from './queue.ts';
import type { Syn } from './state.ts';

/** A request on a port that this process listens on. */
export type RequestEvent<Body = unknown> = {
  readonly type: 'REQUEST';
  readonly call: CallId;
  /** Id of the calling process. */
  readonly from: string;
  readonly fromHost: string;
  readonly fromIp: string;
  readonly port: number;
  readonly body: Body;
  readonly isSecure: boolean;
  readonly clientCertificate: string | undefined;
  /** Only for a program that `passesTls`. */
  readonly clientTls?: ClientTls | undefined;
};

/** The client of a request disconnected or gave up. */
export type CancelledEvent = { readonly type: 'CANCELLED'; readonly call: CallId };

/** More data from the client of a request, after `takeInput`. */
export type InputEvent<Item = unknown> = { readonly type: 'INPUT'; readonly call: CallId; readonly item: Item };

/** The response to our request, or its error. It ends the call. */
export type ReplyEvent<Tag = unknown, Body = unknown> =
  | {
      readonly type: 'REPLY';
      readonly call: CallId;
      readonly tag: Tag;
      readonly ok: true;
      readonly body: Body;
      readonly error?: undefined;
    }
  | {
      readonly type: 'REPLY';
      readonly call: CallId;
      readonly tag: Tag;
      readonly ok: false;
      readonly body?: undefined;
      readonly error: string;
      /** The connection broke, so the kernel has already forgotten the call. */
      readonly broken?: true;
    };

/** One item of a streaming response to our request. */
export type StreamEvent<Tag = unknown, Item = unknown> = {
  readonly type: 'STREAM';
  readonly call: CallId;
  readonly tag: Tag;
  readonly item: Item;
};

/** The result of `connect`, with the certificate of a TLS server. */
export type ConnectedEvent<Tag = unknown> =
  | {
      readonly type: 'CONNECTED';
      readonly tag: Tag;
      readonly ok: true;
      readonly certificate?: string;
      /** Requests from this port belong to the same connection. Absent if netfilter has not seen it. */
      readonly sourcePort?: number;
      readonly error?: undefined;
    }
  | { readonly type: 'CONNECTED'; readonly tag: Tag; readonly ok: false; readonly error: string };

/** A child process has ended. `tag` is the one given to `spawn`. */
export type ExitedEvent<Tag = unknown> = {
  readonly type: 'EXITED';
  readonly process: string;
  readonly tag: Tag;
  readonly exitCode: number;
  readonly signal?: string;
};

/** Everything that was written before `fsync` is on disk. */
export type FsyncedEvent<Tag = unknown> = { readonly type: 'FSYNCED'; readonly tag: Tag };

/** A file at or below a watched path was written or removed. */
export type FileChangedEvent = {
  readonly type: 'FILE_CHANGED';
  readonly path: string;
  /** The process that has written a file on a tmpfs. */
  readonly writer?: string;
};

/** A backend of a forwarding listener refused the connection; see `tellsRefusals`. */
export type RefusedEvent = { readonly type: 'REFUSED'; readonly address: Address; readonly error: string };

/** A pipe has data to read. */
export type OutputEvent = { readonly type: 'OUTPUT'; readonly pipe: string };

/** Without a transition for it, SIGTERM, SIGINT or SIGQUIT ends the process. */
export type SignalEvent<Name = 'SIGTERM' | 'SIGINT' | 'SIGQUIT' | 'SIGHUP' | 'SIGUSR1' | 'SIGUSR2'> =
  Name extends string ? { readonly type: Name } : never;

/**
 * @typeParam Tag       the tags that this process gives to its own `request` and `connect` calls
 * @typeParam Request   the body of the requests that it serves
 * @typeParam Response  the body of the responses that it gets
 */
export type SystemEvent<Tag = unknown, Request = unknown, Response = unknown> =
  | RequestEvent<Request>
  | CancelledEvent
  | InputEvent
  | ReplyEvent<Tag, Response>
  | StreamEvent<Tag>
  | ConnectedEvent<Tag>
  | ExitedEvent
  | FsyncedEvent
  | FileChangedEvent
  | RefusedEvent
  | OutputEvent
  | SignalEvent;

/** What the kernel schedules for itself. */
export type InternalEvent =
  | { readonly type: 'SPAWNED'; readonly process: string; readonly life: number }
  | { readonly type: 'DEADLINE'; readonly timeoutMs: number }
  | { readonly type: 'NO_CONNECTION' | 'NO_HANDSHAKE' | 'LOST'; readonly call: CallId }
  | { readonly type: 'RETRANSMIT'; readonly call: CallId; readonly syn: Syn; readonly sent: number }
  | { readonly type: 'OFFER' | 'OFFER_ENDS'; readonly call: CallId; readonly error: string }
  | { readonly type: 'STALLED'; readonly stall: number; readonly waitedUs: number }
  | { readonly type: 'LINK_LOST'; readonly from: string; readonly to: string };

/** The call that an event belongs to, if any. */
export function callOf({ call }: KernelEvent): CallId | undefined {
  return typeof call === 'number' ? call : undefined;
}

/** The members of a union of events that have this type. */
export type EventOf<Event extends KernelEvent, Type extends Event['type']> = Extract<Event, { readonly type: Type }>;

/** Narrows any event to one of the kernel's. For code that many machines share, and for readers of the queue and the trace. */
export function isEvent<Type extends SystemEvent['type']>(
  event: KernelEvent,
  type: Type,
): event is EventOf<SystemEvent, Type> {
  return event.type === type;
}

/** Narrows any event to one that a shared module has sent to its own process, such as the event of its timer. */
export function isOwnEvent<Event extends KernelEvent>(event: KernelEvent, type: Event['type']): event is Event {
  return event.type === type;
}

/** Several modules of a process send requests. Each recognizes its replies and stream items by a key that only its tags have. */
export function hasTag<Tag extends object, Body = unknown, Item = unknown>(
  event: KernelEvent,
  key: keyof Tag & string,
): event is ReplyEvent<Tag, Body> | StreamEvent<Tag, Item> {
  if (!isEvent(event, 'REPLY') && !isEvent(event, 'STREAM')) return false;
  return typeof event.tag === 'object' && event.tag !== null && key in event.tag;
}
