/** Finds the commands that fail in a demo's second terminal, after their own line has gone well. */
import { conflicts } from '../../../shell/laptop/terminals/second/conflicts.ts';
import type { FailedCommand, SecondTerminal } from '../../../shell/laptop/terminals/second/second-terminal.ts';
import { nameOf } from '../../texts/quoted.ts';
import type { Place, Warning } from './places.ts';
import { inBoth } from './words.ts';

const DELETES = /\b(?:delete|uninstall)\b/;

export class RunningWatch {
  readonly #second: SecondTerminal | undefined;
  readonly #typed: { readonly line: string; readonly place: Place | undefined }[] = [];
  #failures: { readonly failure: FailedCommand; readonly place: Place }[] = [];

  constructor(second: SecondTerminal | undefined) {
    this.#second = second;
  }

  /** Call after each line. An author who starts a command again knows that it has ended. */
  typed(line: string, place: Place | undefined): void {
    const isRestarted = ({ command }: FailedCommand) => command === line || conflicts(command, line);
    this.#failures = this.#failures.filter(({ failure }) => !isRestarted(failure));
    this.#typed.push({ line, place });
    this.look();
  }

  /** A command may well end with what the demo deletes. */
  look(): void {
    for (const failure of this.#second?.takeFailures() ?? []) {
      const start = this.#typed.findLastIndex(({ line }) => line === failure.command);
      const [own, ...later] = this.#typed.slice(start);
      if (own?.place && !later.some(({ line }) => DELETES.test(line)))
        this.#failures.push({ failure, place: own.place });
    }
  }

  warnings(): Warning[] {
    return this.#failures.map(({ failure: { command, exitCode }, place }) => {
      const message = inBoth((words) => words.failsLater(nameOf(command), exitCode));
      return { ...place, kind: 'fails', message };
    });
  }
}
