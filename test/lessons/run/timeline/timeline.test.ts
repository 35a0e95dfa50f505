/** The timeline, in lessons whose cluster is the laptop's files. A file that a command of the lesson names is the lesson's. */
import { describe, expect, test } from 'vitest';
import { TimelineWatch } from '../../../../src/lessons/run/timeline-watch.ts';
import { verdictsAt } from '../../../../src/lessons/run/verdicts.ts';
import { enter } from '../../../../src/lessons/start/prepare.ts';
import type { World } from '../../../../src/sim/cluster/world.ts';
import { SECOND } from '../../../../src/sim/lib/units.ts';
import { bareWorld, question, type TinyStep, tinyLesson } from '../../tiny-lesson.ts';
import { playerOf } from './player.ts';

function play(steps: TinyStep[], more = {}) {
  const player = playerOf(tinyLesson([...steps, { id: 'end' }], more), enter(bareWorld()));
  const watch = new TimelineWatch(player.run);
  player.run.watchers.add(watch);
  const does = async (...actions: string[]) => {
    for (const action of actions) {
      if (action === 'next') await player.next();
      else if (action === 'back') player.run.back();
      else if (action === 'Enter') player.timeline.showOpenStep();
      else await player.type(action);
      await player.run.watchers.tick(() => {});
    }
  };
  const files = async () => (await player.type('ls | xargs', 0)).output.trim();
  return { ...player, does, files, watch };
}

const DIRT = 'touch /etc/dirt';
const task = (name: string, more = {}) => ({ id: name, goals: [name], solution: [`touch ${name}`], ...more });

describe('at a step that shows something', () => {
  test.each<[string[], boolean]>([
    [['echo a > a', 'echo b >> b'], false],
    [["printf 'a\\n' | tee a"], false],
    [['echo a | tee a mine'], false],
    [['ls /; mkdir mine; echo x > mine/a; rm -r mine'], false],
    [['sleep 60'], false],
    [['sleep 70'], true],
    [[DIRT], true],
    [['ssh cp-1 touch a'], true],
    [['echo other > a'], true],
    [[`echo a > a; ${DIRT}`], true],
    [['echo b >> b'], true],
    [['echo a > a', 'echo b >> b', 'echo b >> b'], true],
    [['echo a > a', 'rewind 1s'], false],
    [['rewind 3s'], true],
  ])('%j is an experiment: %s', async (lines, isExperiment) => {
    const { does, timeline } = play([{ id: 'read' }, { id: 'show', commands: ['echo a > a', 'echo b >> b'] }]);
    await does('sleep 5', 'next', ...lines);
    expect(timeline.experiment !== undefined).toBe(isExperiment);
  });

  test('a change that no line has made is an experiment', async () => {
    const { timeline, wait } = play([{ id: 'read' }]);
    timeline.shown.inject({ type: 'write-file', host: 'cp-1', path: '/etc/dirt', content: '' });
    await wait(1);
    expect(timeline.experiment).toBeDefined();
  });

  test('the return goes to the moment before the first change, and the experiment comes back', async () => {
    const { does, files, run, timeline } = play([{ id: 'show', commands: ['touch a', 'touch b'] }]);
    await does('touch a', 'rm a', 'touch b');
    expect([await files(), run.progressOf(1)]).toEqual(['b', undefined]);
    await does('Enter');
    expect([await files(), timeline.experiment]).toEqual(['a', undefined]);
    expect([timeline.bringBackExperiment(), await files()]).toEqual([true, 'b']);
    await does('Enter', 'touch b');
    expect([timeline.bringBackExperiment(), await files()]).toEqual([false, 'a b']);
  });

  test('a look before the experiment keeps its tick', async () => {
    const { does, run } = play([{ id: 'show', commands: ['ls'] }]);
    await does('ls');
    const before = run.progressOf(0);
    await does(DIRT, 'Enter');
    expect([run.hasBegunStep(), run.progressOf(0)]).toEqual([true, before]);
  });

  test('taking the change back ends the experiment', async () => {
    const { does, timeline } = play([{ id: 'read' }]);
    const { inputCount, now } = timeline.shown;
    await does(DIRT);
    timeline.shown.rewind(now, inputCount);
    await does('true');
    expect([timeline.experiment, timeline.isAway]).toEqual([undefined, false]);
  });

  test.each([[[DIRT, 'echo seen']], [[`${DIRT}; echo seen`]]])(
    '%j gives no verdict until the return',
    async (lines) => {
      const bet = { id: 'bet', ask: question({ observeAt: 'try', shownBy: ['seen'] }) };
      const { does, run } = play([bet, { id: 'try', commands: ['echo seen'] }]);
      run.answer('yes');
      await does('next', ...lines);
      expect(verdictsAt(run, 1)).toEqual([]);
      await does('Enter');
      expect(verdictsAt(run, 1)).toEqual([]);
      await does('echo seen');
      expect(verdictsAt(run, 1)).toMatchObject([{ isRight: true, seen: 'seen' }]);
    },
  );

  test.each([
    [['touch a', 'touch b'], [], 'skipping', 'a b'],
    [['echo a >> a', 'cp a b'], ['echo a >> a'], 'skipping', 'a b'],
    [['ls', 'pwd'], [], undefined, ''],
  ])('leaving %j after %j runs the changes that are left', async (commands, typed, after, expected) => {
    const { does, files, next, timeline } = play([
      { id: 'show', commands },
      { id: 'then', commands: ['cat a b'] },
    ]);
    await does(...typed);
    expect([await next(), await files(), timeline.experiment]).toEqual([after, expected, undefined]);
  });

  test('an experiment that meets the goals solves nothing until the learner keeps it', async () => {
    const { does, run, timeline } = play([{ id: 'read' }, { id: 'more' }, { id: 'fix', goals: ['done'] }]);
    await does(DIRT);
    expect(timeline.experiment?.isRepair).toBeUndefined();
    await does('touch done');
    expect([timeline.experiment?.isRepair, run.isSolved()]).toEqual([true, false]);
    run.keepRepair();
    await does('true');
    expect([run.isFinished(), run.isFixTyped(), timeline.experiment]).toEqual([true, true, undefined]);
    await does('back', 'back');
    expect(timeline.lacksCluster).toBe(true);
  });
});

