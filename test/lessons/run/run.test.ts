/** A lesson in progress, in a world of plain data. */
import { describe, expect, test } from 'vitest';
import type { Hint, HintCondition } from '../../../src/lessons/format/task/goal.ts';
import type { PredicateResult } from '../../../src/lessons/format/task/predicate-result.ts';
import { unseen } from '../../../src/lessons/goals/goal-state.ts';
import { Activity } from '../../../src/lessons/run/activity.ts';
import { isUndoable, watchRewinds } from '../../../src/lessons/run/rewinds.ts';
import { AT_START, adaptedTo, focusOf, goalGroupsOf, isUnrecorded } from '../../../src/lessons/run/run-state.ts';
import { parseObject } from '../../support/plain-objects.ts';
import { plainWorld } from '../../support/plain-world.ts';
import { fakeLesson, fakeRun } from '../fake-lesson.ts';
import { goalOf } from '../goals/lack-of.ts';

const LOOK = 'kubectl create configmap demo';
const STEPS = [{ id: 'look', commands: [LOOK] }, { id: 'fix', goals: ['a'] }, { id: 'end' }];
const ONE_TASK = fakeLesson(STEPS);
const SEQUENCE = [
  { id: 'one', goals: ['a'], solution: ['make a'] },
  { id: 'between' },
  { id: 'two', goals: ['b'], solution: ['make b'] },
  { id: 'end' },
];
const hint = (say: string, more: Partial<Hint> = {}): Hint => ({ say, when: [], unasked: false, ...more });
const has = (name: string): HintCondition => ({
  kind: 'world',
  predicate: { kind: 'exists', target: `configmap/${name}` },
  met: true,
});
const WEB = 'deployment/web spec: {}';
const RECREATE = { puts: `${WEB}, metadata: { uid: new }` };

describe('steps', () => {
  test('end at the first and at the last one, and the farthest is remembered', () => {
    const { run } = fakeRun(ONE_TASK);
    run.back();
    expect(run.state).toMatchObject({ stepIndex: 0, farthest: 0 });
    for (const _ of STEPS) run.next();
    run.back();
    expect(run.state).toMatchObject({ stepIndex: 1, farthest: 2 });
    run.back();
    run.next();
    expect(run.state).toMatchObject({ stepIndex: 1, farthest: 2 });
  });

  test('with a question are done once one of its options is chosen', () => {
    const { run } = fakeRun(fakeLesson([{ id: 'guess', ask: {} }]));
    run.answer('maybe');
    expect([run.isStepDone(), run.state.answers]).toEqual([false, {}]);
    run.answer('no');
    expect([run.isStepDone(), run.state.answers]).toEqual([true, { guess: 'no' }]);
    expect([run.isSolved(), run.isFinished()]).toEqual([false, true]);
  });

  test('keep their place, answers and goals after the lesson was edited', () => {
    const edited = fakeLesson([
      { id: 'new' },
      { id: 'kept', ask: {} },
      { id: 'renamed', ask: {} },
      { id: 'fix', goals: ['a'], ask: {} },
    ]);
    const answers = { kept: 'no', old: 'yes', fix: 'maybe' };
    const state = { ...AT_START, stepIndex: 0, farthest: 2, answers, solved: ['a', 'gone'] };
    expect(adaptedTo(state, ['kept', 'old', 'fix'], edited)).toMatchObject({
      stepIndex: 1,
      farthest: 3,
      solved: ['a'],
    });
    expect(adaptedTo(state, ['kept', 'old', 'fix'], edited).answers).toEqual({ kept: 'no', renamed: 'yes' });
    const afterRemoval = fakeLesson([{ id: 'kept', ask: {} }]);
    expect(adaptedTo({ ...state, answers: { old: 'yes' } }, ['kept', 'old'], afterRemoval).answers).toEqual({});
  });
});

