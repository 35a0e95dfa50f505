/** HTTP between programs in pods, such as `curl`, `wget` and probes. Bodies are text. */

export interface AppRequest {
  readonly method: string;
  /** Including the query: `/hostname?x=1`. */
  readonly path: string;
  readonly headers?: Readonly<Record<string, string>> | undefined;
  readonly body?: string | undefined;
  /** The raw request, when it was typed into `nc`. */
  readonly written?: string | undefined;
}

export interface AppResponse {
  readonly status: number;
  readonly headers?: Readonly<Record<string, string>> | undefined;
  readonly body: string;
  /** The raw response, when a script wrote it. */
  readonly written?: string | undefined;
}

/** The body of Go's answer to plain HTTP on a TLS port. */
export const NOT_HTTPS = 'Client sent an HTTP request to an HTTPS server.\n';

/** The reason phrases of HTTP status codes. */
const STATUS_TEXTS: Readonly<Record<number, string>> = {
  200: 'OK',
  201: 'Created',
  202: 'Accepted',
  204: 'No Content',
  301: 'Moved Permanently',
  302: 'Found',
  303: 'See Other',
  304: 'Not Modified',
  307: 'Temporary Redirect',
  308: 'Permanent Redirect',
  400: 'Bad Request',
  401: 'Unauthorized',
  403: 'Forbidden',
  404: 'Not Found',
  405: 'Method Not Allowed',
  406: 'Not Acceptable',
  409: 'Conflict',
  412: 'Precondition Failed',
  413: 'Request Entity Too Large',
  417: 'Expectation Failed',
  418: "I'm a teapot",
  422: 'Unprocessable Entity',
  429: 'Too Many Requests',
  500: 'Internal Server Error',
  501: 'Not Implemented',
  502: 'Bad Gateway',
  503: 'Service Unavailable',
  504: 'Gateway Timeout',
  508: 'Loop Detected',
};

export function statusText(status: number): string {
  return STATUS_TEXTS[status] ?? '';
}
