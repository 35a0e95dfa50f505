/** Walks a JSON Schema and a value, and collects the failures. A `Dialect` holds what differs between the imitated validators. */
import { depthLimit } from '../engine/stack-overflow.ts';
import { list, sameValue, texts } from '../fields.ts';
import { isRecord, type JsonObject } from '../is-record.ts';
import { checkLimit } from '../limit.ts';
import { goRegex } from '../regex/go-regex.ts';
import type { Bound, Failure, Part, Scope } from './failure.ts';
import { isDecimalMultiple } from './numbers.ts';

const MAX_STEPS = 500_000;
const MAX_DEPTH = 250;
/** Reading this much text counts as one step. */
const CHARACTERS_PER_STEP = 200;

export interface Dialect {
  /** The keywords of a schema that count. */
  keywords(schema: JsonObject): JsonObject;
  /** After a wrong `type`, `const`, `enum` or `format`, the schema's other keywords are skipped. */
  readonly stopsAtMismatch: boolean;
  /** Since draft 2020-12, `unevaluatedItems` skips the items that `contains` accepts. */
  readonly containsEvaluates?: boolean;
  hasType(types: readonly string[], value: unknown, schema: JsonObject): boolean;
  isChoice(choice: unknown, value: unknown): boolean;
  isMultiple(value: number, factor: number): boolean;
  /** @returns why the text does not have the format */
  formatProblem(format: string, text: string): string | undefined;
  /** The schema that a reference of `scope.schema` points at. */
  resolve?(keyword: string, scope: Scope): unknown;
  /** The keywords that count for this value, if they depend on it, and failures that no keyword describes. */
  adapt?(schema: JsonObject, value: unknown, failures: Failure[]): JsonObject;
}

/** The comparisons of the specification. */
export const STANDARD = {
  stopsAtMismatch: true,
  hasType: (types: readonly string[], value: unknown) =>
    types.includes(typeOf(value)) || (types.includes('integer') && Number.isInteger(value)),
  isChoice: sameValue,
  isMultiple: isDecimalMultiple,
};

export function typeOf(value: unknown): string {
  return value === null || value === undefined ? 'null' : Array.isArray(value) ? 'array' : typeof value;
}

/**
 * @returns no `causes` if the value is valid
 * @throws LimitError
 */
export function validate(schema: unknown, value: unknown, dialect: Dialect): Part {
  return new Walk(dialect).apply({ schema, parent: undefined, isInPlace: false }, value, undefined, undefined);
}

/** One schema applied to one value. */
interface Visit {
  readonly scope: Scope;
  readonly keywords: JsonObject;
  readonly value: unknown;
  readonly failures: Failure[];
  /** The fields or items that some keyword has looked at; only kept if an `unevaluated…` keyword needs them. */
  readonly evaluated: Set<string | number> | undefined;
}

export const REFERENCES = ['$ref', '$recursiveRef', '$dynamicRef'];

const deeper = depthLimit(MAX_DEPTH, 'levels of schemas inside each other');
const isValid = ({ causes }: Part) => causes.length === 0;
const entriesOf = (map: unknown) => (isRecord(map) ? Object.entries(map) : []);

class Walk {
  readonly #dialect: Dialect;
  readonly #keywords = new Map<JsonObject, JsonObject>();
  #steps = 0;

  constructor(dialect: Dialect) {
    this.#dialect = dialect;
  }

