/** Proves an exercise with its values before a learner sees it, in copies of its cluster. */
import type { Files } from '../../platform/files.ts';
import { InputError } from '../../platform/input-error.ts';
import type { World } from '../../sim/cluster/world.ts';
import { grade, unmetGoals } from '../exam/grade.ts';
import { prepareTask } from '../exam/task.ts';
import { typeScript } from '../exam/verify.ts';
import { CLUSTER_SEED, type Exercise, type Prediction } from './exercise-yaml.ts';

const FAILED_STATUS = 1;

export interface ProvedExercise {
  /** The cluster at the start, which nobody has used. */
  readonly world: World;
  /** Of a prediction: the id of the option that came true. */
  readonly answer?: string;
}

const refuse = (why: string) => new InputError(why, FAILED_STATUS);

/** @throws InputError with the part of the proof that fails */
export async function proveExercise({ task, prediction }: Exercise, files?: Files): Promise<ProvedExercise> {
  const { world } = await prepareTask(task, CLUSTER_SEED, {}, files);
  if (prediction) return { world, answer: await outcomeOf(prediction, world.fork()) };
  const open = await unmetGoals(world, task);
  if (open.length === 0) throw refuse('every goal is met at the start');
  const solved = world.fork();
  const errors = await typeScript(solved, task.solutions[0] ?? '');
  const { unmet } = await grade(solved, task, open);
  const problems = [...errors, ...unmet.map((id) => `${id} is not met`)];
  if (problems.length > 0) throw refuse(`after the solution: ${problems.join('; ')}`);
  return { world };
}

/** Runs the commands in this world. @returns the option that they show. @throws InputError unless there is exactly one */
export async function outcomeOf({ options, run }: Prediction, world: World): Promise<string> {
  const output: string[] = [];
  await typeScript(world, run.join('\n'), (text) => output.push(text));
  const printed = output.join('');
  const shown = Object.entries(options).flatMap(([id, { shows }]) => (printed.includes(shows) ? [id] : []));
  const [answer] = shown;
  if (answer !== undefined && shown.length === 1) return answer;
  throw refuse(`the commands show ${shown.join(' and ') || 'no option'}: ${JSON.stringify(printed.slice(-400))}`);
}
