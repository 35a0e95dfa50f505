/** Error messages of common clients for rejected certificates, derived from the errors of Go's crypto/tls. */

import { NO_TLS_SERVER } from '../../lib/network/tls-errors.ts';

export interface TlsProblem {
  readonly status: number;
  readonly text: string;
}

type Reason = 'issuer' | 'expired' | 'early' | 'name' | 'client' | 'plain' | 'other';

function reasonOf(error: string, hasRoots: boolean): Reason {
  if (error === NO_TLS_SERVER) return 'plain';
  if (error.startsWith('remote error')) return error.endsWith('internal error') ? 'other' : 'client';
  // OpenSSL checks the issuer first.
  if (error.includes('unknown authority') || (!hasRoots && error.includes('x509:'))) return 'issuer';
  if (error.includes('has expired or is not yet valid')) return error.includes(' is before ') ? 'early' : 'expired';
  return /is valid for|not valid for|cannot validate certificate for/.test(error) ? 'name' : 'other';
}

/** @source curl:src/tool_operate.c, lib/vtls/openssl.c */
export function curlProblem(error: string, host: string, hasRoots: boolean): TlsProblem {
  switch (reasonOf(error, hasRoots)) {
    case 'issuer':
      return unverified('SSL certificate problem: unable to get local issuer certificate');
    case 'expired':
      return unverified('SSL certificate problem: certificate has expired');
    case 'early':
      return unverified('SSL certificate problem: certificate is not yet valid');
    case 'name': {
      const kind = /^[\d.]+$/.test(host) ? 'ipv4 address' : 'host name';
      return unverified(`SSL: no alternative certificate subject name matches target ${kind} '${host}'`);
    }
    case 'client':
      return {
        status: 56,
        text: 'OpenSSL SSL_read: OpenSSL/3.5.1: error:0A00045C:SSL routines::tlsv13 alert certificate required, errno 0',
      };
    case 'plain':
      return { status: 35, text: 'TLS connect error: error:0A00010B:SSL routines::wrong version number' };
    case 'other':
      return { status: 35, text: `TLS connect error: ${error}` };
  }
}

function unverified(text: string): TlsProblem {
  return { status: 60, text: `${text}\n${MORE}` };
}

const MORE = `More details here: https://curl.se/docs/sslcerts.html

curl failed to verify the legitimacy of the server and therefore could not
establish a secure connection to it. To learn more about this situation and
how to fix it, please visit the webpage mentioned above.`;

/** Debian builds wget with GnuTLS. @source wget:src/gnutls.c ssl_check_certificate */
export function gnuWgetProblem(error: string, host: string, hasRoots: boolean): TlsProblem {
  const certificate = `The certificate of ‘${host}’`;
  switch (reasonOf(error, hasRoots)) {
    case 'issuer':
      return {
        status: 5,
        text: `ERROR: ${certificate} is not trusted.\nERROR: ${certificate} doesn't have a known issuer.`,
      };
    case 'expired':
      return { status: 5, text: `ERROR: ${certificate} is not trusted.\nERROR: ${certificate} has expired.` };
    case 'early':
      return { status: 5, text: `ERROR: ${certificate} is not trusted.\nERROR: ${certificate} is not yet activated.` };
    case 'name':
      return { status: 5, text: `The certificate's owner does not match hostname ‘${host}’` };
    case 'plain':
      return {
        status: 4,
        text: 'GnuTLS: An unexpected TLS packet was received.\nUnable to establish SSL connection.',
      };
    default:
      return { status: 4, text: 'Unable to establish SSL connection.' };
  }
}

/** Alpine's busybox has a TLS helper, which checks certificates; busybox's own TLS code checks none. */
export function alpineWgetProblem(error: string): string {
  const why =
    error === NO_TLS_SERVER
      ? '0A00010B:SSL routines:tls_validate_record_header:wrong version number'
      : '0A000086:SSL routines:tls_post_process_server_certificate:certificate verify failed';
  return `error:${why}\nssl_client: SSL_connect\nwget: error getting response: Connection reset by peer`;
}
