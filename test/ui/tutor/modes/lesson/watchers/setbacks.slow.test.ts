import { expect, test } from 'vitest';
import { lastTask, tasksOf } from '../../../../../../src/lessons/format/lesson/tasks.ts';
import { createRun } from '../../../../../../src/lessons/run/run.ts';
import { openCluster } from '../../../../../../src/lessons/start/open-cluster.ts';
import { lessons } from '../../../../../lessons/all-lessons.ts';
import { playExercise } from '../../../../../lessons/skills/play-exercise.ts';
import { VARIATION } from '../../../../../support/sweep.ts';
import { learnerIn } from './watched-learner.ts';

test('a deleted pod is named until `undo` has brought it back, and the solution waits for that', async () => {
  const { run, solution } = await playExercise('pods-missing');
  const learner = learnerIn(run);
  const [[pod], [look = '', first = '', second = '']] = [learner.namesOf('pods'), solution];
  await learner.types(`${first} --restart=Always`, `kubectl delete pod ${pod}`);
  expect(learner.sees().setback).toBe(`\`pod/${pod}\` had to stay. Type \`undo\` to go back.`);
  await learner.types(look, second.replace(/run \S+/, `run ${pod}`));
  expect(learner.sees('es').setback).toBe(
    `Había que conservar \`pod/${pod}\`. Escribe \`deshacer\` 2 veces para volver.`,
  );
  expect((await learner.asksForSolution()).commands).toEqual([]);
  await learner.types('undo', 'undo');
  expect(learner.sees().setback).toBeUndefined();
  expect(learner.sees().commands).toEqual([look, second]);
});

test(
  'a change to what had to stay can be repaired by hand, and a wrong pod only blocks the solution',
  VARIATION,
  async () => {
    const { run, solution } = await playExercise('pods-missing');
    const learner = learnerIn(run);
    const [pod] = learner.namesOf('pods');
    await learner.types(`kubectl annotate pod ${pod} owner-`);
    expect(learner.sees().setback).toContain('had to stay as it was');
    await learner.types(`kubectl annotate pod ${pod} owner=web-team`, solution[1]!.replace(/=.*/, '=wrong'));
    expect(learner.sees().setback).toBeUndefined();
    expect((await learner.asksForSolution()).setback).toBe(
      'The solution does not work from here. Type `undo` to go back.',
    );
  },
);

test('what comes back by itself is no loss, and a blocked goal is marked', VARIATION, async () => {
  const { run, solution } = await playExercise('look-around-handover');
  const learner = learnerIn(run);
  await learner.types('kubectl delete pods,configmaps --all');
  expect(learner.sees().setback).toBeUndefined();
  const old = solution[2]?.split(' ')[3];
  await learner.types(`kubectl delete deployment ${old}`);
  expect(learner.sees().setback).toContain(`\`deployment/${old}\` is gone`);
  expect(learner.sees().goals[1]?.text).toMatch(/^Out of reach: “The old Deployment/);
});

test('the solution of a later task includes the skipped commands that it needs', VARIATION, async () => {
  const lesson = lessons.find(({ id }) => id === 'first-deployment')!;
  const run = createRun(lesson, await openCluster(lesson, lesson.world.seed, {}));
  const task = tasksOf(lesson).find(({ solutions }) => solutions[0]?.join().includes('scale')) ?? lastTask(lesson);
  while (run.state.stepIndex < task.step) run.next();
  const { commands } = await learnerIn(run).asksForSolution();
  expect(commands.join('\n')).toMatch(/create deployment[\s\S]*scale/);
});

test.each([
  ['secrets-decode', 'kubectl delete secrets --all', 'is gone'],
  ['volumes-mount', 'kubectl delete pvc --all', 'is gone'],
  ['services-expose', 'kubectl scale deployments --all --replicas=0', 'had to stay as it was'],
])('in %s, `%s` is a loss', VARIATION, async (id, line, cause) => {
  const learner = learnerIn((await playExercise(id)).run);
  expect((await learner.tries(line))?.lost).toHaveLength(1);
  await learner.types(line, 'kubectl api-resources');
  expect(learner.sees().setback).toContain(cause);
  expect(learner.sees().setback).toContain('Type `undo` to go back');
});

test('the solution is offered again once the learner has removed their wrong object', VARIATION, async () => {
  const { run, solution } = await playExercise('deployments-create');
  const learner = learnerIn(run);
  await learner.types(solution.join().replace(/ --replicas.*/, ''));
  expect((await learner.asksForSolution()).setback).toContain('does not work from here');
  await learner.types('kubectl delete deployments --all');
  expect(learner.sees().setback).toBeUndefined();
  expect(learner.sees().commands).toEqual(solution);
});
