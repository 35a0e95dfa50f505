import { describe, expect, test } from 'vitest';
import { windowPane } from '../../../../../src/ui/ink/parts/window.ts';
import type { TerminalModel } from '../../../../../src/ui/ink/terminal-model.ts';
import { asciiLine } from '../../../../../src/ui/ink/theme.ts';
import { podSigns } from '../../../../../src/ui/pictures/scene/signs.ts';
import { fullHelp, mainWordsOf } from '../../../../../src/ui/tutor/app/views/help.ts';
import { keymap } from '../../../../../src/ui/tutor/app/views/keymap.ts';
import { POLICIES } from '../../../../../src/ui/tutor/core/policy.ts';
import { OVERLAYS } from '../../../../../src/ui/tutor/core/screens.ts';
import { words } from '../../../../../src/ui/tutor/core/tutor-words.ts';
import { standingSigns } from '../../../../../src/ui/tutor/modes/course/lesson-summary.ts';
import { glyphs } from '../../../../../src/ui/words/health.ts';
import { fakeLesson, fakeLessons, fakeModel } from '../../../ink/fake-cluster.ts';
import { openStep } from '../../../ink/open-fake.ts';

type View = Partial<TerminalModel>;

const later: View = { screen: 'lesson', lesson: { ...fakeLesson, id: 'later' } };
const first: View = { ...later, allLessons: fakeLessons.map((each) => ({ ...each, id: 'later', level: 1 })) };
const screens = ['welcome', 'list', 'skills', 'talk', 'examStart', 'exam', 'examResult'] as const;
const views: readonly View[] = [
  first,
  { screen: 'talk', isImprovising: true },
  ...Object.values(POLICIES).map((policy) => ({ ...later, policy })),
  ...OVERLAYS.map((overlay) => ({ ...later, overlay })),
  ...screens.map((screen) => ({ screen })),
];

describe.each(['en', 'es'] as const)('in %s', (language) => {
  const models = views.map((view) => fakeModel({ language }, { ...view, window: 'help' }));

  test('the short help fits 80×24 everywhere, has only words that work, and offers the full help', () => {
    for (const model of models) {
      const { height, lines } = windowPane(model);
      expect.soft(lines.length, lines.join('\n')).toBeLessThanOrEqual(height - 2);
      expect(lines.length).toBeGreaterThan(4);
      expect(lines.at(-1)).toContain(model.text.help.showAll);
      for (const { command } of mainWordsOf(model)) expect(model.policy.words).toContain(command);
    }
  });

  test('every word is in the full help of some mode', () => {
    const entries = models.flatMap((model) => fullHelp(model, keymap)).flatMap(([, each]) => each);
    const names = entries.map(([name]) => name.replace(/ (N|\[.*\])$/, ''));
    expect(words.filter((word) => !names.includes(word[language]))).toEqual([]);
  });
});

test('a lesson of level 1 leaves the views of the cluster for later', () => {
  const shown = (view: View) => mainWordsOf(fakeModel({}, view)).map(({ en }) => en);
  expect(shown(first)).not.toContain('xray');
  expect(shown(later)).toContain('xray');
});

test('Enter, a click and the filter reach the full help, and the help opens short again', async () => {
  const app = await openStep(fakeLesson);
  const ways = [() => app.press('enter'), () => app.click('full help'), () => app.press('/', ...'trace', 'enter')];
  for (const expand of ways) {
    await app.run('help');
    expect(app.screen()).not.toContain('see the messages');
    expand();
    expect(app.screen()).toContain('see the messages');
    expect(app.screen()).not.toContain('full help');
    app.press('q');
  }
});

test('the legend has each sign of pods, components and lessons exactly once', () => {
  const model = fakeModel();
  const [, entries = []] = fullHelp(model, keymap).find(([title]) => title === model.text.help.legend) ?? [];
  for (const sign of [glyphs, podSigns, standingSigns].flatMap((signs) => Object.values(signs)))
    expect(
      entries.filter(([name]) => name === sign),
      sign,
    ).toHaveLength(1);
  const inAscii = [...new Set(Object.values(podSigns))].map(asciiLine);
  expect(new Set(inAscii).size).toBe(inAscii.length);
});
