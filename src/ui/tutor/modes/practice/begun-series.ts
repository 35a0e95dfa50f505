/** `practice.json`: the plans of the series that were begun today, so that one continues after `quit` or a reload. Its results are in the progress. */

import type { Attempt } from '../../../../lessons/skills/attempt.ts';
import type { PlannedExercise } from '../../../../lessons/skills/day.ts';
import { dayOf } from '../../../../lessons/skills/memory.ts';
import type { Skill } from '../../../../lessons/skills/skill.ts';
import { folderOf, joinPath } from '../../../../platform/path.ts';
import { listOf, number, text, tuple } from '../../../../shell/laptop/sessions/json-shape.ts';
import { readJson } from '../../saving/read-json.ts';
import type { PracticeOptions } from './options.ts';
import type { Series } from './series.ts';

export interface BegunSeries {
  readonly id: string;
  readonly beganAtMs: number;
  /** Empty for the placement, which chooses each task after the one before. */
  readonly plan: readonly PlannedExercise[];
}

type Storage = Pick<PracticeOptions, 'files' | 'nowMs' | 'progressPath'>;
type Entry = readonly [id: string, beganAtMs: number, plan: readonly (readonly [id: string, seed: number])[]];

const shape = listOf(tuple(text, number, listOf(tuple(text, number))));
const areEntries = (value: unknown): value is readonly Entry[] => shape(value) === undefined;
const pathBeside = (progressPath: string) => joinPath(folderOf(progressPath), 'practice.json');

/** Exercises that no longer exist are left out. */
export function readBegun(storage: Storage, skills: readonly Skill[]): BegunSeries[] {
  const exercises = skills.flatMap((skill) => skill.exercises);
  return entriesOfToday(storage).map(([id, beganAtMs, plan]) => ({
    id,
    beganAtMs,
    plan: plan.flatMap(([wanted, seed]) =>
      exercises.flatMap((exercise) => (exercise.id === wanted ? { ...exercise, seed } : [])),
    ),
  }));
}

/** If it cannot be saved, the series is planned anew next time, and no result is lost. */
export function keepBegun(storage: Storage, { beganAtMs, id, plan }: BegunSeries): void {
  if (storage.progressPath === undefined) return;
  const entry: Entry = [id, beganAtMs, plan.map((exercise) => [exercise.id, exercise.seed])];
  const others = entriesOfToday(storage).filter(([other]) => other !== id);
  storage.files.save(pathBeside(storage.progressPath), JSON.stringify([...others, entry]));
}

/** @param attempts  oldest first. @returns those that answer the exercises of the series in their order */
export function resultsOf(series: Pick<Series, 'next'>, attempts: readonly Attempt[], beganAtMs: number): Attempt[] {
  const done: Attempt[] = [];
  for (const attempt of attempts)
    if (Date.parse(attempt.at) >= beganAtMs && attempt.id === series.next(done, new Set())?.id) done.push(attempt);
  return done;
}

function entriesOfToday({ files, nowMs, progressPath }: Storage): readonly Entry[] {
  const saved = progressPath && readJson(files, pathBeside(progressPath));
  return areEntries(saved) ? saved.filter(([, beganAtMs]) => dayOf(beganAtMs) === dayOf(nowMs())) : [];
}
