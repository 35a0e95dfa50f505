import { expect, test } from 'vitest';
import { findTerms } from '../../../src/ui/tutor/prompt/glossary-search.ts';
import { glossaryWords } from '../../../src/ui/tutor/prompt/glossary-words.ts';
import { holds, holdsPhrase, rank } from '../../../src/ui/words/matching.ts';

test('a match at the start ranks before one at a word, inside a word and in the initials', () => {
  const names = ['a big', 'cab', 'x/ab', 'x-ab', 'x ab', 'abc', 'ba'];
  const find = (query: string) => rank(names, query, (name) => name);
  expect(find('ab')).toEqual(['abc', 'x/ab', 'x-ab', 'x ab', 'cab', 'a big']);
  expect(find('ab  c')).toEqual(['cab', 'abc']);
});

test.each([
  ['red pod', true, true],
  ['pod  RED', true, false],
  ['red node', false, false],
])('"a red pod" has the words of %j: %s, and that phrase: %s', (query, hasWords, hasPhrase) => {
  expect([holds('a red pod', query), holdsPhrase('a red pod', query)]).toEqual([hasWords, hasPhrase]);
});

test.each([
  ['taints', 'taint'],
  ['nodo', 'node'],
  ['pod', 'pod'],
  ['zzz', undefined],
])('the glossary finds %s as %s', (query, name) => {
  expect(findTerms(glossaryWords.en, query)[0]?.name).toBe(name);
});
