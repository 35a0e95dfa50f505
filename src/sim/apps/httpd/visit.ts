/** A request while httpd works on it, and the pages that httpd writes itself. */

import { type AppRequest, type AppResponse, statusText } from '../../lib/network/http.ts';
import type { ContainerFiles } from '../shared/container-files.ts';
import { headerOf } from '../shared/http-text.ts';
import type { Scopes } from './sections.ts';

/** `ServerRoot`, to which relative paths refer. */
export const ROOT = '/usr/local/apache2';

export interface Visit {
  /** The main server, and the virtual host. */
  readonly site: Scopes;
  readonly files: ContainerFiles;
  readonly request: AppRequest;
  readonly ip: string;
  readonly serverIp: string;
  readonly port: number;
  readonly isSecure: boolean;
  readonly version: string;
}

/** An entry for the error log. */
export interface Problem {
  readonly module: string;
  readonly text: string;
}

export interface Resolution {
  readonly response: AppResponse;
  readonly problem?: Problem | undefined;
}

export function failure(status: number, module: string, text: string): Resolution {
  return { ...page(status), problem: { module, text } };
}

/** A path becomes a URL with the host that the client has named. */
export function redirect({ request, isSecure }: Visit, status: number, target: string): Resolution {
  const origin = `http${isSecure ? 's' : ''}://${headerOf(request, 'Host') ?? ''}`;
  return page(status, target.startsWith('/') ? origin + target : target);
}

export const DOCTYPE = '<!DOCTYPE HTML PUBLIC "-//W3C//DTD HTML 4.01//EN" "http://www.w3.org/TR/html4/strict.dtd">\n';

const PAGES: Readonly<Record<number, readonly [title: string, text: string]>> = {
  301: ['Moved Permanently', '<p>The document has moved <a href="%">here</a>.</p>'],
  302: ['Found', '<p>The document has moved <a href="%">here</a>.</p>'],
  303: ['See Other', '<p>The answer to your request is located <a href="%">here</a>.</p>'],
  307: ['Temporary Redirect', '<p>The document has moved <a href="%">here</a>.</p>'],
  308: ['Permanent Redirect', '<p>The document has moved <a href="%">here</a>.</p>'],
  401: ['Unauthorized', '<p>Credentials are needed for this document.</p>'],
  403: ['Forbidden', "<p>You don't have permission to access this resource.</p>"],
  404: ['Not Found', '<p>The requested URL was not found on this server.</p>'],
  405: ['Method Not Allowed', '<p>The requested method % is not allowed for this URL.</p>'],
  410: ['Gone', '<p>The requested resource is no longer available.</p>'],
  502: ['Proxy Error', '<p>The proxy server received an invalid response from an upstream server.</p>'],
  503: [
    'Service Unavailable',
    '<p>The server is temporarily unable to service your\nrequest due to maintenance downtime or capacity\nproblems. Please try again later.</p>',
  ],
  504: ['Gateway Timeout', '<p>The gateway did not receive a timely response.</p>'],
};

const PROXY_ERROR = [
  'Proxy Error',
  'The proxy server could not handle the request<p>Reason: <strong>%</strong></p><p />',
] as const;

/** A page for an error or a redirect. @param about  the new address, or the reason of the error */
export function page(status: number, about = ''): Resolution {
  const [title, text] = status === 500 && about !== '' ? PROXY_ERROR : (PAGES[status] ?? [statusText(status), '']);
  const body = `${DOCTYPE}<html><head>\n<title>${status} ${title}</title>\n</head><body>\n<h1>${title}</h1>\n${text.replace('%', () => about)}\n</body></html>\n`;
  const location = status >= 300 && status < 400 ? { Location: about } : {};
  return { response: { status, headers: { ...location, 'Content-Type': 'text/html; charset=iso-8859-1' }, body } };
}
