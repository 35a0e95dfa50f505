/** Shapes of the fields in a YAML file. One definition parses files with helpful error messages and generates the JSON Schema for editors. */

import { parseGoDuration } from '../time/time.ts';
import { booleanOf } from '../yaml/settings.ts';
import { didYouMean } from './did-you-mean.ts';
import { plainText } from './plain-text.ts';
import type { YamlPosition } from './yaml-position.ts';

export type JsonSchema = Readonly<Record<string, unknown>>;

export interface Shape<T> {
  /** Parses the value; on an error, adds a complaint and returns a harmless value. */
  read(place: YamlPosition): T;
  readonly schema: JsonSchema;
  readonly isOptional: boolean;
}

/** A field that also has another name, see `aliased`. */
export interface Field<T> extends Shape<T> {
  readonly alias?: { readonly name: string; readonly shape: Shape<T> };
}

type Read<S> = S extends Shape<infer T> ? T : never;

/** @param fallback  default value, which makes the field optional */
export function text(description: string, fallback?: string): Shape<string> {
  return {
    schema: { type: ['string', 'number'], description, ...(fallback ? { default: fallback } : {}) },
    isOptional: fallback !== undefined,
    read(place) {
      const { value } = place;
      if (typeof value === 'string' || typeof value === 'number') return plainText(place.typed);
      if (value !== undefined) place.complain('must be text');
      else if (fallback === undefined) place.complain('is missing');
      return fallback ?? '';
    },
  };
}

export function number(description: string, low: number, high: number, fallback?: number): Shape<number> {
  return {
    schema: {
      type: 'number',
      description,
      minimum: low,
      maximum: high,
      ...(fallback === undefined ? {} : { default: fallback }),
    },
    isOptional: fallback !== undefined,
    read(place) {
      const { value } = place;
      if (typeof value === 'number' && value >= low && value <= high) return value;
      if (value !== undefined) place.complain(`must be a number from ${low} to ${high}`);
      else if (fallback === undefined) place.complain('is missing');
      return fallback ?? low;
    },
  };
}

/** A duration: `10s`, `2m`, or a number of seconds. */
export function seconds(description: string, fallback: number): Shape<number> {
  return {
    schema: { type: ['string', 'number'], description, pattern: '^\\d+(\\.\\d+)?(ms|s|m|h)$', default: `${fallback}s` },
    isOptional: true,
    read(place) {
      const { value } = place;
      if (value === undefined) return fallback;
      if (typeof value === 'number' && value >= 0) return value;
      const us = parseGoDuration(String(value));
      if (us !== undefined && us >= 0) return us / 1_000_000;
      place.complain('must be a time such as 10s or 2m');
      return fallback;
    },
  };
}

export function flag(description: string, fallback: boolean): Shape<boolean> {
  return {
    schema: { type: 'boolean', description, default: fallback },
    isOptional: true,
    read(place) {
      const value = booleanOf(place.value ?? fallback);
      if (value === undefined) place.complain('must be true or false');
      return value === true;
    },
  };
}

export function choice<T extends string>(description: string, choices: readonly T[]): Shape<T> {
  return {
    schema: { enum: choices, description },
    isOptional: false,
    read(place) {
      const found = choices.find((candidate) => candidate === place.value);
      if (found !== undefined) return found;
      const meant = didYouMean(String(place.value), choices);
      place.complain(place.value === undefined ? 'is missing' : `must be one of ${choices.join(', ')}${meant}`);
      return choices[0]!;
    },
  };
}

/**
 * A single value with a rule of its own.
 * @param wanted  completes "must be …"
 * @param parse   returns undefined for a wrong value
 */
export function scalar<T>(wanted: string, parse: (value: unknown) => T | undefined): Shape<T | undefined> {
  return custom(wanted, (place) => {
    const { value } = place;
    const parsed = parse(value);
    if (parsed === undefined)
      place.complain(
        value === undefined ? `needs a value: ${wanted}` : `must be ${wanted}, not ${JSON.stringify(value)}`,
      );
    return parsed;
  });
}

/** A value that a function reads. Editors get only its description. */
export function custom<T>(description: string, read: (place: YamlPosition) => T): Shape<T> {
  return { schema: { description }, isOptional: false, read };
}

/** @param least  minimum number of items */
export function list<T>(description: string, item: Shape<T>, least = 0): Shape<T[]> {
  return {
    schema: { type: 'array', description, items: item.schema, ...(least > 0 ? { minItems: least } : {}) },
    isOptional: least === 0,
    read(place) {
      const { value = [] } = place;
      if (!Array.isArray(value)) {
        place.complain('must be a list');
        return [];
      }
      if (value.length < least) place.complain(`needs at least ${least}`);
      return value.map((_, index) => item.read(place.item(index)));
    },
  };
}

/** A map whose keys the author chooses. */
export function named<T>(description: string, each: Shape<T>): Shape<Record<string, T>> {
  return {
    schema: { type: 'object', description, additionalProperties: each.schema },
    isOptional: true,
    read(place) {
      complainUnlessMap(place);
      return Object.fromEntries(Object.keys(place.fields).map((name) => [plainText(name), each.read(place.at(name))]));
    },
  };
}

/** A map whose keys follow a rule. Unlike `named`, it keeps them exactly as they are. */
export function keyed<T>(key: Shape<unknown>, each: Shape<T>): Shape<Record<string, T>> {
  return {
    schema: { type: 'object', propertyNames: key.schema, additionalProperties: each.schema },
    isOptional: true,
    read(place) {
      complainUnlessMap(place);
      const names = Object.keys(place.fields);
      for (const name of names) key.read(place.key(name));
      return Object.fromEntries(names.map((name) => [name, each.read(place.entry(name))]));
    },
  };
}

