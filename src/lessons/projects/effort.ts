/** The figures of a passed trial, beside those of the real component. */
import type { LocalizedText } from '../texts/localized-text.ts';
import type { Project, Stage, StageResult } from './project.ts';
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
    const own = words.effort(effort.requests, effort.seconds);
    return reference && real ? `${own} ${words.reference(real, reference.requests, reference.seconds)}` : own;
  });
}
