/** The pager's keys and view on a small text, 10 columns by 4 rows. */
import { expect, test } from 'vitest';
import { laptopPrompt } from '../../../../../src/shell/laptop/prompt/laptop-prompt.ts';
import type { PagerCall } from '../../../../../src/sim/lib/linux/paged-output.ts';
import { pagerKeyOf } from '../../../../../src/ui/tutor/app/views/keymap.ts';
import { pasteInPager, pressPagerKey } from '../../../../../src/ui/tutor/prompt/pager/keys.ts';
import {
  addText,
  createPagedText,
  endInput,
  finishedLines,
} from '../../../../../src/ui/tutor/prompt/pager/paged-text.ts';
import {
  createPager,
  fitsOnOnePage,
  type Pager,
  searchNewLines,
} from '../../../../../src/ui/tutor/prompt/pager/pager.ts';
import { pagerViewOf } from '../../../../../src/ui/tutor/prompt/pager/pager-view.ts';
import { matchesIn } from '../../../../../src/ui/tutor/prompt/pager/search.ts';
import { createScrollback } from '../../../../../src/ui/tutor/prompt/shell/scrollback.ts';
import { scrollbackText } from '../../../../../src/ui/tutor/prompt/shell/scrollback-text.ts';

const size = { columns: 10, rows: 4 };
const less: PagerCall = { program: 'less', options: '', start: '' };
const numbers = Array.from({ length: 20 }, (_, index) => `${index + 1}`);
const wide = 'abcdefghijklmnopqrstuvwxyz';

function open(lines?: string[], call: Partial<PagerCall> = {}): Pager {
  const pager = createPager(createPagedText({ ...less, ...call }, '', lines), size);
  searchNewLines(pager);
  return pager;
}

/** @returns whether the pager is still open */
function press(pager: Pager, keys: string): boolean {
  const typedBy = (key: string) => (key === 'space' ? ' ' : key.length === 1 ? key : '');
  return (keys.match(/\S+/g) ?? []).every((key) => pressPagerKey(pager, pagerKeyOf(key, typedBy(key))));
}

const viewOf = (pager: Pager) => pagerViewOf(pager, 'en');

/** Matches are in brackets, and a cut row ends with `>`. */
function rowsOf(pager: Pager): string[] {
  return viewOf(pager).rows.map(({ isCut, number, spans }) => {
    const parts = spans.map(({ isMatch, text }) => (isMatch ? `[${text}]` : text));
    return `${number}${parts.join('')}${isCut ? '>' : ''}`;
  });
}

test.each([
  ['space', '5'],
  ['f f b', '5'],
  ['d', '3'],
  ['f u', '3'],
  ['j j k', '2'],
  ['k', '1'],
  ['3 j', '4'],
  ['1 2 g', '12'],
  ['1 2 backspace j', '2'],
  ['3 esc j', '2'],
  ['G', '17'],
  ['7 G', '7'],
  ['G g', '1'],
  ['G j k', '16'],
  ['1 6 g f', '17'],
  ['/ 1 enter', '[1]'],
  ['/ 2 enter n', '1[2]'],
  ['/ 2 enter n N', '[2]'],
  ['/ 2 enter / enter', '1[2]'],
  ['/ 2 enter n ? enter', '[2]'],
  ['/ 2 0 enter', '[20]'],
  ['/ 2 0 enter j', '[20]'],
  ['/ 2 0 enter 1 9 g', '17'],
  ['G ? 9 enter', '1[9]'],
  ['G ? 9 enter n', '[9]'],
  ['G ? 9 enter n N', '1[9]'],
])('after %s, the top row is %s', (keys, top) => {
  const pager = open(numbers);
  expect([press(pager, keys), rowsOf(pager)[0], pager.notice]).toEqual([true, top, undefined]);
});

test.each([
  ['/ a b backspace', '/a', undefined],
  ['/ backspace', '', undefined],
  ['? a b ctrl+u', '?', undefined],
  ['/ a space b c ctrl+w', '/a ', undefined],
  ['/ q', '/q', undefined],
  ['/ a ctrl+c', '', undefined],
  [': backspace', '', undefined],
  ['1 2 3 4 5 6 7 8 9 0', '123456789', undefined],
  ['/ x enter', '', 'notFound'],
  ['/ x enter j', '', undefined],
  ['/ ( enter', '', 'badPattern'],
  ['n', '', 'noPattern'],
  ['/ enter', '', 'noPattern'],
  [': n', '', 'noFile'],
  [': j', '', 'unknownKey'],
  [': S', '', 'unknownKey'],
  ['- q', '', 'unknownKey'],
  ['- n', '', 'unknownKey'],
  ['z', '', 'unknownKey'],
  ['h', '', 'unknownKey'],
  ['backspace', '', 'unknownKey'],
])('after %s, the last row has %j and the notice %s', (keys, typed, notice) => {
  const pager = open(numbers);
  expect([press(pager, keys), pager.typed, pager.notice]).toEqual([true, typed, notice]);
});

