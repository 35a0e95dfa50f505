/** The virtual clock in the header. */
import type { Text } from '../../tutor/text/en.ts';
import type { ClockView } from '../../tutor/view.ts';
import type { Theme } from '../theme.ts';

/** Speeds selected with `+` and `-`, in simulated seconds per real second. */
export const speeds: readonly number[] = [0.01, 0.1, 1, 2, 5, 10, 30, 100, 300, 1000];

/** @returns for example `0:01:23.4` */
export function formatTime(atUs: number, hasTenths: boolean): string {
  const seconds = Math.floor(atUs / 1_000_000);
  const two = (value: number) => String(value).padStart(2, '0');
  const time = `${Math.floor(seconds / 3600)}:${two(Math.floor(seconds / 60) % 60)}:${two(seconds % 60)}`;
  return hasTenths ? `${time}.${Math.floor(atUs / 100_000) % 10}` : time;
}

/** @returns for example `1:23.456`, with milliseconds to distinguish messages */
export function formatMoment(atUs: number): string {
  const seconds = Math.floor(atUs / 1_000_000);
  const milliseconds = String(Math.floor(atUs / 1_000) % 1_000).padStart(3, '0');
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}.${milliseconds}`;
}

/** `▸ 0:00:42  10×`, `■ 0:00:42.1  paused` or `▸ 0:00:42.1 for your command`; no tenths in large print, where they would distract. */
export function composeClock(clock: ClockView, theme: Theme, text: Text, isLarge = false): string {
  const time = formatTime(clock.atUs, !isLarge && (clock.isPaused || clock.speed <= 1));
  if (clock.isSeeking) return `${theme.paint('accent', '❯')} ${time} ${theme.paint('accent', text.time.seeking)}`;
  if (clock.isLent) return theme.paint('warn', `▸ ${time} ${text.clock.lent}`);
  return clock.isPaused
    ? theme.paint('warn', `■ ${time} ${text.clock.paused}`)
    : `${theme.paint('good', '▸')} ${time} ${theme.paint('dim', text.clock.speed(clock.speed))}`;
}

/** @returns the next higher or lower speed */
export function nextSpeed(speed: number, direction: 1 | -1): number {
  const ordered = direction === 1 ? speeds : [...speeds].reverse();
  return ordered.find((candidate) => (direction === 1 ? candidate > speed : candidate < speed)) ?? speed;
}
