import { expect, test } from 'vitest';
import type { LessonPlay } from '../../../src/lessons/lesson-play.ts';
import { createRun } from '../../../src/lessons/run.ts';
import { openCluster } from '../../../src/lessons/start/open-cluster.ts';
import { lastTask, tasksOf } from '../../../src/lessons/tasks.ts';
import { tryInCopy } from '../../../src/lessons/try-in-copy.ts';
import { typeLine } from '../../../src/lessons/type-line.ts';
import { objectsOf } from '../../../src/sim/cluster/observe/objects.ts';
import { History } from '../../../src/ui/tutor/cluster/history.ts';
import { viewOf } from '../../../src/ui/tutor/lessons/lesson-view.ts';
import { SetbackWatch } from '../../../src/ui/tutor/lessons/setback-watch.ts';
import type { Language } from '../../../src/ui/tutor/text/language.ts';
import { lessons } from '../../lessons/all-lessons.ts';
import { playExercise } from '../../lessons/skills/play-exercise.ts';
import { VARIATION } from '../../support/sweep.ts';

function learnerIn(run: LessonPlay) {
  const { world } = run.prepared;
  const history = new History(world, { earliestUs: world.now, onBranchChange() {}, playedWorld: () => undefined });
  const watch = new SetbackWatch(run, () => history.undoPoints());
  const sees = (language: Language = 'en') =>
    watch.addedTo(viewOf(run, run.state.farthest, language, watch.solution), language);
  watch.followTask();
  return {
    sees,
    tries: (line: string) => tryInCopy(run, [line], (copy) => watch.goalLostIn(copy)),
    namesOf: (kind: string) => objectsOf(world.kernel.state, kind, 'default').map(({ metadata }) => metadata.name),
    async types(...lines: readonly string[]) {
      for (const line of lines) {
        const point = line === 'undo' ? history.lastChange() : void history.typed(line);
        if (point) world.rewind(point.atUs, point.inputs);
        else await typeLine(run.prepared, line, 1);
        await run.observe();
        await watch.check();
      }
    },
    async asksForSolution() {
      await watch.fitSolution();
      run.peek();
      return sees();
    },
  };
}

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
