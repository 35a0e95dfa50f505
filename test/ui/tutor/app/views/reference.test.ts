/** The sections of the help and the glossary. */
import { expect, test } from 'vitest';
import { createState } from '../../../../../src/ui/tutor/app/statechart/state.ts';
import { textFor } from '../../../../../src/ui/tutor/app/text/text.ts';
import { mainWordsOf, promptEntries, type Section } from '../../../../../src/ui/tutor/app/views/help.ts';
import type { Binding } from '../../../../../src/ui/tutor/app/views/keymap.ts';
import { referenceOf } from '../../../../../src/ui/tutor/app/views/reference.ts';
import { POLICIES } from '../../../../../src/ui/tutor/core/policy.ts';
import { words } from '../../../../../src/ui/tutor/core/tutor-words.ts';
import { fakeLesson, fakeModel } from '../../../ink/fake-cluster.ts';

const { glossary, help, places } = textFor('en');
const everywhere = ['anywhere', 'pager', 'welcome', 'presented', 'improvising', 'prompt', 'xray'];
const key = (shown: string, more: object = {}) =>
  ({ shown, keys: ['f1', shown], places: everywhere, ...more }) as unknown as Binding;
const bindings = [
  key('up'),
  key('footer', { footer: 1 }),
  key('help', { action: 'help', footer: 1 }),
  key('language', { action: 'language' }),
  key('quit', { action: 'quit' }),
  key('enter', { places: [] }),
];
const inLesson = { screen: 'lesson', lesson: fakeLesson };
const sectionsOf = (state: object, model: object, own: Section[] = []) =>
  referenceOf(fakeModel(state, { window: 'help', ...model }), bindings, own).sections;
const namesIn = ([title, entries]: Section) =>
  title === help.atPrompt ? 'words' : entries.map(([name]) => name).join(' ');
const filtering = (filters: object) => ({ find: { ...createState('en').find, filters } });
const SIGNS = expect.stringMatching(/^\S \S \S$/);

test.each<[object, unknown[]]>([
  [{}, ['up footer']],
  [{ ...inLesson, overlay: 'editor' }, ['language quit']],
  [{ ...inLesson, overlay: 'pager' }, ['up footer help language quit']],
  [inLesson, ['words', SIGNS]],
  [{ ...inLesson, policy: POLICIES.exercise }, ['words']],
  [{ screen: 'exam' }, ['words']],
  [{ screen: 'talk', isImprovising: true }, ['words', 'up footer', SIGNS]],
])('the short help (%#) has only what matters on its screen', (model, names) => {
  expect(sectionsOf({}, model).map(namesIn)).toEqual(names);
});

test.each([
  [{}, [places.welcome, places.anywhere]],
  [inLesson, [help.atPrompt, places.prompt, places.anywhere, help.editor]],
  [{ ...inLesson, overlay: 'xray' }, [places.xray, help.atPrompt, places.prompt, places.anywhere, help.editor]],
  [{ ...inLesson, overlay: 'pager' }, [places.pager, places.anywhere]],
])('the full help (%#) begins with the medium and the open view', (model, titles) => {
  const sections = sectionsOf({ isHelpFull: true }, model, [['Medium', [['a', 'b']]]]);
  expect(sections.map(([title]) => title)).toEqual(['Medium', ...titles, help.legend, help.files]);
});

test('a filter keeps only the entries that match, and their sections', () => {
  const own: Section[] = [
    [
      'Medium',
      [
        ['a', 'b', { keywords: 'zebra' }],
        ['c', 'd'],
      ],
    ],
  ];
  expect(sectionsOf(filtering({ help: 'zebra' }), {}, own).map(namesIn)).toEqual(['a']);
});

test("the glossary has the page's terms first, and the others once, by the alphabet", () => {
  const [first, second] = sectionsOf({}, { window: 'glossary', textPage: { text: 'A pod on a node.' } });
  const others = second?.[1].map(([name]) => name) ?? [];
  expect([first?.[0], first && namesIn(first), others.includes('pod')]).toEqual([
    glossary.onThisPage,
    'node pod',
    false,
  ]);
  expect(others).toEqual(others.toSorted((a, b) => a.localeCompare(b, 'en')));
});

test.each([
  [{ id: 'incident-1-1' }, POLICIES.incident, 'goal hint solution map xray timeline lessons quit'],
  [{ ticket: {} }, POLICIES.exercise, POLICIES.exercise.mainWords.join(' ')],
  [{}, POLICIES.project, POLICIES.project.mainWords.join(' ')],
  [{}, POLICIES.lesson, 'hint back undo word lessons quit'],
])("an incident and a beginner's lesson have their own main words (%#)", (lesson, policy, commands) => {
  const model = fakeModel({}, { lesson: { ...fakeLesson, ...lesson } as never, policy });
  expect(
    mainWordsOf(model)
      .map(({ command }) => command)
      .join(' '),
  ).toBe(commands);
});

test('a word that takes an argument shows it', () => {
  const listed = words.filter(({ command }) => command === 'speed' || command === 'quit');
  const names = promptEntries(listed, fakeModel({}, { screen: 'sandbox' })).map(([name]) => name);
  expect(names.toSorted()).toEqual(['quit', 'speed N', help.shell[0]].toSorted());
});
