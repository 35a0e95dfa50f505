/**
 * Shared parts of table output: columns, ages, and cells used by several kinds.
 * @source pkg/printers/internalversion/printers.go
 */

import { ageOf, parseTime } from '../../lib/time/time.ts';
import { formatSelector, selectorOfMap } from './selector.ts';
import type { Condition, KubeObject, StringMap } from './types.ts';

export type Cell = string | number | boolean | null;

export interface Column {
  readonly name: string;
  /** `string`, `integer`, `number`, `boolean` or `date` */
  readonly type: string;
  readonly format: string;
  /** Empty: the API server uses the description of the field that the column shows. */
  readonly description: string;
  /** 0: always shown; 1: only with `-o wide`. */
  readonly priority: number;
}

/**
 * Defines columns in a short notation: names separated by commas; those after `|` are only shown with `-o wide`; `#` before a
 * name makes it an integer, `?` a boolean.
 */
export function columns(line: string): readonly Column[] {
  const [plain = '', wide = ''] = line.split('|');
  return [...columnsOf(plain, 0), ...columnsOf(wide, 1)];
}

function columnsOf(list: string, priority: 0 | 1): readonly Column[] {
  return list
    .split(',')
    .map((item) => item.trim())
    .filter((item) => item !== '')
    .map((item) => {
      const type = item.startsWith('#') ? 'integer' : item.startsWith('?') ? 'boolean' : 'string';
      const name = type === 'string' ? item : item.slice(1);
      const format = name === 'Name' ? 'name' : '';
      return { name, type, format, description: '', priority };
    });
}

export const createdAtColumn: Column = { name: 'Created At', type: 'date', format: '', description: '', priority: 0 };

/** Columns of kinds without a printer of their own. */
export const createdAtColumns: readonly Column[] = [...columns('Name'), createdAtColumn];

export function createdAtRow(object: KubeObject): readonly Cell[] {
  return [object.metadata.name, object.metadata.creationTimestamp ?? null];
}

/** The AGE cell. */
export function age(object: KubeObject, nowMs: number): string {
  return ageOf(object.metadata.creationTimestamp, nowMs);
}

/** The CONTAINERS and IMAGES cells. */
export function containerCells(
  containers: readonly { readonly name: string; readonly image?: string | undefined }[] | undefined,
): readonly [string, string] {
  const list = containers ?? [];
  return [list.map(({ name }) => name).join(','), list.map(({ image }) => image ?? '').join(',')];
}

/** Labels in one line; `<none>` when there are none. */
export function formatLabels(labels: StringMap | undefined): string {
  const text = formatSelector(selectorOfMap(labels));
  return text === '' ? '<none>' : text;
}

/** The condition of the given type, if there is one. */
export function findCondition(conditions: readonly Condition[] | undefined, type: string): Condition | undefined {
  return conditions?.find((condition) => condition.type === type);
}

/** Whether the condition of the given type is True. */
export function isConditionTrue(conditions: readonly Condition[] | undefined, type: string): boolean {
  return findCondition(conditions, type)?.status === 'True';
}

/** The later of two times; undefined counts as earliest. */
export function laterTime(left: string | undefined, right: string | undefined): string | undefined {
  const a = parseTime(left);
  const b = parseTime(right);
  if (a === undefined) return b === undefined ? undefined : right;
  return b !== undefined && a < b ? right : left;
}

/** `a,b,c + 2 more...` */
export function listWithMore(items: readonly string[], shown: number): string {
  const text = items.slice(0, shown).join(',');
  return items.length > shown ? `${text} + ${items.length - shown} more...` : text;
}
