/** Parses expressions and queries, which can contain each other. */

import { complete, descend, type Recursion } from '../../../lib/engine/recursion.ts';
import { depthLimit } from '../../../lib/engine/stack-overflow.ts';
import { parseDecimal } from '../decimal.ts';
import { notSimulated } from '../errors.ts';
import { parseType } from './parse-type.ts';
import type { Reader } from './reader.ts';
import type { Expression, Order, Query, SelectItem, Source, TableName } from './syntax.ts';

/** Operator precedence. */
const OR = 1;
const AND = 3;
const NOT = 4;
const COMPARISON = 5;
const OTHER = 6;
const SUM = 7;
const PRODUCT = 8;
const SIGN = 9;

const BINARY: Readonly<Record<string, number>> = {
  OR, XOR: 2, AND, '&&': AND, '=': COMPARISON, '<=>': COMPARISON, '<>': COMPARISON, '!=': COMPARISON, '<': COMPARISON, '<=': COMPARISON,
  '>': COMPARISON, '>=': COMPARISON, LIKE: COMPARISON, ILIKE: COMPARISON, REGEXP: COMPARISON, RLIKE: COMPARISON, '~': COMPARISON,
  '~*': COMPARISON, '!~': COMPARISON, '||': OTHER, '+': SUM, '-': SUM, '*': PRODUCT, '/': PRODUCT, '%': PRODUCT, DIV: PRODUCT, MOD: PRODUCT,
}; // biome-ignore format: a table

/** Functions that are called without parentheses. */
const BARE_CALLS =
  /^(CURRENT_(USER|DATE|TIME|TIMESTAMP|ROLE|CATALOG|SCHEMA)|LOCALTIME|LOCALTIMESTAMP|SESSION_USER|UTC_TIMESTAMP|USER)$/;

export function parseExpression(reader: Reader, least = 0): Expression {
  return deeper(() => complete(parseOperations(reader, least), 'levels of nesting in SQL'));
}

/** Of subqueries, calls and lists. Parentheses and operators do not count. */
const MAX_NESTING = 200;
const deeper = depthLimit(MAX_NESTING);

function* parseOperations(reader: Reader, least: number): Recursion<Expression> {
  let left = yield* parseOperand(reader);
  for (;;) {
    const { token } = reader;
    const { at } = token;
    const isWord = token.kind === 'word' || token.kind === 'sign';
    const word = isWord ? token.text.toUpperCase() : '';
    if (word === '::') {
      reader.next();
      left = { kind: 'cast', operand: left, type: parseType(reader), at };
      continue;
    }
    if (word === 'IS' && least <= COMPARISON) {
      reader.next();
      left = parseIs(reader, left, at);
      continue;
    }
    const isNegated = word === 'NOT' && /^(LIKE|ILIKE|IN|BETWEEN|REGEXP|RLIKE)$/i.test(reader.ahead(1).text);
    const operator = isNegated ? reader.ahead(1).text.toUpperCase() : word;
    if (reader.sees('SIMILAR') || (word === 'NOT' && /^similar$/i.test(reader.ahead(1).text)))
      throw notSimulated('SIMILAR TO');
    if (operator === 'IN' || operator === 'BETWEEN') {
      if (least > COMPARISON) return left;
      reader.next();
      if (isNegated) reader.next();
      const test = operator === 'IN' ? parseIn(reader, left, at) : parseBetween(reader, left, at);
      left = isNegated ? { kind: 'unary', operator: 'NOT', operand: test, at } : test;
      continue;
    }
    // `||` concatenates strings, but in MySQL it means OR.
    const isOr = operator === '||' && reader.dialect === 'mysql';
    const strength = isOr ? OR : Object.hasOwn(BINARY, operator) ? BINARY[operator]! : -1;
    if (strength < 0 || strength < least) return left;
    reader.next();
    if (isNegated) reader.next();
    const right = yield* descend(parseOperations(reader, strength + 1));
    if (operator.endsWith('LIKE') && reader.accept('ESCAPE')) reader.literal();
    const binary: Expression = { kind: 'binary', operator: isOr ? 'OR' : operator, left, right, at };
    left = isNegated ? { kind: 'unary', operator: 'NOT', operand: binary, at } : binary;
  }
}

function parseIs(reader: Reader, operand: Expression, at: number): Expression {
  const isNegated = reader.accept('NOT');
  const word = reader.acceptAny('NULL', 'TRUE', 'FALSE', 'DISTINCT FROM');
  if (word === undefined) throw reader.error();
  if (word === 'DISTINCT FROM') {
    const same: Expression = {
      kind: 'binary',
      operator: '<=>',
      left: operand,
      right: parseExpression(reader, OTHER),
      at,
    };
    return isNegated ? same : { kind: 'unary', operator: 'NOT', operand: same, at };
  }
  return { kind: 'is', operand, what: word === 'NULL' ? null : word === 'TRUE', isNegated, at };
}

