/** Time as text. */

import type { Language } from '../../sim/lib/language.ts';

/** Creating one is slow, and a list has many dates. */
const dateFormats: Partial<Record<Language, Intl.DateTimeFormat>> = {};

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

/** @returns a duration such as `5 min` in a suitable unit; the unit letters are the same in both languages */
export function formatDuration(us: number): string {
  const seconds = us / 1_000_000;
  if (seconds < 1) return `${Math.round(us / 1_000)} ms`;
  if (seconds < 90) return `${Math.round(seconds)} s`;
  if (seconds < 90 * 60) return `${Math.round(seconds / 60)} min`;
  if (seconds < 36 * 3_600) return `${Math.round(seconds / 3_600)} h`;
  return `${Math.round(seconds / 86_400)} d`;
}

/** @returns real time that is left, rounded up to seconds, such as `1:59:30` */
export function formatCountdown(leftMs: number): string {
  return formatTime(Math.ceil(leftMs / 1_000) * 1_000_000, false);
}

/** @returns a real date in the user's time zone, such as `Jan 8, 2027, 19:44` */
export function formatDate(epochMs: number, language: Language): string {
  dateFormats[language] ??= new Intl.DateTimeFormat(language, {
    dateStyle: 'medium',
    timeStyle: 'short',
    hourCycle: 'h23',
  });
  return dateFormats[language].format(epochMs);
}
