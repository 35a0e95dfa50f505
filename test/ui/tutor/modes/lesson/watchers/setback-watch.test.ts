import { describe, expect, test, vi } from 'vitest';
import type { RunState } from '../../../../../../src/lessons/run/run-state.ts';
import type { Setback } from '../../../../../../src/lessons/run/setbacks/setbacks.ts';
import { boot } from '../../../../../../src/lessons/start/prepare.ts';
import { runIn } from '../../../../../../src/lessons/start/unseen.ts';
import { bareWorld, fileExists, goalOf, runAt, type TinyStep, tinyLesson } from '../../../../../lessons/tiny-lesson.ts';
import { learnerIn } from './watched-learner.ts';

const SOLUTION = ['cp data done'];
const ERASED = '`rm data` removed something that the task needs.';
const NO_SOLUTION = 'The solution does not work from here.';
const UNDO = 'Type `undo` to go back.';
const RESTART = 'Type `restart` to begin again.';
const task = { id: 'task', goals: ['done'], commands: ['ls'] };

/** The task is to copy a file. */
async function copying(more: object = {}, state: Partial<RunState> = {}, steps: TinyStep[] = [task, { id: 'end' }]) {
  const world = bareWorld();
  await runIn(world, 'touch data');
  const run = runAt(tinyLesson(steps, { solutions: [SOLUTION], ...more }), state, world);
  return { run, ...learnerIn(run) };
}

describe('a deleted object', () => {
  async function keeping() {
    const world = await boot('single', 1);
    await runIn(world, 'kubectl create configmap keep');
    const goals = { done: goalOf(fileExists('done')), kept: goalOf({ kind: 'exists', target: 'configmap/keep' }) };
    const lesson = tinyLesson([{ id: 'task', goals: ['done', 'kept'] }], { goals, solutions: [['touch done']] });
    return learnerIn(runAt(lesson, {}, world));
  }

  test('is named until `undo` has brought it back', async () => {
    const learner = await keeping();
    expect((await learner.tries('kubectl delete configmap keep'))?.lost).toEqual(['kept']);
    await learner.types('kubectl delete configmap keep');
    expect(learner.sees().setback).toBe(`\`configmap/keep\` had to stay. ${UNDO}`);
    expect(learner.sees().goals.map(({ text }) => text)).toEqual(['done exists.', 'Out of reach: “kept exists”']);
    await learner.types('touch b');
    expect(learner.sees().setback).toContain('`undo` 2 times');
    await learner.types('undo', 'undo');
    expect(learner.sees().setback).toBeUndefined();
  });

  test('leads back to the command that has deleted it, also if that was not the last', async () => {
    const learner = await keeping();
    const check = vi.spyOn(learner.watch, 'tick').mockResolvedValue();
    await learner.types('touch a', 'kubectl delete configmap keep');
    check.mockRestore();
    await learner.types('touch b');
    expect(learner.sees().setback).toContain('`undo` 2 times');
  });
});

describe('erased data', () => {
  test('is a setback, for which each later change costs another `undo`', async () => {
    const learner = await copying();
    const seen = [];
    for (const line of ['touch a', 'rm a', 'rm data', 'ls', 'touch b', 'undo', 'undo']) {
      await learner.types(line);
      seen.push(learner.sees().setback);
    }
    const [once, twice] = [`${ERASED} ${UNDO}`, `${ERASED} Type \`undo\` 2 times to go back.`];
    expect(seen).toEqual([undefined, undefined, once, once, twice, once, undefined]);
  });

  test('leads back only as far as its command, although many changes have followed', async () => {
    const learner = await copying();
    await learner.types('touch a', 'rm data', 'touch b', 'touch c', 'touch d', 'touch e');
    expect((await learner.asksForSolution()).setback).toBe(`${ERASED} Type \`undo\` 5 times to go back.`);
  });

  test('can be repaired by hand', async () => {
    const learner = await copying();
    await learner.types('rm data', 'touch data');
    expect(learner.sees().setback).toBeUndefined();
  });

  test('holds the solution back until the learner has returned', async () => {
    const learner = await copying();
    await learner.types('rm data');
    expect(learner.sees().commands).toEqual(['ls']);
    expect(await learner.asksForSolution()).toMatchObject({ solution: SOLUTION, commands: [] });
    await learner.types('undo');
    expect(learner.sees()).toMatchObject({ commands: SOLUTION });
    expect(learner.sees().setback).toBeUndefined();
  });

  test.each([
    ['the solution had failed before', {}, ['mv data away', 'rm away']],
    ['another solution works', { solutions: [SOLUTION, ['touch done']] }, ['rm data']],
    ['the solution erases it too', { solutions: [['cp data done', 'rm data']] }, ['rm data']],
  ])('is no setback if %s', async (_, more, lines) => {
    const learner = await copying(more);
    await learner.types(...lines);
    expect(learner.sees().setback).toBeUndefined();
  });

  test('is no setback once the learner has found another way', async () => {
    const learner = await copying({ goals: { done: goalOf(fileExists('done'), 60) } });
    await learner.types('rm data');
    vi.spyOn(learner.watch, 'tick').mockResolvedValue();
    await learner.types('touch done');
    expect(learner.sees().setback).toBeUndefined();
  });
});