function parseIn(reader: Reader, operand: Expression, at: number): Expression {
  reader.expect('(');
  const list = reader.sees('SELECT') ? parseQuery(reader) : reader.list(() => parseExpression(reader));
  reader.expect(')');
  return { kind: 'in', operand, list, at };
}

function parseBetween(reader: Reader, operand: Expression, at: number): Expression {
  const from = parseExpression(reader, OTHER);
  reader.expect('AND');
  const to = parseExpression(reader, OTHER);
  const left: Expression = { kind: 'binary', operator: '>=', left: operand, right: from, at };
  const right: Expression = { kind: 'binary', operator: '<=', left: operand, right: to, at };
  return { kind: 'binary', operator: 'AND', left, right, at };
}

function* parseOperand(reader: Reader): Recursion<Expression> {
  const { token, dialect } = reader;
  const { at, text } = token;
  switch (token.kind) {
    case 'number':
      reader.next();
      return { kind: 'value', value: numberIn(text), at };
    case 'text': {
      reader.next();
      let value = text;
      // MySQL concatenates adjacent string literals.
      while (dialect === 'mysql' && reader.token.kind === 'text' && reader.text[reader.token.at] !== '`')
        value += reader.next().text;
      return { kind: 'value', value, at };
    }
    case 'variable': {
      reader.next();
      const isSystem = text.startsWith('@@');
      return { kind: 'variable', name: text.replace(/^@@?((global|session|local)\.)?/i, ''), isSystem, at };
    }
    case 'name':
      return parseName(reader);
    case 'sign':
      return yield* parseSign(reader);
    case 'word':
      return parseWord(reader);
    default:
      throw reader.error();
  }
}

function numberIn(text: string) {
  if (/e/i.test(text)) return Number(text);
  return text.includes('.') || text.length > 15 ? parseDecimal(text)! : Number(text);
}

function* parseSign(reader: Reader): Recursion<Expression> {
  const { at } = reader.token;
  if (reader.accept('(')) {
    if (reader.sees('SELECT')) {
      const query = parseQuery(reader);
      reader.expect(')');
      return { kind: 'query', query, at };
    }
    const inner = yield* descend(parseOperations(reader, 0));
    reader.expect(')');
    return inner;
  }
  if (reader.accept('-'))
    return { kind: 'unary', operator: '-', operand: yield* descend(parseOperations(reader, SIGN)), at };
  if (reader.accept('+')) return yield* descend(parseOperations(reader, SIGN));
  if (reader.accept('!'))
    return { kind: 'unary', operator: 'NOT', operand: yield* descend(parseOperations(reader, SIGN)), at };
  throw reader.error();
}

function parseWord(reader: Reader): Expression {
  const { at, text } = reader.token;
  const word = text.toUpperCase();
  const value = (found: null | boolean): Expression => {
    reader.next();
    return { kind: 'value', value: found, at };
  };
  switch (word) {
    case 'NULL':
      return value(null);
    case 'TRUE':
    case 'FALSE':
      return value(word === 'TRUE');
    case 'NOT':
      reader.next();
      return { kind: 'unary', operator: 'NOT', operand: parseExpression(reader, NOT), at };
    case 'DEFAULT':
      reader.next();
      return { kind: 'default', at };
    case 'CASE':
      reader.next();
      return parseCase(reader, at);
    case 'EXISTS': {
      reader.expect('EXISTS', '(');
      const query = parseQuery(reader);
      reader.expect(')');
      return { kind: 'exists', query, at };
    }
    case 'CAST': {
      reader.expect('CAST', '(');
      const operand = parseExpression(reader);
      reader.expect('AS');
      const type = parseType(reader);
      reader.expect(')');
      return { kind: 'cast', operand, type, at };
    }
    case 'INTERVAL':
      if (reader.ahead(1).text !== '(' || reader.dialect === 'mysql') return parseInterval(reader, at);
  }
  if (BARE_CALLS.test(word) && reader.ahead(1).text !== '(' && !(word === 'USER' && reader.dialect === 'mysql')) {
    reader.next();
    return { kind: 'call', name: word, args: [], isDistinct: false, hasStar: false, at };
  }
  // A typed literal: `DATE '2024-01-31'`.
  if (/^(DATE|TIMESTAMP|TIME)$/.test(word) && reader.ahead(1).kind === 'text') {
    const type = parseType(reader);
    return { kind: 'cast', operand: { kind: 'value', value: reader.literal(), at }, type, at };
  }
  return parseName(reader);
}

