/**
 * Answers a client that forgot the `s` of `https`. Node's TLS server would only close the connection.
 * @source go:net/http/server.go tlsRecordHeaderLooksLikeHTTP
 */
import type { Server, Socket } from 'node:net';
import { NOT_HTTPS } from '../../sim/lib/network/http.ts';

export const HANDSHAKE_TIMEOUT_MS = 10_000;
const REFUSAL = `HTTP/1.0 400 Bad Request\r\n\r\n${NOT_HTTPS}`;

/** Reads the first bytes of each connection before TLS does. @param server  a TLS server without other listeners for connections */
export function refusePlainHttp(server: Server): void {
  const handshakes = server.listeners('connection');
  server.removeAllListeners('connection');
  server.on('connection', (socket: Socket) => {
    socket.setTimeout(HANDSHAKE_TIMEOUT_MS, () => socket.destroy());
    socket.once('data', (start: Buffer) => {
      if (/^(GET \/|HEAD |POST |PUT \/|OPTIO)/.test(start.toString('latin1', 0, 5))) {
        socket.end(REFUSAL);
        return;
      }
      socket.setTimeout(0).pause().unshift(start);
      for (const handshake of handshakes) handshake.call(server, socket);
    });
  });
}