describe('a goal', () => {
  test('counts after it has held for its time, and stays solved when it breaks again', async () => {
    const { run, goTo, create, type, wait } = fakeRun({
      ...ONE_TASK,
      goals: { a: goalOf('exists: configmap/a\nstableFor: 2s') },
    });
    const status = () => [run.isStepDone(), run.isSolved(), run.isFinished()];
    goTo('fix');
    expect([await wait(), await wait()]).toEqual([true, false]);
    await create('a');
    await wait();
    expect(status()).toEqual([false, false, false]);
    await wait();
    expect(status()).toEqual([true, true, false]);
    await type('kubectl delete configmap a', { deletes: 'configmap/a' });
    run.next();
    expect([...status(), run.state.goals['a']?.met, run.state.solved]).toEqual([true, true, true, false, ['a']]);
  });

  test('is checked when a command that changes something ends, although the clock stands', async () => {
    const { run, fake, goTo, type, wait } = fakeRun(ONE_TASK);
    goTo('fix');
    fake.request('PUT', 'configmap/other');
    await wait(0);
    await type('kubectl create configmap a', { puts: 'configmap/a' }, 0);
    expect(run.isSolved()).toBe(true);
  });

  test('counts only together with the others of its step', async () => {
    const { run, create } = fakeRun(fakeLesson([{ id: 'fix', goals: ['a', 'b'] }]));
    await create('a');
    expect([run.state.solved, run.isFinished()]).toEqual([[], false]);
    await create('b');
    expect(run.state.solved).toEqual(['a', 'b']);
  });

  test("that the text's command meets counts only at its step, but the learner's own change counts at once", async () => {
    const lesson = fakeLesson([STEPS[0]!, { id: 'fix', goals: ['demo'] }]);
    const [following, own] = [fakeRun(lesson), fakeRun(lesson)];
    await following.create('demo');
    expect([following.run.isSolved(), following.run.hasOwnChange()]).toEqual([false, false]);
    following.run.next();
    await following.wait(0);
    expect(following.run.isSolved()).toBe(true);
    await own.type('kubectl apply -f demo.yaml', { puts: 'configmap/demo' });
    expect([own.run.isSolved(), own.run.hasOwnChange()]).toEqual([true, true]);
  });

  test('that sends requests is checked once before the task, rarely while idle, and anew when the task begins', async () => {
    let checks = 0;
    const judge = async () => ({ met: ++checks > 0, detail: { en: '', es: '' } });
    const { run, wait } = fakeRun({
      ...ONE_TASK,
      goals: { a: { predicate: { kind: 'judged', judge }, stableForSeconds: 2 } },
    });
    for (let second = 0; second < 20; second++) await wait();
    run.next();
    await wait();
    expect([checks, run.isSolved(), run.state.goals['a']?.met]).toEqual([2, false, false]);
    await wait(0.5);
    expect(checks).toBe(2);
    for (let second = 0; second < 20; second++) await wait();
    expect([checks, run.isSolved()]).toEqual([4, true]);
  });

  test('is opened again by a rewind to before its repair, with all that the repair has brought', async () => {
    const { run, fake, goTo, create, wait } = fakeRun(ONE_TASK);
    goTo('fix');
    const start = fake.world.now;
    await create('a');
    const solvedAt = fake.world.now;
    await wait(5);
    fake.rewind(solvedAt, 1);
    expect([run.isSolved(), run.hasOwnChange(), run.keep().activity?.commands.length]).toEqual([true, true, 1]);
    fake.rewind(start, 0);
    expect([run.isSolved(), run.hasOwnChange(), run.keep().activity?.commands.length]).toEqual([false, false, 0]);
    expect(run.keep().moments).toEqual({ edits: [], ends: {} });
  });

  test('of a later task is not watched yet, and that of a solved task no longer', async () => {
    const { run, goTo, create, type, wait } = fakeRun(fakeLesson(SEQUENCE));
    await create('b');
    await create('a');
    expect(run.state.solved).toEqual(['a']);
    goTo('two');
    await type('kubectl delete configmap a', { deletes: 'configmap/a' });
    await wait(0);
    expect([run.state.solved, run.state.goals['a']?.met]).toEqual([['a', 'b'], true]);
  });

  test('stays solved in a saved run, and is forgotten once the author removes it', async () => {
    const { run, fake, create } = fakeRun(ONE_TASK);
    await create('a');
    const resumed = fakeRun(ONE_TASK, fake, structuredClone(run.keep())).run;
    expect([resumed.isSolved(), resumed.hasOwnChange()]).toEqual([true, true]);
    resumed.rewrite(fakeLesson([{ id: 'fix', goals: ['b'] }]));
    expect([resumed.state.solved, Object.keys(resumed.state.goals)]).toEqual([[], ['b']]);
    resumed.rewrite(ONE_TASK);
    await resumed.observe();
    expect(resumed.isSolved()).toBe(true);
  });

  test.each([
    [[], false],
    [['ls'], true],
  ])('in an older file with the history %j, has an own change: %s', (typed, expected) => {
    const { activity: _activity, ...kept } = fakeRun(ONE_TASK).run.keep();
    expect(fakeRun(ONE_TASK, undefined, { ...kept, typed }).run.hasOwnChange()).toBe(expected);
  });
});

