import { getEventListeners } from 'node:events';
import { expect, test } from 'vitest';
import { anySignal } from '../../src/platform/any-signal.ts';

test('the first abort gives its reason, also if it came earlier', () => {
  const [one, other] = [new AbortController(), new AbortController()];
  const any = anySignal(one.signal, undefined, other.signal);
  expect(any.aborted).toBe(false);
  other.abort('first');
  one.abort('second');
  expect([any.reason, anySignal(new AbortController().signal, one.signal).reason]).toEqual(['first', 'second']);
});

test('many signals follow one through a single listener', () => {
  const outer = new AbortController();
  const followers = Array.from({ length: 20 }, () => anySignal(outer.signal));
  expect(getEventListeners(outer.signal, 'abort')).toHaveLength(1);
  outer.abort();
  expect(followers.every(({ aborted }) => aborted)).toBe(true);
});
