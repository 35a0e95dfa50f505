import { expect, test, vi } from 'vitest';
import type { Attempt } from '../../../../../../src/lessons/skills/attempt.ts';
import { createAttemptKeeper } from '../../../../../../src/ui/tutor/modes/lesson/open/attempt-keeper.ts';
import { ProgressStore } from '../../../../../../src/ui/tutor/saving/progress/progress-store.ts';
import { question, runAt, tinyLesson } from '../../../../../lessons/tiny-lesson.ts';
import { memoryFiles } from '../../../../../support/memory-platform.ts';

const [EARLIER, NOW] = ['2027-01-04T09:00:00.000Z', '2027-01-04T10:00:00.000Z'];
const INCIDENT = { id: 'incident-1-1' };
const SOLVED = { solved: ['a'] };

function keeping(more: object = {}, options: object = {}, before: Attempt[] = []) {
  const lesson = tinyLesson([{ id: 'ask', ask: question() }, { id: 'task', goals: ['a'] }, { id: 'end' }], more);
  const store = new ProgressStore(memoryFiles(), '/state', () => Date.parse(NOW));
  store.record(before);
  const [record, keepHelp] = [vi.spyOn(store, 'record'), vi.spyOn(store, 'keepHelp')];
  const keeper = createAttemptKeeper(lesson, {
    exercise: undefined,
    now: () => NOW,
    store,
    solvedAt: undefined,
    isRecorded: false,
    ...options,
  });
  return {
    keeper,
    keepHelp,
    notice: (state: object) => keeper.notice(runAt(lesson, state)),
    recorded: () => record.mock.calls.flat(2),
  };
}

test.each([
  ['an open lesson with an answer', {}, {}, { answers: { ask: 'yes' } }, undefined, 0],
  ['a lesson without goals at its end', { goals: {} }, {}, { stepIndex: 2 }, { kind: 'lesson', at: NOW }, 1],
  ['a lesson that was solved earlier', {}, { solvedAt: EARLIER, isRecorded: true }, SOLVED, { at: EARLIER }, 1],
  ['an incident', INCIDENT, { isRecorded: true }, SOLVED, { kind: 'incident', at: NOW }, 1],
  ['an incident that is recorded', INCIDENT, { solvedAt: EARLIER, isRecorded: true }, SOLVED, { at: EARLIER }, 0],
  ['an incident whose result was not saved', INCIDENT, { solvedAt: EARLIER }, SOLVED, { at: EARLIER }, 1],
  ["a pack's lesson with the id of an incident", { ...INCIDENT, isFromPack: true }, {}, SOLVED, { kind: 'lesson' }, 1],
])('the result of %s is recorded at most once', (_, lesson, options, state, attempt, count) => {
  const { keeper, notice, recorded } = keeping(lesson, options);
  notice(state);
  notice(state);
  expect([keeper.attempt, recorded().length]).toEqual([attempt && expect.objectContaining(attempt), count]);
});

test.each([
  [{}, { ...SOLVED, answers: { ask: 'no' } }, 2],
  [{}, { answers: { ask: 'no' } }, 1],
  [INCIDENT, { ...SOLVED, answers: { ask: 'no' } }, 1],
])('only a solved lesson is recorded again with a later answer: %j, %j', (lesson, state, count) => {
  const { notice, recorded } = keeping(lesson);
  for (const each of [SOLVED, state, state]) notice(each);
  expect(recorded()).toHaveLength(count);
});

test('help is saved once for each play of a lesson', () => {
  const { keeper, keepHelp, notice } = keeping();
  const counts = [];
  for (const state of [{}, { hints: ['a'] }, { hints: ['a', 'b'] }, SOLVED, { hints: ['a'] }]) {
    keeper.restart();
    notice(state);
    counts.push(keepHelp.mock.calls.length);
  }
  expect(counts).toEqual([0, 1, 1, 1, 2]);
});

test.each([
  [EARLIER, true],
  [NOW, false],
  [undefined, false],
])('a lesson that is continued has the help of the result with its time: %s', (solvedAt, isFromEarlier) => {
  const helped: Attempt = { id: 'tiny', kind: 'lesson', skills: [], at: EARLIER, outcome: 'hint' };
  expect(keeping({}, { solvedAt }, [helped]).keeper.help.isFromEarlier).toBe(isFromEarlier);
});
