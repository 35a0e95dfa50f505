import { describe, expect, test, vi } from 'vitest';
import type { WrittenLesson } from '../../../../src/lessons/format/lesson/lesson.ts';
import {
  falsePremise,
  isSolvedByWaiting,
  lastingPremisesAt,
  premiseSendsRequests,
  settlePremises,
} from '../../../../src/lessons/run/premises/check-premises.ts';
import { differenceOf, PremiseWatch } from '../../../../src/lessons/run/premises/premise-watch.ts';
import type { RunState } from '../../../../src/lessons/run/run-state.ts';
import { typeLine } from '../../../../src/lessons/run/script/type-line.ts';
import { standingAt } from '../../../../src/lessons/run/standing.ts';
import { verdictsAt } from '../../../../src/lessons/run/verdicts.ts';
import { letPass } from '../../../../src/lessons/start/unseen.ts';
import type { World } from '../../../../src/sim/cluster/world.ts';
import { SECOND } from '../../../../src/sim/lib/units.ts';
import { remarksOfRun } from '../../../../src/ui/tutor/modes/lesson/watchers/run-remarks.ts';
import { bareWorld, fileExists, goalOf, question, runAt, type TinyStep, tinyLesson } from '../../tiny-lesson.ts';

const beganAtUs = bareWorld().now;
const judged = (isMet: (world: World) => boolean) => ({
  kind: 'judged',
  judge: async (world: World) => ({ met: isMet(world), detail: { en: '', es: '' } }),
});
const after = (seconds: number) => ({ holds: [judged(({ now }) => now >= beganAtUs + seconds * SECOND)], not: [] });
const premises = {
  clean: { holds: [], not: [fileExists('dirt')] },
  tidy: { holds: [], not: [fileExists('mess')] },
  swept: { holds: [], not: [fileExists('dust')] },
  made: { holds: [fileExists('made')], not: [] },
  mixed: { holds: [fileExists('made')], not: [judged(() => false)] },
  soon: after(20),
  late: after(21),
};
const NOT_CLEAN = { kind: 'premise', name: 'clean' } as const;
const AHEAD = { kind: 'ahead' } as const;

const lessonOf = (steps: TinyStep[], more = {}) =>
  tinyLesson([...steps, { id: 'end' }], { premises, ...more }, { premises: { clean: 'No dirt.' } });
const task = (more: Partial<TinyStep> = {}) => ({ id: 'task', goals: ['done'], solution: ['touch done'], ...more });

/** Calls the watch as the tutor does. */
function learnerIn(lesson: WrittenLesson, state: Partial<RunState> = {}) {
  const run = runAt(lesson, state);
  const { world } = run.prepared;
  const watch = new PremiseWatch(run);
  run.watchers.add(watch);
  const tick = () => run.watchers.tick(() => {});
  const moments: [atUs: number, inputs: number][] = [];
  const look = async () => {
    await run.observe();
    run.watchers.goalsChecked();
    await tick();
  };
  async function does(...actions: string[]) {
    await look();
    for (const action of actions) {
      if (action === 'next' || action === 'back') run[action]();
      else if (action === 'undo') world.rewind(...moments.pop()!);
      else {
        const inputsBefore = world.inputCount;
        moments.push([world.now, inputsBefore]);
        run.watchers.commandBegan(action);
        await typeLine(run.prepared, action, 1);
        run.watchers.commandEnded({ line: action, inputsBefore });
      }
      await look();
    }
  }
  return { run, tick, watch, world, does, standing: () => standingAt(run, run.state.stepIndex) };
}

describe('a premise', () => {
  const lesson = lessonOf([
    { id: 'one', premise: ['clean', 'tidy'] },
    task({ premise: ['tidy'], solution: ['sleep 5', 'true'] }),
  ]);

  test.each([
    [['clean', 'tidy'], undefined],
    [['clean', 'made', 'done'], 'made'],
    [['done'], 'done'],
  ])('of %j that is false is %s', async (names, name) => {
    expect(await falsePremise(bareWorld(), lesson, names)).toBe(name);
  });

  test.each([
    ['clean', undefined, 0],
    ['soon', undefined, 20],
    ['late', 'late', 20],
  ])('gets twenty seconds to come true: %s', async (name, stillFalse, seconds) => {
    const world = bareWorld();
    expect([await settlePremises(world, lesson, [name]), (world.now - beganAtUs) / SECOND]).toEqual([
      stillFalse,
      seconds,
    ]);
  });

  test('lasts if the next step shares it', () => {
    expect([0, 1].map((index) => lastingPremisesAt(lesson, index))).toEqual([['tidy'], []]);
  });

  test('is costly if any of its predicates sends requests', () => {
    expect(['made', 'mixed'].map((name) => premiseSendsRequests(lesson, name))).toEqual([false, true]);
  });

  test('is not needed for a task whose solution begins with a wait', () => {
    expect([0, 1].map((index) => isSolvedByWaiting(lesson, index))).toEqual([false, true]);
  });
});

