/** Reads a request body up to the API server's size limit. */
import type { IncomingMessage } from 'node:http';
import type { Http2ServerRequest } from 'node:http2';
import { BODY_LIMIT } from '../../sim/k8s/api/http.ts';

/** @returns undefined if the body exceeds the limit */
export function takeBody(request: IncomingMessage | Http2ServerRequest): Promise<Buffer | undefined> {
  return new Promise((resolve, reject) => {
    const pieces: Buffer[] = [];
    let size = 0;
    request.on('data', (piece: Buffer) => {
      size += piece.length;
      if (size <= BODY_LIMIT) pieces.push(piece);
      else {
        pieces.length = 0;
        resolve(undefined);
      }
    });
    request.on('end', () => resolve(pieces.length === 1 ? pieces[0] : Buffer.concat(pieces)));
    request.on('error', reject);
    request.on('close', () => reject(new Error('the client has gone')));
  });
}
