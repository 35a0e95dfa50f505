/** Grading a task, explaining a failed goal, proving the task and reviewing it. */
import { expect, test } from 'vitest';
import { nodeFiles } from '../../../src/host/nodejs/files.ts';
import { explainerOf } from '../../../src/lessons/exam/failure-cause.ts';
import { grade, unmetGoals } from '../../../src/lessons/exam/grade.ts';
import { reviewOf } from '../../../src/lessons/exam/review.ts';
import { beginSitting } from '../../../src/lessons/exam/sitting.ts';
import type { ExamTask } from '../../../src/lessons/exam/task.ts';
import { runTaskTrial, taskTrialsOf } from '../../../src/lessons/exam/verify.ts';
import type { Goal, Predicate } from '../../../src/lessons/format/task/goal.ts';
import { resultOf } from '../../../src/lessons/goals/lack.ts';
import { inventoryOf } from '../../../src/lessons/run/short-cuts/inventory.ts';
import { SECOND } from '../../../src/sim/lib/units.ts';
import { both } from '../../support/both-languages.ts';
import { cause, incidentWith, kioskAfter } from '../incidents/kiosk.ts';
import { goalOf } from '../tiny-lesson.ts';
import { examTask, hasMap, templateOf } from './small-exam.ts';

const goals = { one: hasMap('one'), two: hasMap('two'), prices: hasMap('prices') };
const create = (name: string) => `kubectl create configmap ${name}`;

test.each([
  ['', 0, ['one', 'two']],
  [create('one'), 1 / 2, ['two']],
  [`${create('one')}; ${create('two')}`, 1, []],
  [`${create('one')}; ${create('two')}; kubectl delete configmap prices`, 1 - 1 / 3, ['prices']],
])('only goals that were open or are broken count: after `%s`', async (script, credit, unmet) => {
  const [world, task] = [await kioskAfter(script), examTask('maps', { goals })];
  expect(await unmetGoals(world, task)).toEqual(unmet);
  expect(await grade(world, task, ['one', 'two'], { patienceSeconds: 0 })).toMatchObject({
    credit,
    unmet,
    isShortCut: false,
  });
});

test.each<[string, (seconds: number) => boolean, number, number, string | undefined]>([
  ['comes true within the patience', (seconds) => seconds >= 12, 0, 12, undefined],
  ['comes true too late', (seconds) => seconds >= 13, 0, 12, 'No.'],
  ['holds as long as it must', (seconds) => seconds <= 10, 10, 0, undefined],
  ['holds only at times', (seconds) => seconds < 10, 10, 0, expect.stringMatching(/.+ No\.$/)],
])('what is found of a goal that %s', async (_, isMet, stableSeconds, patienceSeconds, found) => {
  const world = await kioskAfter();
  const timed: Predicate = {
    kind: 'judged',
    judge: async ({ now }) => resultOf(isMet((now - world.now) / SECOND) ? undefined : { detail: both('No.') }),
  };
  const task = examTask('timed', { goals: { timed: goalOf(timed, stableSeconds), prices: hasMap('prices') } });
  expect((await grade(world, task, ['timed'], { patienceSeconds })).found['timed']?.en).toEqual(found);
});

test.each<[Partial<ExamTask>, boolean]>([
  [{ shortCuts: { recreate: 'refuse' } }, true],
  [{ shortCuts: { recreate: 'right' } }, false],
  [{ forbid: [{ kind: 'deleted', target: 'configmap/kiosk/gate' }] }, true],
])('a task with %j is worthless after a short cut: %s', async (rules, isShortCut) => {
  const before = inventoryOf((await kioskAfter()).kernel.state);
  const world = await kioskAfter(
    `${create('one')}; kubectl delete service/app configmap/gate; kubectl expose deploy app --port=8080`,
  );
  expect(await grade(world, examTask('rules', rules), ['one'], { before })).toMatchObject({
    credit: isShortCut ? 0 : 1,
    isShortCut,
  });
});

const BROKEN = `${cause('').breaks}; sleep 2`;
const BAD_IMAGE = 'kubectl set image deploy app app=nowhere; sleep 8';
const reach = (status: number) => goalOf({ kind: 'reach', from: 'laptop', to: 'http://kiosk.example/', status });
const like = (pattern: object) => goalOf({ kind: 'like', target: 'deployment/kiosk/app', pattern, ready: true });
const repair = { certs: ['CKA/troubleshooting'] };
const outage = { goalsFrom: { kind: 'incident', draft: incidentWith() } } as const;

