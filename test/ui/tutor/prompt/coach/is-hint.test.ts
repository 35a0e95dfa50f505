import { expect, test } from 'vitest';
import { isHint } from '../../../../../src/ui/tutor/prompt/coach/is-hint.ts';
import { situation, task } from './situations.ts';

test.each([
  ['scale', 'scale', false],
  ['scael', 'scale', false],
  ['lableed', 'label', true],
  ['rep', '--replicas', false],
  ['re', '--replicas', true],
  ['svc', 'service', false],
  ['pod', 'service', true],
  ['config map', 'configmap', false],
  ['runweb', 'web', false],
  ['xlsx', 'ls', true],
])('after the line %j, an answer that supplies %s is a hint: %s', (line, supplied, expected) => {
  expect(isHint({ isAnswer: true, supplies: [supplied] }, situation(line))).toBe(expected);
});

test.each([
  ['wide', true],
  ['get', false],
  ['pods', false],
  ['yaml', false],
])('another remark that supplies %s is a hint: %s', (supplied, expected) => {
  const asked = situation('ls', '', { task: task('', { solution: ['kubectl get pods -o wide'] }) });
  expect(isHint({ supplies: [supplied] }, asked)).toBe(expected);
});