describe('at a step with commands', () => {
  const commands = ['ls', 'touch dirt', 'sleep 6', 'pwd', 'slowly'];
  const lesson = lessonOf([
    { id: 'one', premise: ['clean', 'tidy', 'swept'], commands },
    { id: 'two', premise: ['tidy'], commands: ['ls', 'pwd', 'slowly'] },
  ]);
  const NOT_TIDY = { kind: 'premise', name: 'tidy' };

  test.each<[string, string[], object]>([
    ['nothing differs at first', [], {}],
    ['an own change that ends a premise is a difference', ['echo > dirt'], { difference: NOT_CLEAN }],
    ['the difference ends with its cause', ['echo > dirt', 'rm dirt'], {}],
    ['a look does not begin the work', ['ls'], {}],
    ['an own change does not begin the work', ['touch other'], {}],
    ['a change of the step begins the work, and may end a premise', ['touch dirt'], { isBegun: true }],
    ['so does that change in other words', ['echo -n | tee dirt'], { isBegun: true }],
    ['a wait of the step begins the work', ['sleep 6'], { isBegun: true }],
    ['one look of two does not begin the work', ['next', 'ls'], {}],
    ['the last look begins the work', ['next', 'pwd', 'ls'], { isBegun: true }],
    ['the work does not begin in a cluster that differs', ['echo > dirt', 'sleep 6'], { difference: NOT_CLEAN }],
    [
      'a lasting premise is watched during the work',
      ['touch dirt', 'touch mess'],
      { difference: NOT_TIDY, isBegun: true },
    ],
    [
      'so is one that the commands keep',
      ['touch dirt', 'touch dust'],
      { difference: { kind: 'premise', name: 'swept' }, isBegun: true },
    ],
    ['but not after the last command', [...commands, 'touch dust'], { isBegun: true }],
    ['undo of the first change takes the beginning back', ['touch dirt', 'undo'], {}],
    ['undo of a later change does not', ['touch dirt', 'touch other', 'undo'], { isBegun: true }],
    ['undo of both does', ['touch dirt', 'touch other', 'undo', 'undo'], {}],
    ['a step that is read again is not checked', ['next', 'touch dirt', 'back'], {}],
    ['unless it has differed', ['echo > dirt', 'next', 'rm dirt', 'back'], {}],
  ])('%s', async (_, actions, standing) => {
    const learner = learnerIn(lesson);
    await learner.does(...actions);
    expect(learner.standing()).toEqual(standing);
  });

  test('the premises are not checked while a command runs', async () => {
    const { run, standing, tick } = learnerIn(lesson);
    run.watchers.commandBegan('echo > dirt');
    await typeLine(run.prepared, 'echo > dirt');
    await tick();
    expect(standing()).toEqual({});
  });

  test('a command of the previous step does not begin the work of this one', async () => {
    const { run, standing } = learnerIn(lesson);
    run.watchers.commandBegan('sleep 6');
    await typeLine(run.prepared, 'sleep 6');
    run.next();
    run.watchers.commandEnded({ line: 'sleep 6', inputsBefore: 0 });
    expect(standing()).toEqual({});
  });
});

test.each<[string, string[], boolean]>([
  ['another change with the effect', ['echo b > made'], true],
  ['that change in two steps, of which the first ends a premise', ['touch dirt', 'echo b > made'], true],
  ['a detour before the experiment', ['touch mess', 'echo a > made; touch dirt'], false],
  ['a detour after it', ['echo a > made; touch dirt', 'touch mess'], true],
])('whether a bet is marked after %s', async (_, lines, isMarked) => {
  const { does, run } = learnerIn(
    lessonOf([
      { id: 'bet', ask: question({ observeAt: 'try' }) },
      { id: 'try', premise: ['clean', 'tidy'], commands: ['echo a > made; touch dirt'] },
      { id: 'then', premise: ['made', 'tidy'] },
    ]),
  );
  run.answer('yes');
  await does('next', ...lines);
  expect(verdictsAt(run, 1).map(({ unmarked }) => unmarked)).toEqual(isMarked ? [undefined] : []);
});

