/**
 * Formats and parses times as Kubernetes does, without `Date`, because the simulation has its own clock.
 * An instant is milliseconds (or microseconds) since 1970-01-01T00:00:00Z.
 */
import { steadyRegex } from '../regex/steady-regex.ts';

const DAY_MS = 86_400_000;

/** `2026-01-01T09:00:00Z`: whole seconds, like metav1.Time. */
export function formatTime(epochMs: number): string {
  return `${formatCivil(Math.floor(epochMs / 1000))}Z`;
}

/** `2026-01-01T09:00:00.000000Z`: microseconds, like metav1.MicroTime. */
export function formatMicroTime(epochUs: number): string {
  const seconds = Math.floor(epochUs / 1_000_000);
  return `${formatCivil(seconds)}.${pad(epochUs - seconds * 1_000_000, 6)}Z`;
}

/** `2026-01-01T09:00:00.000Z`: milliseconds, as many programs log. */
export function formatMilliTime(epochMs: number): string {
  return `${formatMicroTime(Math.floor(epochMs) * 1_000).slice(0, -4)}Z`;
}

const RFC3339 = /^(\d{4})-(\d{2})-(\d{2})T(\d{2}):(\d{2}):(\d{2})(?:\.(\d+))?(Z|[+-]\d{2}:\d{2})$/;

/** Parses an RFC 3339 time, with fractions and zone offsets, to milliseconds since the epoch; undefined when invalid. */
export function parseTime(text: string | null | undefined): number | undefined {
  const us = parseMicroTime(text);
  return us === undefined ? undefined : Math.floor(us / 1000);
}

/** Parses an RFC 3339 time to microseconds since the epoch; undefined when invalid. */
export function parseMicroTime(text: string | null | undefined): number | undefined {
  if (text === undefined || text === null) return undefined;
  const usual = parseCommonFormat(text);
  if (usual >= 0) return usual;
  const match = RFC3339.exec(text);
  if (match === null) return undefined;
  const year = Number(match[1]);
  const month = Number(match[2]);
  const day = Number(match[3]);
  const hour = Number(match[4]);
  const minute = Number(match[5]);
  const second = Number(match[6]);
  if (month < 1 || month > 12 || day < 1 || day > daysInMonth(year, month)) return undefined;
  if (hour > 23 || minute > 59 || second > 59) return undefined;
  const fractionUs = Number((match[7] ?? '').slice(0, 6).padEnd(6, '0'));
  const zone = match[8] ?? 'Z';
  const offsetMinutes =
    zone === 'Z' ? 0 : (zone[0] === '-' ? -1 : 1) * (Number(zone.slice(1, 3)) * 60 + Number(zone.slice(4)));
  const seconds = daysFromCivil(year, month, day) * 86_400 + hour * 3600 + (minute - offsetMinutes) * 60 + second;
  return seconds * 1_000_000 + fractionUs;
}

/** Fast path for the two formats that Kubernetes writes, because leases and events contain several per second. -1 for other formats. */
function parseCommonFormat(text: string): number {
  const { length } = text;
  if ((length !== 20 && length !== 27) || text.charCodeAt(length - 1) !== 90) return -1;
  const [year, month, day] = [digits(text, 0, 4), digits(text, 5, 7), digits(text, 8, 10)];
  const [hour, minute, second] = [digits(text, 11, 13), digits(text, 14, 16), digits(text, 17, 19)];
  const fraction = length === 27 ? digits(text, 20, 26) : 0;
  // A missing digit gives NaN, which fails every comparison.
  const isDate = month >= 1 && month <= 12 && day >= 1 && day <= daysInMonth(year, month) && year >= 1970;
  if (!isDate || !(hour <= 23 && minute <= 59 && second <= 59 && fraction >= 0)) return -1;
  if (text[4] !== '-' || text[7] !== '-' || text[10] !== 'T' || text[13] !== ':' || text[16] !== ':') return -1;
  if (length === 27 && text[19] !== '.') return -1;
  return (daysFromCivil(year, month, day) * 86_400 + hour * 3600 + minute * 60 + second) * 1_000_000 + fraction;
}

