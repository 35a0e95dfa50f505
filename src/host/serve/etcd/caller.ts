/** The client of an etcd member, and how its requests enter the simulation. */

import type { GrpcError } from '../../../shell/laptop/network/etcd-messages/codes.ts';
import type { Fields } from '../../../shell/laptop/network/etcd-messages/fields.ts';
import { type EtcdError, type EtcdRequest, type EtcdResult, etcdErrors } from '../../../sim/k8s/api/protocols/etcd.ts';
import type { ReplyEvent } from '../../../sim/kernel/events.ts';
import type { ClientTls } from '../../../sim/kernel/io.ts';
import type { LiveWorld } from '../live-world.ts';

export interface Caller {
  readonly live: LiveWorld;
  /** `192.168.56.11:2379` */
  readonly address: string;
  readonly tls: ClientTls;
  /** Token from `Authenticate`. */
  readonly token?: string | undefined;
  readonly isGateway?: boolean;
  /** The client wants an error instead of responses from a member without a leader. */
  readonly requiresLeader: boolean;
  /** Maps a client URL of the cluster to its local address. */
  reachable(url: string): string;
}

/** The response side of a call. */
export interface Line {
  send(answer: object): void;
  /** Ends the call; nothing may be sent afterwards. */
  end(error?: GrpcError): void;
}

export interface Call {
  take(request: Fields): void;
  /** The client has finished sending and waits for the response. */
  finish(): void;
  /** The client disconnected. */
  closeConnections(): void;
}

export type CallEvent = { readonly item: object } | EtcdResult;

/** Sends a request to the member. @returns a function that cancels it */
export function ask(caller: Caller, request: Fields, listener: (received: CallEvent) => void): () => void {
  const { live, address, tls, token, isGateway } = caller;
  const body = {
    ...request,
    ...(token !== undefined && { token }),
    ...(isGateway && { isGateway }),
  } as unknown as EtcdRequest;
  let isOver = false;
  const call = live.ask<EtcdResult, object>(
    { type: 'request', host: 'laptop', address, tls, body, timeoutMs: 0 },
    (event) => {
      if (event.type === 'STREAM') listener({ item: event.item });
      else {
        isOver = true;
        listener(resultOf(event, request));
      }
    },
  );
  if (typeof call === 'string') {
    queueMicrotask(() => listener({ ok: false, error: { code: 'Unavailable', message: call } }));
    return () => {};
  }
  return () => {
    if (!isOver) live.closeConnections(call);
    isOver = true;
  };
}

function resultOf(event: ReplyEvent<unknown, EtcdResult>, { method }: Fields): EtcdResult {
  if (event.ok) return event.body;
  const message = event.error;
  if (message.startsWith('not simulated')) return { ok: false, error: notSimulated(String(method)) };
  // The member is down. Its connections close when the next check finds that nothing listens on its port.
  return { ok: false, error: { ...etcdErrors.stopped, message: `connection error: desc = "${message}"` } };
}

export function notSimulated(method: string): EtcdError {
  return { code: 'Unimplemented', message: `not simulated: ${method} of etcd` };
}
