import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { cells } from '../../src/tutor/line.ts';
import type { Text } from '../../src/tutor/text/en.ts';
import { decideLanguage, textFor } from '../../src/tutor/text/language.ts';
import { type ActionId, footerBindings, keymap, type Place } from '../../src/ui/input/keymap.ts';
import { keysLine } from '../../src/ui/parts/header.ts';
import { createTheme } from '../../src/ui/theme.ts';

const places = [...new Set(keymap.flatMap((binding) => binding.places))];
const theme = createTheme({ hasColour: false, isAscii: false });

test('each key has only one action per place', () => {
  for (const place of places) {
    const keys = keymap.filter((binding) => binding.places.includes(place)).flatMap((binding) => binding.keys);
    expect([place, keys.filter((key, index) => keys.indexOf(key) !== index)]).toEqual([place, []]);
  }
});

test('a letter has the same action everywhere, except while presenting, where remote controls need other keys', () => {
  /** Actions that have the same effect in their place. */
  const same: Readonly<Partial<Record<ActionId, string>>> = {
    back: 'leave',
    leaveTimeline: 'leave',
    menuBack: 'leave',
    quit: 'leave',
    menuMove: 'move',
    whyMove: 'move',
    down: 'move',
    up: 'move',
    timelineCloser: 'more',
    clockFaster: 'more',
    timelineWider: 'less',
    clockSlower: 'less',
    toRoot: 'timeline',
    tab: 'number',
    answer: 'number',
    examClose: 'leave',
    examEnd: 'leave',
    examLonger: 'more',
    examShorter: 'less',
    examNext: 'nextStep',
    examPrevious: 'previousStep',
    examOther: 'certificate',
  };
  const meanings = new Map<string, Set<string>>();
  for (const { action, keys } of keymap.filter(({ places }) => !places.includes('presented')))
    for (const key of keys.filter((name) => name.length === 1))
      meanings.set(key, (meanings.get(key) ?? new Set()).add(same[action] ?? action));
  // `t` opens and closes the timeline.
  meanings.get('t')?.delete('leave');
  expect([...meanings].filter(([, actions]) => actions.size > 1)).toEqual([]);
});

test('the shell receives every key that types or edits', () => {
  const editing = [
    'enter',
    'tab',
    'up',
    'down',
    'left',
    'right',
    'home',
    'end',
    'backspace',
    'space',
    'ctrl+c',
    'ctrl+r',
    'ctrl+w',
    'ctrl+a',
    'ctrl+e',
    'ctrl+k',
    'ctrl+u',
    'ctrl+y',
    'ctrl+l',
    'ctrl+d',
    'alt+b',
    'alt+f',
  ];
  const taken = keymap
    .filter((binding) => binding.places.some((place) => place === 'shell' || place === 'anywhere'))
    .flatMap((binding) => binding.keys);
  expect(taken.filter((key) => editing.includes(key) || key.length === 1)).toEqual([]);
});

test('letters at a prompt are never shortcuts; digits answer an open question', () => {
  const typedIn = (place: Place) =>
    keymap
      .filter((binding) => binding.places.includes(place) || binding.places.includes('anywhere'))
      .flatMap((binding) => binding.keys)
      .filter((key) => key.length === 1 || ['space', 'backspace', 'delete'].includes(key));
  expect(typedIn('shell')).toEqual([]);
  expect(typedIn('examShell')).toEqual([]);
  expect(typedIn('reading')).toEqual([]);
  expect(typedIn('question').join('')).toBe('123456789');
});

test('function keys do the same inside and outside the shell', () => {
  const meaning = (key: string, among: readonly Place[]) =>
    keymap.find((binding) => binding.keys.includes(key) && binding.places.some((place) => among.includes(place)))
      ?.action;
  for (let number = 1; number <= 12; number++) {
    const key = `f${number}`;
    expect([key, meaning(key, ['lesson', 'presented', 'anywhere'])]).toEqual([
      key,
      meaning(key, ['shell', 'anywhere']),
    ]);
  }
});

