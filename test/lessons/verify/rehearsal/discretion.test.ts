import { expect, test } from 'vitest';
import { valuesOfSecret } from '../../../../src/lessons/demo/secret-values.ts';
import { withMaskedValues, withoutQuotes } from '../../../../src/lessons/verify/rehearsal/discretion.ts';
import type { Warning } from '../../../../src/lessons/verify/rehearsal/places.ts';

const warning = (kind: Warning['kind'], subject: string, text: string): Warning => ({
  ...{ file: 'talk.md', line: 1, kind, subject },
  message: { en: text, es: text },
});

test.each<[Warning['kind'], string, string]>([
  ['fails', '`cat a/b`', '`cat a/b` fails'],
  ['pods', 'deployment/web', 'deployment/web does not start, or does not keep running'],
  ['idle', 'ingress/acme/web', 'ingress/•••• has no effect in this cluster'],
  ['limit', '', 'this step meets a simulator limit'],
])("after a private file, a warning of the kind %s has only the author's words", (kind, subject, expected) => {
  const { message } = withoutQuotes(warning(kind, subject, 'acme'), (word) => word === 'web');
  expect([message.en, message.es.includes('acme')]).toEqual([expected, false]);
});

test.each([
  ['app:Hunter-22-long@db', 'app:••••@db'],
  [`bad ${btoa('Hunter-22-long')}`, 'bad ••••'],
  ['cut at Hunter-2…. More', 'cut at ••••…. More'],
  ['the latest test of deployment/web', 'the latest •••• of deployment/web'],
  ['says second line', 'says ••••'],
])('the values of Secrets are masked in %j', (text, expected) => {
  const stringData = { a: 'Hunter-22-long', b: 'test', c: 'web', d: 'first line\nsecond line' };
  const { message } = withMaskedValues(warning('pods', 'deployment/web', text), valuesOfSecret({ stringData }));
  expect(message).toEqual({ en: expected, es: expected });
});
