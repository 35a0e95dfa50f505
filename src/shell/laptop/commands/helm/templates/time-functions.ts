/**
 * Template functions for times and durations. The local zone is UTC.
 * @source github.com/Masterminds/sprig date.go
 */

import { functionsOf, type Row, refused } from '../../../../../sim/lib/go-template/function-table.ts';
import { type Functions, GoStruct, Int64, kindOf, plain } from '../../../../../sim/lib/go-template/values.ts';
import { localZone, UTC } from '../../../../../sim/lib/time/local-time.ts';
import { badGoDuration, durationMs, formatGoDuration } from '../../../../../sim/lib/time/time.ts';
import { zoneOffsetMs } from '../../../../../sim/lib/time/time-zones.ts';
import { formatGoTime } from './time-layout.ts';

const absentMethods = refused(
  'Add AddDate AppendBinary AppendFormat AppendText Clock Compare Date GoString GobEncode ISOWeek In IsDST Location MarshalBinary MarshalJSON ' +
    'MarshalText Month Nanosecond Round Sub Truncate Weekday Zone ZoneBounds',
  'the method of times',
);

class GoTime extends GoStruct {
  readonly atMs: number;
  constructor(atMs: number) {
    const format = (layout: string) => formatGoTime(atMs, layout);
    const part = (layout: string): Row => ['', () => BigInt(format(layout))];
    const since1970 = (perSecond: bigint): Row => [
      '',
      () => new Int64((BigInt(Math.floor(atMs)) * perSecond) / 1_000n),
    ];
    const text = format('2006-01-02 15:04:05.999 -0700 MST');
    const methods = functionsOf({
      Format: ['s', format],
      String: ['', () => text],
      Unix: since1970(1n),
      UnixMilli: since1970(1_000n),
      UnixMicro: since1970(1_000_000n),
      UnixNano: since1970(1_000_000_000n),
      Year: part('2006'),
      YearDay: part('002'),
      Day: part('2'),
      Hour: part('15'),
      Minute: part('4'),
      Second: part('5'),
      UTC: ['', () => this],
      Local: ['', () => this],
      IsZero: ['', () => false],
      After: ['t', (other: GoTime) => atMs > other.atMs],
      Before: ['t', (other: GoTime) => atMs < other.atMs],
      Equal: ['t', (other: GoTime) => atMs === other.atMs],
    });
    super('time.Time', { ...absentMethods, ...methods }, { text, json: format('2006-01-02T15:04:05.999Z07:00') });
    this.atMs = atMs;
  }
}

function mustMove(by: string, { atMs }: GoTime): GoTime {
  const ms = durationMs(by);
  if (ms === undefined) throw new Error(badGoDuration(by));
  return new GoTime(atMs + ms);
}

/** sprig reads seconds only from an int64 or a text, so a number from YAML is 0s. */
function duration(seconds: unknown): string {
  const isRead = seconds instanceof Int64 || (typeof seconds === 'string' && /^[-+]?\d+$/.test(seconds));
  return formatGoDuration(isRead ? Number(plain(seconds)) * 1e6 : 0);
}

export function timeFunctions(nowMs: number): Functions {
  const momentOf = (value: unknown): number =>
    value instanceof GoTime ? value.atMs : kindOf(value) === 'int' ? Number(plain(value)) * 1_000 : nowMs;
  const inZone = (layout: string, at: unknown, name = 'UTC') => {
    const atMs = momentOf(at);
    const isKnown = name !== 'Local' && zoneOffsetMs(name, 0) !== undefined;
    return formatGoTime(atMs, layout, isKnown ? localZone(name, true)(atMs) : UTC);
  };
  const moved: Row = ['st', (by: string, { atMs }: GoTime) => new GoTime(atMs + (durationMs(by) ?? 0))];
  return functionsOf({
    now: ['', () => new GoTime(nowMs)],
    date: ['sa', inZone],
    dateInZone: ['sas', inZone],
    date_in_zone: ['sas', inZone],
    htmlDate: ['a', (at: unknown) => inZone('2006-01-02', at)],
    htmlDateInZone: ['as', (at: unknown, zone: string) => inZone('2006-01-02', at, zone)],
    dateModify: moved,
    date_modify: moved,
    mustDateModify: ['st', mustMove],
    must_date_modify: ['st', mustMove],
    unixEpoch: ['t', ({ atMs }: GoTime) => String(Math.floor(atMs / 1_000))],
    ago: ['a', (at: unknown) => formatGoDuration(Math.round((nowMs - momentOf(at)) / 1_000) * 1e6)],
    duration: ['a', duration],
  });
}
