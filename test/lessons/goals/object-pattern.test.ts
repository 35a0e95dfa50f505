import { expect, test } from 'vitest';
import { isLike } from '../../../src/lessons/goals/object-pattern.ts';

const container = {
  image: 'docker.io/library/nginx:1.27',
  args: ['a', 'b'],
  env: [{ name: 'N', value: '1000' }],
  resources: { limits: { cpu: '500m', memory: '1073741824' } },
  securityContext: {},
};

test.each([
  [{ image: 'nginx:1.27' }, true],
  [{ image: 'nginx:1.2' }, false],
  [{ args: ['b', 'a'] }, true],
  [{ args: ['c'] }, false],
  [{ args: { $only: ['b', 'a'] } }, true],
  [{ args: { $only: ['a'] } }, false],
  [{ resources: { limits: { cpu: 0.5, memory: '1Gi' } } }, true],
  [{ resources: { limits: { memory: '1G' } } }, false],
  [{ env: [{ value: 1000 }] }, true],
  [{ env: [{ value: '1k' }] }, false],
  [{ command: null, securityContext: null, probe: { port: null } }, true],
  [{ args: null }, false],
  [{ probe: {} }, false],
  [{ $any: [{ command: ['a'] }, { args: ['a'] }] }, true],
  [{ command: { $any: [null, ['a']] } }, true],
  [{ env: { $not: [{ name: 'N' }] } }, false],
  [{ env: { $has: '1000' } }, true],
  [{ command: { $has: 'a' } }, false],
])('%j matches: %s', (pattern, matches) => {
  expect(isLike(container, pattern)).toBe(matches);
});
