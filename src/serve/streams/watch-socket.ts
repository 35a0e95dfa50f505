/**
 * Watches over websockets, one message per event, as browsers use them.
 * @source staging/src/k8s.io/apiserver/pkg/endpoints/handlers/watch.go HandleWS
 */
import { STATUS_CODES } from 'node:http';
import type { Duplex } from 'node:stream';
import type { WebSocket } from 'ws';
import type { ParsedRequest } from '../../terminal/http/convert-request.ts';
import { PLAIN_FORM } from '../../terminal/http/reply.ts';
import { answerCall } from '../answer.ts';
import type { Response } from '../local-port.ts';
import type { UpgradeOptions } from './upgrade.ts';

/** @param upgrade  upgrades the connection to a websocket immediately */
export function serveWatch(
  { live, from }: UpgradeOptions,
  asked: ParsedRequest,
  socket: Duplex,
  upgrade: (begin: (websocket: WebSocket) => void) => void,
): void {
  let websocket: WebSocket | undefined;
  let head = '';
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
          opened.on('error', () => opened.terminate());
        });
      else {
        const lines = Object.entries({ ...headers, connection: 'close' }).map(
          ([name, value]) => `${name}: ${value}\r\n`,
        );
        head = `HTTP/1.1 ${status} ${STATUS_CODES[status] ?? ''}\r\n${lines.join('')}\r\n`;
      }
    },
    write(content) {
      for (const line of String(content).split(/(?<=\n)/)) websocket?.send(line);
      return true;
    },
    end(content) {
      if (websocket === undefined) socket.end(Buffer.concat([Buffer.from(head), Buffer.from(content)]));
      else websocket.close(1000);
    },
    destroy: () => socket.destroy(),
    on: (event, listener) => socket.on(event, listener),
  };
  answerCall(live, from, { ...asked, form: PLAIN_FORM }, response, () => socket.destroy());
}
