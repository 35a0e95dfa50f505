/** The memory of an nginx process. */

import type { Io } from '../../kernel/io.ts';
import type { ContainerProcessConfig } from '../../linux/container/container-process.ts';
import type { NginxServer } from './servers.ts';

export interface NginxMemory {
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  /** Directory of its configuration. */
  readonly home: string;
  readonly version: string;
  readonly hostname: string;
  readonly config: ContainerProcessConfig | undefined;
  servers: readonly NginxServer[];
  connections: number;
  /** Requests that wait for another server. */
  openRequests: number;
  /** Name of an `upstream` → how many requests it has got. */
  readonly turns: Map<string, number>;
  /** Zone and key of `limit_req` → the requests beyond its rate. */
  readonly buckets: Map<string, { readonly excess: number; readonly atMs: number }>;
  /** Runs in the background, so the container exits unless it runs another program. */
  isDaemon: boolean;
  /** Number of worker processes. */
  workers: number;
  /** The workers could not start: nginx listens, but nobody answers. */
  lacksWorkers?: true;
  /** Mount points of volumes. */
  mounts: readonly string[];
  /** Hosts in the configuration whose DNS lookup is pending, with how an error names them. */
  readonly lookups: Map<string, { readonly place: string }>;
  /** The addresses of the hosts of the configuration that is being loaded. */
  resolved: Map<string, readonly string[]>;
  /** The same for the configuration in use. */
  addresses: Map<string, readonly string[]>;
  /** It has loaded a configuration before. */
  isReloading: boolean;
  /** Path of the error log of the top level. */
  errorLog: string;
  /** Path of the pid file that it has written. A server that an earlier release saved has none. */
  pidFile?: string;
}

export const BITNAMI_HOME = '/opt/bitnami/nginx/conf';

/** User nginx of the official images. */
export const WORKER = { uid: 101, gid: 101, groups: [101] };

export const runOf = ({ config }: NginxMemory, io: Io) => ({ me: { config, env: {} }, io });
