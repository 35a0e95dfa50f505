/** Gives an exercise its values, and proves it. Values that fail the proof are replaced by those of the next seed. */

import type { Files } from '../../platform/files.ts';
import { InputError } from '../../platform/input-error.ts';
import { loadLazyFilesAhead } from '../../platform/lazy-files.ts';
import { nextTurn } from '../../platform/next-turn.ts';
import type { ShellOptions } from '../../shell/laptop/prompt/shell.ts';
import type { Lesson } from '../format/lesson/lesson.ts';
import { TIME_TRAVEL, without } from '../incidents/aids.ts';
import { openCatalogue } from '../incidents/catalogue.ts';
import { draftOf } from '../incidents/draft.ts';
import { IncidentRun } from '../incidents/play.ts';
import { proveDraft, setUpDraft } from '../incidents/prove.ts';
import { lessonOfIncident } from '../incidents/steps.ts';
import type { LessonPlay } from '../run/lesson-play.ts';
import { createRun } from '../run/run.ts';
import { enter } from '../start/prepare.ts';
import { exerciseFiles, readExercise } from './exercise-yaml.ts';
import { proveExercise, setUpExercise } from './prove.ts';
import { causeOfExercise, type Skill } from './skill.ts';
import { lessonOfExercise } from './steps.ts';

export interface DrawnExercise {
  /** A repair from the catalogue has the id of its incident. */
  readonly lesson: Lesson;
  /** The seed whose values it has. */
  readonly seed: number;
  /** Starts the exercise in a new copy of its cluster. */
  begin(options: ShellOptions): LessonPlay;
}

/** `playable` only sets the exercise up, so the whole proof may still refuse these values. */
export type Depth = 'proved' | 'playable';

const MAX_DRAWS = 3;
/** Far more seeds than it takes to meet the rarest cause. */
const MAX_SEEDS_SEARCHED = 5_000;

/** @throws InputError if there is no such exercise, or no values of it can be proved */
export async function drawExercise(
  files: Files,
  skill: Skill,
  id: string,
  seed: number,
  depth: Depth = 'proved',
): Promise<DrawnExercise> {
  // Otherwise one step would load several large files, and keys would wait for it.
  await loadLazyFilesAhead();
  const cause = causeOfExercise(id);
  const draws =
    cause === undefined ? writtenDraws(files, skill, id, seed, depth) : incidentDraws(files, cause, seed, depth);
  let [left, problem] = [MAX_DRAWS, 'there is no such exercise'];
  for await (const draw of draws) {
    try {
      return await draw();
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      problem = error.message;
    }
    if (--left === 0) break;
  }
  throw new InputError(`${id} cannot be prepared: ${problem}`);
}

type Draws = AsyncIterable<() => Promise<DrawnExercise>>;

async function* writtenDraws(files: Files, skill: Skill, id: string, first: number, depth: Depth): Draws {
  const file = exerciseFiles(files).find((each) => each.id === id);
  for (let seed = first; file && seed < first + MAX_DRAWS; seed++) {
    const exercise = readExercise(file, seed, []);
    if (exercise === undefined) continue;
    yield async () => {
      const { world, answer } = await (depth === 'proved' ? proveExercise : setUpExercise)(exercise, files);
      const lesson = lessonOfExercise(exercise, skill, answer);
      return { lesson, seed, begin: (options) => createRun(lesson, enter(world.fork(), options)) };
    };
  }
}

/** The incidents of level 1 that have this cause, so that the learner can share the exercise like any incident. */
async function* incidentDraws(files: Files, cause: string, first: number, depth: Depth): Draws {
  const catalogue = openCatalogue(files);
  for (let seed = first; seed < first + MAX_SEEDS_SEARCHED; seed++) {
    // The learner may be typing in another exercise.
    await nextTurn();
    const plan = { seed, level: 1 };
    const draft = draftOf(catalogue, plan, 0);
    if (draft?.causes[0]?.id !== cause) continue;
    yield async () => {
      const { incident, world } = await (depth === 'proved' ? proveDraft : setUpDraft)(draft, plan, files);
      const begin = (options: ShellOptions) => {
        const prepared = enter(world.fork(), { ...options, replacements: without(TIME_TRAVEL) });
        return new IncidentExercise(incident, prepared, files);
      };
      return { lesson: lessonOfIncident(incident, files), seed, begin };
    };
  }
}

/** After the hint that names the object, the hints of an incident give whole commands. An exercise leaves them to its solution. */
class IncidentExercise extends IncidentRun {
  override hintInMs(): number {
    return this.state.hints.some((key) => key.endsWith(' object')) ? Number.POSITIVE_INFINITY : super.hintInMs();
  }
}