test('the footer shows the help key wherever nothing is typed', () => {
  const typing: readonly Place[] = ['anywhere', 'examShell', 'filter', 'palette', 'question', 'reading', 'shell'];
  for (const place of places.filter((place) => !typing.includes(place))) {
    expect([place, footerBindings(place)[0]?.action]).toEqual([place, 'help']);
  }
});

test('the footer fits the width in both languages', () => {
  for (const language of ['en', 'es'] as const) {
    for (const place of places) {
      for (const width of [40, 60, 80, 120])
        expect(cells(keysLine(place, width, theme, textFor(language)))).toBe(width);
    }
  }
});

test('both dictionaries are complete and translated', () => {
  const leaves = (value: unknown, path: string): string[] => {
    if (typeof value === 'string') return [path];
    if (typeof value === 'function') return [path];
    return typeof value === 'object' && value !== null
      ? Object.entries(value).flatMap(([key, part]) => leaves(part, `${path}.${key}`))
      : [];
  };
  const en: Text = textFor('en');
  const es: Text = textFor('es');
  expect(leaves(es, '')).toEqual(leaves(en, ''));
  expect(leaves(en, '').length).toBeGreaterThan(120);
});

test('the language comes from the flag, K8SD_LANG, the locale, or defaults to English', () => {
  expect(decideLanguage('es', { K8SD_LANG: 'en' })).toBe('es');
  expect(decideLanguage(undefined, { K8SD_LANG: 'es', LANG: 'en_US.UTF-8' })).toBe('es');
  expect(decideLanguage(undefined, { LANG: 'es_AR.UTF-8' })).toBe('es');
  expect(decideLanguage(undefined, { LANG: 'C', LC_ALL: 'es_ES' })).toBe('es');
  expect(decideLanguage(undefined, { LANGUAGE: 'es', LANG: 'en_US.UTF-8' })).toBe('es');
  expect(decideLanguage(undefined, { LANGUAGE: 'ca:en:es', LANG: 'es_ES.UTF-8' })).toBe('en');
  expect(decideLanguage(undefined, { LANGUAGE: 'fr', LANG: 'es_ES.UTF-8' })).toBe('es');
  expect(decideLanguage(undefined, { LANGUAGE: 'es', LANG: 'C.UTF-8' })).toBe('en');
  expect(decideLanguage(undefined, {})).toBe('en');
  expect(decideLanguage('fr', {})).toBeUndefined();
});

test('docs/KEYS.md matches the keymap', () => {
  const text = textFor('en');
  const order: readonly Place[] = [
    'home',
    'reading',
    'question',
    'shell',
    'lesson',
    'map',
    'xray',
    'timeline',
    'presented',
    'why',
    'menu',
    'examStart',
    'examShell',
    'exam',
    'examResult',
    'overlay',
    'filter',
    'palette',
    'anywhere',
  ];
  const sections = order.map((place) => {
    const rows = keymap
      .filter((binding) => binding.places.includes(place))
      .map(({ keys, label }) => `| ${keys.map((key) => `\`${key}\``).join(' ')} | ${text.keys[label]} |`);
    return `## ${text.places[place]}\n\n| Key | What it does |\n|---|---|\n${rows.join('\n')}\n`;
  });
  const editing = text.editorKeys.map(([keys, what]) => `| ${keys} | ${what} |`).join('\n');
  const page = `# Keys\n\nGenerated from \`src/ui/input/keymap.ts\`. To update it: \`UPDATE_GOLDEN=1 npx vitest run test/ui/keymap.test.ts\`.\n\n${sections.join('\n')}\n## ${text.help.editor}\n\n| Key | What it does |\n|---|---|\n${editing}\n`;
  const path = join(import.meta.dirname, '../../docs/KEYS.md');
  if (process.env['UPDATE_GOLDEN'] || !existsSync(path)) writeFileSync(path, page);
  expect(readFileSync(path, 'utf8')).toBe(page);
});