describe('a wrong fix', () => {
  test('that is forbidden keeps the goals from counting until it is mended', async () => {
    const { run, goTo, create, wait } = fakeRun({
      ...ONE_TASK,
      forbid: [{ kind: 'deleted', target: 'configmap/keep' }],
    });
    await wait();
    expect(run.state.shortCut).toBeUndefined();
    goTo('fix');
    await create('a');
    expect([run.isSolved(), run.state.shortCut?.en]).toEqual([false, 'The ConfigMap keep is gone. It has to stay.']);
    expect(await wait()).toBe(false);
    await create('keep');
    expect([run.isSolved(), run.state.shortCut]).toEqual([true, undefined]);
  });

  test.each([
    [{}, true, 1],
    [{ shortCuts: { recreate: 'refuse' } }, false, 0],
    [{ weak: [{ say: 'own', when: [], run: [] }] }, true, 0],
  ] as const)('that is a general short cut, in a lesson with %j', async (more, isSolved, remarks) => {
    const { run, type, create } = fakeRun({ ...ONE_TASK, ...more }, plainWorld({ objects: [WEB] }));
    await type('kubectl replace --force -f web.yaml', RECREATE);
    expect(run.state.shortCutRemarks).toBeUndefined();
    await create('a');
    expect([run.isSolved(), run.state.shortCutRemarks?.length ?? 0]).toEqual([isSolved, remarks]);
  });

  test.each(['the text', 'an earlier task'])('is none if it comes from %s', async (source) => {
    const steps = source === 'the text' ? [STEPS[0]!, SEQUENCE[2]!] : SEQUENCE;
    const { run, type, goTo, create } = fakeRun(fakeLesson(steps), plainWorld({ objects: [WEB] }));
    await type(LOOK, RECREATE);
    goTo('two');
    await create('b');
    expect([run.state.solved, run.state.shortCutRemarks]).toEqual([['b'], undefined]);
  });

  test('that is weak gets its remark only while the lesson is solved and its goals hold', async () => {
    const { run, create, type } = fakeRun({ ...ONE_TASK, weak: [{ say: 'hack', when: [has('hack')], run: [] }] });
    await create('hack');
    expect(run.state.weak).toEqual([]);
    await create('a');
    expect(run.state.weak).toEqual(['hack']);
    await type('kubectl delete configmap a', { deletes: 'configmap/a' });
    expect(run.state.weak).toEqual([]);
  });

  test("is the reason for an open goal only after the learner's own change", async () => {
    const weak = [{ say: 'hack', when: [has('a')], run: [], keepsOpen: 'a' }];
    const { run, create, wait } = fakeRun({ ...ONE_TASK, weak }, plainWorld({ objects: ['configmap/a'] }));
    await wait();
    expect(run.state.goals['a']?.reason).toBeUndefined();
    await create('other');
    expect(run.state.goals['a']?.reason).toBe('hack');
  });
});

