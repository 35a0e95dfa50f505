/** A request while nginx works on it, and what a step of that work can decide. */

import type { AppRequest, AppResponse } from '../../lib/network/http.ts';
import type { ConfigFiles, Directive } from './config.ts';
import type { NginxMemory } from './memory.ts';
import type { Scopes } from './scopes.ts';
import type { NginxServer } from './servers.ts';

export interface SiteFiles extends ConfigFiles {
  isDirectory(path: string): boolean;
}

/** What a worker process has for its work. */
export interface Worker {
  readonly me: Pick<
    NginxMemory,
    'servers' | 'hostname' | 'version' | 'home' | 'connections' | 'openRequests' | 'turns' | 'buckets'
  >;
  readonly files: SiteFiles;
  readonly ip: string;
  readonly wallMs: number;
  /** How many requests this one stands for. */
  readonly standsFor: number;
  /** Creates 32 hexadecimal digits, for `$request_id`. */
  newId(): string;
  logError(visit: Visit, text: string, upstream?: string): void;
}

/** Plain data, which is saved while the request waits for another server. */
export interface Visit {
  readonly request: AppRequest;
  readonly server: NginxServer;
  readonly port: number;
  readonly startedMs: number;
  /** The client's address, which a trusted proxy may have told. */
  ip: string;
  method: string;
  /** The decoded path. */
  uri: string;
  args: string;
  /** The path comes from nginx itself: from `rewrite`, `index`, `try_files` or `error_page`. */
  isInternal: boolean;
  /** `rewrite … break` has changed the path, so it may no longer begin with the prefix of its location. */
  hasLeftPrefix: boolean;
  redirects: number;
  /** Its location, after those around it. */
  locations: readonly Directive[];
  scopes: Scopes;
  /** Those of `set`, `map` and regular expressions, whose groups are named by their numbers too. */
  readonly variables: Map<string, string>;
  /** Set once an `error_page` has taken the request. Without a status, that of the page itself is sent. */
  errorPage?: { readonly status: number | undefined; readonly headers: AppResponse['headers'] };
}

export interface Passing {
  readonly address: string;
  /** Other servers of the `upstream`, which are tried if that one fails. */
  readonly spares?: readonly string[];
  readonly isSecure: boolean;
  readonly path: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly method?: string;
  readonly body?: string | undefined;
  readonly connectTimeoutMs: number;
  readonly readTimeoutMs: number;
  /** Set if variables make up the address. nginx then asks this name server for each request; '' if there is no `resolver`. */
  readonly resolver: string | undefined;
}

export type NginxAnswer =
  | { readonly kind: 'answers'; readonly response: AppResponse }
  | { readonly kind: 'passes'; readonly passing: Passing }
  | { readonly kind: 'closes' };

export type Outcome =
  | NginxAnswer
  /** An error or a redirect, for which nginx has a page of its own. */
  | { readonly kind: 'status'; readonly status: number; readonly headers?: AppResponse['headers'] }
  /** An internal redirect to a path, or to a location such as `@app`. */
  | { readonly kind: 'moves'; readonly target: string };

export function failure(worker: Worker, visit: Visit, status: number, problem: string): Outcome {
  worker.logError(visit, problem);
  return { kind: 'status', status };
}

export function redirect(status: number, Location: string): Outcome {
  return { kind: 'status', status, headers: { Location } };
}

export function page(status: number, body: string, type: string): Outcome {
  return { kind: 'answers', response: { status, headers: { 'Content-Type': type }, body } };
}

/** A match without groups keeps the groups of the one before. */
export function capture({ variables }: Visit, match: RegExpExecArray | undefined): void {
  if (match === undefined || match.length === 1) return;
  for (let group = 0; group <= 9; group++) variables.set(String(group), match[group] ?? '');
  for (const [name, value = ''] of Object.entries(match.groups ?? {})) variables.set(name, value);
}

export const schemeOf = ({ server, port }: Visit) => (server.securePorts.includes(port) ? 'https' : 'http');

export const withQuery = (path: string, query: string) => (query === '' ? path : `${path}?${query}`);