describe('at a task', () => {
  const steps = (more: Partial<TinyStep>) => [{ id: 'read' }, task({ premise: ['clean'], commands: ['ls'], ...more })];

  test.each<[string, Partial<TinyStep>, string[], object]>([
    ['a look does not begin the work', {}, ['next', 'ls'], {}],
    ['any change begins the work', {}, ['next', 'touch other'], { isBegun: true }],
    [
      'a premise that the solution keeps stays watched',
      {},
      ['next', 'touch dirt'],
      { difference: NOT_CLEAN, isBegun: true },
    ],
    ['also after another change', {}, ['next', 'touch other', 'touch dirt'], { difference: NOT_CLEAN, isBegun: true }],
    ['until it is true again', {}, ['next', 'touch dirt', 'rm dirt'], { isBegun: true }],
    ['which the fix may bring about', {}, ['next', 'touch dirt', 'mv dirt done'], { isBegun: true }],
    [
      'one that the solution ends does not',
      { solution: ['touch dirt done'] },
      ['next', 'touch dirt'],
      { isBegun: true },
    ],
    [
      'nor one that it ends for a while',
      { solution: ['touch dirt', 'mv dirt done'] },
      ['next', 'touch dirt'],
      { isBegun: true },
    ],
    ['another right fix may end a premise', {}, ['next', 'touch dirt done'], { isBegun: true }],
    ['a change in a cluster that differs does not', {}, ['touch dirt', 'next', 'touch a'], { difference: NOT_CLEAN }],
    [
      'a task that is left open is checked again',
      {},
      ['next', 'next', 'touch dirt', 'back'],
      { difference: NOT_CLEAN },
    ],
    [
      'solving it despite a difference is work',
      {},
      ['touch dirt', 'next', 'touch done'],
      { difference: NOT_CLEAN, isBegun: true },
    ],
  ])('%s', async (_, more, actions, standing) => {
    const learner = learnerIn(lessonOf(steps(more)));
    await learner.does(...actions);
    expect(learner.standing()).toEqual(standing);
  });

  test.each<[string, Partial<TinyStep>, object]>([
    ['is ahead of the lesson', {}, { difference: AHEAD }],
    ['is right if the task is to wait', { solution: ['sleep 5'] }, { isBegun: true }],
    ['is right if it is the only task', { solution: undefined }, { isBegun: true }],
  ])('a cluster that meets the goal without the learner %s', async (_, more, standing) => {
    const goals = { done: goalOf(fileExists('done'), 3) };
    const { does, run, standing: now } = learnerIn(lessonOf(steps(more), { goals }));
    await does('touch done');
    run.next();
    run.watchers.goalsChecked();
    await does('sleep 4', 'ls');
    expect(now()).toEqual(standing);
  });

  test('a cluster is no longer ahead once its goal is open again', async () => {
    const learner = learnerIn(lessonOf(steps({})), { stepIndex: 1, standings: { task: { difference: AHEAD } } });
    await learner.does();
    expect(learner.standing()).toEqual({});
  });

  test('the premises of a solved task are checked only if one was false', async () => {
    for (const [premise, before, expected] of [
      ['made', {}, {}],
      ['clean', { difference: NOT_CLEAN }, {}],
    ] as const) {
      const state = { stepIndex: 1, solved: ['done'], standings: { task: before } };
      const learner = learnerIn(lessonOf(steps({ premise: [premise] })), state);
      await learner.does();
      expect(learner.standing()).toEqual(expected);
    }
  });
});

describe('a premise that is false on arrival', () => {
  const lessonWith = (name: string) =>
    lessonOf([
      { id: 'one', premise: [] },
      { id: 'two', premise: [name], holdClock: true },
    ]);

  test('is no difference if it comes true by itself, and the clock runs until then', async () => {
    const { does, standing, watch } = learnerIn(lessonWith('soon'), { stepIndex: 1 });
    await does();
    expect([standing(), watch.holdsClock]).toEqual([{}, false]);
    await does('sleep 20');
    expect([standing(), watch.holdsClock]).toEqual([{}, true]);
  });

  test.each([
    ['it takes too long', 'late', {}],
    ['the previous step has differed too', 'soon', { one: { difference: NOT_CLEAN } }],
  ])('is a difference if %s', async (_, name, standings) => {
    const { does, standing } = learnerIn(lessonWith(name), { stepIndex: 1, standings });
    await does();
    expect(standing()).toEqual({ difference: { kind: 'premise', name } });
  });
});

