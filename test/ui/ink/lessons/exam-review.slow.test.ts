/** The pages of a graded exam, and the clusters that they open again. */

import { mkdtempSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { nodeFiles } from '../../../../src/host/nodejs/files.ts';
import { composeExam } from '../../../../src/lessons/exam/composition.ts';
import { openExamLibrary } from '../../../../src/lessons/exam/library.ts';
import { openLessons } from '../../../../src/lessons/format/load/open-lessons.ts';
import { remarksOf } from '../../../../src/lessons/run/step-remarks.ts';
import { literal } from '../../../../src/ui/words/markdown.ts';
import { VARIATION } from '../../../support/sweep.ts';
import { type OpenTutor, openTutor } from '../open-tutor.ts';

const TASKS = 4;

/** Begins an exam whose first task has this id. */
async function sit(id: string, pack?: string) {
  const packs = pack === undefined ? [] : [pack];
  const own = pack === undefined ? { heads: [], lessonOf: () => undefined } : await openLessons(nodeFiles, packs);
  const { templates } = openExamLibrary(nodeFiles, own);
  let seed = 0;
  const first = () => composeExam(templates, 'CKA', TASKS, seed)[0]!.task;
  while (first().id !== id) expect(++seed).toBeLessThan(5_000);
  const home = mkdtempSync(join(tmpdir(), 'k8sd-review-'));
  const app = await openTutor(
    10,
    'en',
    { exam: { certificate: 'CKA', tasks: TASKS, seed } },
    { XDG_STATE_HOME: home },
    {},
    packs,
  );
  onTestFinished(() => {
    app.close();
    expect(app.bug()).toBeUndefined();
  });
  app.resize(100, 40);
  app.press('enter');
  await app.sees('Cluster 1 · context');
  const stored = () =>
    readdirSync(home, { encoding: 'utf8', recursive: true })
      .filter((name) => statSync(join(home, name)).isFile())
      .map((name) => [name, readFileSync(join(home, name), 'utf8')]);
  return { app, stored, task: first() };
}

async function handIn(app: OpenTutor) {
  app.press('f9', 'f9');
  await app.sees('By domain');
  app.press('right');
}

async function openCluster(app: OpenTutor, how = 'as you left it') {
  app.press('enter');
  await app.sees(how);
  await app.settled();
}

async function followSolution(app: OpenTutor) {
  await app.run('solution');
  await vi.waitUntil(() => app.tutor.state.lesson?.solution.length);
  for (const line of app.tutor.state.lesson?.solution ?? []) await app.run(line);
  await app.sees('back to the result');
}

test('a task is solved from where it was left, and neither the result nor a stored file changes', async () => {
  const { app, stored, task } = await sit('exam-repair-service');
  await app.run(`${task.solutions[0]![0]}; echo mine > note; alias turn=rev`);
  await handIn(app);
  expect(app.screen()).toMatch(/✗ The request must succeed.*\n.*Found: /);
  const [page, files] = [app.screen(), stored()];

  await openCluster(app);
  await app.run('turn note; rm note; history');
  await app.sees(/enim[\s\S]*set selector/);
  const { parts } = app.tutor.model().exam!.result('en')!.tasks[0]!;
  // Only grading asks `why` for the cause; here the learner can.
  const [symptom, cause] = parts[1]!.found!.split(/(?<=refused\.) /);
  expect(cause).toContain('where nobody listens');
  await vi.waitFor(() => expect(app.tutor.state.lesson?.goals[1]?.detail).toBe(symptom), 60_000);
  await app.run('why');
  expect(app.screen()).not.toMatch(/counts as help|not available/);
  await followSolution(app);
  app.press('enter');
  expect(app.screen()).toBe(page);

  await openCluster(app);
  await app.run('rev note');
  await app.sees(/○ Goal: The request must succeed[\s\S]*enim/);
  await app.run('exit');
  expect(app.screen()).toBe(page);

  app.press('right');
  await openCluster(app, 'as the task starts');
  app.press('ctrl+d');
  await app.sees(/Task 2: [\s\S]*Not begun/);
  expect(stored()).toEqual(files);
}, 600_000);

test('a short cut of the exam still counts in the review, until the task is restarted', {
  ...VARIATION,
  timeout: 600_000,
}, async () => {
  const { app, task } = await sit('exam-rollback');
  await app.run(`kubectl -n ${task.namespace} get deployments -o yaml | kubectl replace --force -f -`);
  await handIn(app);
  const { shortCut } = app.tutor.model().exam!.result('en')!.tasks[0]!;
  expect(app.screen()).toContain(`Found: ${shortCut?.slice(0, 40)}`);

  await openCluster(app);
  await app.sees('Take that back');
  expect(remarksOf(app.tutor.state.lesson, 'shortCut')).toEqual([literal(shortCut!)]);
  await app.run('solution');
  await app.sees('The solution does not work from here');
  expect(app.screen()).not.toContain('One solution');
  app.press('enter', 'enter');
  await app.sees(/The cluster is as the task starts[\s\S]*One solution/);
  await followSolution(app);
  await app.run('study');
  await vi.waitUntil(() => app.tutor.state.lesson?.id === task.study[0]);
});

test('why names the unmet goal, and the solution deletes only the object that is in its way', {
  ...VARIATION,
  timeout: 600_000,
}, async () => {
  const { app, task } = await sit('exam-external-name');
  for (const line of [...task.decoys!.at(-1)!, 'kubectl create configmap mine']) await app.run(line);
  await handIn(app);
  await openCluster(app);
  expect(app.tutor.state.lesson?.goals.at(-1)?.state).toBe('met');
  await app.run('exam 3');
  await app.sees('The exam is over');
  await app.run('why');
  await app.sees('Not met: ');
  await app.run('solution');
  await app.sees('One solution');
  const [removal = '', ...rest] = app.tutor.state.lesson?.solution ?? [];
  expect(removal).toContain('delete service');
  expect(rest).toEqual(task.solutions[0]);
  await app.run(removal);
  await app.run('undo');
  await app.sees(`▸ ${removal}`);
  await followSolution(app);
});

test("the solution of an application's repair first takes back what the learner has broken besides", {
  ...VARIATION,
  timeout: 600_000,
}, async () => {
  const { app } = await sit('incident-configuration');
  await app.run('kubectl cordon node-1');
  await handIn(app);
  await openCluster(app);
  await app.run('solution');
  await vi.waitFor(() => expect(app.tutor.state.lesson?.solution[0]).toBe('kubectl uncordon node-1'), 200_000);
});

test("the task of a pack's lesson has that lesson's hints, and does not count as the lesson", {
  ...VARIATION,
  timeout: 600_000,
}, async () => {
  const { app, stored } = await sit('from-template', 'test/released/version-1.2.0/home/pack');
  await handIn(app);
  const files = stored();
  await openCluster(app);
  await app.run('hint');
  expect(app.tutor.state.lesson?.hints).toHaveLength(1);
  await followSolution(app);
  await app.run('exit');
  expect(stored()).toEqual(files);
});
