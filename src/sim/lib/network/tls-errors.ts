/** Errors of a client that uses TLS for a server that speaks none. */

export const NO_TLS_SERVER = 'tls: first record does not look like a TLS handshake';

export const PLAIN_RESPONSE = 'http: server gave HTTP response to HTTPS client';

/** The error of a call as Go's HTTP client words it. */
export function goClientError(error: string): string {
  return error.includes(NO_TLS_SERVER) ? PLAIN_RESPONSE : error;
}