  /** @param outer  receives the evaluated fields or items if the value is valid */
  apply(scope: Scope, value: unknown, key: Part['key'], outer: Visit['evaluated']): Part {
    const { schema } = scope;
    const failures: Failure[] = schema === false ? [{ kind: 'false' }] : [];
    const part: Part = { kind: 'part', key, schema, value, causes: failures };
    this.#spend(1 + (typeof value === 'string' ? value.length / CHARACTERS_PER_STEP : 0));
    if (!isRecord(schema)) return part;
    for (let inner = scope; inner.isInPlace && inner.parent !== undefined; inner = inner.parent)
      if (inner.parent.schema === schema)
        return { ...part, causes: [{ kind: 'cycle', again: scope, first: inner.parent }] };
    const known = this.#keywords.get(schema) ?? this.#dialect.keywords(schema);
    this.#keywords.set(schema, known);
    const keywords = this.#dialect.adapt?.(known, value, failures) ?? known;
    const rest = keywords[Array.isArray(value) ? 'unevaluatedItems' : 'unevaluatedProperties'];
    const evaluated = outer === undefined && rest === undefined ? undefined : new Set<string | number>();
    deeper(() => this.#check({ scope, keywords, value, failures, evaluated }, rest));
    if (failures.length === 0) for (const each of evaluated ?? []) outer?.add(each);
    return part;
  }

  #spend(steps: number): void {
    this.#steps += steps;
    checkLimit(this.#steps, MAX_STEPS, 'steps in the validation of a schema');
  }

  /** @param rest  the schema of the fields or items that no other keyword evaluates */
  #check(visit: Visit, rest: unknown): void {
    const { value, failures, evaluated } = visit;
    const mismatches = this.#mismatches(visit);
    failures.push(...(this.#dialect.stopsAtMismatch ? mismatches.slice(0, 1) : mismatches));
    if (this.#dialect.stopsAtMismatch && mismatches.length > 0) return;
    this.#references(visit);
    if (typeof value === 'string') this.#text(visit, value);
    else if (typeof value === 'number') this.#number(visit, value);
    else if (Array.isArray(value)) this.#list(visit, value);
    else if (isRecord(value)) this.#object(visit, value);
    this.#combinations(visit);
    if (rest === undefined) return;
    for (const [key, item] of Array.isArray(value) ? value.entries() : entriesOf(value))
      if (!evaluated?.has(key)) this.#child(visit, rest, item, key);
  }

  /** Applies a schema to a field or an item. */
  #child({ scope, failures, evaluated }: Visit, schema: unknown, value: unknown, key: string | number, offset = 0) {
    const part = this.apply({ schema, parent: scope, isInPlace: false }, value, key, undefined);
    evaluated?.add(key);
    if (!isValid(part)) failures.push({ ...part, offset });
  }

  /** Applies another schema to the same value. */
  #inPlace({ scope, value, evaluated }: Visit, schema: unknown): Part {
    return this.apply({ schema, parent: scope, isInPlace: true }, value, undefined, evaluated);
  }

  #require(visit: Visit, schema: unknown): void {
    const part = this.#inPlace(visit, schema);
    if (!isValid(part)) visit.failures.push(part);
  }

