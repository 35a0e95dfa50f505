/** The outcome of a play, and the help that counts in it. */
import { expect, test } from 'vitest';
import {
  attemptOf,
  type Help,
  helpUntilNow,
  isAided,
  NO_HELP,
  type Played,
} from '../../../src/lessons/skills/attempt-of.ts';

type Kind = Played['kind'];
type Play = Parameters<typeof attemptOf>[1];

const played = (kind: Kind): Played => ({ id: 'a1', kind, skills: ['a'] });

/** Its only step asks a question whose answer is `yes`. */
function play({
  isSolved = false,
  isTyped = false,
  hasChanged = false,
  mode,
  ...state
}: Record<string, unknown> = {}): Play {
  return {
    lesson: { mode, steps: [{ id: 'task', goals: [], ask: { answer: 'yes', also: [], evidence: [], shownBy: [] } }] },
    state: { hints: [], isSolutionShown: false, farthest: 0, answers: {}, ...state },
    isSolved: () => isSolved,
    isFixTyped: () => isTyped,
    hasOwnChange: () => hasChanged,
    seen: () => '',
    shown: () => '',
  } as unknown as Play;
}

test.each<[Partial<Help>, boolean]>([
  [{}, false],
  [{ hints: ['0'] }, true],
  [{ isSolutionShown: true }, true],
  [{ isCauseNamed: true }, true],
  [{ hasLookedAhead: true }, true],
  [{ hasUsedView: true }, true],
  [{ isFromEarlier: true }, true],
])('%j counts as help: %s', (help, expected) => {
  expect(isAided({ ...NO_HELP, ...help })).toBe(expected);
});

test.each<[Kind, Record<string, unknown>, Partial<Help>]>([
  ['drill', {}, {}],
  ['drill', { isSolutionShown: true }, { isSolutionShown: true }],
  ['drill', { cause: 'x' }, { isCauseNamed: true }],
  ['repair', {}, {}],
  ['repair', { cause: 'x' }, { isCauseNamed: true, isSolutionShown: true }],
  ['incident', { cause: 'x' }, { isCauseNamed: true, isSolutionShown: true }],
  ['incident', { hints: ['x object'] }, { hints: ['x object'] }],
  ['incident', { hints: ['x object', 'x cure'] }, { hints: ['x object', 'x cure'], isSolutionShown: true }],
  ['repair', { hints: ['x cure'] }, { hints: ['x cure'] }],
  ['prediction', {}, {}],
  ['prediction', { farthest: 1 }, { isSolutionShown: true }],
  ['prediction', { hasChanged: true }, { hasLookedAhead: true }],
  ['prediction', { farthest: 1, hasChanged: true, answers: { task: 'yes' } }, {}],
  ['drill', { farthest: 1 }, { hasLookedAhead: true }],
  ['repair', { farthest: 1 }, { hasLookedAhead: true }],
  ['drill', { farthest: 1, isSolved: true, hasChanged: true }, {}],
  ['lesson', { farthest: 1 }, {}],
])('a %s with %j has used the help %j', (kind, state, help) => {
  expect(helpUntilNow(NO_HELP, play(state), played(kind))).toEqual({ ...NO_HELP, ...help });
});

test('a restart takes no help back', () => {
  const before = { hints: ['0'], isSolutionShown: true, isCauseNamed: true, hasLookedAhead: true, hasUsedView: true };
  expect(helpUntilNow(before, play({ hints: ['0', '1'] }), played('drill'))).toEqual({ ...before, hints: ['0', '1'] });
});

const answered = (option: string, isRight: boolean) => ({ answers: { task: { option, isRight } } });

test.each<[Kind, Record<string, unknown>, Partial<Help>, object]>([
  ['drill', {}, {}, { outcome: 'skipped' }],
  ['drill', { isSolved: true }, {}, { outcome: 'unaided', fix: 'typed' }],
  ['drill', { isSolved: true }, { hints: ['0'] }, { outcome: 'hint', fix: 'typed', hints: ['0'] }],
  ['drill', { isSolved: true }, { isCauseNamed: true }, { outcome: 'hint', fix: 'typed', isCauseNamed: true }],
  ['drill', { isSolved: true }, { isSolutionShown: true }, { outcome: 'solution', fix: 'solution' }],
  ['lesson', { isSolved: true }, {}, { outcome: 'offered', fix: 'offered' }],
  ['lesson', { isSolved: true, isTyped: true }, {}, { outcome: 'unaided', fix: 'typed' }],
  [
    'lesson',
    { mode: 'learn', isSolved: true, isTyped: true, answers: { task: 'no' } },
    {},
    { outcome: 'unaided', fix: 'typed', ...answered('no', false) },
  ],
  ['prediction', {}, {}, { outcome: 'skipped' }],
  ['prediction', { answers: { task: 'yes' } }, {}, { outcome: 'unaided', ...answered('yes', true) }],
  ['prediction', { answers: { task: 'no' } }, {}, { outcome: 'wrong', ...answered('no', false) }],
  [
    'lesson',
    { answers: { task: 'no', gone: 'x' } },
    {},
    { outcome: 'wrong', answers: { task: { option: 'no', isRight: false }, gone: { option: 'x' } } },
  ],
])('a %s with %j and the help %j is recorded as %j', (kind, state, help, expected) => {
  expect(attemptOf(played(kind), play(state), { ...NO_HELP, ...help }, 'now')).toEqual({
    ...played(kind),
    at: 'now',
    ...expected,
  });
});
