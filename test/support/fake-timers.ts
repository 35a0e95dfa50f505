import { onTestFinished, vi } from 'vitest';

/** Fakes the timers until the test ends, because the test files share their worker. */
export function fakeTimers(options?: Parameters<typeof vi.useFakeTimers>[0]): void {
  vi.useFakeTimers(options);
  onTestFinished(() => void vi.useRealTimers());
}
