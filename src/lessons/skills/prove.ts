/** Proves an exercise in copies of its cluster: briefly before each play, and fully for `verify`. */
import type { Files } from '../../platform/files.ts';
import { InputError } from '../../platform/input-error.ts';
import type { World } from '../../sim/cluster/world.ts';
import { examGrader, runTaskTrial } from '../exam/verify.ts';
import { enter } from '../start/prepare.ts';
import { setUp } from '../start/set-up.ts';
import { letPass } from '../start/unseen.ts';
import type { Arrival } from '../verify/grader.ts';
import { proveBeforePlay } from '../verify/prove-task.ts';
import { type Check, crashCheck, result, typeScript, withSeed } from '../verify/proving.ts';
import type { Exercise, Prediction } from './exercise-yaml.ts';
import { proveNothingShown } from './to-find.ts';

export interface ProvedExercise {
  /** The cluster at the start, which nobody has used. */
  readonly world: World;
  /** Only for a prediction: the id of the option that came true. */
  readonly answer?: string;
}

export interface ExerciseTrial {
  readonly exercise: Exercise;
}

const THINKING_SECONDS = 60;

/** Sets up the cluster, and finds the answer of a prediction. That is enough to play the exercise. @throws InputError with the part that fails */
export async function setUpExercise({ task, prediction }: Exercise, files?: Files): Promise<ProvedExercise> {
  const { world } = await setUp(task, files);
  return prediction ? { world, answer: await outcomeOf(prediction, world.fork()) } : { world };
}

/** @throws InputError with the part of the proof that fails */
export async function proveExercise(exercise: Exercise, files?: Files): Promise<ProvedExercise> {
  const start = await setUpExercise(exercise, files);
  if (exercise.prediction) return start;
  const [{ task }, { world }] = [exercise, start];
  const arrival: Arrival = { start: world, copy: async () => enter(world.fork()), type: typeScript };
  const { problemAtStart, gradeSolution } = await examGrader(task, arrival);
  await proveBeforePlay(task, arrival, { problemAtStart, gradeSolution, solutionName: 'solution' });
  return start;
}

/** The checks of an exam task, and that the screen does not show the answer; or, for a prediction, that it has one outcome, however long the learner thinks. */
export async function runExerciseTrial({ exercise }: ExerciseTrial, files?: Files): Promise<readonly Check[]> {
  const { head, hidden, prediction, seed, task } = exercise;
  const proveStart = (start: World) => proveNothingShown(task, hidden, start, head.kind === 'repair');
  if (!prediction) return runTaskTrial({ task, seed, withGeneral: true, proveStart }, files);
  try {
    const { world, answer } = await proveExercise(exercise, files);
    await letPass(world, THINKING_SECONDS);
    const later = await outcomeOf(prediction, world);
    const name = `the outcome is ${answer}, also a minute later`;
    return withSeed(seed, [result(name, later === answer, `then it is ${later}`), ...crashCheck(world.crashes)]);
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    return withSeed(seed, [result('exactly one option comes true', false, error.message)]);
  }
}

/** Runs the commands in this world. @returns the option that they show. @throws InputError unless there is exactly one */
async function outcomeOf({ options, run }: Prediction, world: World): Promise<string> {
  const output: string[] = [];
  await typeScript(enter(world), run, (text) => output.push(text));
  const printed = output.join('');
  const shown = Object.entries(options).flatMap(([id, { shows }]) => (printed.includes(shows) ? [id] : []));
  const [answer] = shown;
  if (answer !== undefined && shown.length === 1) return answer;
  const message = `the commands show ${shown.join(' and ') || 'no option'}: ${JSON.stringify(printed.slice(-400))}`;
  throw new InputError(message);
}