function digits(text: string, from: number, to: number): number {
  let value = 0;
  for (let i = from; i < to; i++) {
    const digit = text.charCodeAt(i) - 48;
    if (digit < 0 || digit > 9) return Number.NaN;
    value = value * 10 + digit;
  }
  return value;
}

export interface CivilTime {
  readonly year: number;
  /** 1…12 */
  readonly month: number;
  /** 1…31 */
  readonly day: number;
  readonly hour: number;
  readonly minute: number;
  readonly second: number;
  /** 0 is Sunday */
  readonly weekday: number;
}

/** The UTC calendar date and time of an instant. */
export function civilTime(epochMs: number): CivilTime {
  const days = Math.floor(epochMs / DAY_MS);
  const secondOfDay = Math.floor((epochMs - days * DAY_MS) / 1000);
  const { year, month, day } = civilFromDays(days);
  return {
    year,
    month,
    day,
    hour: Math.floor(secondOfDay / 3600),
    minute: Math.floor(secondOfDay / 60) % 60,
    second: secondOfDay % 60,
    weekday: (((days + 4) % 7) + 7) % 7,
  };
}

/** The instant (ms since the epoch) of a UTC date and time. */
export function epochMsOf(year: number, month: number, day: number, hour = 0, minute = 0, second = 0): number {
  return (daysFromCivil(year, month, day) * 86_400 + hour * 3600 + minute * 60 + second) * 1000;
}

/** Number of days in a month (1…12). */
export function daysInMonth(year: number, month: number): number {
  if (month === 2) return (year % 4 === 0 && year % 100 !== 0) || year % 400 === 0 ? 29 : 28;
  return month === 4 || month === 6 || month === 9 || month === 11 ? 30 : 31;
}

/**
 * The AGE column: `119s`, `5m30s`, `179m`, `7h5m`, `47h`, `7d4h`, `600d`, `2y30d`.
 * @source staging/src/k8s.io/apimachinery/pkg/util/duration/duration.go HumanDuration
 */
export function humanDuration(ms: number): string {
  const seconds = Math.trunc(ms / 1000);
  if (seconds < -1) return '<invalid>';
  if (seconds < 0) return '0s';
  if (seconds < 60 * 2) return `${seconds}s`;
  const minutes = Math.floor(seconds / 60);
  if (minutes < 10) return seconds % 60 === 0 ? `${minutes}m` : `${minutes}m${seconds % 60}s`;
  if (minutes < 60 * 3) return `${minutes}m`;
  const hours = Math.floor(minutes / 60);
  if (hours < 8) return minutes % 60 === 0 ? `${hours}h` : `${hours}h${minutes % 60}m`;
  if (hours < 48) return `${hours}h`;
  if (hours < 24 * 8)
    return hours % 24 === 0 ? `${Math.floor(hours / 24)}d` : `${Math.floor(hours / 24)}d${hours % 24}h`;
  const days = Math.floor(hours / 24);
  if (hours < 24 * 365 * 2) return `${days}d`;
  const years = Math.floor(days / 365);
  if (hours < 24 * 365 * 8) return days % 365 === 0 ? `${years}y` : `${years}y${days % 365}d`;
  return `${years}y`;
}

/**
 * A duration in one unit: `3s`, `4m`, `5h`, `6d`, `7y`.
 * @source staging/src/k8s.io/apimachinery/pkg/util/duration/duration.go ShortHumanDuration
 */
export function shortHumanDuration(ms: number): string {
  const seconds = Math.trunc(ms / 1000);
  if (seconds < -1) return '<invalid>';
  if (seconds < 0) return '0s';
  if (seconds < 60) return `${seconds}s`;
  const minutes = Math.trunc(ms / 60_000);
  if (minutes < 60) return `${minutes}m`;
  const hours = Math.trunc(ms / 3_600_000);
  if (hours < 24) return `${hours}h`;
  if (hours < 24 * 365) return `${Math.floor(hours / 24)}d`;
  return `${Math.floor(hours / 24 / 365)}y`;
}

