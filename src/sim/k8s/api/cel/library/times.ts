/**
 * Timestamps and durations. Both are kept in microseconds.
 * @source github.com/google/cel-go/common/types/{timestamp,duration}.go
 */
import {
  type CivilTime,
  civilTime,
  epochMsOf,
  formatMicroTime,
  parseGoDuration,
  parseMicroTime,
} from '../../../../lib/time/time.ts';
import { zoneOffsetMs } from '../../../../lib/time/time-zones.ts';
import { fail } from '../cel-values.ts';
import { type Overload, overload } from './overload.ts';

const SECOND = 1_000_000n;
/** A time or duration with a part of a microsecond. */
const FINER = /\.\d{6}0*[1-9]|\.\d{3}0*[1-9]\d*ms|\.0*[1-9]\d*[uµμ]s|[1-9]\d{0,2}ns/;
const DURATION_UNITS = { Hours: 3_600n * SECOND, Minutes: 60n * SECOND, Seconds: SECOND, Milliseconds: 1_000n };

const PARTS: Readonly<Record<string, (time: CivilTime, epochMs: number) => number>> = {
  FullYear: ({ year }) => year,
  Month: ({ month }) => month - 1,
  Date: ({ day }) => day,
  DayOfMonth: ({ day }) => day - 1,
  DayOfWeek: ({ weekday }) => weekday,
  DayOfYear: ({ year }, epochMs) => Math.floor((epochMs - epochMsOf(year, 1, 1)) / 86_400_000),
  Hours: ({ hour }) => hour,
  Minutes: ({ minute }) => minute,
  Seconds: ({ second }) => second,
  Milliseconds: (_time, epochMs) => epochMs - Math.floor(epochMs / 1_000) * 1_000,
};

export function times(): readonly Overload[] {
  const parsed = (text: string, us: number | undefined, type: string) => {
    if (us === undefined) return fail(`type conversion error from 'string' to 'google.protobuf.${type}'`);
    return FINER.test(text) ? fail(`not simulated: the nanoseconds of ${text}`) : BigInt(us);
  };
  return [
    overload('timestamp(string): timestamp', (text: string) => parsed(text, parseMicroTime(text), 'Timestamp')),
    overload('timestamp(int): timestamp', (seconds: bigint) => seconds * SECOND),
    overload('duration(string): duration', (text: string) => parsed(text, parseGoDuration(text), 'Duration')),
    overload('int(timestamp): int', (us: bigint) => us / SECOND),
    overload('int(duration): int', (us: bigint) => us * 1_000n),
    overload('string(timestamp): string', timestampText),
    overload('string(duration): string', durationText),
    ...['timestamp, duration): timestamp', 'duration, timestamp): timestamp', 'duration, duration): duration'].map(
      (types) => overload(`_+_(${types}`, (a: bigint, b: bigint) => a + b),
    ),
    ...['timestamp, duration): timestamp', 'timestamp, timestamp): duration', 'duration, duration): duration'].map(
      (types) => overload(`_-_(${types}`, (a: bigint, b: bigint) => a - b),
    ),
    ...Object.entries(DURATION_UNITS).map(([name, unit]) =>
      overload(`duration get${name}(): int`, (us: bigint) => us / unit),
    ),
    ...Object.entries(PARTS).flatMap(([name, part]) => {
      const run = (us: bigint, zone?: string) => {
        const epochMs = Math.floor(Number(us) / 1_000);
        const localMs = epochMs + offsetMs(zone, epochMs);
        return BigInt(part(civilTime(localMs), localMs));
      };
      return [overload(`timestamp get${name}(): int`, run), overload(`timestamp get${name}(string): int`, run)];
    }),
  ];
}

/** @param zone  a name, or an offset such as `-03:30` */
function offsetMs(zone: string | undefined, epochMs: number): number {
  const [, sign, hours, minutes] = /^([+-]?)(\d+):(\d+)$/.exec(zone ?? '') ?? [];
  if (hours !== undefined) return (sign === '-' ? -1 : 1) * (Number(hours) * 60 + Number(minutes)) * 60_000;
  return zoneOffsetMs(zone, epochMs) ?? fail(`unknown time zone ${zone}`);
}

export function timestampText(us: bigint): string {
  return formatMicroTime(Number(us)).replace(/\.?0*Z$/, 'Z');
}

export function durationText(us: bigint): string {
  return `${Number(us) / Number(SECOND)}s`;
}
