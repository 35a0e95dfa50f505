/** The figures of a passed trial, beside those of the real component. */

import type { Project, Stage, StageResult } from '../format/lesson/project.ts';
import type { LocalizedText } from '../texts/localized-text.ts';
import { said } from './words.ts';

/** @returns undefined if the trial has no figures */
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
