/** What follows a verdict: the remarks and the figures of a pass, and what the learner's own program has left in its home. */

import type { Project, Stage, StageResult } from '../format/lesson/project.ts';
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

/** The figures of a passed trial, beside those of the real component. @returns undefined if it has none */
export function effortText(
  { programs }: Pick<Project, 'programs'>,
  { reference }: Stage,
  { effort }: StageResult,
): LocalizedText | undefined {
  if (!effort) return undefined;
  const real = programs[0]?.replaces;
  return said((words) => {
    const requests = words.requests(effort.requests);
    const own = `${requests}, ${words.delay(effort.seconds)}`;
    if (reference && real) return `${own} ${words.reference(real, reference.requests, reference.seconds)}`;
    // Only `until` and `expect` measure a delay, and a trial may have neither.
    return effort.seconds === 0 ? requests : own;
  });
}