describe('a task', () => {
  test.each<[string[], string | undefined, string, boolean]>([
    [['touch one'], undefined, 'one', false],
    [[': > one', 'echo x > mine'], undefined, 'mine one', false],
    [['echo other > one'], 'solution', 'one', false],
    [[DIRT, 'touch one'], 'solution', 'one', false],
    [[], 'skipping', 'one', true],
  ])('after %j goes on from a verified cluster', async (lines, after, expected, isHelp) => {
    const { does, files, next, run, timeline, type } = play([task('one'), task('two', { commands: ['cat one'] })]);
    await does(...lines);
    expect(timeline.experiment).toBeUndefined();
    expect([await next(), await files()]).toEqual([after, expected]);
    expect([run.state.solved, run.state.isSolutionShown]).toEqual([['one'], isHelp]);
    expect((await type('cat one /etc/dirt 2>/dev/null')).output).toBe('');
    expect(timeline.bringBackExperiment()).toBe(after === 'solution');
  });

  test('may write another file than the solution, if no later step names that', async () => {
    const { does, next } = play([task('one', { solution: ['touch draft one'] }), task('two')]);
    await does('touch one');
    expect(await next()).toBeUndefined();
  });

  test('the last page keeps the learner’s own fix, and a change there is an experiment', async () => {
    const { does, run, timeline, type } = play([task('one')]);
    await does('echo own > one', 'next');
    expect((await type('cat one')).output).toBe('own\n');
    await does('rm one');
    expect([timeline.experiment !== undefined, run.isFinished()]).toEqual([true, true]);
  });

  test('is open again if the learner breaks it before leaving it', async () => {
    const { does, run } = play([task('one'), task('two')]);
    await does('touch one');
    expect(run.isStepDone()).toBe(true);
    await does('rm one');
    expect(run.isStepDone()).toBe(false);
  });

  test.each([
    ['symptom', false],
    ['incident', false],
    ['fix', true],
  ])('in the mode %s, a change before it is an experiment: %s', async (mode, isExperiment) => {
    const { does, timeline } = play([{ id: 'read' }, { id: 'fix', goals: ['done'] }], { mode });
    await does(DIRT);
    expect(timeline.experiment !== undefined).toBe(isExperiment);
  });
});

test('back shows each step’s own cluster, and the work on the open task waits', async () => {
  const steps = [{ id: 'read' }, { id: 'show', commands: ['touch a'] }, task('one'), task('two')];
  const { does, files, run, timeline } = play(steps);
  await does('next', 'touch a', 'next', 'touch one', 'next', 'rm a');
  const seen = [];
  for (const move of ['back', 'back', 'back', DIRT, 'Enter', 'next', 'next', 'next']) {
    await does(move);
    seen.push(timeline.experiment ? 'experiment' : await files());
  }
  expect(seen).toEqual(['a one', 'a', '', 'experiment', '', 'a', 'a one', 'one']);
  expect([run.state.solved, timeline.isAway]).toEqual([['one'], false]);
});

describe('a premise', () => {
  const beganAtUs = bareWorld().now;
  const between = (from: number, to: number) => {
    const isMet = ({ now }: World) => now >= beganAtUs + from * SECOND && now < beganAtUs + to * SECOND;
    const judge = async (world: World) => ({ met: isMet(world), detail: { en: '', es: '' } });
    return { premises: { timer: { holds: [{ kind: 'judged', judge }], not: [] } } };
  };

  test('that time ends marks the step, and the return goes to the start of the step', async () => {
    const { does, timeline } = play([{ id: 'read', premise: ['timer'] }], between(0, 30));
    await does('true', 'sleep 40');
    expect(timeline.experiment?.premise).toBe('timer');
    await does('Enter');
    expect([timeline.shown.now, timeline.experiment, timeline.bringBackExperiment()]).toEqual([
      beganAtUs,
      undefined,
      false,
    ]);
  });

  test('may be ended by the step’s own commands', async () => {
    const { does, timeline } = play([{ id: 'read', premise: ['timer'], commands: ['sleep 40'] }], between(0, 30));
    await does('true', 'sleep 40');
    expect(timeline.experiment).toBeUndefined();
  });

  test('must come true before a step holds the clock, which an experiment lets run', async () => {
    const { does, watch } = play([{ id: 'read', premise: ['timer'], holdClock: true }], between(5, 300));
    const holds = [];
    for (const line of ['true', 'sleep 5', DIRT]) holds.push(await does(line).then(() => watch.holdsClock));
    expect(holds).toEqual([false, true, false]);
  });
});
