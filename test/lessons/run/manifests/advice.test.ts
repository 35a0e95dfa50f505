/**
 * The whole advice for refused manifests, without a server. In `advice.txt`, a case has a title, the error, a manifest, a line `----` and the
 * advice. To add one, write all but the advice, and run this test with UPDATE_GOLDEN=1.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { explainRefusal } from '../../../../src/lessons/run/manifests/explain.ts';
import { applyProblems } from '../../../../src/lessons/run/manifests/refusals.ts';
import { worded } from '../../../../src/lessons/run/manifests/words.ts';

const file = new URL('advice.txt', import.meta.url);
const cases = readFileSync(file, 'utf8')
  .trimEnd()
  .split(/\n\n(?=# )/);

/** Without a line that begins with `!`, the error is one that names no field. A first line such as `v1 Pod` stands for the head of a manifest. */
function withAdvice(written: string): string {
  const [given = ''] = written.split('\n----');
  const [, error = 'error: cannot decode', manifest = ''] = /^# .*\n(?:! (.*)\n)?(.*(?:\n.*)*)/.exec(given) ?? [];
  const text = `${manifest.replace(/^([\w./]+) ([A-Z]\w+)(?=\n|$)/, 'apiVersion: $1\nkind: $2\nmetadata:\n  name: a')}\n`;
  const advice = explainRefusal(text, applyProblems(text, error));
  if (!advice) return `${given}\n----\nno advice`;
  const line = text.split('\n')[advice.line - 1]?.trim();
  return [given, '----', `${line} ← ${worded(advice.sentence).en}`, ...(advice.example ?? [])].join('\n');
}

if (process.env['UPDATE_GOLDEN'] === '1') writeFileSync(file, `${cases.map(withAdvice).join('\n\n')}\n`);

test.each(cases.map((each) => [each.slice(2, each.indexOf('\n')), each]))('%s', (_, written) => {
  expect(withAdvice(written)).toBe(written);
});
