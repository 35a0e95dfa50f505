/** Images that the user describes in the cluster file, because the simulator cannot run their programs. Durations are texts such as `1m30s`. */

import type { OwnCalls, OwnPool } from './own-call.ts';

/**
 * By name. `registry.example/shop:1.2` is one tag and `registry.example/shop` all of them; both replace an image of the catalogue.
 * `registry.example/*` and `*` stand for every image below them that cannot be pulled otherwise.
 */
export type OwnImages = Readonly<Record<string, OwnImage>>;

export interface OwnImage extends OwnProgram {
  /** Memory in use, as a quantity. Default: 8M. */
  readonly memory?: string;
  /** Size of the download, as a quantity. Default: 90M. */
  readonly size?: string;
  /** As in USER of the Dockerfile. Default: unknown, so that `runAsNonRoot` passes. */
  readonly user?: number | string;
  /** Whether it has a shell and the usual tools. Default: true. */
  readonly shell?: boolean;
  /** What differs for command lines that contain a word: `{ migrate: { exits: { after: '5s' } } }`. */
  readonly commands?: Readonly<Record<string, OwnProgram>>;
}

/** What the image's program does. All times count from its start. */
export interface OwnProgram {
  /** TCP ports, which answer HTTP and gRPC health checks. Default: those that the pod declares or probes. */
  readonly listens?: readonly number[];
  /** Time until it listens and exec probes pass. Default: 1s. */
  readonly readyAfter?: string;
  /** From then on, HTTP requests get status 500, and gRPC and exec probes fail. */
  readonly unhealthyAfter?: string;
  /** Default: it runs until SIGTERM; in a Job or an init container it exits with 0. `after` defaults to `readyAfter`. */
  readonly exits?: { readonly code?: number; readonly after?: string };
  /** Time from SIGTERM to its exit. Default: none. */
  readonly stopsAfter?: string;
  /** Status, body or both, by path; a path that ends in a slash covers everything below it. Other paths get status 200. */
  readonly http?: Readonly<Record<string, number | string | OwnResponse>>;
  /** Paths that call other servers before they answer. The most exact path of `http` and `calls` applies. */
  readonly calls?: OwnCalls;
  readonly pool?: OwnPool;
  /** Lines that it prints at its start. Default: a notice, and then a line for each request. */
  readonly logs?: readonly string[];
  /** Environment variables without which it exits with 1. */
  readonly needs?: readonly string[];
  /** Files that it writes when it is ready, by path. */
  readonly writes?: Readonly<Record<string, string>>;
  /** CPU in use, as a quantity. Default: almost none. */
  readonly cpu?: string;
  /** CPU time for each request but probes, as a duration. Requests wait in one queue for one core. Default: none. */
  readonly cpuPerRequest?: string;
  /** Memory that it takes beyond `memory`. Default: none. */
  readonly memoryGrowth?: MemoryGrowth;
}

/** Quantities. Like `cpuPerRequest`, each may be a variable of the container: `${CACHE_SIZE:-64Mi}`. */
export interface MemoryGrowth {
  readonly perSecond?: string;
  readonly perRequest?: string;
  /** The most that it takes in this way. Default: no bound. */
  readonly upTo?: string;
}

export interface OwnResponse {
  readonly status?: number;
  readonly body?: string;
}
