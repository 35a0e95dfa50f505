import { expect, test } from 'vitest';
import { POLICIES, type Policy, policyOf } from '../../../../src/ui/tutor/core/policy.ts';

type Mode = keyof typeof POLICIES;
type Flag = { [Key in keyof Policy]-?: Policy[Key] extends boolean ? Key : never }[keyof Policy];

const modes = Object.keys(POLICIES) as Mode[];
const allBut = (...others: Mode[]) => modes.filter((mode) => !others.includes(mode));

test.each<[Parameters<typeof policyOf>[0], Mode | undefined, Mode]>([
  ['lesson', undefined, 'lesson'],
  ['lesson', 'opener', 'opener'],
  ['textPage', undefined, 'textPage'],
  ['sandbox', 'project', 'sandbox'],
  ['talk', 'opener', 'talk'],
  ['exam', undefined, 'exam'],
  ['welcome', undefined, 'browsing'],
  ['list', 'lesson', 'browsing'],
])('the screen %s with a lesson under the policy %s has the policy %s', (screen, open, mode) => {
  expect(policyOf(screen, open && { mode: { policy: POLICIES[open] } })).toBe(POLICIES[mode]);
});

test.each<[Flag, Mode[]]>([
  ['hasCoach', allBut('talk', 'exam', 'browsing')],
  ['hasNotes', allBut('talk')],
  ['canNavigate', allBut('exam')],
  ['hasScene', allBut('textPage', 'exam', 'review')],
  ['hasControls', ['opener', 'sandbox', 'talk']],
  ['withholdsScene', ['exercise', 'placement']],
  ['hasHelpInHeader', allBut('exam')],
  ['isSaved', ['lesson', 'opener', 'demo', 'incident', 'sandbox']],
  ['explainsTerms', allBut('exercise', 'textPage', 'placement', 'talk', 'review')],
  ['canSkip', ['exercise', 'placement']],
  ['offersHelp', allBut('placement')],
  ['isAfterExam', ['review']],
  ['suggestsUndo', allBut('incident', 'exercise', 'placement', 'project', 'projectOfManifests')],
  ['isPictureFirst', ['opener']],
  ['chainsCommands', ['demo']],
  ['findsSetbacks', allBut('talk')],
  ['hasTimeline', ['lesson', 'opener', 'sandbox', 'textPage', 'exam', 'browsing']],
  ['ratesSkills', allBut('project', 'projectOfManifests', 'talk', 'review')],
  ['guardsWhy', allBut('project', 'projectOfManifests', 'review')],
  ['guessesPicture', allBut('project', 'projectOfManifests')],
  ['succeedsOnce', ['project', 'projectOfManifests']],
  ['startsPaused', ['talk']],
  ['isScripted', ['talk']],
])('%s holds only in its modes', (flag, expected) => {
  expect(modes.filter((mode) => POLICIES[mode][flag])).toEqual(expected);
});

test.each(modes)('the short help of %s names only words that work there', (mode) => {
  expect(POLICIES[mode].words).toEqual(expect.arrayContaining([...POLICIES[mode].mainWords]));
});
