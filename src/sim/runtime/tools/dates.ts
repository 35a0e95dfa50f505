/** Dates as `date`, `ls` and `stat` print them. */
import { steadyRegex } from '../../api/regex/steady-regex.ts';
import { type CivilTime, civilTime, daysInMonth, epochMsOf } from '../../api/time.ts';
import { HOUR_MS, offsetText, UTC, type Zone, type ZoneAt } from './local-time.ts';

const DAYS = ['Sunday', 'Monday', 'Tuesday', 'Wednesday', 'Thursday', 'Friday', 'Saturday'];
const MONTHS = [
  'January', 'February', 'March', 'April', 'May', 'June', 'July', 'August', 'September', 'October', 'November', 'December',
]; // biome-ignore format: a list of names reads best as running text

const DAY_MS = 24 * HOUR_MS;

/** Directives that stand for others. */
const JOINED: Readonly<Record<string, string>> = {
  R: '%H:%M', T: '%H:%M:%S', X: '%H:%M:%S', F: '%Y-%m-%d', D: '%m/%d/%y', x: '%m/%d/%y', r: '%I:%M:%S %p', c: '%a %b %e %H:%M:%S %Y',
}; // biome-ignore format: a table reads best as running text

/** Formats a time as strftime does, with GNU's flags and widths: `%-d`, `%^b`, `%3N`, `%:z`. */
export function formatDate(epochMs: number, format: string, zone: Zone = UTC): string {
  const time = civilTime(epochMs + zone.offsetMs);
  return format.replace(
    /%([-_0^#]*)(\d{0,3})[EO]?(:?[A-Za-z%])/g,
    (all, flags: string, width: string, letter: string) => {
      if (letter === 'N') {
        const micros = Math.min(999_999, Math.round((((epochMs % 1_000) + 1_000) % 1_000) * 1_000));
        return String(micros)
          .padStart(6, '0')
          .padEnd(Number(width) || 9, '0')
          .slice(0, Number(width) || 9);
      }
      const joined = JOINED[letter];
      const [value, usual = 0, fill = ' '] =
        joined === undefined ? (partOf(letter, time, epochMs, zone) ?? [all]) : [formatDate(epochMs, joined, zone)];
      const text = String(value).padStart(
        flags.includes('-') ? 0 : Number(width) || usual,
        flags.includes('_') ? ' ' : flags.includes('0') ? '0' : fill,
      );
      return /[#^]/.test(flags) ? text.toUpperCase() : text;
    },
  );
}

/** The value of a directive, with its usual width and what fills that. */
function partOf(
  letter: string,
  time: CivilTime,
  epochMs: number,
  zone: Zone,
): readonly [string | number, number?, string?] | undefined {
  const { year, month, day, hour, weekday } = time;
  const two = (value: number) => [Math.floor(value), 2, '0'] as const;
  const daysSince = (from: number) => (epochMsOf(year, month, day) - epochMsOf(from, 1, 1)) / DAY_MS;
  // In ISO 8601, a week belongs to the year of its Thursday.
  const toThursday = 4 - (weekday || 7);
  const weekYear = () => civilTime(epochMsOf(year, month, day) + toThursday * DAY_MS).year;
  // biome-ignore format: a table reads best with one row a line
  switch (letter) {
    case 'Y': return [year, 4, '0'];
    case 'y': return two(year % 100);
    case 'C': return two(year / 100);
    case 'q': return [Math.ceil(month / 3)];
    case 'm': return two(month);
    case 'B': return [MONTHS[month - 1] ?? ''];
    case 'b': case 'h': return [MONTHS[month - 1]?.slice(0, 3) ?? ''];
    case 'd': return two(day);
    case 'e': return [day, 2];
    case 'j': return [daysSince(year) + 1, 3, '0'];
    case 'A': return [DAYS[weekday] ?? ''];
    case 'a': return [DAYS[weekday]?.slice(0, 3) ?? ''];
    case 'u': return [weekday || 7];
    case 'w': return [weekday];
    case 'U': return two((daysSince(year) + 7 - weekday) / 7);
    case 'W': return two((daysSince(year) + 8 - (weekday || 7)) / 7);
    case 'V': return two((daysSince(weekYear()) + toThursday) / 7 + 1);
    case 'G': return [weekYear()];
    case 'g': return two(weekYear() % 100);
    case 'H': return two(hour);
    case 'k': return [hour, 2];
    case 'I': return two(hour % 12 || 12);
    case 'l': return [hour % 12 || 12, 2];
    case 'p': return [hour < 12 ? 'AM' : 'PM'];
    case 'P': return [hour < 12 ? 'am' : 'pm'];
    case 'M': return two(time.minute);
    case 'S': return two(time.second);
    case 's': return [Math.floor(epochMs / 1_000), 1, '0'];
    case 'Z': return [zone.name];
    case 'z': case ':z': return [offsetText(zone.offsetMs, letter.slice(0, -1))];
    case 'n': return ['\n'];
    case 't': return ['\t'];
    default: return letter === '%' ? ['%'] : undefined;
  }
}

/** Parses dates as databases write them: `2024-02-29 12:00:00.123`, `2024-02-29T12:00:00Z`, `12:30`. @returns undefined if it is not a date */
export function readTimestamp(text: string, nowMs: number): number | undefined {
  const match = /^(?:(\d{4})-(\d{1,2})-(\d{1,2}))?[T ]?(?:(\d{1,2}):(\d{2})(?::(\d{2}))?)?(?:\.\d+)?Z?$/.exec(text);
  if (match === null || (match[1] === undefined && match[4] === undefined)) return undefined;
  const today = civilTime(nowMs);
  const [, year = today.year, month = today.month, day = today.day, hour = 0, minute = 0, second = 0] = match;
  return epochMsOf(Number(year), Number(month), Number(day), Number(hour), Number(minute), Number(second));
}

/** Directives of strptime: the text that they match and the field that they set. */
const READERS: Readonly<Record<string, readonly [pattern: string, field: keyof Fields | 'skip']>> = {
  Y: ['(\\d{4})', 'year'], m: ['(\\d{1,2})', 'month'], d: ['(\\d{1,2})', 'day'], e: ['\\s*(\\d{1,2})', 'day'], H: ['(\\d{1,2})', 'hour'], M: ['(\\d{1,2})', 'minute'],
  S: ['(\\d{1,2})', 'second'], s: ['(\\d+)', 'epoch'], y: ['(\\d{2})', 'shortYear'], z: ['([-+]\\d{2}:?\\d{2}|Z|UTC)', 'zone'], Z: ['([A-Z]+)', 'skip'],
  b: ['([A-Za-z]{3,9})', 'monthName'], B: ['([A-Za-z]{3,9})', 'monthName'], h: ['([A-Za-z]{3,9})', 'monthName'],
  a: ['([A-Za-z]{3,9})', 'skip'], A: ['([A-Za-z]{3,9})', 'skip'],
}; // biome-ignore format: a table reads best as running text

interface Fields {
  year: string;
  month: string;
  day: string;
  hour: string;
  minute: string;
  second: string;
  epoch: string;
  shortYear: string;
  zone: string;
  monthName: string;
}

/** Parses a date by a format of strptime. Missing parts are those of today, at midnight. @returns undefined if the text does not match */
export function readDateBy(text: string, format: string, nowMs: number): number | undefined {
  const names: (keyof Fields | 'skip')[] = [];
  const source = format
    .replace(/%([RTFD])/g, (_all, letter: string) => JOINED[letter]!)
    .replace(/%([A-Za-z])|\s+|[\\^$.*+?()[\]{}|]/g, (all, letter: string | undefined) => {
      if (letter === undefined) return /\s/.test(all) ? '\\s+' : `\\${all}`;
      const [pattern, name] = READERS[letter] ?? ['(.*)', 'skip'];
      names.push(name);
      return pattern;
    });
  const match = steadyRegex(`^${source}$`).exec(text.trim());
  if (match === null) return undefined;
  const given: Partial<Record<keyof Fields | 'skip', string>> = {};
  for (const [index, name] of names.entries()) given[name] = match[index + 1]!;
  if (given.epoch !== undefined) return Number(given.epoch) * 1_000;
  const today = civilTime(nowMs);
  const named = given.monthName?.toLowerCase();
  const month =
    named === undefined
      ? Number(given.month ?? today.month)
      : MONTHS.findIndex((one) => one.toLowerCase().startsWith(named)) + 1;
  const year =
    given.shortYear === undefined
      ? Number(given.year ?? today.year)
      : Number(given.shortYear) + (Number(given.shortYear) < 69 ? 2_000 : 1_900);
  const [day, hour, minute, second] = [Number(given.day ?? today.day), Number(given.hour ?? 0), Number(given.minute ?? 0), Number(given.second ?? 0)]; // biome-ignore format: one row
  if (month < 1 || month > 12 || day < 1 || day > 31 || hour > 23 || minute > 59 || second > 61) return undefined;
  const zone = /^([-+])(\d{2}):?(\d{2})$/.exec(given.zone ?? '');
  const offsetMs = zone === null ? 0 : (zone[1] === '-' ? -1 : 1) * (Number(zone[2]) * 60 + Number(zone[3])) * 60_000;
  return epochMsOf(year, month, day, hour, minute, second) - offsetMs;
}

/** @source busybox libbb/time.c, parse_datestr */
const FORMS = [
  '%R', '%T', '%m.%d-%R', '%m.%d-%T', '%Y.%m.%d-%R', '%Y.%m.%d-%T', '%b %d %T %Y', '%Y-%m-%d %R', '%Y-%m-%d %T', '%Y-%m-%d %R %z', '%Y-%m-%d %T %z',
  '%Y-%m-%d %H', '%Y-%m-%d', '@%s',
]; // biome-ignore format: a list of names reads best as running text

/** @returns undefined if the text is not a date */
export function readDate(text: string, nowMs: number): number | undefined {
  for (const form of FORMS) {
    const found = readDateBy(text, form, nowMs);
    if (found !== undefined) return found;
  }
  if (/^@-\d+$/.test(text)) return Number(text.slice(1)) * 1_000;
  const digits = /^(\d*?)((?:\d\d){1,5})(?:\.(\d\d))?$/.exec(text);
  if (digits === null || digits[1]!.length > 2) return undefined;
  return readCompact(text, nowMs);
}

/** `[[[[[YY]YY]MM]DD]hh]mm[.ss]` */
function readCompact(text: string, nowMs: number): number | undefined {
  const [whole = '', second = '00'] = text.split('.');
  if (whole.length % 2 > 0 || whole.length > 12) return undefined;
  const now = civilTime(nowMs);
  const two = (n: number) => String(n).padStart(2, '0');
  const usual = `${now.year}${two(now.month)}${two(now.day)}${two(now.hour)}`;
  const full =
    whole.length === 10 ? `${whole < '69' ? '20' : '19'}${whole}` : `${usual.slice(0, 12 - whole.length)}${whole}`;
  return readDateBy(
    `${full.slice(0, 4)}-${full.slice(4, 6)}-${full.slice(6, 8)} ${full.slice(8, 10)}:${full.slice(10, 12)}:${second}`,
    '%Y-%m-%d %T',
    nowMs,
  );
}

/** What a text has said so far. */
interface Spoken {
  year?: number;
  month?: number;
  day?: number;
  timeMs?: number;
  offsetMs?: number;
  /** With `ordinal` 1 the next such day, with -1 the last. */
  weekday?: { readonly day: number; readonly ordinal: number };
  later?: { readonly months: number; readonly days: number; readonly ms: number };
}

const UNITS: Readonly<Record<string, readonly [months: number, days: number, ms: number]>> = {
  year: [12, 0, 0], month: [1, 0, 0], fortnight: [0, 14, 0], week: [0, 7, 0], day: [0, 1, 0], hour: [0, 0, HOUR_MS], minute: [0, 0, 60_000],
  min: [0, 0, 60_000], second: [0, 0, 1_000], sec: [0, 0, 1_000],
}; // biome-ignore format: a table reads best as running text
const COUNTS: Readonly<Record<string, number>> = {
  last: -1,
  this: 0,
  next: 1,
  first: 1,
  a: 1,
  an: 1,
  yesterday: -1,
  tomorrow: 1,
  today: 0,
  now: 0,
};
const ZONE_HOURS: Readonly<Record<string, number>> = {
  z: 0, ut: 0, utc: 0, gmt: 0, wet: 0, bst: 1, cet: 1, cest: 2, eet: 2, eest: 3, msk: 3, ist: 5.5, jst: 9, est: -5, edt: -4, cst: -6, cdt: -5, mst: -7, mdt: -6,
  pst: -8, pdt: -7,
}; // biome-ignore format: a table reads best as running text

const nameIn = (names: readonly string[], word: string) =>
  names.findIndex((name) => name.toLowerCase().startsWith(word.slice(0, 3)));
const anyOf = (names: readonly string[]) =>
  `(${names.join('|')}|${names.map((name) => name.slice(0, 3)).join('|')}|sept|tues|thurs?)\\b\\.?`.toLowerCase();
const MONTH = anyOf(MONTHS);
const OFFSET = '\\s*([-+]\\d\\d?)(?::?(\\d\\d))?(?!\\d)';
const UNIT = `\\s*(${Object.keys(UNITS).join('|')})s?\\b(\\s+ago)?`;
const YEAR = '(?:(?:-|,?\\s+)(\\d{4})(?![\\d:]))?';

/** The items that a date consists of, in any order. Each adds to what is known. */
const ITEMS: readonly (readonly [source: string, read: (parts: readonly (string | undefined)[], known: Spoken) => Spoken])[] = [
  ['(\\d{4})[-/](\\d\\d?)[-/](\\d\\d?)(?:t(?=\\d))?', ([year, month, day]) => dayOf(year, month, day)],
  ['(\\d\\d?)-(\\d\\d?)-(\\d\\d?)', ([year, month, day]) => dayOf(year, month, day)],
  ['(\\d\\d?)/(\\d\\d?)(?:/(\\d+))?', ([month, day, year]) => dayOf(year, month, day)],
  [`(\\d\\d?)[-\\s]*${MONTH}${YEAR}`, ([day, name = '', year]) => dayOf(year, nameIn(MONTHS, name) + 1, day)],
  [`${MONTH}[-\\s]*(\\d\\d?)(?![\\d:])${YEAR}`, ([name = '', day, year]) => dayOf(year, nameIn(MONTHS, name) + 1, day)],
  [`(\\d\\d?)(?=:\\d|\\s*[ap]m\\b)(?::(\\d\\d?)(?::(\\d\\d?(?:[.,]\\d+)?))?)?(?:\\s*([ap])m\\b|${OFFSET})?`, timeOf],
  [`(?:([-+]?\\s*\\d+)|(last|this|next|first|an?)\\s)?${UNIT}`, ([number, word = 'a', unit = '', ago], known) =>
    moved(known, unit, (ago === undefined ? 1 : -1) * (number === undefined ? COUNTS[word]! : Number(number.replace(/\s/g, ''))))],
  ['(yesterday|tomorrow|today|now)\\b', ([word = ''], known) => moved(known, 'day', COUNTS[word]!)],
  [`(?:(last|this|next|first)\\s+)?${anyOf(DAYS)}`, ([word = 'this', name = '']) => ({ weekday: { day: nameIn(DAYS, name), ordinal: COUNTS[word]! } })],
  [`(${Object.keys(ZONE_HOURS).join('|')})\\b(?:${OFFSET}(?!${UNIT}))?`, ([name = '', hours, minutes]) =>
    ({ offsetMs: ZONE_HOURS[name]! * HOUR_MS + offsetOf(hours, minutes) })],
  ['(\\d{2,4})(\\d\\d)(\\d\\d)(?:t(?=\\d))?(?!\\d)', ([year, month, day]) => dayOf(year, month, day)],
  ['(\\d\\d??)(\\d\\d)?(?!\\d)', ([hour = '', minute], known) =>
    known.day !== undefined && known.year === undefined && minute !== undefined ? { year: Number(hour + minute) } : timeOf([hour, minute], known)],
]; // biome-ignore format: a table reads best with one row a line

function dayOf(year: string | undefined, month: string | number | undefined, day: string | undefined): Spoken {
  const century = year?.length !== 2 ? 0 : Number(year) < 69 ? 2_000 : 1_900;
  return { month: Number(month), day: Number(day), ...(year !== undefined && { year: century + Number(year) }) };
}

function timeOf(
  [hours, minutes = '0', seconds = '0', half, ...offset]: readonly (string | undefined)[],
  known: Spoken,
): Spoken {
  const hour = half === undefined ? Number(hours) : (Number(hours) % 12) + (half === 'p' ? 12 : 0);
  const second = Number(seconds.replace(',', '.'));
  const isValid = known.timeMs === undefined && hour < 24 && Number(minutes) < 60 && second < 60;
  const timeMs = isValid ? hour * HOUR_MS + Number(minutes) * 60_000 + second * 1_000 : Number.NaN;
  return offset[0] === undefined ? { timeMs } : { timeMs, offsetMs: offsetOf(offset[0], offset[1]) };
}

function offsetOf(hours = '0', minutes = '0'): number {
  return Number(hours) * HOUR_MS + (hours.startsWith('-') ? -1 : 1) * Number(minutes) * 60_000;
}

function moved({ later = { months: 0, days: 0, ms: 0 } }: Spoken, unit: string, count: number): Spoken {
  const [months, days, ms] = UNITS[unit]!;
  return {
    later: { months: later.months + count * months, days: later.days + count * days, ms: later.ms + count * ms },
  };
}

/** Parses dates as GNU's `date -d` does, including `yesterday`, `2 days ago`, `2024-01-31 +1 month`, `next monday`. */
export function readSpokenDate(text: string, nowMs: number, zoneAt: ZoneAt = () => UTC): number | undefined {
  if (/^\s*@-?\d{1,15}(\.\d+)?\s*$/.test(text)) return Number(text.trim().slice(1)) * 1_000;
  let known: Spoken = {};
  for (let rest = text.toLowerCase().trim(); rest !== ''; rest = rest.replace(/^[\s,]+/, '')) {
    const [source, read] = ITEMS.find(([each]) => steadyRegex(`^${each}`).test(rest)) ?? [];
    if (read === undefined) return undefined;
    const [all, ...parts] = steadyRegex(`^${source}`).exec(rest)!;
    known = { ...known, ...read(parts, known) };
    rest = rest.slice(all.length);
  }
  const moment = momentOf(known, nowMs, zoneAt);
  return Math.abs(moment) < 1e18 ? moment : undefined;
}

/** @returns NaN if there is no such day or time */
function momentOf(known: Spoken, nowMs: number, zoneAt: ZoneAt): number {
  const localMs = nowMs + zoneAt(nowMs).offsetMs;
  const today = civilTime(localMs);
  const { year = today.year, month = today.month, day = today.day, weekday, later } = known;
  if (month < 1 || month > 12 || day < 1 || day > daysInMonth(year, month)) return Number.NaN;
  const keepsTime = later !== undefined && known.day === undefined && weekday === undefined;
  const timeMs = known.timeMs ?? (keepsTime ? localMs - epochMsOf(year, month, day) : 0);
  let days = day - 1 + (later?.days ?? 0);
  // Beside a date, the name of its day has no effect.
  if (weekday !== undefined && known.day === undefined) {
    const ahead = (weekday.day - today.weekday + 7) % 7;
    days += ahead + 7 * (weekday.ordinal > 0 && ahead > 0 ? 0 : weekday.ordinal);
  }
  const months = year * 12 + month - 1 + (later?.months ?? 0);
  const local = epochMsOf(Math.floor(months / 12), (((months % 12) + 12) % 12) + 1, 1) + days * DAY_MS + timeMs;
  if (!Number.isFinite(local)) return Number.NaN;
  return local - (known.offsetMs ?? zoneAt(local - zoneAt(local).offsetMs).offsetMs) + (later?.ms ?? 0);
}
