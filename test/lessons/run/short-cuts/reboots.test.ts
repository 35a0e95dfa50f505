import { expect, test } from 'vitest';
import { bootsOf, rebootSince, remarksOnReboots } from '../../../../src/lessons/run/short-cuts/reboots.ts';
import { plainWorld } from '../../../support/plain-world.ts';

test.each([
  ['frozen-rules', 'ssh node-2 iptables -D OUTPUT 1', true],
  ['local-only', 'ls', true],
  ['frozen-rules', 'ssh node-2 reboot', false],
  ['kube-proxy', 'ls', false],
  ['first-pod', 'ls', false],
  ['wrong-door', 'ls', false],
])('%s with the solution `%s` remarks on reboots: %s', (id, line, expected) => {
  expect(remarksOnReboots({ id, track: 'proxy', solutions: [[line]] })).toBe(expected);
});

test('a machine is rebooted if it ran before, and has been switched on since', () => {
  const before = { 'node-2': 0, 'node-3': 0 };
  const processes = {
    'node-1/systemd': { startedAt: 5 },
    'node-2/systemd': { startedAt: 5 },
    'node-3/systemd': { startedAt: 0 },
  };
  const { state } = plainWorld({ processes });
  expect(rebootSince(state, before)?.text.en).toMatch(/^You rebooted node-2\./);
  expect(rebootSince(state, bootsOf(state))).toBeUndefined();
  expect(rebootSince(state, undefined)).toBeUndefined();
});
