import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { footerRow } from '../../../../src/ui/ink/parts/footer.ts';
import type { Text } from '../../../../src/ui/tutor/app/text/text.ts';
import { textFor } from '../../../../src/ui/tutor/app/text/text.ts';
import { type ActionId, type KeyContext, keymap } from '../../../../src/ui/tutor/app/views/keymap.ts';
import { OVERLAYS } from '../../../../src/ui/tutor/core/screens.ts';
import { words } from '../../../../src/ui/tutor/core/tutor-words.ts';
import { decideLanguage } from '../../../../src/ui/words/decide-language.ts';
import { cells, withoutColours } from '../../../../src/ui/words/line.ts';
import { fakeModel } from '../fake-cluster.ts';
import { keysPage } from './keys-page.ts';

const places = [...new Set(keymap.flatMap((binding) => binding.places))];
const atPrompt: readonly KeyContext[] = ['prompt', 'exam', 'improvising', 'anywhere'];

test('each key has only one action per place', () => {
  for (const place of places) {
    const keys = keymap.filter((binding) => binding.places.includes(place)).flatMap((binding) => binding.keys);
    expect([place, keys.filter((key, index) => keys.indexOf(key) !== index)]).toEqual([place, []]);
  }
});

test('a letter has the same action everywhere, except for the keys of less and of remote controls', () => {
  /** Actions that have the same effect in their place. */
  const same: Readonly<Partial<Record<ActionId, string>>> = {
    close: 'leave',
    listBack: 'leave',
    menuBack: 'leave',
    examClose: 'leave',
    skillsBack: 'leave',
    parts: 'leave',
    recommended: 'next',
    examNext: 'next',
    quit: 'leave',
    list: 'move',
    goToPart: 'tab',
    timelineCloser: 'faster',
    examLonger: 'faster',
    timelineWider: 'slower',
    examShorter: 'slower',
    toRoot: 'timeline',
    examOther: 'certificate',
  };
  const meanings = new Map<string, Set<string>>();
  for (const { action, keys } of keymap.filter(
    ({ places }) => !places.includes('presented') && !places.includes('pager'),
  ))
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
    'delete',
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
    .filter((binding) => binding.places.some((place) => atPrompt.includes(place)))
    .flatMap((binding) => binding.keys);
  expect(taken.filter((key) => editing.includes(key) || key.length === 1)).toEqual([]);
  const inXRay = keymap.filter(({ places }) => places.includes('xray')).flatMap(({ keys }) => keys);
  expect(inXRay.filter((key) => /^(.|space|ctrl\+.)$/.test(key))).toEqual([]);
});

test('an action with Alt also has a word, or a plain key that the screen shows', () => {
  const withAlt = keymap.filter(({ keys }) => keys.some((key) => key.startsWith('alt+')));
  const withoutWord = withAlt.filter(({ action }) => !words.some(({ command }) => command === action));
  expect(withoutWord.filter(({ keys, shown }) => !keys.includes(shown))).toEqual([]);
});

test('every name of a key is used', () => {
  const used = new Set<string>(keymap.map(({ label }) => label));
  expect(Object.keys(textFor('en').keys).filter((label) => !used.has(label))).toEqual([]);
});

test('the footer fits the width, and shows the help key wherever nothing is typed', () => {
  const views = [
    ...(['welcome', 'list', 'examStart', 'examResult', 'talk'] as const).map((screen) => ({ screen })),
    ...OVERLAYS.filter((overlay) => overlay !== 'xray' && overlay !== 'editor' && overlay !== 'pager').map(
      (overlay) => ({ overlay }),
    ),
    { window: 'help' as const },
  ];
  for (const language of ['en', 'es'] as const)
    for (const view of views) {
      const footer = (width: number) => withoutColours(footerRow(fakeModel({ language, width }, view)).text);
      for (const width of [40, 60, 80, 120]) {
        expect(cells(footer(width))).toBeLessThanOrEqual(width);
        expect(footer(width)).toMatch(/ \? (help|ayuda) $/);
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

test.each([
  ['KEYS.md', 'en'],
  ['KEYS.es.md', 'es'],
] as const)('docs/%s matches the words and the keymap', (name, language) => {
  const path = join(import.meta.dirname, '../../../../docs', name);
  if (process.env['UPDATE_GOLDEN']) writeFileSync(path, keysPage(language));
  expect(readFileSync(path, 'utf8'), 'run `npm run generate`').toBe(keysPage(language));
});