/** A timestamp in a table: its age at `nowMs`, or `<unknown>`. */
export function ageOf(time: string | null | undefined, nowMs: number): string {
  const epochMs = parseTime(time);
  return epochMs === undefined ? '<unknown>' : humanDuration(nowMs - epochMs);
}

const GO_UNITS_US: Readonly<Record<string, number>> = {
  ns: 0.001,
  us: 1,
  µs: 1,
  μs: 1,
  ms: 1000,
  s: 1_000_000,
  m: 60_000_000,
  h: 3_600_000_000,
};

const GO_DURATION_PART = steadyRegex(/(\d+(?:\.\d*)?|\.\d+)(ns|us|[µμ]s|ms|s|m|h)/g);

/** Parses a Go duration (`1h2m3.5s`, `300ms`, `0`) to microseconds; undefined when invalid. */
export function parseGoDuration(text: string): number | undefined {
  const match = /^([-+]?)((?:\d+(?:\.\d*)?|\.\d+)(?:ns|us|[µμ]s|ms|s|m|h))+$/.exec(text);
  if (/^[-+]?0$/.test(text)) return 0;
  if (match === null) return undefined;
  let us = 0;
  for (const part of text.matchAll(GO_DURATION_PART)) {
    us += Number(part[1]) * (GO_UNITS_US[part[2] ?? ''] ?? 0);
  }
  // Go counts nanoseconds in an int64.
  return us * 1000 > 2 ** 63 ? undefined : (match[1] === '-' ? -1 : 1) * Math.round(us);
}

/** Like `parseGoDuration`, in milliseconds. */
export function durationMs(text: string): number | undefined {
  const us = parseGoDuration(text);
  return us === undefined ? undefined : us / 1_000;
}

/** Parses a duration as users write it (`90s`, `1m30s`, `1.5d`; a plain number is seconds) to microseconds; undefined when invalid. */
export function parseDuration(text: string): number | undefined {
  const [, isBare, days, rest = ''] = /^(?:(\d+(?:\.\d+)?)|(?:(\d+(?:\.\d+)?)d)?(\d\S*)?)$/.exec(text) ?? [];
  if (isBare !== undefined) return Math.round(Number(isBare) * 1_000_000);
  if (days === undefined && rest === '') return undefined;
  const parts = rest === '' ? 0 : parseGoDuration(rest);
  return parts === undefined ? undefined : Math.round(Number(days ?? 0) * 86_400_000_000) + parts;
}

/** Go's error for an invalid duration. @source go:time/format.go ParseDuration */
export function badGoDuration(text: string): string {
  for (const [, number = '', unit = ''] of text.replace(/^[-+]/, '').matchAll(/(?!$)(\d*\.?\d*)([^\d.]*)/g)) {
    if (!/\d/.test(number)) break;
    if (unit === '') return `time: missing unit in duration ${JSON.stringify(text)}`;
    if (!Object.hasOwn(GO_UNITS_US, unit))
      return `time: unknown unit ${JSON.stringify(unit)} in duration ${JSON.stringify(text)}`;
  }
  return `time: invalid duration ${JSON.stringify(text)}`;
}

/** Formats a duration like Go's `Duration.String()`: `1h2m3.5s`, `300ms`, `0s`. */
export function formatGoDuration(durationUs: number): string {
  if (durationUs === 0) return '0s';
  const sign = durationUs < 0 ? '-' : '';
  const us = Math.abs(durationUs);
  if (us < 1000) return `${sign}${us}µs`;
  if (us < 1_000_000) return `${sign}${decimal(us, 1000)}ms`;
  const totalSeconds = Math.floor(us / 1_000_000);
  const hours = Math.floor(totalSeconds / 3600);
  const minutes = Math.floor(totalSeconds / 60) % 60;
  const seconds = `${decimal(us - (hours * 3600 + minutes * 60) * 1_000_000, 1_000_000)}s`;
  if (hours > 0) return `${sign}${hours}h${minutes}m${seconds}`;
  return minutes > 0 ? `${sign}${minutes}m${seconds}` : `${sign}${seconds}`;
}

