/** The two results of a repair: at once, as the goals of a task, and in the report for a program. */
import { expect, test } from 'vitest';
import { nodeFiles } from '../../../../src/host/nodejs/files.ts';
import { grade } from '../../../../src/lessons/exam/grade.ts';
import { repairGoals } from '../../../../src/lessons/exam/repairs/goals.ts';
import type { PredicateOf } from '../../../../src/lessons/format/task/goal.ts';
import { check } from '../../../../src/lessons/goals/goals.ts';
import type { Cause, Draft } from '../../../../src/lessons/incidents/incident.ts';
import { causesLeft, judge } from '../../../../src/lessons/incidents/judge/judge.ts';
import { goalsOf } from '../../../../src/lessons/incidents/judge/live-goals.ts';
import { judgeMorning, warningsAboutCure } from '../../../../src/lessons/incidents/judge/morning.ts';
import { causesWorkedAround } from '../../../../src/lessons/incidents/judge/worked-around.ts';
import { createReferee } from '../../../../src/lessons/incidents/referee.ts';
import { letPass } from '../../../../src/lessons/start/unseen.ts';
import { SECOND } from '../../../../src/sim/lib/units.ts';
import { both } from '../../../support/both-languages.ts';
import { cause, draftIn, incidentWith, innocent, journey, type kiosk, kioskAfter, run, STOP_API } from '../kiosk.ts';

const selector = cause('selector');
const incident = incidentWith([selector], { innocent: [innocent] });
const BROKEN = `${selector.breaks}; sleep 2`;
const UNDONE = 'kubectl delete configmap prices';
const PAUSE = 'kubectl rollout pause deploy app';

test.each([
  ['a repair that takes effect later', `${BROKEN}; ${selector.cure}`, true, []],
  ['an undone harmless change', UNDONE, true, ['changes']],
  ['a short cut', PAUSE, true, ['short-cuts']],
])('the verdict on %s', async (_, script, restored, failed) => {
  const verdict = await judge(await kioskAfter(script), incident, undefined);
  expect({ ...verdict, failures: verdict.failures.map((each) => each.check) }).toEqual({
    restored,
    holds: failed.length === 0,
    failures: failed,
  });
});

test('the report for a program counts its scripts, the time, the lost requests and the causes', async () => {
  const world = await kioskAfter(`${BROKEN}; ${UNDONE}`);
  const referee = createReferee(incident, world.now, undefined);
  referee.count({ stdout: 'not simulated', stderr: 'also not simulated', exitCode: 1 });
  referee.count({ stdout: '', stderr: '', exitCode: 0 });
  await letPass(world, 6);
  expect(await referee.report(world)).toEqual({
    solved: false,
    restored: false,
    failed: ['visitors', 'changes'],
    details: ['The page / answers HTTP 502.', 'This change is undone: "prices: created".'],
    causesLeft: 1,
    simulatedSeconds: 6,
    commands: 2,
    failedRequests: expect.closeTo(4, -1),
    notSimulated: 2,
  });
});

test.each([
  ['', []],
  [BROKEN, ['selector']],
  [STOP_API, ['selector']],
])('a cause is left while its look shows it, or kubectl cannot look: after `%s`', async (script, left) => {
  const draft = incidentWith([selector, cause('file', { look: 'ssh node-1 ls' })]);
  expect((await causesLeft(await kioskAfter(script), draft)).map(({ id }) => id)).toEqual(left);
});

test('a pack need not keep records that its own cure loses, and its author is warned', async () => {
  // The refused release ends each night early.
  const journeys = [journey('/'), journey('/', { send: 'flower=rose' })];
  const from = (origin: Cause['origin']) => draftIn({ journeys }, [cause('pause', { origin, breaks: PAUSE })]);
  const [builtIn, pack, world] = [from('built-in'), from('pack'), await kioskAfter(PAUSE)];
  expect((await judgeMorning(world, builtIn, undefined))?.check).toBe('data');
  expect((await judgeMorning(world, pack, undefined))?.check).toBe('release');
  expect(await warningsAboutCure(builtIn, undefined)).toEqual([]);
  expect(await warningsAboutCure(pack, undefined)).toEqual([expect.stringContaining('lacks an entry')]);
});