  #mismatches({ keywords, value }: Visit): Failure[] {
    const dialect = this.#dialect;
    const { type, const: constant, enum: choices, format } = keywords;
    const found: Failure[] = [];
    const types = typeof type === 'string' ? [type] : texts(keywords, 'type');
    if (types.length > 0 && !dialect.hasType(types, value, keywords)) found.push({ kind: 'type', types });
    if (constant !== undefined && !dialect.isChoice(constant, value))
      found.push({ kind: 'const', choices: [constant] });
    if (Array.isArray(choices)) {
      this.#spend(choices.length / 20);
      if (!choices.some((choice) => dialect.isChoice(choice, value))) found.push({ kind: 'enum', choices });
    }
    if (typeof format !== 'string' || typeof value !== 'string') return found;
    const reason = dialect.formatProblem(format, value);
    return reason === undefined ? found : [...found, { kind: 'format', format, reason }];
  }

  #references({ scope, keywords, value, failures, evaluated }: Visit): void {
    for (const reference of REFERENCES) {
      if (typeof keywords[reference] !== 'string') continue;
      const schema = this.#dialect.resolve?.(reference, scope);
      const { causes } = this.apply({ schema, parent: scope, reference, isInPlace: true }, value, undefined, evaluated);
      if (causes.length > 0) failures.push({ kind: 'reference', causes });
    }
  }

  #text(visit: Visit, value: string): void {
    const { pattern, minLength, maxLength } = visit.keywords;
    if (minLength !== undefined || maxLength !== undefined) checkSize(visit, 'Length', [...value].length);
    if (typeof pattern === 'string' && !goRegex(pattern).test(value)) visit.failures.push({ kind: 'pattern', pattern });
  }

  #number({ keywords, failures }: Visit, actual: number): void {
    const check = (keyword: Bound, limit: unknown, holds: (limit: number) => boolean) => {
      if (typeof limit === 'number' && !holds(limit)) failures.push({ kind: 'bound', keyword, actual, limit });
    };
    // In draft 4 and OpenAPI, `exclusiveMinimum: true` changes the meaning of `minimum`.
    const { minimum, maximum, exclusiveMinimum: above, exclusiveMaximum: below, multipleOf } = keywords;
    if (above !== true) check('minimum', minimum, (limit) => actual >= limit);
    if (below !== true) check('maximum', maximum, (limit) => actual <= limit);
    check('exclusiveMinimum', above === true ? minimum : above, (limit) => actual > limit);
    check('exclusiveMaximum', below === true ? maximum : below, (limit) => actual < limit);
    check('multipleOf', multipleOf, (limit) => limit > 0 && this.#dialect.isMultiple(actual, limit));
  }

  #list(visit: Visit, value: readonly unknown[]): void {
    const { keywords, failures } = visit;
    const { items, additionalItems, uniqueItems, contains } = keywords;
    checkSize(visit, 'Items', value.length);
    if (uniqueItems === true) this.#unique(visit, value);
    const tuple = Array.isArray(items) ? items : list(keywords, 'prefixItems');
    const others = Array.isArray(items) ? additionalItems : items;
    const isClosed = Array.isArray(items) && others === false;
    this.#spend(value.length / 20);
    for (const [i, item] of value.entries()) {
      if (i < tuple.length) this.#child(visit, tuple[i], item, i);
      else if (isClosed) visit.evaluated?.add(i);
      else if (others !== undefined) this.#child(visit, others, item, i, tuple.length);
    }
    if (isClosed && value.length > tuple.length)
      failures.push({ kind: 'additionalItems', count: value.length - tuple.length });
    if (contains !== undefined) this.#contains(visit, value);
  }

  #unique({ failures }: Visit, value: readonly unknown[]): void {
    const places = new Map<string, number>();
    for (const [second, item] of value.entries()) {
      const text = JSON.stringify(item, (_, each: unknown) =>
        isRecord(each) ? Object.fromEntries(Object.entries(each).sort(([a], [b]) => (a < b ? -1 : 1))) : each,
      );
      this.#spend(1 + text.length / CHARACTERS_PER_STEP);
      const first = places.get(text);
      if (first !== undefined) {
        failures.push({ kind: 'uniqueItems', first, second });
        return;
      }
      places.set(text, second);
    }
  }

  #contains({ scope, keywords, failures, evaluated }: Visit, value: readonly unknown[]): void {
    const { contains: schema, minContains, maxContains } = keywords;
    const all = value.map((item, i) => this.apply({ schema, parent: scope, isInPlace: false }, item, i, undefined));
    const { matched, parts } = outcomeOf(all);
    if (this.#dialect.containsEvaluates) for (const i of matched) evaluated?.add(i);
    const limit = typeof minContains === 'number' ? minContains : 1;
    if (matched.length < limit)
      failures.push({ kind: minContains === undefined ? 'contains' : 'minContains', limit, matched, parts });
    if (typeof maxContains === 'number' && matched.length > maxContains)
      failures.push({ kind: 'maxContains', limit: maxContains, matched, parts: [] });
  }

  #object(visit: Visit, value: JsonObject): void {
    const { scope, keywords, failures } = visit;
    const { dependencies, dependentSchemas, dependentRequired, propertyNames } = keywords;
    const names = Object.keys(value).filter((name) => value[name] !== undefined);
    checkSize(visit, 'Properties', names.length);
    const missing = this.#missing(value, list(keywords, 'required'));
    if (missing.length > 0) failures.push({ kind: 'required', names: missing });
    this.#dependencies(visit, value, dependencies);
    this.#properties(visit, value, names);
    for (const name of propertyNames === undefined ? [] : names) {
      const { causes } = this.apply({ schema: propertyNames, parent: scope, isInPlace: false }, name, name, undefined);
      if (causes.length > 0) failures.push({ kind: 'propertyName', name, causes });
    }
    this.#dependencies(visit, value, dependentSchemas);
    this.#dependencies(visit, value, dependentRequired);
  }

  #missing(value: JsonObject, names: readonly unknown[]): string[] {
    this.#spend(names.length / 20);
    return names.map(String).filter((name) => !Object.hasOwn(value, name));
  }

  #dependencies(visit: Visit, value: JsonObject, needs: unknown): void {
    for (const [name, need] of entriesOf(needs)) {
      this.#spend(1);
      if (!Object.hasOwn(value, name)) continue;
      const names = Array.isArray(need) ? this.#missing(value, need) : [];
      if (names.length > 0) visit.failures.push({ kind: 'dependency', name, names });
      if (!Array.isArray(need)) this.#require(visit, need);
    }
  }

  #properties(visit: Visit, value: JsonObject, names: readonly string[]): void {
    const { properties, patternProperties, additionalProperties } = visit.keywords;
    const patterns = entriesOf(patternProperties);
    const forbidden: string[] = [];
    this.#spend(names.length / 20 + (names.length + 1) * patterns.length);
    for (const name of names) {
      const schemas = patterns.filter(([pattern]) => goRegex(pattern).test(name)).map(([, schema]) => schema);
      if (isRecord(properties) && Object.hasOwn(properties, name)) schemas.unshift(properties[name]);
      if (schemas.length === 0 && additionalProperties === false) forbidden.push(name);
      else if (schemas.length === 0 && additionalProperties !== undefined) schemas.push(additionalProperties);
      for (const schema of schemas) this.#child(visit, schema, value[name], name);
    }
    for (const name of forbidden) visit.evaluated?.add(name);
    if (forbidden.length > 0) visit.failures.push({ kind: 'additionalProperties', names: forbidden });
  }

  #combinations(visit: Visit): void {
    const { keywords, failures } = visit;
    if (keywords['not'] !== undefined && isValid(this.#inPlace(visit, keywords['not']))) failures.push({ kind: 'not' });
    for (const kind of ['allOf', 'anyOf', 'oneOf'] as const) {
      const schemas = keywords[kind];
      if (!Array.isArray(schemas) || schemas.length === 0) continue;
      const all: Part[] = [];
      for (const schema of schemas) {
        const part = this.#inPlace(visit, schema);
        all.push(part);
        if (kind === 'anyOf' && isValid(part) && visit.evaluated === undefined) break;
      }
      const { matched, parts } = outcomeOf(all);
      const holds =
        kind === 'allOf' ? parts.length === 0 : kind === 'anyOf' ? matched.length > 0 : matched.length === 1;
      if (!holds) failures.push({ kind, matched, parts });
    }
    if (keywords['if'] !== undefined)
      this.#require(visit, keywords[isValid(this.#inPlace(visit, keywords['if'])) ? 'then' : 'else']);
  }
}

function outcomeOf(all: readonly Part[]) {
  return { matched: all.flatMap((part, i) => (isValid(part) ? [i] : [])), parts: all.filter((part) => !isValid(part)) };
}

function checkSize({ keywords, failures }: Visit, what: 'Length' | 'Items' | 'Properties', actual: number): void {
  const [least, most] = [keywords[`min${what}`], keywords[`max${what}`]];
  if (typeof least === 'number' && actual < least)
    failures.push({ kind: 'bound', keyword: `min${what}`, actual, limit: least });
  if (typeof most === 'number' && actual > most)
    failures.push({ kind: 'bound', keyword: `max${what}`, actual, limit: most });
}
