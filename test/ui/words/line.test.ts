/** Measures, cuts and wraps lines in terminal cells. */
import { expect, test } from 'vitest';
import {
  beside,
  block,
  cells,
  clip,
  ends,
  firstAround,
  neutralise,
  neutraliseLine,
  splitAt,
  toWidth,
  wrap,
} from '../../../src/ui/words/line.ts';
import { narrowWidth, sgrEnd } from '../../../src/ui/words/narrow.ts';
import { shortened } from '../../../src/ui/words/shortened.ts';

const [red, reset] = ['\x1b[31m', '\x1b[0m'];

test.each([
  [`${red}añ─${reset}`, 3, 3],
  ['漢a', 3, undefined],
  ['a\u200bb', 2, undefined],
  ['漢'.repeat(64), 128, undefined],
  [' ~✓', 3, 3],
])('%j fills %i cells', (line, width, narrow) => {
  expect([cells(line), cells(line), narrowWidth(line)]).toEqual([width, width, narrow]);
});

test.each([
  ['a\x1b[0;9m', 6],
  ['a\x1b[m', 3],
  ['a\x1b[2Jm', -1],
  ['a\x1b[/m', -1],
  ['a\x1b]0m', -1],
  ['a\x1b[31', -1],
])('the colour sequence in %j ends at %i', (line, end) => {
  expect([sgrEnd(line, 1), narrowWidth(line)]).toEqual([end, end < 0 ? undefined : 1]);
});

test.each([
  ['abc', 5, 'abc  ', 'abc'],
  ['abc', 3, 'abc', 'abc'],
  ['abcd', 3, 'ab…', 'ab…'],
  ['abc', 1, '…', '…'],
  ['abc', 0, '', ''],
  ['漢字', 2, '… ', '… '],
  [`${red}abcd`, 3, `${red}ab…${reset}`, `${red}ab…${reset}`],
])('%j in %i cells', (line, width, exact, clipped) => {
  expect([toWidth(line, width), clip(line, width)]).toEqual([exact, clipped]);
});

test('a line is split after whole characters and colours', () => {
  expect(splitAt(`a${red}👍b`, 3)).toEqual([`a${red}👍`, 'b']);
  expect(splitAt('a漢', 2)).toEqual(['a', '漢']);
});

test('lines are put into rows and blocks', () => {
  expect([7, 3, 2].map((width) => ends('left', 'ok', width))).toEqual(['left ok', '…ok', 'l…']);
  expect(beside(['a', 'b'], ['1'])).toEqual(['a1', 'b']);
  expect(beside([], ['1'])).toEqual(['1']);
  expect([block(['abc'], 2, 2), block(['a'], 1, -1)]).toEqual([['a…', '  '], []]);
  expect([0, 10, 19].map((marked) => firstAround(marked, 20, 5))).toEqual([0, 8, 15]);
});

test.each([
  ['', 5, ['']],
  ['ab cd ef', 5, ['ab cd', 'ef']],
  ['a bcdefg h', 3, ['a', 'bcd', 'efg', 'h']],
  ['abcd e', 3, ['abc', 'd e']],
  ['漢字', 1, ['漢字', '']],
  ['ab c', 0, ['ab', 'c']],
])('%j wraps in %i cells', (text, width, lines) => {
  expect(wrap(text, width)).toEqual(lines);
});

test('control characters become visible, and tabs become spaces', () => {
  expect(neutralise(`${red}\0\0\x07\x1f\x7f\x9b`)).toBe('␛[31m␀␀␇␟␡␡');
  expect(neutralise(`${red}\x1b[2J`, true)).toBe(`${red}␛[2J`);
  expect(neutralise('a\tb\tc\nd\te', false, 4)).toBe('a   b       c\nd       e');
  expect(neutraliseLine('a\nb')).toBe('a b');
});

test.each([
  ['web-5df-qs8sz', 13, 'web-5df-qs8sz'],
  ['web-5df-qs8sz', 12, 'web-5d…qs8sz'],
  ['web-5df-qs8sz', 6, 'we…8sz'],
  ['web-5df-qs8sz', 3, 'w…z'],
  ['web-5df-qs8sz', 2, 'web-5df-qs8sz'],
  ['a…long-qs8sz', 11, 'a…qs8sz'],
  ['kube-contr…', 6, 'kube-…'],
])('%s in %i cells is shortened to %s', (name, width, short) => {
  expect(shortened(name, width)).toBe(short);
});
