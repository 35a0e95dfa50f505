import { expect, test } from 'vitest';
import { DICTIONARIES } from '../../../src/shell/why/print/statement-words.ts';

// The printer takes the first sentence that it finds, so a second one would be hidden.
test.each(Object.entries(DICTIONARIES))('no kind has sentences in two dictionaries: %s', (_language, dictionaries) => {
  const kinds = dictionaries.flatMap((dictionary) => Object.keys(dictionary));
  expect(kinds.filter((kind, index) => kinds.indexOf(kind) !== index)).toEqual([]);
});
