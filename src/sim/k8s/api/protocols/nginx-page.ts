/** What nginx writes itself: the HTML pages of errors and redirects, and why a server behind it has failed. */

import type { AppResponse } from '../../../lib/network/http.ts';
import { NO_TLS_SERVER } from '../../../lib/network/tls-errors.ts';

const TITLES: Readonly<Record<number, string>> = {
  301: 'Moved Permanently',
  302: 'Found',
  303: 'See Other',
  307: 'Temporary Redirect',
  308: 'Permanent Redirect',
  400: 'Bad Request',
  401: 'Authorization Required',
  403: 'Forbidden',
  404: 'Not Found',
  405: 'Not Allowed',
  410: 'Gone',
  413: 'Request Entity Too Large',
  429: 'Too Many Requests',
  500: 'Internal Server Error',
  502: 'Bad Gateway',
  503: 'Service Temporarily Unavailable',
  504: 'Gateway Time-out',
};

/**
 * @param server  the name at the bottom: `nginx/1.29.4`, or `nginx` with `server_tokens off`
 * @param detail  what was wrong with a bad request
 */
export function nginxPage(status: number, server: string, detail?: string): AppResponse {
  const heading = `${status} ${TITLES[status] ?? ''}`.trim();
  const [title, line] = detail === undefined ? [heading, ''] : [`${status} ${detail}`, `<center>${detail}</center>\n`];
  const body = `<html>\n<head><title>${title}</title></head>\n<body>\n<center><h1>${heading}</h1></center>\n${line}<hr><center>${server}</center>\n</body>\n</html>\n`;
  return { status, headers: { 'Content-Type': 'text/html' }, body };
}

/** For the error log. @param error  of the call to the server */
export function upstreamProblem(error: string): string {
  const timedOut = 'upstream timed out (110: Operation timed out)';
  if (error === NO_TLS_SERVER)
    return 'SSL_do_handshake() failed (SSL: error:0A00010B:SSL routines::wrong version number) while SSL handshaking to upstream';
  if (error.includes('deadline')) return `${timedOut} while reading response header from upstream`;
  if (error.includes('timeout')) return `${timedOut} while connecting to upstream`;
  return `connect() failed (${error.includes('no route') ? '113: No route to host' : '111: Connection refused'}) while connecting to upstream`;
}
