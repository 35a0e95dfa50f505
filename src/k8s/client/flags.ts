/** Parses the command-line flags of Kubernetes components, with the error texts of cobra and pflag. */
import { badGoDuration, parseGoDuration } from '../../lib/time/time.ts';

export type FlagType = 'string' | 'bool' | 'int' | 'duration' | 'strings' | 'map';

export interface FlagRow {
  readonly type: FlagType;
  readonly default?: string;
  /** The end of pflag's warning `Flag --x has been deprecated, …`. */
  readonly deprecated?: string;
}

/** The flags of a component: name without dashes → type and default value as text. */
export type FlagTable = Readonly<Record<string, FlagRow>>;

/**
 * A table from the names of each type, separated by spaces: `{bool: 'help version', int: 'v=0'}`. A default value follows an equals sign.
 */
export function flagTable(byType: Readonly<Partial<Record<FlagType, string>>>): FlagTable {
  const rows = (Object.entries(byType) as [FlagType, string][]).flatMap(([type, names]) =>
    names
      .split(' ')
      .filter((name) => name !== '')
      .map((name): [string, FlagRow] => {
        const equals = name.indexOf('=');
        return equals < 0 ? [name, { type }] : [name.slice(0, equals), { type, default: name.slice(equals + 1) }];
      }),
  );
  return Object.fromEntries(rows);
}

export interface ParsedFlags {
  /** Flag values as text, including defaults. Lists and maps are comma-separated; a repeated list flag is joined with commas. */
  readonly values: ReadonlyMap<string, string>;
  /** Names of the flags given on the command line. */
  readonly set: ReadonlySet<string>;
}

export type FlagResult =
  | { readonly ok: true; readonly flags: ParsedFlags; readonly warnings: readonly string[] }
  | { readonly ok: false; readonly error: string };

/**
 * Parses `--name=value`, `--name value` and `--switch`.
 * @returns the first error in pflag's words: `unknown flag: --foo`, `flag needs an argument: --foo`,
 *   `invalid argument "x" for "--foo" flag: strconv.ParseBool: parsing "x": invalid syntax`
 */
export function parseFlags(table: FlagTable, args: readonly string[]): FlagResult {
  const values = new Map<string, string>();
  const set = new Set<string>();
  const warnings: string[] = [];
  for (const [name, flag] of Object.entries(table)) if (flag.default !== undefined) values.set(name, flag.default);
  for (let i = 0; i < args.length; i++) {
    const argument = args[i]!;
    if (!argument.startsWith('-') || argument === '-') return { ok: false, error: `unknown command "${argument}"` };
    if (!argument.startsWith('--'))
      return { ok: false, error: `unknown shorthand flag: '${argument[1]}' in ${argument}` };
    const equals = argument.indexOf('=');
    const name = argument.slice(2, equals < 0 ? undefined : equals).replaceAll('_', '-');
    const flag = table[name];
    if (flag === undefined) return { ok: false, error: `unknown flag: --${name}` };
    let value: string;
    if (equals >= 0) value = argument.slice(equals + 1);
    else if (flag.type === 'bool') value = 'true';
    else if (args[i + 1] === undefined) return { ok: false, error: `flag needs an argument: --${name}` };
    else value = args[++i]!;
    const complaint = check(flag.type, value);
    if (complaint !== undefined)
      return { ok: false, error: `invalid argument "${value}" for "--${name}" flag: ${complaint}` };
    const joins = (flag.type === 'strings' || flag.type === 'map') && set.has(name);
    values.set(name, joins ? `${values.get(name)},${value}` : value);
    set.add(name);
    if (flag.deprecated !== undefined) warnings.push(`Flag --${name} has been deprecated, ${flag.deprecated}`);
  }
  return { ok: true, flags: { values, set }, warnings };
}

export function flagText(flags: ParsedFlags, name: string): string {
  return flags.values.get(name) ?? '';
}

export function flagBool(flags: ParsedFlags, name: string): boolean {
  const value = flags.values.get(name);
  return value !== undefined && TRUE.has(value);
}

export function flagInt(flags: ParsedFlags, name: string): number {
  return Number(flags.values.get(name) ?? 0);
}

/** A Go duration in milliseconds. */
export function flagMs(flags: ParsedFlags, name: string): number {
  return durationMs(flags.values.get(name) ?? '0') ?? 0;
}

export function flagList(flags: ParsedFlags, name: string): string[] {
  const value = flags.values.get(name) ?? '';
  return value === '' ? [] : value.split(',');
}

const TRUE: ReadonlySet<string> = new Set(['1', 't', 'T', 'true', 'TRUE', 'True']);
const FALSE: ReadonlySet<string> = new Set(['0', 'f', 'F', 'false', 'FALSE', 'False']);

function check(type: FlagType, value: string): string | undefined {
  switch (type) {
    case 'bool':
      return TRUE.has(value) || FALSE.has(value) ? undefined : `strconv.ParseBool: parsing "${value}": invalid syntax`;
    case 'int':
      return /^[+-]?\d+$/.test(value) ? undefined : `strconv.ParseInt: parsing "${value}": invalid syntax`;
    case 'duration':
      return durationMs(value) === undefined ? badGoDuration(value) : undefined;
    case 'map': {
      const bad = value.split(',').find((pair) => pair !== '' && !pair.includes('='));
      return bad === undefined ? undefined : `malformed pair, expect string=string`;
    }
    default:
      return undefined;
  }
}

/** `1m30s`, `100ms`, `0` → milliseconds; undefined when it is not a Go duration. */
export function durationMs(text: string): number | undefined {
  const us = parseGoDuration(text);
  return us === undefined ? undefined : us / 1_000;
}
