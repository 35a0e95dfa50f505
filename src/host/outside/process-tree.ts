/** A shell and all the processes that it starts. Each system has its own way to end them. */
import type { ChildProcess } from 'node:child_process';
import type { Environment } from './child-environment.ts';

export interface TreeOptions {
  readonly line: string;
  readonly folder: string;
  readonly environment: Environment;
  /** The temporary home. */
  readonly home: string;
  readonly kubeconfig: string;
}

export interface ProcessTree {
  readonly shell: ChildProcess;
  /** Synchronous, because it also runs while this process exits. Call it once. */
  kill(): void;
}

/** @param id  negative for a process group */
export function killProcess(id: number): void {
  try {
    process.kill(id, 'SIGKILL');
  } catch {
    // It has ended already.
  }
}
