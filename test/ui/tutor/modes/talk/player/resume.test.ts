import { expect, test } from 'vitest';
import type { Presentation } from '../../../../../../src/ui/tutor/modes/talk/notes/board.ts';
import { progressIn } from '../../../../../../src/ui/tutor/modes/talk/player/resume.ts';
import { freshParts, smallScript } from '../small-lesson.ts';

/** Its beats belong to the steps a b b b c c d. */
const steps = { a: { goals: ['up'] }, b: { commands: ['ls', 'pwd'] }, c: { commands: ['ls'] }, d: {} };
const talkAt = (beat: number, ids: string | undefined) => ({
  progress: { beat, bookmarks: [] },
  ...(ids && { steps: ids.split(' ') }),
});

test.each([
  ['an unchanged lesson', 'a b b b c c d', 2, undefined, 2],
  ['a lesson with a new step', 'b b b c c d', 4, undefined, 5],
  ['a step that has lost beats', 'a b b b b b c', 5, undefined, 3],
  ['a renamed step', 'a x x x c c d', 2, undefined, 2],
  ['a removed step', 'a x x b b b c', 2, undefined, 1],
  ['an older file, whose goals had a beat', undefined, 3, { beatCount: 8, step: 1 }, 2],
  ['an older file without a board', undefined, 3, undefined, 2],
  ['an older file beyond the end', undefined, 30, undefined, 6],
  ['an older file with other beats', undefined, 3, { beatCount: 9, step: 2 }, 4],
  ['an older file with other beats, at the first step', undefined, 3, { beatCount: 9, step: 0 }, 0],
])('a talk finds its beat in %s', (_, ids, beat, board, found) => {
  expect(progressIn(smallScript(steps), talkAt(beat, ids), board as Presentation).beat).toBe(found);
});

test.each([
  ['the same beat if nothing has changed', 'a b b b c c d', 5, undefined, 5],
  ['the last part if the beat does not exist', 'a b b b c c d', 7, undefined, 4],
  ['the part of the last step shown', 'a b c', 1, undefined, 1],
  ['the part with which the id begins', 'a b c-gone x d', 3, undefined, 4],
  ['the part that is as far into the talk', undefined, 10, { beatCount: 20 }, 1],
  ['the part of the same beat without a board', undefined, 5, undefined, 4],
])('a talk with fresh parts continues at %s', (_, ids, beat, board, found) => {
  const script = smallScript(steps, freshParts('b', 'c'));
  expect(progressIn(script, talkAt(beat, ids), board as Presentation)).toEqual({ beat: found, bookmarks: [] });
});

test('the bookmarks keep their distance from the beat', () => {
  const bookmarks = [10, 11, 12].map((atUs) => ({ atUs, inputs: 0, lines: 1 }));
  const found = progressIn(smallScript(steps), { progress: { beat: 1, bookmarks }, steps: ['b', 'b'] });
  expect(found.bookmarks.map(({ atUs }) => atUs)).toEqual([10, 10, 11, 12]);
});
