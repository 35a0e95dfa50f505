/** Checks arguments at run time, because callers may use JavaScript without types. */
import { inspect } from 'node:util';
import { didYouMean } from '../../sim/lib/schema/did-you-mean.ts';
import { parseDuration } from '../../sim/lib/time/time.ts';
import type { Us } from '../../sim/lib/units.ts';

/** @param method  names the caller in the error */
export function durationUs(method: string, duration: unknown): Us {
  let us: number | undefined;
  if (typeof duration === 'number') us = Math.round(duration * 1_000);
  // Text without a unit is refused, because it could mean seconds as well as milliseconds.
  if (typeof duration === 'string' && !/^[\d.]*[1-9][\d.]*$/.test(duration)) us = parseDuration(duration);
  if (us !== undefined && Number.isSafeInteger(us) && us >= 0) return us;
  throw new Error(`${method}: ${shown(duration)} is not a duration; use '90s', '5m' or a number of milliseconds.`);
}

/** Refuses anything but an object with some of these fields. @param example  options as a caller would write them */
export function checkOptions(method: string, options: unknown, names: readonly string[], example: string): void {
  if (!isPlainObject(options)) throw new Error(`${method} takes options such as ${example}, not ${shown(options)}.`);
  const unknown = Object.keys(options).find((name) => !names.includes(name));
  if (unknown === undefined) return;
  const hint = didYouMean(unknown, names) || `; it has ${names.join(', ')}.`;
  throw new Error(`${method} has no option ${shown(unknown)}${hint}`);
}

export function checkSwitch(method: string, name: string, value: unknown): void {
  if (value !== undefined && typeof value !== 'boolean')
    throw new Error(`${method}: ${name} must be true or false, not ${shown(value)}.`);
}

/** Accepts undefined and empty text, which stand for the default. */
export function checkNamespace(method: string, namespace: unknown): void {
  if (namespace === undefined || (typeof namespace === 'string' && /^[a-z\d-]*$/.test(namespace))) return;
  throw new Error(`${method}: ${shown(namespace)} is not the name of a namespace, such as 'default'.`);
}

/** Whether JSON shows what it holds, unlike a URL, Map, Buffer or promise. It may be of a client's class, or from Jest's sandbox. */
export function isPlainObject(value: unknown): value is object {
  return Object.prototype.toString.call(value) === '[object Object]';
}

/** A value for an error message, on one line. */
export function shown(value: unknown): string {
  if (value instanceof URL) return `the URL ${value.href}`;
  return inspect(value, { depth: 1, breakLength: Number.POSITIVE_INFINITY, maxStringLength: 80, maxArrayLength: 5 });
}