describe('help', () => {
  test('pauses between hints until time has passed or a command has run', async () => {
    const { run, clock, type } = fakeRun({ ...ONE_TASK, hints: [hint('x'), hint('y'), hint('z')] });
    clock.ms = 1_000;
    expect([run.hint(), run.hint(), run.hintInMs()]).toEqual([true, false, 15_000]);
    clock.ms = 17_000;
    expect([run.hintInMs(), run.hint()]).toEqual([0, true]);
    await type('ls');
    expect([run.hint(), run.hintInMs(), run.currentHints()]).toEqual([true, Number.POSITIVE_INFINITY, ['x', 'y', 'z']]);
  });

  test('belongs to its task, and a task that was skipped stays in focus', async () => {
    const { run, goTo, create, type } = fakeRun(fakeLesson(SEQUENCE, { hints: [hint('x', { goals: ['a', 'b'] })] }));
    goTo('between');
    expect([run.focus().stepId, run.hint(), run.state.hintTasks]).toEqual(['one', true, { x: 'one' }]);
    run.peek();
    expect([run.isSolutionShown(), run.hintInMs()]).toEqual([true, Number.POSITIVE_INFINITY]);
    goTo('two');
    await type('ls');
    expect([run.isSolutionShown(), run.currentHints(), run.hintInMs()]).toEqual([false, [], 0]);
    await create('b');
    expect(run.hintInMs()).toBe(Number.POSITIVE_INFINITY);
  });

  test('that comes unasked reads the commands of its own task, and ends when the lesson is solved', async () => {
    const unasked = hint('x', { unasked: true, goals: ['a', 'b'], when: [{ kind: 'run', text: 'ls' }] });
    const { run, goTo, create, type, wait } = fakeRun(fakeLesson(SEQUENCE, { hints: [unasked] }));
    await type('ls');
    expect(run.state.remarks).toEqual(['x']);
    await create('a');
    goTo('two');
    await wait();
    expect([run.state.remarks, run.holds(unasked.when)]).toEqual([[], true]);
    await type('ls');
    expect(run.state.remarks).toEqual(['x']);
    await create('b');
    expect(run.state.remarks).toEqual([]);
  });

  test('from why and from remarks is recorded, but not once the lesson is solved', async () => {
    const { run, create } = fakeRun(ONE_TASK);
    run.noteAdvice('remark');
    run.noteAdvice('answer');
    run.nameCause('early');
    await create('a');
    run.nameCause('late');
    expect(run.state).toMatchObject({ hints: ['remark 1', 'answer 2'], cause: 'early' });
  });

  test.each([
    ['fix', 'PUT', true],
    ['fix', 'GET', false],
    ['look', 'PUT', false],
  ])('by a speaker at the step %s with %s counts as a shown solution: %s', (step, method, isShown) => {
    const { run, fake, goTo } = fakeRun(ONE_TASK);
    goTo(step);
    run.demonstrate(() => fake.request(method, 'configmap/a'));
    expect([run.isSolutionShown(), run.hasOwnChange()]).toEqual([isShown, false]);
    fake.request('PUT', 'configmap/own');
    expect(run.hasOwnChange()).toBe(true);
  });
});

