import { setImmediate } from 'node:timers/promises';
import { expect, onTestFinished, test, vi } from 'vitest';
import type { RunState } from '../../../../../../src/lessons/run/run-state.ts';
import { typeLine } from '../../../../../../src/lessons/run/script/type-line.ts';
import { GoalPredictor } from '../../../../../../src/ui/tutor/modes/lesson/watchers/goal-predictor.ts';
import { runAt, tinyLesson } from '../../../../../lessons/tiny-lesson.ts';

const lesson = tinyLesson([{ id: 'task', goals: ['a', 'b'] }, { id: 'end' }]);
const open = { since: undefined, met: false, wasOpen: true, detail: { en: '', es: '' } };

function predicting(state: Partial<RunState> = {}) {
  const run = runAt(lesson, state);
  const current = { run };
  const predictor = new GoalPredictor(() => current.run);
  const lookAhead = vi.spyOn(run, 'lookAhead').mockResolvedValue();
  async function type(line: string) {
    const { inputCount } = run.prepared.world;
    await typeLine(run.prepared, line, 1);
    predictor.commandEnded({ line, inputsBefore: inputCount });
    predictor.goalsChecked();
  }
  return { run, current, predictor, type, wishes: () => lookAhead.mock.calls.map(([isWanted]) => isWanted) };
}

test('each change, step and rewind begins a prediction, and ends the one before', async () => {
  const { current, predictor, run, type, wishes } = predicting();
  const { world } = run.prepared;
  const [atUs, inputs] = [world.now, world.inputCount];
  const counts = [];
  const actions = [
    () => type('ls'),
    () => type('touch other'),
    () => type('ls'),
    () => run.next(),
    () => world.rewind(atUs, inputs),
    () => predictor.commandEnded({ line: 'rewind', inputsBefore: inputs + 1 }),
  ];
  for (const action of actions) {
    await action();
    predictor.goalsChecked();
    counts.push(wishes().length);
  }
  expect(counts).toEqual([0, 1, 1, 2, 3, 4]);
  expect(await Promise.all(wishes().map((isWanted) => isWanted()))).toEqual([false, false, false, true]);
  current.run = runAt(lesson);
  expect(await wishes()[3]?.()).toBe(false);
});

test.each([
  [{ goals: { a: { ...open, since: 0 } } }, 1],
  [{ goals: { a: { ...open, since: 0 } }, solved: ['b'] }, 0],
])('a prediction needs a goal that neither holds nor is solved: %j', async (state, count) => {
  const { type, wishes } = predicting(state);
  await type('touch other');
  expect(wishes()).toHaveLength(count);
});

test('a prediction pauses while the goals are not checked, and continues at the next check', async () => {
  vi.useFakeTimers({ toFake: ['performance'] });
  onTestFinished(() => void vi.useRealTimers());
  vi.advanceTimersByTime(10_000);
  const { predictor, type, wishes } = predicting();
  await type('touch other');
  vi.advanceTimersByTime(6_000);
  expect(await Promise.race([wishes()[0]?.(), setImmediate('paused')])).toBe(true);
  vi.advanceTimersByTime(1);
  const answer = wishes()[0]?.();
  expect(await Promise.race([answer, setImmediate('paused')])).toBe('paused');
  predictor.goalsChecked();
  expect([await answer, wishes().length]).toEqual([true, 1]);
});

test.each([
  [{ goals: { a: { ...open, expectedAt: 1 } } }, 600],
  [{ goals: { a: { ...open, expectedAt: 1 } }, shortCut: open.detail }, 0],
  [{ goals: { a: { ...open, since: 0 } }, solved: ['a'] }, 0],
])('a skip waits for a goal that is on its way, for ten minutes at most: %j', async (state, seconds) => {
  const { predictor, run } = predicting(state);
  vi.spyOn(run, 'observe').mockResolvedValue(false);
  const { now } = run.prepared.world;
  await predictor.skipToGoals();
  expect((run.prepared.world.now - now) / 1_000_000).toBe(seconds);
});
