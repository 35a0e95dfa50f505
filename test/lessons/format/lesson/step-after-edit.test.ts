import { expect, test } from 'vitest';
import { savedStep, stepAfterEdit } from '../../../../src/lessons/format/lesson/step-after-edit.ts';
import { fakeLesson } from '../../fake-lesson.ts';

test.each([
  ['nothing has changed', 'abcde', 'c'],
  ['steps were added before it', 'xaybcde', 'c'],
  ['steps were removed before it', 'cde', 'c'],
  ['it has moved', 'abdec', 'c'],
  ['it was renamed', 'xabyde', 'y'],
  ['it was renamed with its neighbours', 'axyze', 'y'],
  ['all were renamed', 'vwxyz', 'x'],
  ['it was removed', 'abde', 'd'],
  ['it was removed with the one before', 'ade', 'd'],
  ['it was removed, and the one before has moved to the end', 'adebx', 'd'],
  ['the lesson ends before it', 'ab', 'b'],
])('finds step c of a to e when %s', (_, after, wanted) => {
  expect(after[stepAfterEdit(2, [...'abcde'], [...after])]).toBe(wanted);
});

test('keeps the number of the step when the earlier ids are not known', () => {
  expect([1, 7].map((index) => stepAfterEdit(index, undefined, [...'abc']))).toEqual([1, 2]);
});

test.each([
  [{ step: 0, stepId: 'end' }, ['a'], 2],
  [{ step: 2, stepId: 'gone' }, ['a'], 1],
  [{ step: 0, stepId: 'gone' }, ['a'], 0],
  [{ step: 9, stepId: 'gone' }, [], 2],
  [{ step: 2 }, ['a'], 2],
])('the saved progress %j, with the goals %j at step 1, continues at step %d', (saved, goals, index) => {
  expect(savedStep(fakeLesson([{ id: 'look' }, { id: 'fix', goals }, { id: 'end' }]), saved)).toBe(index);
});
