/**
 * Cron schedules: five fields, or a descriptor such as `@hourly`.
 * @source github.com/robfig/cron/v3 parser.go, spec.go, constantdelay.go
 */
import { goQuote } from '../go-quote.ts';
import { badGoDuration, type CivilTime, civilTime, durationMs, epochMsOf } from './time.ts';
import { zoneOffsetMs } from './time-zones.ts';

interface Field {
  readonly values: ReadonlySet<number>;
  /** It has a `*` or `?` without a step. */
  readonly isStar: boolean;
}

interface Calendar extends Readonly<Record<'minutes' | 'hours' | 'days' | 'months' | 'weekdays', Field>> {
  /** Undefined for UTC. */
  readonly zone: string | undefined;
}

/** Times on the calendar, or a fixed interval such as `@every 90s`. */
export type CronSchedule = Calendar | { readonly everyMs: number };

export type CronResult =
  | { readonly ok: true; readonly schedule: CronSchedule }
  | { readonly ok: false; readonly error: string };

class CronError extends Error {}

const MONTHS = ['jan', 'feb', 'mar', 'apr', 'may', 'jun', 'jul', 'aug', 'sep', 'oct', 'nov', 'dec'];
const WEEKDAYS = ['sun', 'mon', 'tue', 'wed', 'thu', 'fri', 'sat'];
const DESCRIPTORS: Readonly<Record<string, string>> = {
  '@yearly': '0 0 1 1 *',
  '@annually': '0 0 1 1 *',
  '@monthly': '0 0 1 * *',
  '@weekly': '0 0 * * 0',
  '@daily': '0 0 * * *',
  '@midnight': '0 0 * * *',
  '@hourly': '0 * * * *',
};
const EVERY = '@every ';

/**
 * Parses a schedule; the error is the text that the CronJob's validation reports.
 * @param zone  the time zone, unless the text begins with `TZ=` or `CRON_TZ=`
 */
export function parseCron(text: string, zone?: string): CronResult {
  try {
    if (text === '') throw new CronError('empty spec string');
    return { ok: true, schedule: /^(CRON_)?TZ=/.test(text) ? parseWithZone(text) : parseSchedule(text, zone) };
  } catch (error) {
    if (error instanceof CronError) return { ok: false, error: error.message };
    throw error;
  }
}

function parseWithZone(text: string): CronSchedule {
  const space = text.indexOf(' ');
  // The library panics here, and Kubernetes reports the panic.
  if (space === -1) throw new CronError('invalid schedule format: runtime error: slice bounds out of range [:-1]');
  const zone = text.slice(text.indexOf('=') + 1, space);
  if (zoneOffsetMs(zone, 0) === undefined) {
    const problem = /^[/\\]|\.\./.test(zone) ? 'time: invalid location name' : `unknown time zone ${zone}`;
    throw new CronError(`provided bad location ${zone}: ${problem}`);
  }
  return parseSchedule(text.slice(space).trim(), zone);
}

function parseSchedule(text: string, zone: string | undefined): CronSchedule {
  if (text.startsWith(EVERY)) return parseInterval(text);
  const written = text.startsWith('@') ? DESCRIPTORS[text] : text;
  if (written === undefined) throw new CronError(`unrecognized descriptor: ${text}`);
  const fields = written.match(/\P{White_Space}+/gu) ?? [];
  if (fields.length !== 5)
    throw new CronError(`expected exactly 5 fields, found ${fields.length}: [${fields.join(' ')}]`);
  const [minutes = '', hours = '', days = '', months = '', weekdays = ''] = fields;
  return {
    minutes: parseField(minutes, { min: 0, max: 59 }),
    hours: parseField(hours, { min: 0, max: 23 }),
    days: parseField(days, { min: 1, max: 31 }),
    months: parseField(months, { min: 1, max: 12, names: MONTHS }),
    weekdays: parseField(weekdays, { min: 0, max: 6, names: WEEKDAYS }),
    zone,
  };
}

function parseInterval(text: string): CronSchedule {
  const duration = text.slice(EVERY.length);
  const ms = durationMs(duration);
  if (ms === undefined) throw new CronError(`failed to parse duration ${text}: ${badGoDuration(duration)}`);
  return { everyMs: Math.max(1, Math.floor(ms / 1000)) * 1000 };
}

interface Bounds {
  readonly min: number;
  readonly max: number;
  readonly names?: readonly string[];
}

function parseField(field: string, bounds: Bounds): Field {
  const ranges = field.split(',').flatMap((part) => (part === '' ? [] : parseRange(part, bounds)));
  return { values: new Set(ranges.flatMap(({ values }) => [...values])), isStar: ranges.some(({ isStar }) => isStar) };
}

