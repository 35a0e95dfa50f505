/** Which hints and remarks fit a situation. */
import { expect, test } from 'vitest';
import type { Lesson } from '../../../src/lessons/format/lesson/lesson.ts';
import type { Hint, HintCondition, WeakFix } from '../../../src/lessons/format/task/goal.ts';
import {
  allHold,
  commandsSeenBy,
  currentHints,
  nextHint,
  type Situation,
  unaskedHints,
  weakFixRemarks,
} from '../../../src/lessons/run/hints.ts';

const situation: Situation = {
  given: [],
  typed: ['kubectl get pods', 'kubectl scale deployment web'],
  failed: ['kubectl get nothing', 'kubectl drain node-1'],
  isMet: (goal) => goal === 'met',
  finds: (predicate) => predicate.kind === 'exists',
  tries: async (predicate) => predicate.kind === 'apiWritable',
};
const TRUE: HintCondition = { kind: 'run', text: 'scale' };
const FALSE: HintCondition = { kind: 'run', text: 'drain' };
const ABOUT_REPAIRED: HintCondition = { kind: 'goal', goal: 'met', met: false };

const hint = (say: string, more: Partial<Hint> = {}): Hint => ({ say, when: [], unasked: false, ...more });
const taskWith = (hints: Hint[]) => ({ goals: {}, solutions: [], hints });

test.each<[HintCondition, boolean]>([
  [TRUE, true],
  [FALSE, false],
  [{ kind: 'notRun', text: 'scale' }, false],
  [{ kind: 'notRun', text: 'drain' }, true],
  [{ kind: 'notRun', text: 'logs' }, true],
  [{ kind: 'failed', text: 'drain' }, true],
  [{ kind: 'failed', text: 'scale' }, false],
  [{ kind: 'goal', goal: 'met', met: true }, true],
  [{ kind: 'goal', goal: 'open', met: true }, false],
  [{ kind: 'goal', goal: 'open', met: false }, true],
  [{ kind: 'world', predicate: { kind: 'exists', target: 'pod/web' }, met: true }, true],
  [{ kind: 'world', predicate: { kind: 'exists', target: 'pod/web' }, met: false }, false],
  [{ kind: 'world', predicate: { kind: 'nodesReady', count: 1 }, met: false }, true],
])('the condition %j is %s', (condition, holds) => {
  expect(allHold([TRUE, condition], situation)).toBe(holds);
});

test.each<[string, Partial<Hint>, string]>([
  ['has no conditions', {}, 'first'],
  ['has conditions that hold', { when: [TRUE] }, 'second'],
  ['has a false condition', { when: [TRUE, FALSE] }, 'first'],
  ['is shown without asking', { when: [TRUE], unasked: true }, 'first'],
  ['is about goals that all hold', { when: [TRUE], goals: ['met'] }, 'first'],
  ['is about a goal that is open', { when: [TRUE], goals: ['met', 'open'] }, 'second'],
  ['is about a fault that is repaired', { when: [TRUE], until: [TRUE] }, 'first'],
  ['is about a fault that remains', { when: [TRUE], until: [FALSE] }, 'second'],
])('if the second hint %s (%j), the %s comes next', (_, second, next) => {
  expect(nextHint(taskWith([hint('first'), hint('second', second)]), situation)?.say).toBe(next);
});

test('a hint is given once, and never while its condition is false', () => {
  const task = taskWith([hint('unfit', { when: [FALSE] }), hint('first'), hint('second')]);
  const after = (...given: string[]) => nextHint(task, { ...situation, given })?.say;
  expect([after(), after('first'), after('first', 'second')]).toEqual(['first', 'second', undefined]);
});

test('a hint that was given stays until what it is about is repaired', () => {
  const hints = [
    hint('plain'),
    hint('about a command', { when: [FALSE] }),
    hint('still true', { when: [{ kind: 'goal', goal: 'open', met: false }] }),
    hint('repaired', { when: [TRUE, ABOUT_REPAIRED] }),
  ];
  const given = [...hints.map(({ say }) => say), 'of another task'];
  expect(currentHints(taskWith(hints), { ...situation, given })).toEqual(['plain', 'about a command', 'still true']);
});

test('an unasked hint is shown while its conditions hold and its goal is open', () => {
  const hints = [
    hint('asked', { when: [TRUE] }),
    hint('fits', { when: [TRUE], unasked: true }),
    hint('unfit', { when: [FALSE], unasked: true }),
    hint('repaired', { when: [TRUE], unasked: true, goals: ['met'] }),
  ];
  expect(unaskedHints(taskWith(hints), situation)).toEqual(['fits']);
});

test('a weak fix gets its remark once, if all its conditions hold and it keeps no goal open', async () => {
  const weak: WeakFix[] = [
    { say: 'fits', when: [TRUE], run: [] },
    { say: 'fits', when: [], run: [] },
    { say: 'unfit', when: [FALSE, TRUE], run: [] },
    { say: 'keeps open', when: [TRUE], keepsOpen: 'open', run: [] },
    { say: 'tried', when: [{ kind: 'tried', predicate: { kind: 'apiWritable' } }], run: [] },
    { say: 'tried in vain', when: [{ kind: 'tried', predicate: { kind: 'answers', path: '/' } }], run: [] },
  ];
  expect(await weakFixRemarks({ goals: {}, solutions: [], weak }, situation)).toEqual(['fits', 'tried']);
});

test.each([
  ['a built-in lesson', { hints: [] }, ['ran']],
  ['a pack without `failed`', { isFromPack: true, hints: [hint('a', { when: [TRUE] })] }, ['ran', 'refused']],
  [
    'a pack with `failed`',
    { isFromPack: true, hints: [hint('a'), hint('b', { when: [TRUE, { kind: 'failed', text: '' }] })] },
    ['ran'],
  ],
])('only an old pack counts a refused command as run: %s', (_, lesson, typed) => {
  expect(commandsSeenBy(lesson as unknown as Lesson, { typed: ['ran'], failed: ['refused'] }).typed).toEqual(typed);
});