describe('a command', () => {
  test.each([
    ['make it', {}, 'run'],
    ['make it', { exitCode: 1 }, 'failed'],
    ['make it', { exitCode: 130 }, 'run'],
    ['make it', { exitCode: 1, puts: 'configmap/b' }, 'run'],
    ['cat it', { exitCode: 1 }, 'run'],
    ['cat it', { exitCode: 127 }, 'failed'],
  ])('%s with %j counts as %s', async (line, effect, expected) => {
    const { run, type } = fakeRun(ONE_TASK);
    await type(line, effect);
    expect((['run', 'failed'] as const).filter((kind) => run.holds([{ kind, text: 'it' }]))).toEqual([expected]);
  });

  test('is a typed fix unless a step or the tutor has offered it', async () => {
    const { run, create, type } = fakeRun(fakeLesson([{ id: 'fix', goals: ['a'], commands: [LOOK] }]));
    await type('ls');
    expect(run.isFixTyped()).toBe(false);
    await create('demo');
    run.noteOffer('kubectl create configmap offered');
    await create('offered');
    expect(run.isFixTyped()).toBe(false);
    await create('a');
    expect(run.isFixTyped()).toBe(true);
  });

  test("is not needed for a fix, because the learner's own kubectl counts too", () => {
    const { run, fake } = fakeRun(ONE_TASK);
    fake.request('PUT', 'configmap/a');
    expect(run.isFixTyped()).toBe(true);
  });

  test('is recorded as the repair, unless it is the first run of a command that sets the task up', async () => {
    const { run, create, type } = fakeRun(ONE_TASK);
    await create('demo');
    expect(run.moments()).toMatchObject([{ isPresent: true, repair: undefined }]);
    await type(LOOK, { puts: 'configmap/demo data: {}' });
    await create('a');
    await create('later');
    expect(run.keep().moments?.edits.map(({ name }) => name)).toEqual(['ConfigMap demo', 'ConfigMap a']);
    expect(run.moments()).toMatchObject([{ isPresent: false, repair: { text: { en: 'you created ConfigMap a' } } }]);
    expect(run.moments()).toBe(run.moments());
  });
});

describe('a check', () => {
  /** A goal that sends requests, and whose checks end when the test answers them. */
  function slowRun() {
    const answers: ((met: boolean) => void)[] = [];
    const judge = () =>
      new Promise<PredicateResult>((resolve) => answers.push((met) => resolve({ met, detail: { en: '', es: '' } })));
    const goals = { a: { predicate: { kind: 'judged', judge } as const, stableForSeconds: 0 } };
    const played = fakeRun(fakeLesson([{ id: 'fix', goals: ['a'] }], { goals }));
    async function begin() {
      const count = answers.length;
      played.fake.request('PUT', 'configmap/b');
      const done = played.wait();
      for (let turn = 0; turn < 100 && answers.length === count; turn++) await Promise.resolve();
      return (met: boolean) => {
        answers[count]?.(met);
        return done;
      };
    }
    return { ...played, begin };
  }

  test.each(['nothing', 'a later check', 'a rewind', 'an edit of the lesson'])('is overtaken by %s', async (event) => {
    const { run, fake, begin } = slowRun();
    const answer = await begin();
    if (event === 'a later check') await (await begin())(false);
    if (event === 'a rewind') fake.rewind(0, 0);
    if (event === 'an edit of the lesson') run.rewrite(run.lesson);
    await answer(true);
    expect(run.isSolved()).toBe(event === 'nothing');
  });

  test('is complete at once if a goal is met without a command, long after the last change', async () => {
    const { run, fake, wait } = fakeRun(fakeLesson([{ id: 'fix', goals: ['a'] }]));
    await wait();
    fake.writeKey('/registry/configmaps/default/a', parseObject('configmap/a'));
    await wait();
    expect(run.isSolved()).toBe(true);
  });

  test('looks for the forbidden short cuts only from the last task on', async () => {
    const { run, goTo, create, wait } = fakeRun(
      fakeLesson(SEQUENCE, { forbid: [{ kind: 'deleted', target: 'pod/a' }] }),
    );
    await create('a');
    expect([run.state.solved, run.state.shortCut]).toEqual([['a'], undefined]);
    goTo('two');
    await wait(0);
    expect(run.state.shortCut?.en).toMatch(/^The pod a is gone/);
  });

  test("records a change of the learner's own kubectl", async () => {
    const { run, fake, wait } = fakeRun(ONE_TASK);
    await wait();
    fake.request('PUT', 'configmap/a');
    await wait();
    expect(run.keep().moments).toMatchObject({ edits: [{ name: 'ConfigMap a' }], ends: { '1 goal a': { inputs: 1 } } });
  });
});