/** Also accepts a single text in the place of this list. */
export function textOr<T>(shape: Shape<T>, fromText: (text: string, place: YamlPosition) => T): Shape<T> {
  const isText = ({ value }: YamlPosition) => typeof value === 'string' || typeof value === 'number';
  return {
    schema: { ...shape.schema, type: ['array', 'string'] },
    isOptional: shape.isOptional,
    read: (place) => (isText(place) ? fromText(plainText(place.typed), place) : shape.read(place)),
  };
}

/** Also reads a field under the name that an earlier release gave it. @param released  its shape under that name */
export function aliased<T>(shape: Shape<T>, name: string, released = shape): Field<T> {
  return { ...shape, alias: { name, shape: released } };
}

export type Shapes = Readonly<Record<string, Field<unknown>>>;
export type ReadAll<F extends Shapes> = { readonly [Name in keyof F]: Read<F[Name]> };

export function fields<F extends Shapes>(description: string, shapes: F): Shape<ReadAll<F>> {
  const names = Object.keys(shapes);
  const required = names.filter((name) => shapes[name]?.isOptional === false);
  const aliases = Object.entries(shapes).flatMap(([name, { alias }]) => (alias ? [{ ...alias, of: name }] : []));
  const properties = Object.fromEntries([
    ...names.map((name) => [name, shapes[name]?.schema]),
    ...aliases.map(({ name, of, shape }) => [name, { ...shape.schema, description: `An earlier name of ${of}` }]),
  ]);
  return {
    schema: {
      type: 'object',
      description,
      properties,
      ...(required.length > 0 ? { required } : {}),
      additionalProperties: false,
    },
    isOptional: required.length === 0,
    read(place) {
      complainUnlessMap(place);
      onlyKnown(
        place,
        names,
        aliases.map(({ name }) => name),
      );
      return readAll(shapes, place);
    },
  };
}

type ReadGiven<F extends Shapes> = { readonly [Name in keyof F]?: Exclude<Read<F[Name]>, undefined> };

/** Like `fields`, but each may be left out, and is then absent from the result. The result has the order of `shapes`. */
export function givenFields<F extends Shapes>(description: string, shapes: F): Shape<ReadGiven<F>> {
  return {
    schema: { ...fields(description, shapes).schema, required: [] },
    isOptional: true,
    read(place) {
      complainUnlessMap(place);
      onlyKnown(place, Object.keys(shapes));
      const given = Object.entries(shapes).filter(([name]) => place.fields[name] !== undefined);
      const entries = given.map(([name, shape]) => [name, shape.read(place.at(name))]);
      return Object.fromEntries(entries.filter(([, value]) => value !== undefined));
    },
  };
}

export function onlyKnown(place: YamlPosition, names: readonly string[], aliases: readonly string[] = []): void {
  const known = [...names, ...aliases];
  for (const name of Object.keys(place.fields)) {
    if (known.includes(name)) continue;
    place.at(name).complain(`unknown field${didYouMean(name, known) || `; known here: ${names.join(', ')}`}`, {
      isUnknownField: true,
    });
  }
}

/** Parses these fields and ignores others. */
export function readAll<F extends Shapes>(shapes: F, place: YamlPosition): ReadAll<F> {
  return Object.fromEntries(
    Object.entries(shapes).map(([name, shape]) => [name, readField(name, shape, place)]),
  ) as ReadAll<F>;
}

function readField<T>(name: string, field: Field<T>, map: YamlPosition): T {
  const { alias } = field;
  if (alias === undefined || map.at(alias.name).value === undefined) return field.read(map.at(name));
  if (map.at(name).value !== undefined)
    map.at(alias.name).complain(`is an earlier name of ${name}; write only one of them`);
  return alias.shape.read(map.at(alias.name));
}

export function optional<T>(shape: Shape<T>): Shape<T | undefined> {
  return { ...shape, isOptional: true, read: (place) => (place.value === undefined ? undefined : shape.read(place)) };
}

/** Parses a value and converts it. */
export function mapped<T, U>(shape: Shape<T>, turn: (value: T, place: YamlPosition) => U): Shape<U> {
  return { ...shape, read: (place) => turn(shape.read(place), place) };
}

/**
 * One of several map types, selected by the value of a field.
 * @param other     used when the field is missing
 * @param harmless  returned when its value is unknown
 */
export function variants<T>(
  key: string,
  kinds: Readonly<Record<string, Shape<T>>>,
  other: Shape<T>,
  harmless: T,
): Shape<T> {
  const names = Object.keys(kinds);
  return {
    schema: { anyOf: [...Object.values(kinds), other].map(({ schema }) => schema) },
    isOptional: false,
    read(place) {
      const kind = place.fields[key];
      if (kind === undefined) return other.read(place);
      const shape = names.includes(String(kind)) ? kinds[String(kind)] : undefined;
      if (shape) return shape.read(place);
      place.at(key).complain(`must be one of ${names.join(', ')}${didYouMean(String(kind), names)}`);
      return harmless;
    },
  };
}

export function complainUnlessMap(place: YamlPosition): void {
  if (place.value !== undefined && (typeof place.value !== 'object' || Array.isArray(place.value)))
    place.complain('must be a map of fields');
}

/** A list with at least one item, or that item alone. */
export function oneOrMore<T>(description: string, item: Shape<T>): Shape<T[] | undefined> {
  const many = list(description, item, 1);
  return optional({
    schema: { description, anyOf: [item.schema, many.schema] },
    isOptional: true,
    read: (place) => (Array.isArray(place.value) ? many.read(place) : [item.read(place)]),
  });
}
