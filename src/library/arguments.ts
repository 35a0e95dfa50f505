/** Checks arguments at run time, because callers may use JavaScript without types. */
import { inspect } from 'node:util';
import { parseDuration } from '../sim/api/time.ts';
import type { Us } from '../sim/kernel/units.ts';

/** @param method  names the caller in the error */
export function durationUs(method: string, duration: unknown): Us {
  let us: number | undefined;
  if (typeof duration === 'number') us = Math.round(duration * 1_000);
  // Text without a unit is refused, because it could mean seconds as well as milliseconds.
  if (typeof duration === 'string' && !/^[\d.]*[1-9][\d.]*$/.test(duration)) us = parseDuration(duration);
  if (us !== undefined && Number.isSafeInteger(us) && us >= 0) return us;
  throw new Error(`${method}: ${shown(duration)} is not a duration; use '90s', '5m' or a number of milliseconds.`);
}

/** A value for an error message, on one line. */
export function shown(value: unknown): string {
  return inspect(value, { depth: 1, breakLength: Number.POSITIVE_INFINITY, maxStringLength: 80, maxArrayLength: 5 });
}
