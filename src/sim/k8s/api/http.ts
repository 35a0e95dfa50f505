/** HTTP requests and responses of the API server and the kubelet as plain data: bodies are objects, not bytes. */
import type { AppRequest } from '../../lib/network/http.ts';
import type { KubeObject, Status, WatchEvent } from './types.ts';

export interface HttpRequest {
  readonly method: 'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE';
  /** Without query: `/api/v1/namespaces/default/pods/web/log`. */
  readonly path: string;
  readonly query?: Readonly<Record<string, string>> | undefined;
  /** An API object, DeleteOptions, a patch (array or object), or undefined. */
  readonly body?: unknown;
  /** Problems of the JSON text that the parsed object no longer shows, for strict validation: `duplicate field "spec.replicas"`. */
  readonly complaints?: readonly string[] | undefined;
  /** For each complaint about JSON: how many different fields come before it in the text. */
  readonly fieldsBefore?: readonly number[] | undefined;
  /** The method was HEAD, which is served like GET. */
  readonly isHead?: boolean | undefined;
  /** Only for the proxy subresource: the request as the client wrote it, without its body. */
  readonly proxied?: AppRequest | undefined;
  /** Type of the body. For patches: `application/json-patch+json`, `application/merge-patch+json`, `application/strategic-merge-patch+json`,
   *  `application/apply-patch+yaml`. Default `application/json`. */
  readonly contentType?: string | undefined;
  /** `table` requests a meta.k8s.io/v1 Table (kubectl get), `discovery` aggregated discovery; by default objects are returned. */
  readonly accept?: 'json' | 'table' | 'discovery' | undefined;
  /** Bearer token, when there is no client certificate on the connection. */
  readonly token?: string | undefined;
  readonly userAgent?: string | undefined;
  /**
   * Leave out `metadata.managedFields`. Kubernetes' own components drop them from every object they receive, so for the simulated components they are
   * not computed at all.
   */
  readonly trimmed?: boolean | undefined;
  readonly impersonate?: WantedUser | undefined;
  /** The error for a body that cannot be parsed or an unsupported response format; returned once the request is authorized. */
  readonly problem?: Status | undefined;
}

/** The first line of a complaint about YAML. Each further line names one duplicate key. */
export const YAML_COMPLAINTS = 'yaml: unmarshal errors:';

/** The user to impersonate, from the `Impersonate-…` headers; headers not sent are absent. */
export interface WantedUser {
  readonly user: string;
  readonly uid?: string | undefined;
  readonly groups?: readonly string[] | undefined;
  readonly extra?: Readonly<Record<string, readonly string[]>> | undefined;
}

/**
 * The response. A watch (`query.watch`) first streams batches of WatchEvent (`STREAM {item: readonly WatchEvent[]}`) and ends with an HttpResponse;
 * a followed log streams strings.
 */
export interface HttpResponse<Body = unknown> {
  readonly status: number;
  /** An object, List, Table, Status, or text. */
  readonly body: Body;
  /** `Warning: 299` headers. */
  readonly warnings?: readonly string[] | undefined;
  /** Other headers, in lower case. */
  readonly headers?: Readonly<Record<string, string>> | undefined;
}

/**
 * Whether a boolean query parameter is true: any value except `0` and `false` (in any case).
 * @source staging/src/k8s.io/apimachinery/pkg/runtime/conversion.go
 */
export function isOn(query: HttpRequest['query'], name: string): boolean {
  const value = query?.[name];
  return value !== undefined && value !== '0' && value.toLowerCase() !== 'false';
}

/** The query string with its question mark: `?a=1&b=2`; empty without parameters. */
export function queryText(query: HttpRequest['query'] = {}): string {
  const pairs = Object.entries(query).map(([key, value]) => `${key}=${encodeURIComponent(value)}`);
  return pairs.length === 0 ? '' : `?${pairs.join('&')}`;
}

/**
 * Parses a query such as `a=1&b=2`. Parameters with an invalid escape are left out, as by Go's `url.Values`.
 * Of a repeated parameter the first value counts; only those of `exclude`, which the health checks take, are joined by newlines.
 */
export function readQuery(text: string): Readonly<Record<string, string>> {
  const query: Record<string, string> = {};
  for (const pair of text.split('&').filter((each) => each !== '')) {
    const [name = '', text = ''] = pair.split(/=(.*)/s, 2);
    const [key, value] = [unescapedQuery(name), unescapedQuery(text)];
    if (key === undefined || value === undefined) continue;
    if (!Object.hasOwn(query, key)) query[key] = value;
    else if (key === 'exclude') query[key] += `\n${value}`;
  }
  return query;
}

/** @returns undefined for an invalid escape such as `%zz` */
export function unescapedQuery(text: string): string | undefined {
  try {
    return decodeURIComponent(text.replaceAll('+', ' '));
  } catch {
    return undefined;
  }
}

/** Whether the path leads to the proxy subresource, which passes requests on unparsed. */
export function isProxyPath(path: string): boolean {
  return /^\/api\/v1\/(namespaces\/[^/]+\/(pods|services)|nodes)\/[^/]+\/proxy(\/|$)/.test(path);
}

export type WatchBatch = readonly WatchEvent<KubeObject>[];

/** The bearer token of a request of either kind. */
export function tokenOf(request: HttpRequest | AppRequest): string | undefined {
  if ('token' in request && request.token !== undefined) return request.token;
  const headers = Object.entries(('headers' in request && request.headers) || {});
  const [, header = ''] = headers.find(([name]) => name.toLowerCase() === 'authorization') ?? [];
  return /^Bearer\s+(.+)$/i.exec(header)?.[1];
}

/** The API server reads at most this many bytes of a request. */
export const BODY_LIMIT = 3 * 1024 * 1024;
