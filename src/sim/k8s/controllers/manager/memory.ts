/** The memory of kube-controller-manager. */

import type { Io } from '../../../kernel/io.ts';
import type { ParsedFlags } from '../../../lib/flags/flag-table.ts';
import type { Us } from '../../../lib/units.ts';
import type { ApiClient } from '../../client/api-client.ts';
import type { EventRecorder } from '../../client/event-recorder.ts';
import type { Caches } from '../../client/informer.ts';
import type { Election } from '../../client/leader-election.ts';
import type { WorkQueue } from '../../client/work-queue.ts';
import type { Controller, ReconcileResult, Write, WriteFailure } from '../controller.ts';
import { type ResourceTypes, resources } from '../resources.ts';
import type { Rounds } from './rounds/round.ts';

export interface ControllerManager {
  readonly args: readonly string[];
  readonly imageTag: string;
  flags: ParsedFlags | undefined;
  client: ApiClient | undefined;
  election: Election | undefined;
  readonly caches: Caches<ResourceTypes>;
  /** API clients by ServiceAccount, see identities.ts. */
  readonly identities: Map<string, ApiClient>;
  /** Expiry of the current token by ServiceAccount, epoch milliseconds. */
  readonly tokenExpiries: Map<string, number>;
  /** The controllers that --controllers enables, by name. */
  readonly controllers: Map<string, RunningController>;
  /** The private state of each controller, by name. Opening a saved cluster fills it before the controllers exist. */
  readonly own: Map<string, unknown>;
  /** `controller|key` → its reconcile, while that waits for the API server. */
  readonly inFlight: Map<string, Reconcile>;
  /** `resource|object key` → a revision that we wrote and the keys that wait for it, until the cache shows it. */
  readonly expectations: Map<string, { revision: number; readonly until: Us; readonly waiting: Set<string> }>;
  /** `controller|key` → names in `expectations` that the cache must show before the key is reconciled again. */
  readonly waitingFor: Map<string, Set<string>>;
  /** `controller|key` → the write error of its last reconcile; the key is retried. */
  readonly failures: Map<string, WriteFailure>;
  /** `controller|key` of keys that are delayed to batch several changes, see Controller.delayMs. */
  readonly delayed: Set<string>;
  /** `controller|key` of keys that were due while the cache did not show their writes yet. */
  readonly blocked: Set<string>;
  /** Only for observers. Created on first use, because the sessions of earlier releases lack it. */
  rounds?: Rounds;
}

/** An instance of controller.machine.ts. */
export interface RunningController {
  state: string;
  readonly queue: WorkQueue;
  readonly recorder: EventRecorder;
}

/** What the statecharts of a controller and of its reconciles work with. */
export interface ControllerContext {
  readonly me: ControllerManager;
  readonly io: Io;
  readonly controller: Controller;
  readonly running: RunningController;
}

/** An instance of reconcile.machine.ts. */
export interface Reconcile {
  state: string;
  readonly controller: string;
  readonly key: string;
  /** `controller|key` */
  readonly id: string;
  result: ReconcileResult;
  /** All writes of the result, in the order in which they are sent. */
  writes: readonly Write[];
  /** Index of the first write that has not been sent. */
  next: number;
  /** Number of writes that have been sent and not answered. */
  pending: number;
  batchSize: number;
  failure: WriteFailure | undefined;
}

export function createMemory(args: readonly string[], imageTag = ''): ControllerManager {
  return {
    args,
    imageTag,
    flags: undefined,
    client: undefined,
    election: undefined,
    caches: resources.create(),
    identities: new Map(),
    tokenExpiries: new Map(),
    controllers: new Map(),
    own: new Map(),
    inFlight: new Map(),
    expectations: new Map(),
    waitingFor: new Map(),
    failures: new Map(),
    delayed: new Set(),
    blocked: new Set(),
  };
}
