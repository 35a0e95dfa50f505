/** Records the learner's commands and changes in a lesson's cluster, without those that were undone. */
import { isChange, type World } from '../../sim/cluster/world.ts';
import type { Rewind } from '../rewinds.ts';

export interface KeptActivity {
  /** Commands, each with the number of inputs before it. */
  readonly commands: readonly { readonly line: string; readonly inputs: number }[];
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

  typed(): readonly string[] {
    return this.#commands.map(({ line }) => line);
  }

  /** The commands during or after which something was changed. */
  changingCommands(): readonly string[] {
    return this.#commands
      .filter(({ inputs }, index, all) =>
        this.#world.inputsSince(inputs, all[index + 1]?.inputs).some(({ input }) => isChange(input)),
      )
      .map(({ line }) => line);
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

  /** Call before a command runs. @returns the function to call when the command has ended */
  begin(line: string, isFromText: boolean): () => void {
    this.#commands = [...this.#commands, { line, inputs: this.#world.inputCount }];
    return this.attribute(isFromText);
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
