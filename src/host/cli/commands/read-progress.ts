/** Reads the learner's progress for a command that does not change it. */

import { normalize } from 'node:path';
import { attemptsIn } from '../../../lessons/skills/attempt.ts';
import type { Language } from '../../../sim/lib/language.ts';
import { progressPath } from '../../../ui/tutor/saving/progress/progress-file.ts';
import { type ReadProgress, readProgress } from '../../../ui/tutor/saving/progress/progress-store.ts';
import { progressWords } from '../../../ui/tutor/saving/progress/words.ts';
import { progressDirectory } from '../../nodejs/state-folder.ts';
import { type CommandContext, complain, exitStatus } from '../command.ts';

/** Says on stderr if the file is damaged or newer. */
export function readProgressOrWarn(context: CommandContext, language: Language): ReadProgress {
  const directory = progressDirectory(context.environment);
  const { state, progress } = readProgress(context.platform.files, directory);
  const path = normalize(progressPath(directory));
  const text = progressWords[language];
  const warn = (sentence: string) => complain(context, sentence, exitStatus.good);
  if (state === 'damaged') warn(text.damaged(path, Object.keys(progress.lessons).length, attemptsIn(progress).length));
  if (state === 'newer') warn(text.newer(path));
  return { state, progress };
}
