/** Runs queries. */

import { complete, descend, type Recursion } from '../../lib/engine/recursion.ts';
import { checkDepth } from '../../lib/engine/stack-overflow.ts';
import { findTable } from './access.ts';
import { AGGREGATES, allParts, hasAggregate } from './aggregate.ts';
import { mysqlError, postgresError, ungrouped } from './errors.ts';
import { evaluate } from './evaluate.ts';
import { checkedRows, MAX_DEPTH, spend } from './limits.ts';
import type { Expression, Order, Query, SelectItem, Source, Value } from './parse/syntax.ts';
import { describe, type ResultColumn } from './result.ts';
import { type Field, fieldOf, findColumn, missingColumn, type Scope, type SourceRow } from './scope.ts';
import type { Session } from './session.ts';
import { systemTable } from './system-tables.ts';
import { compare, fromStored, sameKey, toBoolean, toNumber } from './values.ts';

export interface QueryResult {
  readonly columns: readonly ResultColumn[];
  readonly rows: readonly (readonly Value[])[];
}

export function scopeOf(session: Session, sources: readonly SourceRow[] = [], above?: Scope): Scope {
  return {
    session,
    sources,
    above,
    group: undefined,
    aliases: new Map(),
    clause: 'field list',
    ask: (query, around) => select(session, query, around).rows,
  };
}

export function select(session: Session, query: Query, above?: Scope): QueryResult {
  return complete(united(session, query, above), 'queries in a UNION');
}

function* united(session: Session, query: Query, above: Scope | undefined): Recursion<QueryResult> {
  const { union } = query;
  if (union === undefined) return selectPart(session, query, above);
  const bare = { orderBy: [], limit: undefined, offset: undefined };
  const first = selectPart(session, { ...query, ...bare }, above);
  const second = yield* descend(united(session, { ...union.query, ...bare }, above));
  if (first.columns.length !== second.columns.length)
    throw session.facts.dialect === 'mysql'
      ? mysqlError(1222, '21000', 'The used SELECT statements have a different number of columns')
      : postgresError('each UNION query must have the same number of columns');
  const all = [...first.rows, ...second.rows];
  spend(session, all.length / 8);
  const rows = union.isAll ? all : distinct(all, session);
  const fields = first.columns.map(
    ({ title, isNumeric, isNullable }): Field => ({ name: title, type: undefined, isNumeric, isNullable }),
  );
  const scopes = rows.map((values) => scopeOf(session, [{ alias: '', fields, values }], above));
  return {
    columns: first.columns,
    rows: applyLimit(sorted(rows, scopes, query.orderBy, [], session), query, scopeOf(session)),
  };
}

function selectPart(session: Session, query: Query, above: Scope | undefined): QueryResult {
  const { sources, where, groupBy, having, orderBy, isDistinct } = query;
  const { dialect } = session.facts;
  const joined = join(session, sources, above);
  const empty = scopeOf(session, joined.shape, above);
  const items = expandStars(query.items, joined.shape, session);
  const aliases = new Map(
    items.flatMap(({ alias, expression }) => (alias === undefined ? [] : [[alias.toLowerCase(), expression] as const])),
  );
  checkColumnsExist(
    items.map(({ expression }) => expression),
    empty,
  );
  if (where !== undefined) checkColumnsExist([where], { ...empty, clause: 'where clause' });
  const named = { ...empty, aliases };
  checkColumnsExist(groupBy, { ...named, clause: 'group statement' });
  checkColumnsExist(
    orderBy.map(({ by }) => by),
    { ...named, clause: 'order clause' },
  );
  if (having !== undefined) checkColumnsExist([having], { ...named, clause: 'having clause' });
  let scopes = joined.rows.map((row): Scope => ({ ...empty, sources: row, aliases }));
  if (where !== undefined)
    scopes = scopes.filter(
      (scope) => toBoolean(evaluate(where, { ...scope, aliases: new Map(), clause: 'where clause' })) === true,
    );
  const groups = groupBy.map((by) => atPosition(by, items));
  const isGrouped =
    groups.length > 0 ||
    having !== undefined ||
    [...items.map(({ expression }) => expression), ...orderBy.map(({ by }) => by)].some(hasAggregate);
  if (isGrouped) {
    checkGroups(items, groups, named);
    scopes = grouped(scopes, groups, empty, aliases);
    if (having !== undefined) scopes = scopes.filter((scope) => toBoolean(evaluate(having, scope)) === true);
  }
  let rows: readonly (readonly Value[])[] = scopes.map((scope) =>
    items.map(({ expression }) => evaluate(expression, scope)),
  );
  if (isDistinct) {
    const firsts = new Map(rows.map((row, index) => [rowKey(row, session), index]).toReversed() as [string, number][]);
    const kept = [...firsts.values()].sort((a, b) => a - b);
    scopes = kept.map((index) => scopes[index]!);
    rows = kept.map((index) => rows[index]!);
  }
  rows = sorted(rows, scopes, orderBy, items, session);
  return { columns: items.map((item) => describe(item, empty, dialect)), rows: applyLimit(rows, query, empty) };
}