describe('the solution', () => {
  test.each([
    [[], false],
    [['ls', 'pwd'], false],
    [['touch own'], true],
    [['cd /tmp'], true],
  ])('needs a trial only off the script: %j', async (lines, isTried) => {
    const learner = await copying();
    await learner.types(...lines);
    const trial = learner.watch.fitSolution();
    await trial;
    expect(trial !== undefined).toBe(isTried);
  });

  test("is tried after a change by the learner's own kubectl", async () => {
    const { run, asksForSolution } = await copying();
    await runIn(run.prepared.world, 'rm data');
    expect((await asksForSolution()).setback).toBe(`${NO_SOLUTION} ${RESTART}`);
  });

  test('begins with the way home', async () => {
    const learner = await copying();
    await learner.types('cd /tmp');
    expect((await learner.asksForSolution()).commands).toEqual(['cd', ...SOLUTION]);
  });

  test.each([
    [['touch a', 'mv data away', 'touch b'], 2],
    [['touch a', 'mv data away', 'touch b', 'touch c', 'touch d'], 5],
  ])('that fails after %j is %i changes away', async (lines, undos) => {
    const learner = await copying();
    await learner.types(...lines);
    expect((await learner.asksForSolution()).setback).toBe(`${NO_SOLUTION} Type \`undo\` ${undos} times to go back.`);
  });

  test('is offered again once the learner has cleared its way by hand', async () => {
    const learner = await copying();
    await learner.types('mv data away');
    await learner.asksForSolution();
    await learner.types('mv away data');
    expect([learner.sees().setback, learner.sees().commands]).toEqual([undefined, SOLUTION]);
  });

  test('that has never worked is shown as it is', async () => {
    const learner = await copying({ solutions: [['false']] });
    await learner.types('touch a');
    const { commands, setback } = await learner.asksForSolution();
    expect([setback, commands]).toEqual([undefined, ['false']]);
  });

  test('loses the lines that have run, and gets them back with `undo`', async () => {
    const whole = ['touch half', 'cp half done'];
    const learner = await copying({ solutions: [whole] });
    await learner.types('touch half');
    expect((await learner.asksForSolution()).commands).toEqual(['cp half done']);
    await learner.types('undo');
    expect(learner.sees().commands).toEqual(whole);
  });

  describe('of a later task', () => {
    const steps = [
      { id: 'read', commands: ['touch one', 'slowly'] },
      { id: 'first', goals: ['two'], solution: ['cp one two'] },
      { id: 'second', goals: ['done'], commands: ['cp two three'], solution: ['cp three done'] },
    ];
    async function atSecond(...lines: string[]) {
      const learner = await copying({ solutions: [] }, {}, steps);
      for (const line of lines) {
        if (line === 'next') learner.run.next();
        learner.watch.followTask();
        if (line !== 'next') await learner.types(line);
      }
      return learner;
    }

    test.each([
      [
        ['next', 'next'],
        ['touch one', 'cp one two', 'cp two three'],
      ],
      [['touch one', 'next', 'touch two', 'next'], ['cp two three']],
    ])('includes the commands that were skipped in %j', async (lines, skipped) => {
      expect((await (await atSecond(...lines)).asksForSolution()).commands).toEqual([...skipped, 'cp three done']);
    });

    test.each([
      [['touch one', 'next', 'cp one two', 'next', 'cp two three'], false],
      [['touch one', 'next', 'cp one two', 'next'], true],
      [['touch one', 'next', 'cp one two', 'next', 'cp two three', 'touch own'], true],
      [['touch one', 'next', 'cp one two', 'next', 'cp one two', 'cp two three'], true],
    ])('needs no trial after exactly the texts and the earlier solution: %j', async (lines, isTried) => {
      const trial = (await atSecond(...lines)).watch.fitSolution();
      await trial;
      expect(trial !== undefined).toBe(isTried);
    });

    test('needs a restart if the damage is older than the task and than the last three changes', async () => {
      const earlier = ['touch one', 'next', 'touch two', 'rm two', 'touch a', 'touch b', 'touch c'];
      const learner = await atSecond(...earlier, 'next', 'touch d');
      expect((await learner.asksForSolution()).setback).toBe(`${NO_SOLUTION} ${RESTART}`);
    });

    test("begins anew after an `undo` to before the task's start, but not after a later one", async () => {
      const { run, types, watch } = await atSecond('touch one', 'next', 'touch two', 'next', 'touch a', 'touch b');
      const first = watch.followTask();
      await types('undo', 'undo');
      expect(watch.followTask()).toBe(first);
      await types('undo');
      expect([run.state.stepIndex, watch.followTask() === first]).toEqual([2, false]);
    });
  });
});

