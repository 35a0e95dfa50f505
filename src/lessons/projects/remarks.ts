/** What follows a verdict: the remarks of a pass, and what the learner's own program has left in its home. */

import type { StageResult } from '../format/lesson/project.ts';
import type { LocalizedText } from '../texts/localized-text.ts';
import { said } from './words.ts';

/** @returns those that an earlier trial of this try did not have */
export function remarksOn(result: StageResult, earlier: readonly StageResult[]): LocalizedText[] {
  const known = earlier.flatMap(textsOf).map(({ en }) => en);
  return textsOf(result).filter(({ en }) => !known.includes(en));
}

function textsOf({ leftFiles = [], remarks = [] }: StageResult): LocalizedText[] {
  return [...remarks, ...leftFiles.map(({ home, names }) => said((words) => words.leftFiles(names, home)))];
}