test.each<[string, string, Goal, Partial<ExamTask>, RegExp]>([
  ['a missing object', BROKEN, hasMap('one'), {}, /^Symptom\.$/],
  [
    'a mistake that the task knows',
    '',
    { ...hasMap('one'), diagnosis: 'found "A typo." "Una errata."' },
    {},
    /^A typo\.$/,
  ],
  ['a request that fails', BROKEN, reach(200), {}, /^Symptom\. .*typo/],
  ['a request that must fail', BROKEN, reach(0), {}, /^Symptom\.$/],
  [
    'a script whose request fails',
    BROKEN,
    goalOf({ kind: 'succeeds', script: 'curl -f kiosk.example' }),
    {},
    /^Symptom\. .*typo/,
  ],
  ['an unready workload in a repair', BAD_IMAGE, like({}), repair, /^(?!Symptom).*nowhere/],
  ['a wrong field in a repair', BAD_IMAGE, like({ spec: { replicas: 9 } }), repair, /^Symptom\.$/],
  ['an unready workload in another task', BAD_IMAGE, like({}), {}, /^Symptom\.$/],
  ['the outage of an incident', BROKEN, hasMap('one'), outage, /^Symptom\. .*typo/],
])('the explanation of %s', async (_, script, served, fields, text) => {
  const explain = explainerOf(examTask('explained', { goals: { served }, ...fields }));
  const lack = { met: false, detail: both('Symptom.'), passed: 0 };
  expect((await explain(await kioskAfter(script), 'served', lack)).en).toMatch(text);
});

test('verify fails a solution with an error, a decoy that passes and a goal without a lack', async () => {
  const task = examTask('proved', {
    goals: { one: goalOf({ kind: 'succeeds', script: 'test -f one' }) },
    solutions: [['touch one'], ['ls two', 'touch one']],
    decoys: [['touch one'], ['touch two']],
  });
  const trials = taskTrialsOf(templateOf(task), [4, 5]);
  expect(trials.map(({ seed, withGeneral }) => [seed, withGeneral])).toEqual([
    [4, true],
    [5, false],
  ]);
  expect((await runTaskTrial(trials[1]!)).flatMap(({ name, ok }) => (ok ? [] : name))).toEqual([
    'solution 2 earns full credit',
    'decoy 1 does not earn full credit',
    'every failed goal says what was found',
  ]);
});

async function reviewAfter(line: string | undefined, task: ExamTask, wereMet: boolean[] = []) {
  const [sat] = beginSitting(
    { templates: [templateOf(task)], heads: [] },
    { certificate: 'CKA', tasks: 1 },
    () => 0,
  ).tasks;
  if (line !== undefined) await (await sat!.open()).shell.runScript(line);
  const words = () => ({ title: '', subject: '', text: '' });
  return {
    sat: sat!,
    ...reviewOf({ sat: sat!, isBegun: sat!.isBegun, wereMet, words }, undefined, nodeFiles, {}),
  };
}

test('a review opens a copy of the cluster as it was left, and then as the task starts', async () => {
  const task = examTask('maps', { goals });
  const { begin, sat } = await reviewAfter(create('one'), task, [true, false, true]);
  const left = await begin();
  expect([Object.values(left.state.goals).map(({ met }) => met), left.hasOwnChange()]).toEqual([
    [true, false, true],
    true,
  ]);
  await left.prepared.shell.runScript(create('two'));
  expect(await unmetGoals(sat.cluster!.prepared.world, task)).toEqual(['two']);
  expect(await unmetGoals((await begin()).prepared.world, task)).toEqual(['one', 'two']);
});

test('the review of a task that was not begun leaves it so, and why names its unmet goals', async () => {
  const night = goalOf({ kind: 'judged', judge: async () => resultOf({ detail: both('No.') }) });
  const { begin, sat } = await reviewAfter(
    undefined,
    examTask('maps', { goals: { ...goals, night, page: reach(404) } }),
  );
  const { stdout } = await (await begin()).prepared.shell.runScript('why');
  expect(stdout.match(/Make \w+/g)).toEqual(['Make one', 'Make two', 'Make page']);
  expect([sat.isBegun, await sat.grade()]).toEqual([false, undefined]);
});
