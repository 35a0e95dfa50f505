/**
 * Watches and logs over websockets, as browsers use them.
 * @source staging/src/k8s.io/apiserver/pkg/endpoints/handlers/watch.go HandleWS, staging/src/k8s.io/streaming/pkg/httpstream/wsstream/stream.go
 */
import { STATUS_CODES } from 'node:http';
import type { Duplex } from 'node:stream';
import type { WebSocket } from 'ws';
import type { ParsedRequest } from '../../../shell/laptop/network/http/convert-request.ts';
import { PLAIN_FORM } from '../../../shell/laptop/network/http/reply.ts';
import { answerCall } from '../answer.ts';
import type { Response } from '../local-port.ts';
import type { UpgradeOptions } from './upgrade.ts';

export const LOG_PROTOCOLS: readonly string[] = ['', 'binary.k8s.io', 'base64.binary.k8s.io'];
const LOG_PIECE_BYTES = 2_048;

type Framing = (content: Buffer) => readonly (string | Buffer)[];

/** One text message for each event. */
export const eventMessages: Framing = (content) => (content.length === 0 ? [] : String(content).split(/(?<=\n)/));

/** A log is sent in pieces, after one empty message. */
export function logMessages(protocol: string): Framing {
  return (content) => {
    const pieces = [content.subarray(0, LOG_PIECE_BYTES)];
    for (let at = LOG_PIECE_BYTES; at < content.length; at += LOG_PIECE_BYTES)
      pieces.push(content.subarray(at, at + LOG_PIECE_BYTES));
    return protocol.startsWith('base64') ? pieces.map((piece) => piece.toString('base64')) : pieces;
  };
}

/** @param upgrade  upgrades the connection to a websocket immediately */
export function serveRead(
  { live, from }: UpgradeOptions,
  asked: ParsedRequest,
  socket: Duplex,
  messagesOf: Framing,
  upgrade: (begin: (websocket: WebSocket) => void) => void,
): void {
  let websocket: WebSocket | undefined;
  let head = '';
  const send = (content: Buffer) => {
    for (const message of messagesOf(content)) websocket?.send(message);
  };
  const response: Response = {
    get headersSent() {
      return websocket !== undefined;
    },
    get writableLength() {
      return socket.writableLength;
    },
    setHeader: () => undefined,
    writeHead(status, headers) {
      if (status === 200)
        upgrade((opened) => {
          websocket = opened;
          send(Buffer.alloc(0));
        });
      else {
        const lines = Object.entries({ ...headers, connection: 'close' }).map(
          ([name, value]) => `${name}: ${value}\r\n`,
        );
        head = `HTTP/1.1 ${status} ${STATUS_CODES[status] ?? ''}\r\n${lines.join('')}\r\n`;
      }
    },
    write(content) {
      if (content.length > 0) send(content);
      return true;
    },
    end(content: Buffer = Buffer.alloc(0)) {
      if (websocket === undefined) socket.end(Buffer.concat([Buffer.from(head), content]));
      else {
        response.write(content);
        websocket.close(1000);
      }
    },
    destroy: () => socket.destroy(),
    on: (event, listener) => socket.on(event, listener),
  };
  answerCall(live, from, { ...asked, form: PLAIN_FORM }, response, () => socket.destroy());
}
