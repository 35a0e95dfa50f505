/** Dates as `date`, `ls` and `stat` print them. */
import { steadyRegex } from '../../api/regex/steady-regex.ts';
import { civilTime, epochMsOf } from '../../api/time.ts';

const DAYS = ['Sunday', 'Monday', 'Tuesday', 'Wednesday', 'Thursday', 'Friday', 'Saturday'];
const MONTHS = [
  'January', 'February', 'March', 'April', 'May', 'June', 'July', 'August', 'September', 'October', 'November', 'December',
]; // biome-ignore format: a list of names reads best as running text

/** Week number of ISO 8601: a week belongs to the year of its Thursday. */
function weekOf(epochMs: number): number {
  const day = Math.floor(epochMs / 86_400_000);
  const thursday = day - ((((day + 3) % 7) + 7) % 7) + 3;
  const { year } = civilTime(thursday * 86_400_000);
  return Math.floor((thursday - epochMsOf(year, 1, 1) / 86_400_000) / 7) + 1;
}

/** Formats a time as strftime does. */
export function formatDate(epochMs: number, format: string): string {
  const t = civilTime(epochMs);
  const two = (n: number) => String(n).padStart(2, '0');
  const weekday = (((Math.floor(epochMs / 86_400_000) + 4) % 7) + 7) % 7;
  const day = DAYS[weekday]!;
  const dayOfYear = Math.floor((epochMs - epochMsOf(t.year, 1, 1)) / 86_400_000);
  const month = MONTHS[t.month - 1]!;
  const time = `${two(t.hour)}:${two(t.minute)}:${two(t.second)}`;
  const date = `${t.year}-${two(t.month)}-${two(t.day)}`;
  const parts: Readonly<Record<string, string>> = {
    Y: String(t.year), y: two(t.year % 100), C: two(Math.floor(t.year / 100)), m: two(t.month), d: two(t.day), e: String(t.day).padStart(2),
    H: two(t.hour), I: two(t.hour % 12 || 12), k: String(t.hour).padStart(2), l: String(t.hour % 12 || 12).padStart(2), M: two(t.minute), S: two(t.second),
    s: String(Math.floor(epochMs / 1_000)), N: String(Math.floor(epochMs % 1_000)).padStart(3, '0').padEnd(9, '0'), T: time, R: time.slice(0, 5),
    F: date, D: `${two(t.month)}/${two(t.day)}/${two(t.year % 100)}`, a: day.slice(0, 3), A: day, b: month.slice(0, 3), h: month.slice(0, 3), B: month,
    p: t.hour < 12 ? 'AM' : 'PM', r: `${two(t.hour % 12 || 12)}:${time.slice(3)} ${t.hour < 12 ? 'AM' : 'PM'}`, u: String(weekday || 7), w: String(weekday),
    V: two(weekOf(epochMs)), U: two(Math.floor((dayOfYear + 7 - weekday) / 7)), W: two(Math.floor((dayOfYear + 7 - ((weekday + 6) % 7)) / 7)),
    j: String(dayOfYear + 1).padStart(3, '0'), c: `${day.slice(0, 3)} ${month.slice(0, 3)} ${String(t.day).padStart(2)} ${time} ${t.year}`,
    x: `${two(t.month)}/${two(t.day)}/${two(t.year % 100)}`, X: time, Z: 'UTC', z: '+0000', n: '\n', t: '\t', '%': '%',
  }; // biome-ignore format: a table reads best as running text
  return format.replace(/%([A-Za-z%])/g, (all, letter: string) => parts[letter] ?? all);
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

const JOINED: Readonly<Record<string, string>> = { R: '%H:%M', T: '%H:%M:%S', F: '%Y-%m-%d', D: '%m/%d/%y' };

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

const UNITS_MS: Readonly<Record<string, number>> = {
  sec: 1_000, second: 1_000, min: 60_000, minute: 60_000, hour: 3_600_000, day: 86_400_000, week: 604_800_000, fortnight: 1_209_600_000,
}; // biome-ignore format: a table reads best as running text

/** Parses dates as GNU's `date -d` does, including `yesterday`, `2 days ago`, `2024-01-31 +1 month`, `next monday`. */
export function readSpokenDate(text: string, nowMs: number): number | undefined {
  let rest = ` ${text.toLowerCase().trim()} `;
  let offsetMs = 0;
  let months = 0;
  let weekday: number | undefined;
  const take = (pattern: RegExp, use: (match: readonly string[]) => void) => {
    rest = rest.replace(pattern, (...match) => {
      use(match as readonly string[]);
      return ' ';
    });
  };
  take(steadyRegex(/(?<= )([-+]?\s*\d+|next|last|a|an)?\s*(sec|second|min|minute|hour|day|week|fortnight|month|year)s?(\s+ago)?(?= )/g), ([, count = '1', unit = '', ago]) => {
    const number = { next: 1, last: -1, a: 1, an: 1 }[count] ?? Number(count.replace(/\s/g, ''));
    const times = ago === undefined ? number : -number;
    if (unit === 'month' || unit === 'year') months += times * (unit === 'year' ? 12 : 1);
    else offsetMs += times * UNITS_MS[unit]!;
  }); // biome-ignore format: one pattern
  take(/ (today|now|yesterday|tomorrow)(?= )/g, ([, word]) => {
    offsetMs += word === 'yesterday' ? -86_400_000 : word === 'tomorrow' ? 86_400_000 : 0;
  });
  take(/ (next |last |this )?(sun|mon|tue|wed|thu|fri|sat)[a-z]*,?(?= )/g, ([, which = '', name = '']) => {
    weekday =
      DAYS.findIndex((day) => day.toLowerCase().startsWith(name)) +
      (which === 'next ' ? 7 : which === 'last ' ? -7 : 0);
  });
  const given = rest
    .replace(/\b(utc|gmt)\b/g, ' ')
    .replace(/(\d)t(\d)/, '$1 $2')
    .replace(/(?<=\d)(\.\d+)?z?(?= |[-+]\d\d:?\d\d )/g, '')
    .replace(/(?<=:\d\d)(?=[-+])/, ' ')
    .replace(/ +/g, ' ')
    .trim();
  const base = given === '' ? nowMs : (readDate(given, nowMs) ?? readOther(given, nowMs));
  if (base === undefined || isMissingDay(given)) return undefined;
  let result = addMonths(base, months) + offsetMs;
  // Beside a date, the name of its day has no effect.
  if (weekday !== undefined && !/\d{4}/.test(given)) {
    const midnight = Math.floor(result / 86_400_000) * 86_400_000;
    const today = (Math.floor(result / 86_400_000) + 4) % 7;
    const wanted = ((weekday % 7) + 7) % 7;
    const ahead = (wanted - today + 7) % 7;
    const isSkipped = weekday >= 7 && ahead === 0;
    result = midnight + (ahead + (weekday < 0 ? -7 : isSkipped ? 7 : 0)) * 86_400_000;
  }
  return result;
}

/** GNU refuses the 30th of February; busybox takes it for a day in March. */
function isMissingDay(text: string): boolean {
  const [, year, month, day] = (/^(\d{4})[-/](\d\d?)[-/](\d\d?)/.exec(text) ?? []).map(Number);
  return day !== undefined && civilTime(epochMsOf(year!, month!, day)).day !== day;
}

function readOther(text: string, nowMs: number): number | undefined {
  for (const form of ['%Y/%m/%d', '%Y/%m/%d %T', '%Y%m%d', '%Y%m%d %T', '%Y%m%d %R', '%d %b %Y', '%b %d %Y', '%b %d, %Y', '%d %b %Y %T', '%d %b %Y %T %z', '%m/%d/%Y']) {
    const found = readDateBy(text, form, nowMs);
    if (found !== undefined) return found;
  } // biome-ignore format: a list of forms
  return undefined;
}

function addMonths(epochMs: number, months: number): number {
  if (months === 0) return epochMs;
  const { year, month, day, hour, minute, second } = civilTime(epochMs);
  const all = year * 12 + month - 1 + months;
  return epochMsOf(Math.floor(all / 12), (((all % 12) + 12) % 12) + 1, day, hour, minute, second);
}

/** Offset of a time zone that is defined without a file, such as `UTC+3` or `EST5`. */
export function zoneOffsetMs(zone: string | undefined): number {
  const match = /^[A-Za-z]{3,}([-+]?)(\d{1,2})(?::(\d{2}))?/.exec(zone ?? '');
  if (match === null) return 0;
  return (match[1] === '-' ? 1 : -1) * (Number(match[2]) * 60 + Number(match[3] ?? 0)) * 60_000;
}
