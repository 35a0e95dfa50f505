/** A shell and all the processes that it starts. Each system has its own way to end them. */

import type { ChildProcess } from 'node:child_process';
import { attempt } from '../nodejs/attempt.ts';
import type { Environment } from './user-environment.ts';

export interface TreeOptions {
  readonly line: string;
  readonly folder: string;
  readonly environment: Environment;
  readonly temporaryFolder: string;
  readonly kubeconfig: string;
}

export interface ProcessTree {
  readonly shell: ChildProcess;
  /** Synchronous, because it also runs while this process exits. Call it once. */
  kill(): void;
}

/** @param id  negative for a process group */
export function killProcess(id: number): void {
  // It may have ended already.
  attempt(() => process.kill(id, 'SIGKILL'));
}
