/** Records the learner's commands and changes in a lesson's cluster, without those that were undone. */
import type { Shell } from '../../shell/laptop/prompt/shell.ts';
import { isChange, type World } from '../../sim/cluster/world.ts';
import { hasEffect, workingParts } from './command-failure.ts';
import { isUndoable, type Rewind } from './rewinds.ts';

export interface RecordedCommand {
  readonly line: string;
  /** The number of inputs before it. */
  readonly inputs: number;
  /** The number of inputs at its end. Later ones may come from the tutor, or from the learner's own kubectl. */
  readonly endInput?: number | undefined;
  /** The `stepId` of the task during which it was typed. Without one, it counts for every task. */
  readonly task?: string | undefined;
  /** Present if the line, or a command in it, has failed: those of its commands that have worked. */
  readonly worked?: readonly string[] | undefined;
  /** The tutor has written the line, as for a picture's control. */
  readonly isOffered?: boolean | undefined;
}

interface BegunLine {
  readonly line: string;
  /** The line in the lesson's spelling. */
  readonly spelled: string;
}

/** The commands that the conditions of hints read. */
export interface CommandsRun {
  /** The lines, or their parts, that have had their effect. */
  readonly typed: readonly string[];
  /** The lines in which a command has failed. */
  readonly failed?: readonly string[];
}

export interface KeptActivity {
  readonly commands: readonly RecordedCommand[];
  /** Index of the first input that changed something and did not come from a command of the lesson's text. */
  readonly ownChange?: number | undefined;
}

export class Activity {
  readonly #world: World;
  #commands: KeptActivity['commands'];
  #ownChange: number | undefined;
  #changedAtUs = Number.NEGATIVE_INFINITY;
  /** Number of the world's inputs that have been examined. */
  #inputsRead: number;
  /** The running command is one that the lesson's text shows. */
  #isFollowingText = false;
  /** The lines of the command that has not ended yet. A here-document has several. */
  #unfinished: readonly RecordedCommand[] = [];
  /** The line that the tutor is about to run for the learner. */
  #offered: string | undefined;

  constructor(world: World, kept: KeptActivity = { commands: [] }) {
    this.#world = world;
    this.#commands = kept.commands;
    this.#ownChange = kept.ownChange;
    this.#inputsRead = world.inputCount;
  }

  keep(): KeptActivity {
    this.#catchUp();
    return { commands: this.#commands, ownChange: this.#ownChange };
  }

  /** @param task  a `stepId`; without it, the commands of all tasks */
  commandsRun(task?: string): CommandsRun {
    const own = this.#commands.filter((command) => task === undefined || (command.task ?? task) === task);
    const counts = (command: RecordedCommand) =>
      !this.#unfinished.includes(command) || hasEffect(this.#world, command.line, command.inputs);
    return {
      typed: own.filter(counts).flatMap(({ line, worked }) => worked ?? line),
      failed: own.flatMap(({ line, worked }) => (worked ? line : [])),
    };
  }

  /** The commands during or after which something was changed. */
  changingCommands(): readonly RecordedCommand[] {
    return this.#commands.filter(({ inputs }, index, all) =>
      this.#world.inputsSince(inputs, all[index + 1]?.inputs).some(isUndoable),
    );
  }

  /** Virtual time of the last change or rewind; -Infinity if there was none. */
  changedAtUs(): number {
    this.#catchUp();
    return this.#changedAtUs;
  }

  /** True if the learner has changed more than the text told them to. */
  hasOwnChange(): boolean {
    this.#catchUp();
    return this.#ownChange !== undefined;
  }

  noteOffer(line: string): void {
    this.#offered = line;
  }

  /** Call before a command runs. @returns the function to call when the command has ended */
  begin({ line, spelled }: BegunLine, isFromText: boolean, task: string | undefined): () => void {
    const isOffered = line === this.#offered;
    const command = { line: spelled, inputs: this.#world.inputCount, task, ...(isOffered && { isOffered }) };
    this.#offered = undefined;
    this.#commands = [...this.#commands, command];
    this.#unfinished = [...this.#unfinished, command];
    return this.attribute(isFromText);
  }

  /** Records whether the last line has failed. @returns true if one of its commands has */
  noteResult(shell: Shell, exitCode: number): boolean {
    const lines = this.#unfinished;
    const [first] = lines;
    if (first === undefined || shell.place().kind === 'unfinished') return false;
    this.#unfinished = [];
    const text = lines.map(({ line }) => line).join('\n');
    const endInput = this.#world.inputCount;
    const whole = { text, exitCode, isMistyped: false, firstInput: first.inputs, endInput };
    const worked = workingParts(this.#world, whole, shell.endedCommands());
    this.#commands = this.#commands.map((each) => (lines.includes(each) ? { ...each, endInput, worked } : each));
    return worked !== undefined;
  }

  /** Records the last line in the lesson's spelling, once it has turned out to be a command of the text. */
  respell(line: string): void {
    this.#commands = this.#commands.map((each, index, all) => (index === all.length - 1 ? { ...each, line } : each));
  }

  /** Counts the changes after this many inputs as the learner's own after all. */
  claim(inputs: number): void {
    const index = this.#world.inputsSince(inputs).findIndex(({ input }) => isChange(input));
    if (index >= 0) this.#ownChange ??= inputs + index;
  }

  /** @param isFromText  the coming changes are not the learner's own. @returns the function to call when they are made */
  attribute(isFromText: boolean): () => void {
    this.#catchUp();
    this.#isFollowingText = isFromText;
    return () => {
      this.#catchUp();
      this.#isFollowingText = false;
    };
  }

  /** The commands after this many inputs outlast a return to there, because the conditions of hints and bets ask what the learner has typed. */
  keepThrough(inputs: number): void {
    this.#commands = this.#commands.map((each) => ({ ...each, inputs: Math.min(each.inputs, inputs - 1) }));
  }

  forget({ inputs }: Rewind): void {
    this.#commands = this.#commands.filter((command) => command.inputs < inputs);
    if (this.#ownChange !== undefined && this.#ownChange >= inputs) this.#ownChange = undefined;
    this.#inputsRead = Math.min(this.#inputsRead, inputs);
    this.#changedAtUs = this.#world.now;
  }

  /** Reads inputs, not commands, because the editor and the learner's own kubectl change the cluster too. */
  #catchUp(): void {
    const { inputCount } = this.#world;
    if (this.#inputsRead >= inputCount) return;
    const unread = this.#world.inputsSince(this.#inputsRead);
    this.#inputsRead = inputCount;
    for (const [index, { input, at }] of unread.entries()) {
      if (!isChange(input)) continue;
      this.#changedAtUs = at;
      if (!this.#isFollowingText) this.#ownChange ??= inputCount - unread.length + index;
    }
  }
}