/** Throws an error for unknown columns, even if there are no rows. */
function checkColumnsExist(expressions: readonly Expression[], scope: Scope): void {
  for (const expression of expressions.flatMap((each) => allParts(each))) {
    if (expression.kind === 'column') {
      const isAlias = expression.table === undefined && scope.aliases.has(expression.name.toLowerCase());
      if (!isAlias && findColumn(scope, expression) === undefined) throw missingColumn(scope, expression);
    }
  }
}

interface Joined {
  /** The sources without values, which tell the columns. */
  readonly shape: readonly SourceRow[];
  readonly rows: readonly (readonly SourceRow[])[];
}

function join(session: Session, sources: readonly Source[], above: Scope | undefined): Joined {
  let joined: Joined = { shape: [], rows: [[]] };
  for (const source of sources) {
    const { fields, rows } = readSource(session, source, above);
    const nothing: SourceRow = { alias: source.alias, fields, values: [] };
    const shape = [...joined.shape, source.join === 'left' ? withNulls(nothing) : nothing];
    const scope = scopeOf(session, shape, above);
    if (source.on !== undefined) checkColumnsExist([source.on], { ...scope, clause: 'on clause' });
    spend(session, checkedRows(joined.rows.length * rows.length));
    const news = rows.map((values): SourceRow => ({ ...nothing, values }));
    const fits = (left: readonly SourceRow[], right: SourceRow) =>
      matches(source, { ...scope, sources: [...left, right] }, joined.shape);
    const found = joined.rows.flatMap((left) => {
      const pairs = news.filter((right) => fits(left, right)).map((right) => [...left, right]);
      return pairs.length === 0 && source.join === 'left' ? [[...left, nothing]] : pairs;
    });
    if (source.join === 'right')
      for (const right of news)
        if (!joined.rows.some((left) => fits(left, right))) found.push([...joined.shape, right]);
    joined = { shape, rows: found };
  }
  return joined;
}

const withNulls = (row: SourceRow): SourceRow => ({
  ...row,
  fields: row.fields.map((field) => ({ ...field, isNullable: true })),
});

function matches({ on, using, alias }: Source, scope: Scope, left: readonly SourceRow[]): boolean {
  if (on !== undefined) return toBoolean(evaluate(on, scope)) === true;
  return using.every((name) => {
    const other = left.find(({ fields }) => fields.some((field) => field.name === name))?.alias ?? '';
    const column = (table: string) => evaluate({ kind: 'column', table, name, at: 0 }, scope);
    const [a, b] = [column(other), column(alias)];
    return a !== null && b !== null && compare(a, b, scope.session.facts.dialect) === 0;
  });
}

function readSource(
  session: Session,
  { from }: Source,
  above: Scope | undefined,
): { fields: readonly Field[]; rows: readonly (readonly Value[])[] } {
  if (from.kind === 'select') {
    const { columns, rows } = select(session, from, above);
    return {
      fields: columns.map(({ title, isNumeric, isNullable }) => ({
        name: title,
        type: undefined,
        isNumeric,
        isNullable,
      })),
      rows,
    };
  }
  if (from.kind === 'series') {
    const [first = 0, last = 0, step = 1] = from.args.map((arg) => toNumber(evaluate(arg, scopeOf(session))));
    const length = checkedRows(Math.max(0, Math.floor((last - first) / step) + 1));
    const field = { name: 'generate_series', type: undefined, isNumeric: true, isNullable: false };
    return { fields: [field], rows: Array.from({ length }, (_, index) => [first + index * step]) };
  }
  const own = systemTable(session, from);
  if (own !== undefined) return own;
  const [, table] = findTable(session, from, 'SELECT');
  const rows = table.rows.map((row) => table.columns.map(({ type }, index) => fromStored(row[index] ?? null, type)));
  return { fields: table.columns.map(fieldOf), rows };
}

export function expandStars(
  items: readonly SelectItem[],
  shape: readonly SourceRow[],
  { facts }: Session,
): readonly SelectItem[] {
  return items.flatMap((item) => {
    const { star } = item;
    if (star === undefined) return [item];
    const wanted = shape.filter(({ alias }) => star.table === undefined || alias === star.table);
    if (wanted.length === 0) {
      if (facts.dialect === 'mysql')
        throw star.table === undefined
          ? mysqlError(1096, 'HY000', 'No tables used')
          : mysqlError(1051, '42S02', `Unknown table '${star.table}'`);
      throw postgresError(
        star.table === undefined
          ? 'SELECT * with no tables specified is not valid'
          : `missing FROM-clause entry for table "${star.table}"`,
        { at: item.expression.at },
      );
    }
    return wanted.flatMap(({ alias, fields }) =>
      fields.map(
        ({ name }): SelectItem => ({
          star: undefined,
          expression: { kind: 'column', table: alias, name, at: item.expression.at },
          alias: undefined,
          text: name,
        }),
      ),
    );
  });
}

