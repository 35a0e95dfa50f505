import { expect, test } from 'vitest';
import { stateOfProbe } from '../../../../src/ui/pictures/facts/pods/probes.ts';

test.each([
  ['before the first check', 'readiness', undefined, 0, undefined, 'working: not run yet'],
  ['while it passes', 'readiness', true, 1, true, 'good: passes'],
  ['while a Ready pod begins to fail', 'readiness', false, 2, true, 'broken: fails 2/3'],
  ['once the pod is not Ready', 'readiness', false, 3, false, 'broken: fails'],
  ['while a new pod warms up', 'readiness', false, 1, undefined, 'broken: fails'],
  ['after its container has crashed', 'readiness', true, 1, undefined, 'working: not run yet'],
  ['at its first failure', 'liveness', false, 1, undefined, 'broken: fails 1/3'],
  ['after its last failure', 'liveness', false, 0, undefined, 'broken: restarts it'],
  ['after it has ended', 'startup', true, 1, undefined, 'good: passes'],
] as const)('%s, a %s probe says so', (_, kind, passing, streak, result, expected) => {
  const { health, word } = stateOfProbe({ kind, passing, streak, result, isActive: false, failureThreshold: 3 }, 'en');
  expect(`${health}: ${word}`).toBe(expected);
});

test('a new container does not inherit the failure that ended the old one', () => {
  const record = { passing: false, streak: 0, result: undefined, isActive: true, failureThreshold: 3 };
  expect(stateOfProbe({ kind: 'liveness', ...record }, 'en')).toEqual({ health: 'working', word: 'not run yet' });
});
