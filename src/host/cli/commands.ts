/** The table of commands; --help and the flag parser read it. `command-table/` has a file for each heading of --help. */
import type { Command, ListedCommand } from './command.ts';
import { learnCommands } from './command-table/learn.ts';
import { presentCommands } from './command-table/present.ts';
import {
  cluster,
  clusters,
  examplesFlag,
  filesFlag,
  language,
  lessonFolders,
  screen,
  withSecrets,
} from './command-table/shared-flags.ts';
import { testCommands } from './command-table/test.ts';
import { writeCommands } from './command-table/write.ts';

/** Runs when no command is named. */
export const tutorCommand: Command = {
  name: '',
  about: 'open the tutor, full screen',
  operands: '',
  flags: [
    language,
    lessonFolders,
    { ...cluster, about: `start in a sandbox with this cluster: ${clusters}` },
    withSecrets,
    { name: 'state', value: 'FILE', about: 'start in a sandbox from a saved session or a shared text' },
    { ...filesFlag, about: 'start in a sandbox whose home shows the files of this folder; nothing is written back' },
    examplesFlag,
    ...screen,
  ],
  operandLimit: 0,
  example: 'npx k8s-descompuesto --lang es',
  runsUntilStopped: true,
  load: async () => (await import('./commands/tutor.ts')).runTutor,
};

export const commands: readonly ListedCommand[] = [
  ...learnCommands,
  ...presentCommands,
  ...testCommands,
  ...writeCommands,
];