function decimal(value: number, unit: number): string {
  const integer = Math.floor(value / unit);
  const rest = value - integer * unit;
  if (rest === 0) return `${integer}`;
  return `${integer}.${pad(rest, String(unit).length - 1).replace(/0+$/, '')}`;
}

/** Cache of the last formatted date, because consecutive times are mostly on the same day. */
const lastDay = { days: -1, text: '' };

function formatCivil(epochSeconds: number): string {
  const days = Math.floor(epochSeconds / 86_400);
  const second = epochSeconds - days * 86_400;
  if (days !== lastDay.days) {
    const { year, month, day } = civilFromDays(days);
    lastDay.days = days;
    lastDay.text = `${pad(year, 4)}-${twoDigits(month)}-${twoDigits(day)}T`;
  }
  const minutes = Math.floor(second / 60);
  return `${lastDay.text}${twoDigits(Math.floor(minutes / 60))}:${twoDigits(minutes % 60)}:${twoDigits(second % 60)}`;
}

function twoDigits(value: number): string {
  return value < 10 ? `0${value}` : `${value}`;
}

function pad(value: number, width: number): string {
  return String(value).padStart(width, '0');
}

/** Days from 1970-01-01 to a Gregorian date; counting in eras of 400 years needs only integer arithmetic. */
function daysFromCivil(year: number, month: number, day: number): number {
  const shifted = month <= 2 ? year - 1 : year;
  const era = Math.floor(shifted / 400);
  const yearOfEra = shifted - era * 400;
  const dayOfYear = Math.floor((153 * (month > 2 ? month - 3 : month + 9) + 2) / 5) + day - 1;
  const dayOfEra = yearOfEra * 365 + Math.floor(yearOfEra / 4) - Math.floor(yearOfEra / 100) + dayOfYear;
  return era * 146_097 + dayOfEra - 719_468;
}

function civilFromDays(days: number): { year: number; month: number; day: number } {
  const shifted = days + 719_468;
  const era = Math.floor(shifted / 146_097);
  const dayOfEra = shifted - era * 146_097;
  const leap = Math.floor(dayOfEra / 1460) - Math.floor(dayOfEra / 36_524) + Math.floor(dayOfEra / 146_096);
  const yearOfEra = Math.floor((dayOfEra - leap) / 365);
  const dayOfYear = dayOfEra - (365 * yearOfEra + Math.floor(yearOfEra / 4) - Math.floor(yearOfEra / 100));
  const monthIndex = Math.floor((5 * dayOfYear + 2) / 153);
  const day = dayOfYear - Math.floor((153 * monthIndex + 2) / 5) + 1;
  const month = monthIndex < 10 ? monthIndex + 3 : monthIndex - 9;
  return { year: yearOfEra + era * 400 + (month <= 2 ? 1 : 0), month, day };
}

const weekdays = ['Sun', 'Mon', 'Tue', 'Wed', 'Thu', 'Fri', 'Sat'];
const months = ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sep', 'Oct', 'Nov', 'Dec'];

/** `Thu, 01 Jan 2026 09:00:00 +0000` */
export function rfc1123(epochMs: number, zone = '+0000'): string {
  const time = civilTime(epochMs);
  const two = (value: number): string => String(value).padStart(2, '0');
  const weekday = weekdays[(Math.floor(epochMs / 86_400_000) + 4) % 7] ?? '';
  const clock = `${two(time.hour)}:${two(time.minute)}:${two(time.second)}`;
  return `${weekday}, ${two(time.day)} ${months[time.month - 1] ?? ''} ${time.year} ${clock} ${zone}`;
}