function parseCase(reader: Reader, at: number): Expression {
  const operand = reader.sees('WHEN') ? undefined : parseExpression(reader);
  const whens: [Expression, Expression][] = [];
  while (reader.accept('WHEN')) {
    const condition = parseExpression(reader);
    reader.expect('THEN');
    whens.push([condition, parseExpression(reader)]);
  }
  const otherwise = reader.accept('ELSE') ? parseExpression(reader) : undefined;
  reader.expect('END');
  return { kind: 'case', operand, whens, otherwise, at };
}

/** Parses `INTERVAL 1 DAY` and `INTERVAL '1 day'`. */
function parseInterval(reader: Reader, at: number): Expression {
  reader.expect('INTERVAL');
  if (reader.dialect === 'mysql') {
    const amount = parseExpression(reader, OTHER);
    return { kind: 'interval', amount, unit: reader.next().text.toLowerCase(), at };
  }
  const text = reader.literal();
  const [, amount = '', unit = ''] = /^\s*(-?\d+)\s*([a-z]+?)s?\s*$/i.exec(text) ?? [];
  if (amount === '') throw notSimulated(`interval '${text}'`);
  return { kind: 'interval', amount: { kind: 'value', value: Number(amount), at }, unit: unit.toLowerCase(), at };
}

/** Parses a column, a qualified column or a function call. */
function parseName(reader: Reader): Expression {
  const { at, kind } = reader.token;
  const isCall = reader.ahead(1).text === '(' && reader.ahead(1).kind === 'sign' && kind === 'word';
  if (isCall) return parseCall(reader, at);
  const names = [reader.name()];
  while (reader.accept('.')) {
    if (reader.ahead(1).text === '(' && reader.token.kind === 'word') return parseCall(reader, at);
    names.push(reader.anyName());
  }
  return { kind: 'column', table: names.at(-2), name: names.at(-1)!, at };
}

function parseCall(reader: Reader, at: number): Expression {
  const name = reader.next().text.toUpperCase();
  reader.expect('(');
  const isDistinct = reader.accept('DISTINCT');
  const hasStar = reader.accept('*');
  const args = hasStar || reader.sees(')') ? [] : [parseExpression(reader)];
  while (
    args.length > 0 &&
    (reader.accept(',') || reader.accept('FROM') || reader.accept('FOR') || reader.accept('SEPARATOR'))
  )
    args.push(parseExpression(reader));
  reader.expect(')');
  if (reader.sees('OVER')) throw notSimulated('window functions');
  return { kind: 'call', name, args, isDistinct, hasStar, at };
}

export function parseQuery(reader: Reader): Query {
  return deeper(() => complete(parseSelect(reader), 'queries in a UNION'));
}

function* parseSelect(reader: Reader): Recursion<Query> {
  if (reader.accept('WITH')) {
    if (reader.sees('RECURSIVE')) throw notSimulated('WITH RECURSIVE');
    reader.list(() => {
      const name = reader.name();
      reader.expect('AS', '(');
      reader.queries.set(name, parseQuery(reader));
      reader.expect(')');
    });
  }
  reader.expect('SELECT');
  const isDistinct = reader.accept('DISTINCT');
  if (!isDistinct) reader.accept('ALL');
  const items = reader.list(() => parseItem(reader));
  const sources = reader.accept('FROM') ? parseSources(reader) : [];
  const where = reader.accept('WHERE') ? parseExpression(reader) : undefined;
  const groupBy = reader.accept('GROUP', 'BY') ? reader.list(() => parseExpression(reader)) : [];
  const having = reader.accept('HAVING') ? parseExpression(reader) : undefined;
  const unionWord = reader.acceptAny('UNION ALL', 'UNION DISTINCT', 'UNION');
  const union =
    unionWord === undefined
      ? undefined
      : { query: yield* descend(parseSelect(reader)), isAll: unionWord === 'UNION ALL' };
  const query: Query = {
    kind: 'select', isDistinct, items, sources, where, groupBy, having, orderBy: [], limit: undefined, offset: undefined, union,
  }; // biome-ignore format: one line says it
  return { ...query, ...parseEnd(reader, union?.query) };
}

