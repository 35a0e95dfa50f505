import type { HttpRequest } from '../api/http.ts';
import type { Server } from './memory.ts';

/** The server sends itself this request once the current step is over, and ignores the answer. */
export function requestLater({ io }: Server, http: HttpRequest): undefined {
  io.raise({ type: 'OWN_REQUEST', http });
}