describe('checks', () => {
  function counting(isMet = (_world: World) => true) {
    const judge = vi.fn(isMet);
    const counted = { holds: [judged(judge)], not: [] };
    return { judge, ...learnerIn(lessonOf([{ id: 'one', premise: ['counted'] }], { premises: { counted } })) };
  }

  test('that are costly come every four seconds, one at a time, and at once after a change', async () => {
    const { does, judge, tick, world } = counting();
    await Promise.all([tick(), tick()]);
    const counts = [judge.mock.calls.length];
    for (const seconds of [3, 1]) {
      await letPass(world, seconds);
      await does();
      counts.push(judge.mock.calls.length);
    }
    await does('touch other');
    expect([...counts, judge.mock.calls.length]).toEqual([1, 1, 2, 3]);
  });

  test('wait for no return of a premise that has held', async () => {
    const { does, standing } = counting(({ now }) => now < beganAtUs + SECOND || now > beganAtUs + 10 * SECOND);
    await does('sleep 5');
    expect(standing()).toEqual({ difference: { kind: 'premise', name: 'counted' } });
  });

  test.each(['step', 'change'])('are dropped after another %s', async (what) => {
    const { run, tick, world } = counting(() => false);
    const check = tick();
    if (what === 'step') run.next();
    else world.inject({ type: 'write-file', host: 'laptop', path: '/root/other', content: '' });
    await check;
    expect(run.state.standings).toBeUndefined();
  });
});

describe('the clock', () => {
  const lesson = lessonOf([
    { id: 'read' },
    { id: 'timer', holdClock: true },
    task({ holdClock: true, goals: ['done', 'more'] }),
  ]);
  const holding = { since: 0, met: false, wasOpen: true, detail: { en: '', es: '' } };

  test.each<[string, Partial<RunState>, boolean]>([
    ['runs at another step', {}, false],
    ['stands at a step about a timer', { stepIndex: 1 }, true],
    ['stands while an earlier step is read again', { stepIndex: 0, farthest: 1 }, true],
    ['runs while that step is read again later', { stepIndex: 1, farthest: 3 }, false],
    ['runs in a cluster that differs', { stepIndex: 1, standings: { timer: { difference: NOT_CLEAN } } }, false],
    ['stands before a task, also after a look ahead', { stepIndex: 2, farthest: 3, goals: { done: holding } }, true],
    ['runs once the repair has begun', { stepIndex: 2, standings: { task: { isBegun: true } } }, false],
    ['runs while all goals have to hold', { stepIndex: 2, goals: { done: holding, more: holding } }, false],
    [
      'stands after the repair',
      { stepIndex: 2, solved: ['done', 'more'], standings: { task: { isBegun: true } } },
      true,
    ],
  ])('%s', (_, state, isHeld) => {
    expect(learnerIn(lesson, state).watch.holdsClock).toBe(isHeld);
  });
});

describe('a difference', () => {
  const lesson = lessonOf([task({ premise: ['clean', 'done'] }), { id: 'two', premise: ['clean'] }]);
  const ofGoal = { kind: 'premise', name: 'done' } as const;
  const assumes = 'Your cluster took another course. This step assumes:';

  test.each([
    [{}, undefined],
    [{ difference: NOT_CLEAN }, `${assumes} No dirt.`],
    [{ difference: NOT_CLEAN, isBegun: true }, `${assumes} No dirt.`],
    [{ difference: ofGoal }, `${assumes} done exists.`],
    [{ difference: ofGoal, isBegun: true }, `${assumes} done exists.`],
    [{ difference: AHEAD }, 'Your cluster is ahead of the lesson. It met this goal before you began: done exists.'],
    [{ difference: AHEAD, isBegun: true }, undefined],
  ])('%j is described as %s', (standing, sentence) => {
    const run = runAt(lesson, { standings: { task: standing } });
    expect([differenceOf(run) !== undefined, remarksOfRun(run, 'en', true)[0]?.markdown]).toEqual([
      sentence !== undefined,
      sentence,
    ]);
  });
});