test('a failure of the night comes with its reason', async () => {
  const failure = await judgeMorning(await kioskAfter(UNDONE), incidentWith([selector]), undefined);
  expect(failure?.detail.en).toMatch(/It hangs at app\. .*prices/);
});

const holdsOf = (draft: Draft, isWatched: boolean) =>
  goalsOf(draft, undefined, isWatched).holds.predicate as PredicateOf<'judged'>;

test.each([
  [BROKEN, { met: false, detail: { en: 'It is tried once service is back.' } }],
  [UNDONE, { met: false, repair: 'refused', detail: { en: 'This change is undone: "prices: created".' } }],
  ['', { met: true }],
])('the second goal after `%s`', async (script, expected) => {
  expect(await check(await kioskAfter(script), holdsOf(incident, false))).toMatchObject(expected);
});

test('a learner sees for six seconds that the night is tried, and a further change begins it again', async () => {
  const [world, holds] = [await kioskAfter(UNDONE), holdsOf(incident, true)];
  const statusAfter = async (seconds: number) => {
    await letPass(world, seconds);
    return (await holds.judge(world)).repair;
  };
  expect(holds.progress?.(world, 'trying')).toBeUndefined();
  expect([await statusAfter(0), await statusAfter(5), await statusAfter(1)]).toEqual(['trying', 'trying', 'trying']);
  expect(holds.progress?.(world, 'trying')?.percent).toBe(100);
  expect([await statusAfter(0), holds.progress?.(world, 'refused')]).toEqual(['refused', undefined]);
  await run(world, 'kubectl create configmap notes');
  expect([holds.progress?.(world, 'trying'), await statusAfter(0)]).toEqual([undefined, 'trying']);
});

test('the first goal looks again after a change, and after half a second', async () => {
  const world = await kioskAfter();
  const [served] = goalsOf(incident, undefined, true).served.and as PredicateOf<'judged'>[];
  expect((await served!.judge(world)).met).toBe(true);
  world.inject({ type: 'fault', fault: { kind: 'power', host: 'node-1' }, heal: false });
  expect((await served!.judge(world)).met).toBe(false);

  const healing = await kioskAfter('kubectl delete pods -l app=app --wait=false');
  expect((await served!.judge(healing)).met).toBe(false);
  healing.advance(10 * SECOND);
  expect((await served!.judge(healing)).met).toBe(true);
});

test.each([
  [BROKEN, ['The page / answers HTTP 502.', 'Not tried, because the first part fails.']],
  ['kubectl cordon cp-1', ['The node cp-1 is out of service.', 'Not tried, because the first part fails.']],
  [UNDONE, ['This change is undone: "prices: created".']],
])('what an exam finds of a repair after `%s`', async (script, found) => {
  const task = { goals: repairGoals(incident, nodeFiles), solutions: [] };
  const graded = await grade(await kioskAfter(script), task, ['served', 'holds'], { patienceSeconds: 0 });
  expect(Object.values(graded.found).map(({ en }) => en)).toEqual(found);
});

const note = cause('note', { look: 'kubectl get configmaps', shows: 'prices', cure: ['true'] });
const growing = { ...note, develops: { run: '', waitSeconds: 0 } };
const closed = { fences: [{ ...both('Nobody enters'), path: '/', pods: '', port: 0 }] };

test.each<[string, string, Cause[], string[], Partial<typeof kiosk>, string[]]>([
  ['a cause without effect behind one that harms', BROKEN, [selector, note], [], {}, ['note']],
  ['a last cause that develops, which the night tries', '', [growing], [], {}, []],
  ['a known one, when the learner has broken something else', '', [note], ['note'], closed, ['note']],
])('the causes that are worked around: %s', async (_, script, present, known, system, ids) => {
  const experiment = { draft: draftIn(system, present), files: undefined, present, known, isWanted: () => true };
  expect(await causesWorkedAround(await kioskAfter(script), experiment)).toEqual(ids);
});
