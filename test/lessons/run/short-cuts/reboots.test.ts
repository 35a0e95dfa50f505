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
  const earlier = plainWorld();
  earlier.state.hosts.get('node-1')!.powered = false;
  const before = bootsOf(earlier.state);
  const { state } = plainWorld({ logs: { 'node-1:boots': [[5, '']], 'node-2:boots': [[5, '']] } });
  expect(rebootSince(state, before)?.text.en).toMatch(/^You rebooted node-2\./);
  expect(rebootSince(state, bootsOf(state))).toBeUndefined();
  expect(rebootSince(state, undefined)).toBeUndefined();
});
