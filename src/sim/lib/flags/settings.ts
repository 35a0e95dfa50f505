/** Holds the flags and the configuration file of a Go program against its `Support` table. */
import { isRecord, type JsonObject } from '../is-record.ts';
import { badGoDuration, durationMs } from '../time/time.ts';
import type { FlagRow, FlagTable, ParsedFlags } from './flag-table.ts';
import { type FlagType, parseGoBool } from './go-values.ts';
import { entriesOf, findEntry, type Support, type SupportEntry } from './support.ts';

const FLAG_TYPES: readonly FlagType[] = ['bool', 'int', 'duration', 'strings', 'map'];

/**
 * The flags of a table, for `parseFlags`. A flag whose type pflag does not check is a text.
 * @param deprecated  name → the end of its warning
 */
export function flagTableOf(support: Support, deprecated: Readonly<Record<string, string>> = {}): FlagTable {
  const table: Record<string, FlagRow> = {};
  for (const entry of entriesOf(support))
    for (const name of entry.names.filter((each) => each.startsWith('--')).map((each) => each.slice(2))) {
      const warning = deprecated[name];
      table[name] = {
        type: entry.type === 'thresholds' ? 'strings' : (FLAG_TYPES.find((type) => type === entry.type) ?? 'string'),
        ...(entry.default !== undefined && { default: entry.default }),
        ...(warning !== undefined && { deprecated: warning }),
      };
    }
  return table;
}

/** The flags, with dashes, that are not simulated and differ from their default. */
export function unsimulatedFlags(support: Support, { set, values }: ParsedFlags): string[] {
  return [...set].flatMap((name) => {
    const entry = findEntry(support, `--${name}`);
    return entry?.verdict === 'notSimulated' && !isDefault(entry, values.get(name) ?? '') ? `--${name}` : [];
  });
}

/** An entry without a default has the zero value of its type. */
function isDefault({ type, default: usual }: SupportEntry, value: string): boolean {
  if (type === 'bool') return parseGoBool(value) === (usual === 'true');
  if (type === 'duration') return durationMs(value) === durationMs(usual ?? '0');
  if (type === 'int' || type === 'uint' || type === 'float') return Number(value) === Number(usual ?? 0);
  return value === (usual ?? '');
}

export interface FieldReport {
  /** Paths that the real program does not know: `profiles[0].name`. */
  readonly unknown: string[];
  /** Fields that are not simulated and differ from their default. */
  readonly unsimulated: string[];
  /** Go's errors for values of the wrong type. */
  readonly mistyped: string[];
}

/**
 * The table names the fields of a list's items without an index. What is below an entry of the type `any` is not examined.
 * @param prefix  what the table puts before the names of this document's fields
 */
export function checkFields(support: Support, document: JsonObject, prefix = ''): FieldReport {
  const report: FieldReport = { unknown: [], unsimulated: [], mistyped: [] };
  const { apiVersion = 'v1', kind = 'Config', ...fields } = document;
  const version = String(apiVersion).replace(/^.*\//, '');
  /** @param holder  the struct that has the field */
  const visit = (value: unknown, path: string, holder: string): void => {
    const own = path.replace(/\[\d+\]/g, '');
    const name = prefix + own;
    const entry = findEntry(support, name);
    if (entry === undefined && !hasSection(support, name)) {
      report.unknown.push(path);
      return;
    }
    const declared = support.goTypes?.[name]?.replace('VERSION', version);
    const goType = path.endsWith(']') ? declared?.slice('[]'.length) : declared;
    const isList = goType?.startsWith('[]');
    if (entry !== undefined) {
      const problem = typeProblem(goType ?? GO_TYPES[entry.type ?? 'string'], value, `${holder}.${own}`);
      if (problem !== undefined) report.mistyped.push(problem);
      else if (entry.verdict === 'notSimulated' && !isUnset(entry, value)) report.unsimulated.push(name);
    } else if (Array.isArray(value) && isList !== false)
      for (const [index, item] of value.entries()) visit(item, `${path}[${index}]`, holder);
    else if (isRecord(value) && isList !== true)
      for (const [key, item] of Object.entries(value)) visit(item, `${path}.${key}`, goType?.split('.')[1] ?? holder);
    else if (value !== null) report.mistyped.push(cannotUnmarshal(value, `${holder}.${own}`, goType ?? 'struct'));
  };
  for (const [key, value] of Object.entries(fields)) visit(value, key, String(kind));
  return report;
}

const sections = new WeakMap<Support, ReadonlySet<string>>();

/** Sections are the paths above the entries: `a` and `a.b` for `a.b.c`. */
export function hasSection(support: Support, path: string): boolean {
  let known = sections.get(support);
  if (known === undefined) {
    const names = entriesOf(support).flatMap((entry) => entry.names);
    known = new Set(names.flatMap((name) => Array.from(name.matchAll(/\./g), ({ index }) => name.slice(0, index))));
    sections.set(support, known);
  }
  return known.has(path);
}

/** In a file, the zero value of a type selects the default; only `false` means what it says. */
function isUnset(entry: SupportEntry, value: unknown): boolean {
  if (entry.type === 'bool' && value !== null) return isDefault(entry, String(value));
  return isZero(value) || (!isRecord(value) && isDefault(entry, String(value)));
}

export function isZero(value: unknown): boolean {
  if (isRecord(value)) return Object.values(value).every(isZero);
  if (Array.isArray(value)) return value.length === 0;
  return value === undefined || value === null || value === '' || value === 0 || value === '0s';
}

/** Type of an entry → its name in Go. A field of another type may have any value. */
const GO_TYPES: Readonly<Record<string, string>> = {
  string: 'string',
  bool: 'bool',
  int: 'int32',
  float: 'float32',
  duration: 'v1.Duration',
  strings: '[]string',
  map: 'map[string]string',
  thresholds: 'map[string]string',
};

function typeProblem(goType: string | undefined, value: unknown, field: string): string | undefined {
  if (goType === undefined || value === null) return undefined;
  if (goType === 'v1.Duration') {
    if (typeof value !== 'string') return cannotUnmarshal(value, field, 'string');
    return durationMs(value) === undefined ? badGoDuration(value) : undefined;
  }
  const [, collection, item] = /^(\[\]|map\[string\])(.+)/.exec(goType) ?? [];
  if (collection !== undefined) {
    if (typeof value !== 'object' || Array.isArray(value) !== (collection === '[]'))
      return cannotUnmarshal(value, field, goType);
    return Object.values(value).flatMap((each) => typeProblem(item, each, field) ?? [])[0];
  }
  const wanted = goType === 'bool' ? 'boolean' : /^(int|float)/.test(goType) ? 'number' : 'string';
  if (typeof value !== wanted) return cannotUnmarshal(value, field, goType);
  if (!goType.startsWith('int')) return undefined;
  const fits = goType === 'int32' ? value === (Number(value) | 0) : Number.isInteger(value);
  return fits ? undefined : cannotUnmarshal(value, field, goType, ` ${value}`);
}

function cannotUnmarshal(value: unknown, field: string, goType: string, detail = ''): string {
  const found = Array.isArray(value) ? 'array' : typeof value === 'boolean' ? 'bool' : typeof value;
  return `json: cannot unmarshal ${found}${detail} into Go struct field ${field} of type ${goType}`;
}
