import { expect, test } from 'vitest';
import { OPENERS } from '../../../../../src/lessons/format/lesson/course.ts';
import { POLICIES, policyOf } from '../../../../../src/ui/tutor/core/policy.ts';
import { chooseMode } from '../../../../../src/ui/tutor/modes/lesson/mode.ts';

const opener = { id: OPENERS[0] };
const demo = { demo: {} };
const incident = { texts: { en: { ticket: {} } } };
const given = { kind: 'exercise', policy: POLICIES.placement } as const;

const modeOf = (lesson: object, opening: object = {}) =>
  chooseMode({ id: 'a', steps: [], texts: { en: {} }, ...lesson } as never, {
    ...{ given: undefined, isAtLinkedStep: false, isTalk: false },
    ...opening,
  });

test.each([
  [{}, 'lesson'],
  [opener, 'opener'],
  [demo, 'demo'],
  [incident, 'incident'],
  [{ review: {} }, 'review'],
] as const)('the lesson %j opens as %s', (lesson, kind) => {
  expect(modeOf(lesson)).toEqual({ kind, policy: POLICIES[kind] });
});

test('an exercise that is an incident has the policy of its series', () => {
  expect(modeOf(incident, { given })).toEqual(given);
});

test.each([
  [opener, { isAtLinkedStep: true }, { isVisit: true, isSaved: false, isPictureFirst: true }],
  [demo, { isAtLinkedStep: true }, { isVisit: true, hasControls: true, chainsCommands: true }],
  [{ controls: [] }, {}, { hasControls: true, composes: 'never', isSaved: true }],
  [{ steps: [{ controls: [] }] }, {}, { hasControls: true }],
  [{ id: 'first-pod' }, {}, { hasControls: false, composes: 'everyTask' }],
  [{ id: 'first-pod' }, { isAtLinkedStep: true }, { composes: 'everyTask', isVisit: true }],
  [{ id: 'first-pod', isFromPack: true }, {}, { composes: 'never' }],
  [{ controls: [] }, { given }, { hasControls: false }],
  [opener, { isTalk: true }, { isScripted: true, isPictureFirst: true, titlesSlides: false }],
  [demo, { isTalk: true }, { isScripted: true, chainsCommands: true, titlesSlides: true }],
  [{}, { isTalk: true, given }, { isScripted: false, canSkip: true, findsSetbacks: false }],
  [incident, { isTalk: true }, { isScripted: false, hasNotes: true, words: POLICIES.lesson.words, startsPaused: true }],
])('the lesson %j, opened with %j, has the policy %j', (lesson, opening, policy) => {
  expect(modeOf(lesson, opening).policy).toMatchObject(policy);
});

test('the stage has the policy of the lesson that is presented', () => {
  const mode = modeOf(demo, { isTalk: true });
  expect(policyOf('talk', { mode })).toBe(mode.policy);
});
