/** What every medium shares: the frame rate, the remote control and the report of a bug. */
import { expect, onTestFinished, test, vi } from 'vitest';
import { InputError } from '../../../../../src/platform/input-error.ts';
import { nextTurn } from '../../../../../src/platform/next-turn.ts';
import { bugReporter } from '../../../../../src/ui/tutor/app/medium/bug-report.ts';
import { createFrameGate } from '../../../../../src/ui/tutor/app/medium/frame-gate.ts';
import { remoteOf } from '../../../../../src/ui/tutor/app/medium/remote-of.ts';
import { fakeTimers } from '../../../../support/fake-timers.ts';

const fakeTimeouts = () => fakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });

test.each([
  [10, false, 0, 33],
  [2_999, false, 0, 33],
  [3_000, false, 0, 200],
  [60_000, false, 0, 500],
  [60_000, true, 0, 33],
  [10, false, 20, 60],
])(
  '%i ms after a key, in slow motion (%s), frames that take %i ms come every %i ms',
  async (awayMs, isSlow, drawingMs, betweenMs) => {
    fakeTimeouts();
    const times: number[] = [];
    let drawnMs = 0;
    const now = performance.now.bind(performance);
    const later = vi.spyOn(performance, 'now').mockImplementation(() => now() + drawnMs);
    onTestFinished(() => later.mockRestore());
    const paint = () => {
      times.push(performance.now());
      drawnMs += drawingMs;
    };
    const request = createFrameGate(paint, () => isSlow);
    vi.advanceTimersByTime(100_000);
    for (const isUrgent of [false, true, true, false]) request(isUrgent);
    await nextTurn();
    vi.advanceTimersByTime(awayMs);
    expect(times).toEqual([100_000]);
    for (const _frame of [1, 2]) {
      for (const _twice of [1, 2]) request(false);
      // Not all timers: a poll of an earlier test file may never end.
      await vi.runOnlyPendingTimersAsync();
    }
    expect(times.slice(2)).toEqual([times[1]! + betweenMs]);
  },
);

test.each([
  [new InputError('a.yaml is empty', 2), 2, /^k8s-descompuesto: a\.yaml is empty\n$/],
  [new Error('oops'), 70, /our bug, sorry: Error: oops\n +at .*again: seed 1\n/s],
  ['oops', 70, /our bug, sorry: oops\nPlease/],
])('%s ends the program with status %i', (error, status, message) => {
  const program = { complain: vi.fn(), exit: vi.fn() };
  bugReporter(program as never, () => 'seed 1')(error);
  expect([program.exit.mock.calls, program.complain.mock.calls]).toEqual([
    [[status]],
    [[expect.stringMatching(message)]],
  ]);
});

test.each([true, false])('the remote reads whether the tutor is in a talk, and in the sandbox: %s', (isSo) => {
  const remote = remoteOf({
    options: { talk: isSo || undefined },
    model: () => ({ screen: isSo ? 'sandbox' : 'lesson' }),
  } as never);
  expect([remote.isInTalk(), remote.isInSandbox()]).toEqual([isSo, isSo]);
});

test('the remote waits until the tutor is free, and opens only another lesson', async () => {
  fakeTimeouts();
  const calls: unknown[] = [];
  const note = (call: unknown) => void calls.push(call);
  const terminal = { isBusy: true };
  const shell = { terminal, interrupt: () => {}, submit: note, takeBack: note, tell: note };
  const remote = remoteOf({
    shell,
    model: () => ({ isLoading: terminal.isBusy }),
    state: { lesson: { id: 'open' } },
    view: {},
    begin: note,
    give: note,
  } as never);
  const waiting = Promise.all([remote.open('open'), remote.open('other'), remote.type('ls')]);
  await vi.advanceTimersByTimeAsync(100);
  remote.turn('next');
  remote.turn('back');
  remote.replaceNote('key', undefined);
  remote.replaceNote('key', { tone: 'info', markdown: 'a' });
  terminal.isBusy = false;
  await vi.advanceTimersByTimeAsync(100);
  await waiting;
  expect(calls).toEqual([
    'nextStep',
    'previousStep',
    'key',
    'key',
    { key: 'key', tone: 'info', markdown: 'a' },
    'other',
    'ls',
  ]);
});
