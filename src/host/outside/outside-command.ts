/** The command of `--run`, as trials and the learner's own cluster use it. */
import { statSync } from 'node:fs';
import type { OutsideCommand } from '../../lessons/projects/outside-command.ts';
import { joinPath } from '../../platform/path.ts';
import { MAX_FILE_BYTES } from '../../platform/shared-folder.ts';
import { attempt } from '../nodejs/attempt.ts';
import { nodeFiles } from '../nodejs/files.ts';
import { BackgroundProcess } from './background-process.ts';
import type { CommandSettings } from './connected-child.ts';
import { TrialClock } from './trial-clock.ts';

export function outsideCommand(settings: CommandSettings): OutsideCommand {
  const { folder, line } = settings;
  const entryOf = (name: string) => {
    const path = joinPath(folder, name);
    const found = attempt(() => statSync(path));
    // A pipe or a huge file would freeze the tutor.
    const text = found?.isFile() && found.size <= MAX_FILE_BYTES ? nodeFiles.read(path) : undefined;
    return text === undefined ? [] : [[name, text]];
  };
  const left = new Map<string, ReadonlySet<string>>();
  const onLeftFiles = (home: string, names: readonly string[]) => {
    if (names.length > 0) left.set(home, new Set([...(left.get(home) ?? []), ...names]));
  };
  return {
    line,
    folder,
    read: (names) => Object.fromEntries(names.flatMap(entryOf)),
    join(world, signal, onWait) {
      left.clear();
      return new TrialClock(world, { ...settings, onLeftFiles }, signal, onWait);
    },
    runInBackground: (world, name, logs, listeners) =>
      new BackgroundProcess(world, { ...settings, name }, logs, listeners),
    leftFiles: () => [...left].map(([home, names]) => ({ home, names: [...names] })),
  };
}