test.each([
  ['less', 'q', false],
  ['less', 'esc', false],
  ['less', ': q', false],
  ['less', 'G space', true],
  ['more', 'space', true],
  ['more', 'G k', true],
  ['more', 'G space', false],
] as const)('%s is open after %s: %s', (program, keys, isOpen) => {
  expect(press(open(numbers, { program }), keys)).toBe(isOpen);
});

test.each([
  ['', 'G', '17'],
  ['', 'F', '17'],
  ['', '7', '7'],
  ['', '/5', '[5]'],
  ['', '/(', '1'],
])('less %j +%s begins with %s', (options, start, top) => {
  expect(rowsOf(open(numbers, { options, start }))[0]).toBe(top);
});

test.each([
  ['', '/ a enter', ['A[a]']],
  ['i', '/ a enter', ['[A][a]']],
  ['i', '/ A enter', ['[A]a']],
  ['I', '/ A enter', ['[A][a]']],
  ['', '/ a enter - i', ['[A][a]']],
  ['i', '/ a enter - i', ['A[a]']],
  ['', '/ x * enter', ['Aa']],
])('with the options %j, %s marks %j', (options, keys, rows) => {
  const pager = open(['Aa'], { options });
  press(pager, keys);
  expect(rowsOf(pager)).toEqual(rows);
});

test.each([
  ['', '', ['abcdefghij', 'klmnopqrst', 'uvwxyz', '0123456789']],
  ['', '/ j k enter', ['abcdefghi[j]', '[k]lmnopqrst', 'uvwxyz', '0123456789']],
  ['', '/ k enter', ['abcdefghij', '[k]lmnopqrst', 'uvwxyz', '0123456789']],
  ['', '/ j enter', ['abcdefghi[j]', 'klmnopqrst', 'uvwxyz', '0123456789']],
  ['N', '', ['      1 ab', '        cd', '        ef', '        gh']],
  ['N', 'j j k', ['        cd', '        ef', '        gh', '        ij']],
  ['N', '/ g enter', ['      1 ab', '        cd', '        ef', '        [g]h']],
  ['N', '/ i enter', ['        [i]j', '        kl', '        mn', '        op']],
  ['N', '/ z enter - N', ['uvwxy[z]', '0123456789']],
  ['S', '', ['abcdefghi>', '0123456789']],
  ['', 'right', ['fghijklmn>', '56789']],
  ['', '2 right', ['cdefghijk>', '23456789']],
  ['', '9 9 right', ['qrstuvwxyz', '']],
  ['S', 'right right left', ['fghijklmn>', '56789']],
  ['S', 'left right', ['fghijklmn>', '56789']],
  ['S', '/ i enter', ['abcdefgh[i]>', '0123456789']],
  ['S', '/ j enter', ['efghi[j]klm>', '456789']],
  ['S', '/ 9 enter', ['012345678[9]']],
  ['S', 'right / f enter', ['[f]ghijklmn>', '56789']],
  ['S', 'right / n enter', ['fghijklm[n]>', '56789']],
  ['S', 'right / b enter', ['a[b]cdefghi>', '0123456789']],
  ['S', '9 9 right / z enter', ['qrstuvwxy[z]', '']],
])('long lines with the options %j after %j', (options, keys, rows) => {
  const pager = open([wide, '0123456789'], { options });
  press(pager, keys);
  expect(rowsOf(pager)).toEqual(rows);
});

test('the scrollback breaks between words, cuts tables and marks commands', () => {
  const lines = ['$ one two three', 'a verylongword', 'NAME  READY  AGE', 'sixsix abc'];
  const pager = createPager(createPagedText(undefined, '', lines), { ...size, rows: 9 });
  expect(rowsOf(pager)).toEqual(['$ one two ', 'three', 'a verylong', 'word', 'NAME  REA>', 'sixsix abc']);
  expect(viewOf(pager).rows.map(({ isCommand }) => isCommand)).toEqual([true, true, false, false, false, false]);
  expect([viewOf(pager).title, viewOf(open(lines)).rows[0]?.isCommand]).toEqual(['Output', false]);
});

test('each row begins with the colours that are on there, and ends them', () => {
  const pager = open(['a\x1b[31mbcdefghijkl\x1b[0mmnopqrstuv\x1b[1mw']);
  expect(rowsOf(pager)).toEqual(['a\x1b[31mbcdefghij\x1b[0m', '\x1b[31mkl\x1b[0mmnopqrst\x1b[0m', 'uv\x1b[1mw\x1b[0m']);
});