/** Resolves `ORDER BY 2` and aliases of result columns. */
function atPosition(by: Expression, items: readonly SelectItem[]): Expression {
  if (by.kind === 'value' && typeof by.value === 'number') return items[by.value - 1]?.expression ?? by;
  if (by.kind !== 'column' || by.table !== undefined) return by;
  return items.find(({ alias }) => alias?.toLowerCase() === by.name.toLowerCase())?.expression ?? by;
}

function grouped(
  rows: readonly Scope[],
  groups: readonly Expression[],
  empty: Scope,
  aliases: Scope['aliases'],
): Scope[] {
  if (groups.length === 0) return [{ ...(rows[0] ?? { ...empty, aliases }), group: rows }];
  const found = new Map<string, Scope[]>();
  for (const row of rows) {
    const key = rowKey(
      groups.map((by) => evaluate(by, row)),
      empty.session,
    );
    const same = found.get(key);
    if (same === undefined) found.set(key, [row]);
    else same.push(row);
  }
  return [...found.values()].map((group) => ({ ...group[0]!, group }));
}

/** With GROUP BY or aggregates, other columns have no single value per group: throws an error for them. */
function checkGroups(items: readonly SelectItem[], groups: readonly Expression[], scope: Scope): void {
  const names = new Set(groups.map((by) => (by.kind === 'column' ? by.name.toLowerCase() : '')));
  const same = (a: Expression, b: Expression) => shapeOf(a) === shapeOf(b);
  // When grouping by a required column, such as a primary key, all columns are accepted.
  const hasKey = groups.some((by) => by.kind === 'column' && findColumn(scope, by)?.field.isNullable === false);
  const isGrouped = (expression: Expression) =>
    groups.some((by) => same(by, expression)) || (expression.kind === 'call' && AGGREGATES.test(expression.name));
  const check = (expression: Expression, index: number): void => {
    if (expression.kind === 'column' && !names.has(expression.name.toLowerCase()) && !hasKey) {
      const source = scope.sources.find(({ fields }) =>
        fields.some(({ name }) => name.toLowerCase() === expression.name.toLowerCase()),
      );
      const { dialect } = scope.session.facts;
      const database = dialect === 'mysql' ? `${scope.session.database}.` : '';
      throw ungrouped(`${database}${source?.alias ?? ''}.${expression.name}`, index + 1, expression.at);
    }
  };
  for (const [index, { expression }] of items.entries())
    for (const part of allParts(expression, isGrouped)) check(part, index);
}

/** An expression as text without positions, for comparison. */
function shapeOf(expression: Expression): string {
  checkDepth(expression, MAX_DEPTH);
  return JSON.stringify(expression, (key, value) =>
    key === 'at' || key === 'table' ? undefined : typeof value === 'bigint' ? `${value}` : value,
  );
}

export function rowKey(row: readonly Value[], { facts }: Session): string {
  return row.map((value) => sameKey(value, facts.dialect)).join('\0');
}

function distinct(rows: readonly (readonly Value[])[], session: Session): readonly (readonly Value[])[] {
  const seen = new Set<string>();
  return rows.filter((row) => {
    const key = rowKey(row, session);
    if (seen.has(key)) return false;
    seen.add(key);
    return true;
  });
}

function sorted(
  rows: readonly (readonly Value[])[],
  scopes: readonly Scope[],
  orderBy: readonly Order[],
  items: readonly SelectItem[],
  { facts: { dialect } }: Session,
): readonly (readonly Value[])[] {
  if (orderBy.length === 0) return rows;
  const keyed = rows.map((row, index) => ({
    row,
    keys: orderBy.map(({ by }) => evaluate(atPosition(by, items), scopes[index]!)),
  }));
  keyed.sort((a, b) => {
    for (const [index, { isDescending, nullsFirst }] of orderBy.entries()) {
      const [left, right] = [a.keys[index] ?? null, b.keys[index] ?? null];
      if (left === null && right === null) continue;
      if (left === null || right === null) {
        const first = nullsFirst ?? (dialect === 'mysql') !== isDescending;
        return (left === null) === first ? -1 : 1;
      }
      const order = compare(left, right, dialect);
      if (order !== 0) return isDescending ? -order : order;
    }
    return 0;
  });
  return keyed.map(({ row }) => row);
}

function applyLimit(
  rows: readonly (readonly Value[])[],
  { limit, offset }: Query,
  scope: Scope,
): readonly (readonly Value[])[] {
  const from = offset === undefined ? 0 : toNumber(evaluate(offset, scope));
  return limit === undefined ? rows.slice(from) : rows.slice(from, from + toNumber(evaluate(limit, scope)));
}