/** ORDER BY, LIMIT and OFFSET. After the last query of a UNION, they apply to the whole UNION. */
function parseEnd(reader: Reader, last: Query | undefined): Pick<Query, 'orderBy' | 'limit' | 'offset'> {
  if (last !== undefined) return { orderBy: last.orderBy, limit: last.limit, offset: last.offset };
  const orderBy = reader.accept('ORDER', 'BY') ? reader.list(() => parseOrder(reader)) : [];
  let limit: Expression | undefined;
  let offset: Expression | undefined;
  for (;;) {
    if (reader.accept('LIMIT')) {
      if (reader.accept('ALL')) continue;
      limit = parseExpression(reader);
      if (reader.accept(',')) {
        offset = limit;
        limit = parseExpression(reader);
      }
    } else if (reader.accept('OFFSET')) {
      offset = parseExpression(reader);
      reader.acceptAny('ROWS', 'ROW');
    } else if (reader.accept('FETCH')) {
      reader.acceptAny('FIRST', 'NEXT');
      limit = reader.acceptAny('ROW', 'ROWS') ? { kind: 'value', value: 1, at: 0 } : parseExpression(reader);
      reader.acceptAny('ROWS', 'ROW');
      reader.expect('ONLY');
    } else if (reader.acceptAny('FOR UPDATE', 'FOR SHARE', 'LOCK IN SHARE MODE') === undefined) break;
  }
  return { orderBy, limit, offset };
}

export function parseOrder(reader: Reader): Order {
  const by = parseExpression(reader);
  const isDescending = reader.accept('DESC');
  if (!isDescending) reader.accept('ASC');
  const nulls = reader.acceptAny('NULLS FIRST', 'NULLS LAST');
  return { by, isDescending, nullsFirst: nulls === undefined ? undefined : nulls === 'NULLS FIRST' };
}

export function parseItem(reader: Reader): SelectItem {
  const { at } = reader.token;
  const none: Expression = { kind: 'value', value: null, at };
  if (reader.accept('*')) return { star: { table: undefined }, expression: none, alias: undefined, text: '*' };
  if (reader.ahead(1).text === '.' && reader.ahead(2).text === '*') {
    const table = reader.name();
    reader.expect('.', '*');
    return { star: { table }, expression: none, alias: undefined, text: '*' };
  }
  const expression = parseExpression(reader);
  const text = reader.since(at);
  const isAlias =
    reader.accept('AS') || reader.seesName() || (reader.token.kind === 'text' && reader.dialect === 'mysql');
  return { star: undefined, expression, alias: isAlias ? reader.anyName() : undefined, text };
}

export function parseTableName(reader: Reader): TableName {
  const { at } = reader.token;
  const first = reader.name();
  if (!reader.accept('.')) return { kind: 'table', database: undefined, name: first, at };
  return { kind: 'table', database: first, name: reader.anyName(), at };
}

export function parseSources(reader: Reader): Source[] {
  const sources = [parseSource(reader, 'first')];
  for (;;) {
    if (reader.accept(',')) {
      sources.push(parseSource(reader, 'inner'));
      continue;
    }
    const word = reader.acceptAny(
      'JOIN', 'INNER JOIN', 'CROSS JOIN', 'LEFT JOIN', 'LEFT OUTER JOIN', 'RIGHT JOIN', 'RIGHT OUTER JOIN', 'STRAIGHT_JOIN',
    ); // biome-ignore format: a list of words reads best as running text
    if (word === undefined) {
      if (reader.sees('NATURAL') || reader.sees('FULL')) throw notSimulated(`${reader.token.text.toUpperCase()} JOIN`);
      return sources;
    }
    const join = word.startsWith('LEFT') ? 'left' : word.startsWith('RIGHT') ? 'right' : 'inner';
    const source = parseSource(reader, join);
    if (reader.accept('ON')) sources.push({ ...source, on: parseExpression(reader) });
    else if (reader.accept('USING')) sources.push({ ...source, using: reader.inBrackets(() => reader.name()) });
    else sources.push(source);
  }
}

function parseSource(reader: Reader, join: Source['join']): Source {
  let from: Source['from'];
  let alias = '';
  if (reader.accept('(')) {
    from = parseQuery(reader);
    reader.expect(')');
  } else if (reader.sees('GENERATE_SERIES', '(')) {
    reader.next();
    from = { kind: 'series', args: reader.inBrackets(() => parseExpression(reader)) };
    alias = 'generate_series';
  } else {
    const table = parseTableName(reader);
    from = (table.database === undefined ? reader.queries.get(table.name) : undefined) ?? table;
    alias = table.name;
  }
  if (reader.accept('AS') || reader.seesName()) alias = reader.anyName();
  return { from, alias, join, on: undefined, using: [] };
}