describe('after an exam', () => {
  async function reviewing() {
    const world = bareWorld();
    const lesson = tinyLesson([task], { solutions: [SOLUTION], review: { study: undefined } });
    const start = bareWorld();
    await runIn(start, 'touch data');
    return learnerIn(Object.assign(runAt(lesson, {}, world), { copyOfStart: async () => start.fork() }));
  }

  test('Enter offers a restart if the solution does not work', async () => {
    const setback = `${NO_SOLUTION} ${RESTART}`;
    expect(await (await reviewing()).asksForSolution()).toMatchObject({
      setback,
      offersRestart: true,
      commands: ['restart'],
    });
  });
});

describe('the watch', () => {
  const judged = goalOf({ kind: 'judged', judge: () => expect.unreachable() });

  test.each<[string, object, Partial<RunState>, boolean]>([
    ['an open task', {}, {}, true],
    ['no solved task', {}, { solved: ['done'] }, false],
    ['no task without a solution', { solutions: [] }, {}, false],
    ['no incident', { goals: { done: goalOf(fileExists('done')), judged } }, {}, false],
    ['an incident of an exam', { goals: { judged }, review: {} }, {}, true],
  ])('follows %s', async (_, more, state, isFollowed) => {
    expect((await copying(more, state)).watch.followTask() !== undefined).toBe(isFollowed);
  });

  const lost: Setback = { how: 'missing', name: 'pod/web', goal: undefined, wayBack: 'restart' };

  test('searches only after a change, and reports a change only if it finds something', async () => {
    const { run, types, watch } = await copying();
    const find = vi.spyOn(watch.followTask()!, 'find').mockResolvedValueOnce(undefined).mockResolvedValue(lost);
    const seen = [];
    for (const line of ['ls', 'touch a', 'ls', 'touch b']) {
      await types(line);
      seen.push([find.mock.calls.length, run.watchers.revision]);
    }
    expect(seen).toEqual([
      [0, 0],
      [1, 0],
      [1, 0],
      [2, 1],
    ]);
  });

  test('starts no second search while the first one runs', async () => {
    const { types, watch } = await copying();
    const find = vi.spyOn(watch.followTask()!, 'find').mockResolvedValue(undefined);
    find.mockImplementationOnce(() => types('touch b').then(() => undefined));
    await types('touch a');
    expect(find).toHaveBeenCalledOnce();
  });

  test('forgets a loss that needs a restart, if `undo` takes back the change after which it was found', async () => {
    const { types, sees, watch } = await copying();
    vi.spyOn(watch.followTask()!, 'find').mockResolvedValueOnce(lost);
    await types('touch a', 'undo');
    expect(sees().setback).toBeUndefined();
  });

  test('offers a restart for a loss that `undo` does not reach, instead of naming a short cut', async () => {
    const { run, types, sees, watch } = await copying({}, { shortCut: { en: 'Forbidden.', es: '' } });
    vi.spyOn(run, 'observe').mockResolvedValue(false);
    expect(sees().shortCut).toBe('Forbidden.');
    vi.spyOn(watch.followTask()!, 'find').mockResolvedValue(lost);
    await types('touch a');
    expect(sees()).toMatchObject({
      ...{ setback: `\`pod/web\` is gone, but the task needs it. ${RESTART}`, shortCut: undefined, commands: ['ls'] },
      goals: [{ text: 'done exists.' }],
    });
  });

  const goal = { since: undefined, met: false, wasOpen: true, detail: { en: '', es: '' } };
  const review = { lesson: { review: {} } };

  test.each<[string, { state?: Partial<RunState>; lesson?: object; isUndone?: boolean; isShown?: boolean }, string]>([
    ['names a loss while one goal is open', { state: { goals: { done: { ...goal, since: 0 } } } }, 'ls'],
    [
      'names none while all are on their way',
      { state: { goals: { done: { ...goal, since: 0 }, more: { ...goal, expectedAt: 1 } } } },
      '',
    ],
    [
      'names one after a short cut',
      { state: { goals: { done: { ...goal, since: 0 }, more: { ...goal, since: 0 } }, shortCut: goal.detail } },
      'ls',
    ],
    ['offers no command with the solution', { isShown: true }, 'none'],
    ['offers no restart in a review before the solution', review, 'ls'],
    ['offers no restart in a review if `undo` helps', { ...review, isShown: true, isUndone: true }, 'none'],
  ])('%s', async (_, { isShown = false, isUndone, lesson, state }, offered) => {
    const steps = [{ ...task, goals: ['done', 'more'] }];
    const { points, run, sees, types, watch } = await copying(lesson, { ...state, isSolutionShown: isShown }, steps);
    vi.spyOn(run, 'observe').mockResolvedValue(false);
    vi.spyOn(watch.followTask()!, 'find').mockImplementation(async () => ({
      ...lost,
      wayBack: isUndone ? points()[0]! : 'restart',
    }));
    await types('touch a');
    const { commands, setback } = sees();
    expect(setback ? (commands[0] ?? 'none') : '').toBe(offered);
  });

  test('drops a solution that an `undo` has overtaken', async () => {
    const { types, watch } = await copying();
    await types('touch a');
    vi.spyOn(watch.followTask()!, 'fit').mockImplementation(() => types('undo').then(() => ({ lines: ['ls'] })));
    await watch.fitSolution();
    expect(watch.solution).toBeUndefined();
  });

  test('drops a result that an `undo` has overtaken', async () => {
    const { points, run, sees, types, watch } = await copying();
    vi.spyOn(watch.followTask()!, 'find').mockImplementation(async () => {
      run.prepared.world.rewind(points()[0]!.atUs, points()[0]!.inputs);
      return lost;
    });
    await types('touch a');
    expect(sees().setback).toBeUndefined();
  });

  test('blames the first goal for a loss in a copy that no goal notices', async () => {
    const { watch } = await copying();
    vi.spyOn(watch.followTask()!.finder, 'lostObject').mockResolvedValueOnce(undefined).mockResolvedValue(lost);
    expect([await watch.goalLostIn(bareWorld()), await watch.goalLostIn(bareWorld())]).toEqual([undefined, 'done']);
  });

  test('offers no command if the learner only has to wait', async () => {
    const { asksForSolution, types, watch } = await copying();
    vi.spyOn(watch.followTask()!, 'fit').mockResolvedValue({ lines: [] });
    await types('touch a');
    expect(await asksForSolution()).toMatchObject({ solution: SOLUTION, commands: [] });
  });
});
