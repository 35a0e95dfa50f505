/** Shapes of the single values that own images and their calls share. */

import { type SettingKind, variableOf } from '../../k8s/api/protocols/own-setting.ts';
import { type Shape, scalar } from '../../lib/schema/shape.ts';
import { parseDuration } from '../../lib/time/time.ts';
import { booleanOf } from '../../lib/yaml/settings.ts';

/** Also accepts a number, because YAML parses `cpu: 1` and `logs: [42]` as numbers. */
export function validText(wanted: string, isValid: (text: string) => boolean = () => true): Shape<string | undefined> {
  return scalar(wanted, (value) =>
    ['string', 'number'].includes(typeof value) && isValid(String(value)) ? String(value) : undefined,
  );
}

export function setting({ wanted, parse }: SettingKind): Shape<string | undefined> {
  return validText(`${wanted}, or a variable that holds one`, (given) => {
    const variable = variableOf(given);
    const value = variable === undefined ? given : variable.fallback;
    return value === undefined || parse(value) !== undefined;
  });
}

export function integer(what: string, low: number, high: number): Shape<number | undefined> {
  return scalar(`${what} from ${low} to ${high}`, (value) =>
    typeof value === 'number' && Number.isInteger(value) && value >= low && value <= high ? value : undefined,
  );
}

const YEAR_US = 365 * 86_400_000_000;
/** A number without a unit could be seconds or milliseconds. */
export const duration = validText(
  'a duration of up to a year, such as 3s or 1m30s',
  (given) => /^0$|[a-z]$/.test(given) && (parseDuration(given) ?? Number.NaN) <= YEAR_US,
);
export const anyText = validText('a text');
export const trueOrFalse = scalar('true or false', booleanOf);
export const status = integer('an HTTP status', 100, 599);
