import { expect, test } from 'vitest';
import { POLICIES, type Policy, policyOf } from '../../../../src/ui/tutor/core/policy.ts';
import type { LessonView } from '../../../../src/ui/tutor/modes/lesson/step-view.ts';

type Mode = keyof typeof POLICIES;
type Flag = { [Key in keyof Policy]: Policy[Key] extends boolean ? Key : never }[keyof Policy];

const modes = Object.keys(POLICIES) as Mode[];
const allBut = (...others: Mode[]) => modes.filter((mode) => !others.includes(mode));

test.each<[Parameters<typeof policyOf>[0], object | undefined, Mode]>([
  ['lesson', undefined, 'lesson'],
  ['lesson', {}, 'lesson'],
  ['lesson', { isOpener: true }, 'opener'],
  ['lesson', { isOpener: true, isLinked: true }, 'linked'],
  ['lesson', { isReview: true }, 'review'],
  ['lesson', { place: { mode: 'exercise' } }, 'exercise'],
  ['lesson', { place: { mode: 'placement' } }, 'placement'],
  ['lesson', { project: { hasPrograms: true } }, 'project'],
  ['lesson', { project: { hasPrograms: false } }, 'projectOfManifests'],
  ['textPage', undefined, 'textPage'],
  ['sandbox', { project: {}, isReview: true, isLinked: true }, 'sandbox'],
  ['talk', { isOpener: true }, 'talk'],
  ['exam', undefined, 'exam'],
  ['welcome', undefined, 'browsing'],
  ['list', {}, 'browsing'],
])('the screen %s with the lesson %j has the policy %s', (screen, lesson, mode) => {
  expect(policyOf(screen, lesson as LessonView | undefined)).toBe(POLICIES[mode]);
});

test.each<[Flag, Mode[]]>([
  ['hasCoach', allBut('talk', 'exam', 'browsing')],
  ['hasNotes', allBut('talk')],
  ['canNavigate', allBut('exam')],
  ['hasScene', allBut('textPage', 'exam', 'review')],
  ['hasControls', ['opener', 'linked', 'sandbox', 'talk']],
  ['withholdsScene', ['exercise', 'placement']],
  ['hasHelpInHeader', allBut('exam')],
  ['isSaved', ['lesson', 'opener', 'sandbox']],
  ['explainsTerms', allBut('exercise', 'textPage', 'placement', 'talk', 'review')],
  ['canSkip', ['exercise', 'placement']],
  ['offersHelp', allBut('placement')],
  ['isAfterExam', ['review']],
  ['suggestsUndo', allBut('exercise', 'placement', 'project', 'projectOfManifests')],
  ['isScripted', ['talk']],
])('%s holds only in its modes', (flag, expected) => {
  expect(modes.filter((mode) => POLICIES[mode][flag])).toEqual(expected);
});

test.each(modes)('the short help of %s names only words that work there', (mode) => {
  expect(POLICIES[mode].words).toEqual(expect.arrayContaining([...POLICIES[mode].mainWords]));
});
