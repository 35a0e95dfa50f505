import { expect, test } from 'vitest';
import { formatCountdown, formatDuration, formatMoment, formatTime } from '../../../src/ui/words/format-time.ts';

test('a moment is shown with hours, tenths or milliseconds, and a countdown is rounded up', () => {
  const atUs = 3_723_456_789;
  expect([formatTime(atUs, false), formatTime(atUs, true)]).toEqual(['1:02:03', '1:02:03.4']);
  expect([formatMoment(atUs), formatMoment(7_000)]).toEqual(['62:03.456', '0:00.007']);
  expect([59_001, 0].map(formatCountdown)).toEqual(['0:01:00', '0:00:00']);
});

test.each([
  [0.25, '250 ms'],
  [1, '1 s'],
  [89, '89 s'],
  [90, '2 min'],
  [89 * 60, '89 min'],
  [90 * 60, '2 h'],
  [35 * 3_600, '35 h'],
  [36 * 3_600, '2 d'],
])('%d seconds are %s', (seconds, shown) => {
  expect(formatDuration(seconds * 1_000_000)).toBe(shown);
});