/** `*`, `5`, `mon` or `1-5`, each with an optional step. */
function parseRange(part: string, { min, max, names = [] }: Bounds): Field {
  const numberOf = (text: string) => {
    const index = names.indexOf(text.toLowerCase());
    return index >= 0 ? BigInt(index + min) : integerOf(text);
  };
  const [range = '', stepText, ...moreSteps] = part.split('/');
  const [lowText = '', highText, ...moreHyphens] = range.split('-');
  const isAll = lowText === '*' || lowText === '?';
  const low = isAll ? min : numberOf(lowText);
  if (!isAll && moreHyphens.length > 0) throw new CronError(`too many hyphens: ${part}`);
  const high = isAll ? max : highText !== undefined ? numberOf(highText) : stepText !== undefined ? max : low;
  if (moreSteps.length > 0) throw new CronError(`too many slashes: ${part}`);
  const step = stepText === undefined ? 1 : Number(integerOf(stepText));
  if (low < min) throw new CronError(`beginning of range (${low}) below minimum (${min}): ${part}`);
  if (high > max) throw new CronError(`end of range (${high}) above maximum (${max}): ${part}`);
  if (low > high) throw new CronError(`beginning of range (${low}) beyond end of range (${high}): ${part}`);
  if (step === 0) throw new CronError(`step of range should be a positive number: ${part}`);
  const values = new Set<number>();
  for (let value = Number(low); value <= high; value += step) values.add(value);
  return { values, isStar: isAll && step === 1 };
}

function integerOf(text: string): bigint {
  const value = /^[-+]?\d+$/.test(text) ? BigInt(text) : undefined;
  if (value === undefined || value !== BigInt.asIntN(64, value)) {
    const problem = value === undefined ? 'invalid syntax' : 'value out of range';
    throw new CronError(`failed to parse int from ${text}: strconv.Atoi: parsing ${goQuote(text)}: ${problem}`);
  }
  if (value < 0) throw new CronError(`negative number (${value}) not allowed: ${text}`);
  return value;
}

const MINUTE_MS = 60_000;
const HOUR_MS = 3_600_000;
const FIVE_YEARS = 5;

/**
 * The first scheduled time after `afterMs`; undefined when there is none within five years.
 * An hour that daylight saving time skips is skipped; one that comes twice counts twice.
 * It takes the library's steps, because they also decide what happens where the clocks change at midnight or by half an hour.
 */
export function nextCronTime(schedule: CronSchedule, afterMs: number): number | undefined {
  if ('everyMs' in schedule) return Math.floor(afterMs / 1000) * 1000 + schedule.everyMs;
  const { minutes, hours, months, zone } = schedule;
  // The field `,` is valid and has no values.
  if (minutes.values.size === 0 || hours.values.size === 0) return undefined;
  const offsetAt = (ms: number) => zoneOffsetMs(zone, ms) ?? 0;
  const clockAt = (ms: number) => civilTime(ms + offsetAt(ms));
  /** Go's time.Date. */
  const instantOf = ({ year, month, day, hour, minute }: CivilTime) => {
    const shownMs = month > 12 ? epochMsOf(year + 1, 1, day, hour, minute) : epochMsOf(year, month, day, hour, minute);
    return shownMs - offsetAt(shownMs - offsetAt(shownMs));
  };
  let atMs = Math.floor(afterMs / 1000) * 1000 + 1000;
  let clock = clockAt(atMs);
  const lastYear = clock.year + FIVE_YEARS;
  let hasMoved = false;
  const moveTo = (ms: number) => {
    [atMs, clock, hasMoved] = [ms, clockAt(ms), true];
  };
  /** Only the first step clears the smaller fields. */
  const clear = (fields: Partial<CivilTime>) => {
    if (!hasMoved) moveTo(instantOf({ ...clock, minute: 0, ...fields }));
  };
  const nextMinute = () => moveTo((Math.floor(atMs / MINUTE_MS) + 1) * MINUTE_MS);
  /** Moves on until each field matches. @returns false if one wrapped around, so that the larger ones must be checked again */
  const settle = (): boolean => {
    while (!months.values.has(clock.month)) {
      clear({ day: 1, hour: 0 });
      moveTo(instantOf({ ...clock, month: clock.month + 1 }));
      if (clock.month === 1) return false;
    }
    while (!dayMatches(schedule, clock)) {
      clear({ hour: 0 });
      moveTo(instantOf({ ...clock, day: clock.day + 1 }));
      if (clock.hour !== 0) moveTo(atMs + ((clock.hour > 12 ? 24 : 0) - clock.hour) * HOUR_MS);
      if (clock.day === 1) return false;
    }
    while (!hours.values.has(clock.hour)) {
      clear({});
      moveTo(atMs + HOUR_MS);
      if (clock.hour === 0) return false;
    }
    while (!minutes.values.has(clock.minute)) {
      nextMinute();
      if (clock.minute === 0) return false;
    }
    if (atMs % MINUTE_MS === 0) return true;
    nextMinute();
    return false;
  };
  while (clock.year <= lastYear) if (settle()) return atMs;
  return undefined;
}

/** If neither of the two fields is a star, it is enough that one matches. */
function dayMatches({ days, weekdays }: Calendar, { day, weekday }: CivilTime): boolean {
  const [byDay, byWeekday] = [days.values.has(day), weekdays.values.has(weekday)];
  return days.isStar || weekdays.isStar ? byDay && byWeekday : byDay || byWeekday;
}
