/** Keeps how each typed line has ended, for the demo that the sandbox can write. The history decides which lines were undone. */
import type { Recording } from '../../../lessons/demo/record/commands.ts';
import { randomPodsIn, type TypedLine } from '../../../lessons/demo/record/typed-lines.ts';
import type { World } from '../../../sim/cluster/world.ts';
import type { TutorShell } from '../tutor-shell.ts';
import type { History } from './history.ts';
import type { TypedCommand } from './history-view.ts';

export class Recorder {
  readonly #world: World;
  readonly #history: History;
  readonly #lines = new WeakMap<TypedCommand, TypedLine>();

  constructor(world: World, history: History) {
    this.#world = world;
    this.#history = history;
  }

  /** Adds the line to the history, and runs it. @returns its exit status */
  async record(line: string, shell: TutorShell, run: () => Promise<number>): Promise<number> {
    const command = this.#history.typed(line);
    const typed = { ...command, place: shell.place(), pods: randomPodsIn(line, this.#world) };
    this.#lines.set(command, typed);
    const exitCode = await run();
    const isMistyped = shell.kubectlFailure?.()?.source === 'line';
    this.#lines.set(command, {
      ...typed,
      end: { atUs: this.#world.now, exitCode, place: shell.place(), isMistyped },
    });
    return exitCode;
  }

  recording(): Recording {
    this.#history.catchUp();
    const events = this.#history.marks().filter(({ kind }) => kind !== 'command' && kind !== 'warning');
    return {
      world: this.#world,
      lines: this.#history.commands.flatMap((command) => this.#lines.get(command) ?? []),
      eventsUs: events.map(({ atUs }) => atUs),
    };
  }
}