test.each([
  [numbers, '', 'lines 1–4 of 20', 'q / Space h'],
  [numbers, 'G', 'lines 17–20 of 20 · end', 'q / h'],
  [numbers, '/ 5 enter', 'lines 5–8 of 20', 'q / n N h'],
  [numbers, '/', 'lines 1–4 of 20', 'Enter Esc'],
  [numbers, '-', 'lines 1–4 of 20', 'Esc'],
  [[wide, 'a'], '- S', 'lines 1–2 of 2 · end', 'q / → h'],
  [[], '', 'empty', 'q / h'],
  [undefined, '', 'still running', 'q / h'],
])('the last row says the position and the keys that help (%#)', (lines, keys, position, offers) => {
  const pager = open(lines);
  press(pager, keys);
  const view = viewOf(pager);
  expect([view.title, view.position, view.offers.map(({ shown }) => shown).join(' ')]).toEqual([
    'less',
    position,
    offers,
  ]);
});

test('several files are shown one at a time', () => {
  const pager = open(['one']);
  pager.texts.push(createPagedText(less, 'b', ['two']));
  expect(viewOf(pager).offers.map(({ shown }) => shown)).toContain(':n');
  press(pager, ': n : n');
  expect(viewOf(pager)).toMatchObject({
    title: 'b',
    position: 'file 2 of 2 · lines 1–1 of 1 · end',
    notice: 'There is no other file that way',
  });
  press(pager, ': p');
  expect(rowsOf(pager)).toEqual(['one']);
});

test('a text fits on one page up to its last row', () => {
  expect([4, 5].map((count) => fitsOnOnePage(open(numbers.slice(0, count))))).toEqual([true, false]);
  expect(fitsOnOnePage(open([wide + wide]))).toBe(false);
});

test('a paste goes only into a pattern, up to its first line', () => {
  const pager = open(numbers);
  pasteInPager(pager, 'a');
  press(pager, '/');
  pasteInPager(pager, 'b\nc');
  expect(pager.typed).toBe('/b');
});

test('+/pattern waits for its match in a growing text, and more waits at its end', () => {
  const pager = open(undefined, { program: 'more', start: '/needle' });
  const after = (added: string) => {
    addText(pager.text, added);
    searchNewLines(pager);
    return [rowsOf(pager)[0], pager.notice];
  };
  expect(after('a\nnee')).toEqual(['a', undefined]);
  expect(after('dle\n')).toEqual(['[needle]', undefined]);
  expect([pager.searchesFrom, press(pager, 'space')]).toEqual([undefined, true]);
  expect(open(numbers, { start: '/needle' }).notice).toBe('notFound');
});

test('the matches of a line are counted up to a limit, and an empty match moves on', () => {
  expect(matchesIn('aaa', /a/g, 2)?.map(({ from }) => from)).toEqual([0, 1]);
  expect(matchesIn('ab', /b*/g)?.map(({ from, to }) => `${from}-${to}`)).toEqual(['0-0', '1-2', '2-2']);
});

test.each([
  [{}, ['a', '', 'b\r\nc'], ['ab', 'c'], 1],
  [{}, ['a\n', '\n'], ['a', ''], 2],
  [{}, ['\x1b[1m\n'], ['␛[1m'], 1],
  [{ options: 'R' }, ['\x1b[1m\n'], ['\x1b[1m'], 1],
  [{ program: 'more' as const }, ['\x1b[1m\n'], ['\x1b[1m'], 1],
  [{}, [`${'a'.repeat(10_000)}bc\n`], ['a'.repeat(10_000), 'bc'], 2],
])('pieces of input become lines (%#)', (call, pieces, lines, finished) => {
  const text = createPagedText({ ...less, ...call }, '');
  for (const piece of pieces) addText(text, piece);
  expect([text.lines, finishedLines(text)]).toEqual([lines, finished]);
  endInput(text);
  addText(text, 'late');
  expect([text.lines, finishedLines(text), text.input]).toEqual([lines, lines.length, 'complete']);
});

test.each([
  [49_998, 0, 'complete', 'de'],
  [49_999, 0, 'cut', 'abc'],
  [0, 7_999_994, 'complete', 'de'],
  [0, 7_999_995, 'cut', 'd'],
])('after %i lines and %i characters, two more lines leave the input %s', (count, characters, input, last) => {
  const text = { ...createPagedText(less, ''), lines: Array<string>(count).fill(''), characters };
  addText(text, 'abc\n');
  addText(text, 'de');
  endInput(text);
  expect([text.input, text.lines.at(-1)]).toEqual([input, last]);
});

test.each([
  ['', '', ['▌ Look here', '▌ now.', '▌ out', '$ ls', 'file'], 3],
  ['', 'half', ['▌ Look here', '▌ now.', '▌ out', '$ ls', 'file', 'half'], 3],
  ['file', '', ['file'], 0],
])('the scrollback with the filter %j and the unfinished line %j becomes a text', (filter, last, lines, commandAt) => {
  const note = { tone: 'info', markdown: 'Look here now.', output: ['out'] } as const;
  const scrollback = { ...createScrollback(), lines: [note, `${laptopPrompt}ls`, 'file', last], commandAt: 1 };
  expect(scrollbackText(scrollback, 14, filter)).toMatchObject({ text: { lines }, commandAt });
});