test('the focus stays on a skipped task only until that is solved', () => {
  const focusWith = (solved: string[]) => focusOf(fakeLesson(SEQUENCE), { ...AT_START, stepIndex: 1, solved }).stepId;
  expect([focusWith([]), focusWith(['a'])]).toEqual(['one', 'between']);
});

test('goals that no step lists form a group, and a group that is met waits to be recorded', () => {
  const lesson = {
    ...fakeLesson([{ id: 'all', goals: ['a', 'b', 'c'] }]),
    steps: fakeLesson([{ id: 'fix', goals: ['a', 'b'] }, { id: 'end' }]).steps,
  };
  expect(goalGroupsOf(lesson)).toEqual([['a', 'b'], [], ['c']]);
  const met = { ...unseen, met: true };
  const goals = { a: met, b: met };
  const states = [
    { goals, solved: ['a'] },
    { goals: { a: met } },
    { goals, solved: ['a', 'b'] },
    { goals, shortCut: { en: '', es: '' } },
  ];
  expect(states.map((state) => isUnrecorded(lesson, { ...AT_START, ...state }))).toEqual([true, false, false, false]);
});

test('a rewind is reported once, with the last moment and the inputs that both histories share', () => {
  const { world, request, rewind } = plainWorld();
  const takeRewind = watchRewinds(world);
  for (const name of ['a', 'b']) {
    request('PUT', `configmap/${name}`);
    world.advance(10);
  }
  const start = world.now - 20;
  expect(takeRewind()).toBeUndefined();
  rewind(start + 15, 2);
  request('PUT', 'configmap/c');
  world.advance(100);
  expect([takeRewind(), takeRewind()]).toEqual([{ atUs: start + 15, inputs: Number.POSITIVE_INFINITY }, undefined]);
  rewind(start + 10, 1);
  world.advance(100);
  expect(takeRewind()).toEqual({ atUs: start + 10, inputs: 1 });
});

test('undo stops at changes, but not at reads, at the cache of kubectl or at the work of a program', () => {
  const { world, request, writeFile, log } = plainWorld();
  request('PUT', 'configmap/a');
  request('GET', 'configmap/a');
  writeFile('laptop:/root/.kube/cache/a', '');
  log(world.inputs[0]!.input, '', { command: { line: '', program: 'mine' } });
  expect(world.inputs.map(isUndoable)).toEqual([true, false, false, false]);
});

describe('the activity', () => {
  const shellWith = (kind: string, ...ended: object[]) =>
    ({ place: () => ({ kind }), endedCommands: () => ended }) as never;

  test('counts a running line once it has changed something, and waits for the end of a here-document', () => {
    const { world, request } = plainWorld();
    const activity = new Activity(world);
    activity.begin({ line: 'make', spelled: 'make' }, false, undefined);
    activity.noteResult(shellWith('unfinished'), 1);
    request('GET', 'configmap/a');
    expect([activity.commandsRun(), activity.keep().ownChange]).toEqual([{ typed: [], failed: [] }, undefined]);
    request('GET', 'configmap/a');
    request('PUT', 'configmap/a');
    expect([activity.commandsRun().typed, activity.keep().ownChange]).toEqual([['make'], 2]);
  });

  test.each([
    [[0, 0], 1, { typed: ['line'], failed: [] }],
    [[0, 1], 0, { typed: ['part 0'], failed: ['line'] }],
  ])('of a line whose parts end with %j, and which ends with %d', (exitCodes, exitCode, commands) => {
    const { world, request } = plainWorld({ objects: ['configmap/a'] });
    const activity = new Activity(world);
    activity.begin({ line: 'line', spelled: 'line' }, false, undefined);
    request('PUT', 'configmap/a');
    const parts = exitCodes.map((code, index) => ({
      text: `part ${index}`,
      exitCode: code,
      firstInput: 0,
      endInput: 1,
    }));
    activity.noteResult(shellWith('machine', ...parts), exitCode);
    expect(activity.commandsRun()).toEqual(commands);
  });
});
