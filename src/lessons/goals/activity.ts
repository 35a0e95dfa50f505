/** What the learner has done to a lesson's cluster and has not undone. */
import { isChange, type World } from '../../sim/cluster/world.ts';
import type { Rewind } from '../rewinds.ts';

export interface KeptActivity {
  /** Commands, each with the number of inputs before it. */
  readonly commands: readonly { readonly line: string; readonly inputs: number }[];
  /** Index of the first input that changed something and did not come from a command of the lesson's text. */
  readonly ownChange?: number | undefined;
}

export interface Activity {
  keep(): KeptActivity;
  typed(): readonly string[];
  /** The commands during or after which something was changed. */
  changingCommands(): readonly string[];
  /** Virtual time of the last change or rewind; -Infinity if there was none. */
  changedAtUs(): number;
  /** True if the learner has changed more than the text told them to. */
  hasOwnChange(): boolean;
  /** Call before a command runs. @returns the function to call when it has ended */
  begin(line: string, isFromText: boolean): () => void;
  forget(rewind: Rewind): void;
}

export function createActivity(world: World, kept: KeptActivity = { commands: [] }): Activity {
  let commands = [...kept.commands];
  let { ownChange } = kept;
  let changedAtUs = Number.NEGATIVE_INFINITY;
  let read = world.inputCount;
  let isFollowingText = false;
  // Reads inputs, not commands, because the editor and the learner's own kubectl change the cluster too.
  const catchUp = () => {
    if (read >= world.inputCount) return;
    const unread = world.inputsSince(read);
    read = world.inputCount;
    for (const [index, { input, at }] of unread.entries()) {
      if (!isChange(input)) continue;
      changedAtUs = at;
      if (!isFollowingText) ownChange ??= read - unread.length + index;
    }
  };
  return {
    keep() {
      catchUp();
      return { commands, ownChange };
    },
    typed: () => commands.map(({ line }) => line),
    changingCommands: () =>
      commands
        .filter(({ inputs }, index) =>
          world.inputsSince(inputs, commands[index + 1]?.inputs).some(({ input }) => isChange(input)),
        )
        .map(({ line }) => line),
    changedAtUs() {
      catchUp();
      return changedAtUs;
    },
    hasOwnChange() {
      catchUp();
      return ownChange !== undefined;
    },
    begin(line, isFromText) {
      catchUp();
      commands = [...commands, { line, inputs: world.inputCount }];
      isFollowingText = isFromText;
      return () => {
        catchUp();
        isFollowingText = false;
      };
    },
    forget({ inputs }) {
      commands = commands.filter((command) => command.inputs < inputs);
      if (ownChange !== undefined && ownChange >= inputs) ownChange = undefined;
      read = Math.min(read, inputs);
      changedAtUs = world.now;
    },
  };
}
