/** What a client of port-forward and the kubelet send each other for one connection. */
import type { ClientTls } from '../../kernel/io.ts';
import type { AppRequest } from '../../lib/network/http.ts';

export interface Forwarded {
  readonly port: number;
  /** Absent: the client has only connected. */
  readonly request?: AppRequest;
  /** The client's own settings; null for plain text. Absent: any server is accepted, with or without TLS. */
  readonly tls?: ClientTls | null;
  /** The sandbox that the pod had when the tunnel was opened. A new pod of the same name is not reached through it. */
  readonly sandbox?: string;
}

/** The status of an answer whose body is the error of the client's handshake with the pod. The tunnel stays open. */
export const FAILED_HANDSHAKE = 525;
