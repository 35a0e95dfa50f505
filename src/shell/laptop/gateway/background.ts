/** Work in the background lives in the cluster's time, but never makes that time pass: it sleeps until somebody else has moved the clock. */

import type { Input, LoggedInput, TypedCommand } from '../../../sim/cluster/world.ts';
import type { SentRequest } from './logged-request.ts';

/** A command or script that is started, a wait for the clock, or a long stretch of computing. */
export type Effort = 'command' | 'wait' | 'computing';

/** The owner of a gateway in the background. It learns what is done through that gateway. */
export interface Background {
  /** The input log names it beside each of its commands. */
  readonly name: string;
  readonly host: string;
  readonly isPaused: boolean;
  spent(effort: Effort): void;
  /** Called before a command's request, which then waits for as long as `isPaused`. */
  willSend(body: unknown): void;
  /** Called when that request leaves. */
  sends(body: unknown): SentRequest;
  /** Called after each input that changes something. */
  changed(input: Input, command: TypedCommand | undefined): void;
}

/** The command under which the input log lists the files that a program gets for its start. */
export function startOf(program: string, host: string, at: number): TypedCommand {
  return { host, line: `bash ${program}`, at, program };
}

export function isProgramStart({ command }: LoggedInput): boolean {
  return command?.program !== undefined && command.line === startOf(command.program, command.host, command.at).line;
}

export class Sleepers {
  readonly #all = new Map<() => boolean, () => void>();

  get isEmpty(): boolean {
    return this.#all.size === 0;
  }

  /** Resolves at the first `wake` at which `isDue` holds. */
  sleep(isDue: () => boolean): Promise<void> {
    return new Promise((resolve) => this.#all.set(isDue, resolve));
  }

  wake(): void {
    for (const [isDue, resolve] of this.#all) {
      if (!isDue()) continue;
      this.#all.delete(isDue);
      resolve();
    }
  }
}
