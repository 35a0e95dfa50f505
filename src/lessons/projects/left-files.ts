/** Names what the learner's own program has left in its home. */
import type { LocalizedText } from '../texts/localized-text.ts';
import type { StageResult } from './project.ts';
import { said } from './words.ts';

/** @returns a sentence for each home, unless it is the same as after an earlier trial of this try */
export function leftFilesTexts(result: StageResult, earlier: readonly StageResult[]): LocalizedText[] {
  const known = earlier.flatMap(textsOf).map(({ en }) => en);
  return textsOf(result).filter(({ en }) => !known.includes(en));
}

function textsOf({ leftFiles = [] }: StageResult): LocalizedText[] {
  return leftFiles.map(({ home, names }) => said((words) => words.leftFiles(names, home)));
}
