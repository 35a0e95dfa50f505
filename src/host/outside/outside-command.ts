/** The command of `--run`, as trials use it. */
import type { OutsideCommand } from '../../lessons/projects/outside-command.ts';
import { joinPath } from '../../platform/path.ts';
import { nodeFiles } from '../nodejs/files.ts';
import type { CommandSettings } from './connected-child.ts';
import { TrialClock } from './trial-clock.ts';

export function outsideCommand(settings: CommandSettings): OutsideCommand {
  const { folder, line, speed } = settings;
  const entryOf = (name: string) => {
    const text = nodeFiles.read(joinPath(folder, name));
    return text === undefined ? [] : [[name, text]];
  };
  return {
    line,
    folder,
    speed,
    read: (names) => Object.fromEntries(names.flatMap(entryOf)),
    join: (world, signal) => new TrialClock(world, settings, signal),
  };
}
