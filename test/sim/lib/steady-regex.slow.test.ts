import fc from 'fast-check';
import { expect, test } from 'vitest';
import { steadyRegex } from '../../../src/sim/lib/regex/steady-regex.ts';

/** The last group has so many ways to match that JavaScript's own engine gets no text. */
const neverNative = (source: string, flags: string) => steadyRegex(`(?:${source})(?:|){30}`, flags);

function results(regex: RegExp, text: string): unknown {
  const all = [...text.matchAll(regex)].map((found) => [[...found], [...found.indices!], { ...found.groups }]);
  return [all, text.replace(regex, '<$&>'), text.split(regex)];
}

const { pattern } = fc.letrec<{ pattern: string; piece: string }>((tie) => ({
  pattern: fc
    .array(fc.array(tie('piece'), { maxLength: 3 }), { minLength: 1, maxLength: 2 })
    .map((choices) => choices.map((pieces) => pieces.join('')).join('|')),
  piece: fc
    .tuple(
      fc.oneof(
        { maxDepth: 3 },
        fc.constantFrom('a', 'a', 'b', 'A', '.', '[ab]', '[^a]', '\\w', '\\s', 'é', '^', '$', '\\b', '\\1', '\\2'),
        fc
          .tuple(fc.constantFrom('(', '(', '(?:', '(?=', '(?!', '(?<=', '(?<!'), tie('pattern'))
          .map(([opening, inner]) => `${opening}${inner})`),
      ),
      fc.constantFrom('', '', '', '', '*', '+', '?', '*?', '+?', '??', '{2}', '{0,2}', '{1,}?'),
    )
    .map(([atom, times]) => (/^([$^]|\\b|\(\?<?[=!])/.test(atom) ? atom : atom + times)),
}));

test('finds the same matches and groups as JavaScript for random patterns', () => {
  const texts = fc.string({ unit: fc.constantFrom('a', 'a', 'b', 'A', ' ', '\n', 'é'), maxLength: 6 });
  fc.assert(
    fc.property(pattern, fc.constantFrom('dg', 'dgi', 'dgm', 'dgs'), texts, (source, flags, text) => {
      expect(results(neverNative(source, flags), text)).toEqual(results(new RegExp(source, flags), text));
    }),
    { seed: 1, numRuns: 500 },
  );
});

test.each([
  ['(?<word>\\p{L}+) \\k<word>', 'u', 'el niño niño'],
  ['(?<=😀+)[^a]\\u{1F600}\\uD83D\\uDE00.', 'u', 'a😀😀😀😀😀😀😀'],
  ['😀+|', '', '😀\ude00😀'],
  ['\\101\\8\\k\\cJ\\c\\x4\\u12a{,2}]', '', 'A8k\n\\cx4u12a{,2}]'],
  ['[]a|[^]b|[\\]]+', '', 'a\nb]]'],
  ['(?:a?b??)*', '', 'abab'],
  ['(?:(a)|b)+', '', 'ab'],
])('finds the same as JavaScript for /%s/%s', (source, flags, text) => {
  expect(results(neverNative(source, `dg${flags}`), text)).toEqual(results(new RegExp(source, `dg${flags}`), text));
});

test.each([
  ['^(a+)+$', `${'a'.repeat(5_000)}b`],
  ['^(a|a)*$', `${'a'.repeat(5_000)}b`],
  ['^(?<name>a{1,9}){1,99}$', `${'a'.repeat(200)}b`],
  [`^${'a?'.repeat(60)}${'a'.repeat(60)}b`, 'a'.repeat(60)],
  ['^(?=(a+)+$)', `${'a'.repeat(5_000)}b`],
  ['(?<=b(a+)+)$', 'a'.repeat(5_000)],
  [' +$', `${' '.repeat(500_000)}x`],
])('answers that %s does not match, where backtracking would not end', (source, text) => {
  expect(steadyRegex(source).test(text)).toBe(false);
});

test('all matches in a long text share one search', () => {
  expect('a'.repeat(200_000).replace(steadyRegex('a.*z|a', 'g'), '')).toBe('');
});

test('a back-reference works in a long text', () => {
  expect(steadyRegex('\\b(\\w+) \\1\\b').exec(`${'one two '.repeat(10_000)}two`)?.[0]).toBe('two two');
});

test.each([
  ['^(a+)+\\1$', 'needs so many steps for one text; simplify ^(a+)+\\1$'],
  ['((a{1000}){1000}){1000}', 'needs so many steps'],
  [`${'('.repeat(201)}${')'.repeat(201)}`, 'more than 200 nested groups'],
])('refuses what exceeds a limit: %#', (source, message) => {
  expect(() => steadyRegex(source).test(`${'a'.repeat(60)}b`)).toThrow(message);
});
