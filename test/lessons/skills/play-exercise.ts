import { nodeFiles } from '../../../src/host/nodejs/files.ts';
import { createRun } from '../../../src/lessons/run/run.ts';
import { typeLine } from '../../../src/lessons/run/script/type-line.ts';
import { exerciseFiles, readExercise } from '../../../src/lessons/skills/exercise-yaml.ts';
import { lessonOfExercise } from '../../../src/lessons/skills/steps.ts';
import { enter } from '../../../src/lessons/start/prepare.ts';
import { setUp } from '../../../src/lessons/start/set-up.ts';

/** Opens a built-in exercise without a screen. */
export async function playExercise(id: string) {
  const exercise = readExercise(exerciseFiles(nodeFiles).find((each) => each.path.endsWith(`/${id}.yaml`))!, 1, [])!;
  const { world } = await setUp(exercise.task, nodeFiles);
  const run = createRun(lessonOfExercise(exercise, { title: { en: id, es: id } }), enter(world));
  async function type(...lines: string[]) {
    for (const line of lines) await typeLine(run.prepared, line, 1);
  }
  return { run, type, solution: exercise.task.solutions[0] ?? [] };
}
