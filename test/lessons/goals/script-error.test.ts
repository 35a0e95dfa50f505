import { expect, test } from 'vitest';
import { scriptError, statedLack, statedMissingFile, withReports } from '../../../src/lessons/goals/script-error.ts';
import { english } from '../../../src/lessons/goals/words-en.ts';

test.each([
  [
    'kubectl get pod a',
    'error: no pod\n \ncommand terminated with exit code 1\n',
    'The command kubectl says “error: no pod”.',
  ],
  ['kubectl exec a -- curl web', 'curl: (7) refused', 'The command curl says “(7) refused”.'],
  ['kubectl exec a -- curl web', 'refused', undefined],
  ['kubectl get pods | jq .a', 'jq: error', undefined],
  ['kubectl get pods', 'unknown field {a}', undefined],
  ['kubectl get pods', '', undefined],
  ['kubectl get pod a; false', 'no pod', undefined],
  ['cat /opt/a', 'cat: /opt/a: No such file or directory', 'There is no /opt/a.'],
  ['cat /opt/a', 'cat: /opt/b: No such file or directory', undefined],
  ['date > /opt/a', 'sh: /opt/a: No such file or directory', undefined],
  ['cat a', 'cat: a: No such file or directory', undefined],
])('the script %s with the error %j tells: %s', (script, stderr, fact) => {
  expect(scriptError(script, stderr)?.(english)).toBe(fact);
});

const found = (output: string) => `@found@It says %s.@found@Dice %s.@found@${output}@found@\n`;

test.each([
  ['an error', undefined],
  ['@found@It', undefined],
  [`an error\n${found('<h1>soup</h1>')}`, 'It says “soup”.'],
  [`first\nerror: last\ncommand terminated\n${found('')}`, 'It says “last”.'],
  [`curl: (60) bad\nMore details\n${found('')}`, 'It says “curl: (60) bad”.'],
  [found(''), 'It says nothing.'],
])('the output %j states: %s', (stderr, sentence) => {
  expect(statedLack(stderr)?.(english)).toBe(sentence);
});

test('a missing file is on the laptop unless the script names a machine', () => {
  expect(
    ['an error', '@missing@/a@missing@@missing@', '@missing@/a@missing@cp-1@missing@'].map(statedMissingFile),
  ).toEqual([undefined, { path: '/a', host: 'laptop' }, { path: '/a', host: 'cp-1' }]);
});

test('only a script that reports gets the functions for it', () => {
  expect(withReports('true')).toBe('true');
  expect(withReports('missing /a')).toMatch(/^found\(\).*\nmissing \/a$/s);
});
