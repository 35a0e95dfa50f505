/**
 * Decodes JSON from a client into an API object as Go does: reports unknown fields, checks types, drops nulls and empty values of
 * `omitempty` fields, and adds the structs that Go always writes.
 * @source staging/src/k8s.io/apimachinery/pkg/runtime/serializer/json/json.go, encoding/json
 */

import { base64Problem } from '../../../lib/base64.ts';
import { isRecord } from '../../../lib/is-record.ts';
import { goTimeProblem } from '../../../lib/time/go-time-errors.ts';
import { formatTime, parseTime } from '../../../lib/time/time.ts';
import { canonicalQuantity, parseQuantity } from '../quantity.ts';
import {
  type FieldSchema,
  isNull,
  mustTypeSchema,
  type ScalarType,
  type TypeRef,
  type TypeSchema,
  typeSchema,
} from '../schema.ts';
import type { KubeObject } from '../types.ts';

export type DecodeResult =
  | {
      readonly ok: true;
      readonly value: KubeObject;
      /** `spec.containers[0].foo`, in the order of the object. */
      readonly unknownFields: readonly string[];
    }
  /** Go's message: `json: cannot unmarshal string into Go struct field DeploymentSpec.spec.replicas of type int32`. */
  | { readonly ok: false; readonly error: string };

type Fields = Readonly<Record<string, unknown>>;

/** Decodes an object of a type (`core.Pod`). */
export function decodeObject(typeName: string, value: unknown): DecodeResult {
  const decoding: Decoding = { unknown: [], error: undefined, path: [], fields: [], holder: '' };
  const schema = mustTypeSchema(typeName);
  if (!isRecord(value)) {
    return { ok: false, error: `json: cannot unmarshal ${jsonKind(value)} into Go value of type v1.${schema.goName}` };
  }
  const decoded = decodeStruct(decoding, schema, value);
  if (decoding.error !== undefined) return { ok: false, error: decoding.error };
  return { ok: true, value: decoded as KubeObject, unknownFields: decoding.unknown };
}

export function unknownField(path: string): string {
  return `unknown field "${path}"`;
}

/** `strict decoding error: unknown field "spec.foo", unknown field "spec.bar"` */
export function strictDecodingError(complaints: readonly string[]): string {
  return `strict decoding error: ${complaints.join(', ')}`;
}

/** The API server's message for an object it cannot decode. */
export function cannotBeHandled(kind: string, version: string, error: string, wanted = kind): string {
  return `${kind} in version "${version}" cannot be handled as a ${wanted}: ${error}`;
}

/** State of the decoder. The path is a stack that is only formatted when there is an error. */
interface Decoding {
  readonly unknown: string[];
  error: string | undefined;
  /** Names of fields and keys, and indices: `spec`, `containers`, 0. */
  readonly path: (string | number)[];
  /** Field names only, for Go's error messages. */
  readonly fields: string[];
  /** Go name of the struct that contains the current field. */
  holder: string;
}

/** @returns the same value when decoding changes nothing */
function decodeStruct(decoding: Decoding, schema: TypeSchema, value: Fields): Fields {
  const isWorthRemembering = schema.fields.length >= WORTH_REMEMBERING;
  if (isWorthRemembering && canonical.get(value) === schema) return value;
  const unknownBefore = decoding.unknown.length;
  /** The decoded fields; undefined as long as they equal the given ones. */
  let given: Record<string, unknown> | undefined;
  for (const name in value) {
    const raw = value[name];
    const field = raw === undefined ? undefined : schema.byName.get(name);
    if (field === undefined) {
      given ??= fieldsBefore(value, name);
      if (raw !== undefined) decoding.unknown.push(placeOf(decoding, name));
      continue;
    }
    const kept = decodeField(decoding, schema, field, raw);
    if (kept !== raw) given ??= fieldsBefore(value, name);
    if (given !== undefined) given[name] = kept;
  }
  const isWhole = given === undefined && schema.written.every(({ name }) => name in value);
  const result = isWhole ? value : completed(schema, given ?? value);
  if (isWorthRemembering && decoding.error === undefined && decoding.unknown.length === unknownBefore)
    canonical.set(result, schema);
  return result;
}

/** The fields in the order of the schema, including those that Go always writes. */
function completed(schema: TypeSchema, given: Fields): Fields {
  const decoded: Record<string, unknown> = {};
  for (const field of schema.fields) {
    const kept = field.name in given ? given[field.name] : emptyOf(field);
    if (kept !== undefined) decoded[field.name] = kept;
  }
  return decoded;
}

/** Sets a key chosen by the client; a plain assignment would lose `__proto__`. */
export function setKey(map: Record<string, unknown>, key: string, value: unknown): void {
  if (key !== '__proto__') map[key] = value;
  else Object.defineProperty(map, key, { value, enumerable: true, writable: true, configurable: true });
}

function fieldsBefore(value: Fields, end: string): Record<string, unknown> {
  const before: Record<string, unknown> = {};
  for (const name in value) {
    if (name === end) break;
    setKey(before, name, value[name]);
  }
  return before;
}

/**
 * Structs that decoding left unchanged, with their schema. Most writes send back an object that was read, with one change: its other parts are
 * not decoded again and stay shared with the previous version.
 */
const canonical = new WeakMap<object, TypeSchema>();
/** Minimum number of fields to remember a struct; smaller ones are faster to decode again. */
const WORTH_REMEMBERING = 8;

function decodeField(decoding: Decoding, schema: TypeSchema, field: FieldSchema, given: unknown): unknown {
  const { type, name } = field;
  if (given === null) return emptyOf(field);
  const { holder } = decoding;
  decoding.holder = schema.goName;
  decoding.path.push(name);
  decoding.fields.push(field.goPath);
  const value = decodeValue(decoding, type, given);
  decoding.path.pop();
  decoding.fields.pop();
  decoding.holder = holder;
  if (field.off) return undefined;
  // The disabled stop signal takes an otherwise empty lifecycle with it.
  if (name === 'lifecycle' && isRecord(given) && typeof given['stopSignal'] === 'string' && isZero(value))
    return undefined;
  if (field.pointer || field.always || type.kind === 'object') return value;
  // Raw JSON is a struct in Go, so it stays even when it is empty.
  if (type.kind === 'scalar' && type.scalar === 'any') return value;
  return isZero(value) ? undefined : value;
}

function decodeValue(decoding: Decoding, type: TypeRef, given: unknown): unknown {
  switch (type.kind) {
    case 'scalar':
      return decodeScalar(decoding, type.scalar, type.goName, given);
    case 'object':
      if (!isRecord(given)) return mismatch(decoding, given, type.goName);
      return decodeStruct(decoding, mustTypeSchema(type.typeName), given);
    case 'list':
      return Array.isArray(given)
        ? decodeList(decoding, type.of, given as readonly unknown[])
        : mismatch(decoding, given, type.goName);
    case 'map':
      return isRecord(given) ? decodeMap(decoding, type.of, given) : mismatch(decoding, given, type.goName);
  }
}

function decodeList(decoding: Decoding, type: TypeRef, given: readonly unknown[]): readonly unknown[] {
  let items: unknown[] | undefined;
  for (let i = 0; i < given.length; i++) {
    const item = given[i];
    let kept: unknown;
    if (item === null) kept = zeroOf(type);
    else {
      decoding.path.push(i);
      kept = decodeValue(decoding, type, item);
      decoding.path.pop();
    }
    if (kept !== item || item === null) items ??= given.slice(0, i);
    items?.push(kept);
  }
  return items ?? given;
}

function decodeMap(decoding: Decoding, type: TypeRef, given: Fields): Fields {
  let items: Record<string, unknown> | undefined;
  for (const key in given) {
    const item = given[key];
    let kept: unknown;
    if (item === null || item === undefined) kept = zeroOf(type);
    else {
      decoding.path.push(key);
      kept = decodeValue(decoding, type, item);
      decoding.path.pop();
    }
    if (kept !== item) items ??= fieldsBefore(given, key);
    if (items !== undefined) setKey(items, key, kept);
  }
  return items ?? given;
}

/** `spec.containers[0].foo` */
function placeOf({ path }: Decoding, name: string): string {
  let text = '';
  for (const step of path) text += typeof step === 'number' ? `[${step}]` : text === '' ? step : `.${step}`;
  return text === '' ? name : `${text}.${name}`;
}

function decodeScalar(decoding: Decoding, scalar: ScalarType, goName: string, given: unknown): unknown {
  switch (scalar) {
    case 'string':
      return typeof given === 'string' ? given : mismatch(decoding, given, goName);
    case 'bool':
      return typeof given === 'boolean' ? given : mismatch(decoding, given, goName);
    case 'int32':
    case 'int64': {
      if (typeof given !== 'number') return mismatch(decoding, given, goName);
      const limit = scalar === 'int32' ? 2_147_483_647 : Number.MAX_SAFE_INTEGER;
      const fits = Number.isInteger(given) && given <= limit && given >= -limit - 1;
      if (!fits && scalar === 'int64' && Number.isInteger(given) && Math.abs(given) <= 2 ** 63)
        return fail(decoding, `not simulated: integers above 2^53, as in ${decoding.fields.join('.')}`);
      return fits ? given : mismatch(decoding, given, goName, `number ${given}`);
    }
    case 'float64':
      return typeof given === 'number' ? given : mismatch(decoding, given, goName);
    case 'Quantity': {
      const written = typeof given === 'string' || typeof given === 'number' ? given : JSON.stringify(given);
      const parsed = parseQuantity(written);
      return parsed.ok ? canonicalQuantity(written) : fail(decoding, parsed.error);
    }
    case 'IntOrString':
      return typeof given === 'string' ? given : decodeScalar(decoding, 'int32', 'int32', given);
    case 'Time':
    case 'MicroTime':
      if (typeof given !== 'string') return mismatch(decoding, given, 'string');
      return decodeTime(decoding, given, scalar === 'MicroTime' ? 'microTime' : 'time');
    case 'bytes':
      return decodeBytes(decoding, given, goName);
    case 'any':
      return goName.startsWith('JSONSchemaPropsOr') ? decodeNestedSchema(decoding, goName, given) : given;
  }
}

/**
 * A schema below `items`, `additionalProperties` and the like. These types decode themselves, so their unknown fields are dropped without a report.
 * @source staging/src/k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1/marshal.go
 */
function decodeNestedSchema(decoding: Decoding, goName: string, given: unknown): unknown {
  const unknownBefore = decoding.unknown.length;
  const schema = mustTypeSchema('apiextensions.JSONSchemaProps');
  const decode = (value: unknown): unknown => (isRecord(value) ? decodeStruct(decoding, schema, value) : value);
  const decoded = goName === 'JSONSchemaPropsOrArray' && Array.isArray(given) ? given.map(decode) : decode(given);
  decoding.unknown.length = unknownBefore;
  return decoded;
}

/** The length of a time as Go writes it. */
const TIME_LENGTHS = { time: 20, microTime: 27 };

/**
 * Go writes every time in UTC, and a `Time` in whole seconds, whatever the client has sent.
 * @source staging/src/k8s.io/apimachinery/pkg/apis/meta/v1/{time,micro_time}.go
 */
function decodeTime(decoding: Decoding, given: string, layout: keyof typeof TIME_LENGTHS): string | undefined {
  if (given.length === TIME_LENGTHS[layout] && given.endsWith('Z') && parseTime(given) !== undefined) return given;
  const problem = goTimeProblem(given, layout);
  // The fraction stays text, because a number lacks the digits for the microseconds of a distant year.
  const fraction = /\.\d+/.exec(given)?.[0] ?? '';
  const epochMs = parseTime(given.replace(fraction, ''));
  if (problem !== undefined || epochMs === undefined)
    return fail(decoding, problem ?? `not simulated: the time ${JSON.stringify(given)}`);
  return layout === 'time' ? formatTime(epochMs) : `${formatTime(epochMs).slice(0, -1)}${fraction}Z`;
}

function decodeBytes(decoding: Decoding, given: unknown, goName: string): unknown {
  if (typeof given !== 'string') return mismatch(decoding, given, goName);
  const problem = base64Problem(given);
  return problem === undefined ? given : fail(decoding, problem);
}

function mismatch(decoding: Decoding, given: unknown, goName: string, what = jsonKind(given)): unknown {
  const place = `Go struct field ${decoding.holder}.${decoding.fields.join('.')}`;
  return fail(decoding, `json: cannot unmarshal ${what} into ${place} of type ${goName}`);
}

function fail(decoding: Decoding, error: string): undefined {
  decoding.error ??= error;
  return undefined;
}

/** The value of an absent field: undefined, or the zero value if Go always writes the field. */
function emptyOf(field: FieldSchema): unknown {
  if (field.pointer || field.omitZero) return isNull(field) ? null : undefined;
  const { type } = field;
  if (type.kind === 'object') return emptyStruct(type.typeName);
  if (type.kind === 'scalar' && (type.scalar === 'Time' || type.scalar === 'MicroTime')) return null;
  return field.always ? zeroOf(type) : undefined;
}

const emptyStructs = new Map<string, Fields>();

/** An object with no fields set, as Go writes it. */
export function emptyObject(typeName: string): Fields {
  return typeSchema(typeName) === undefined ? {} : emptyStruct(typeName);
}

/** The zero value of a struct; shared, because objects are immutable. */
function emptyStruct(typeName: string): Fields {
  const known = emptyStructs.get(typeName);
  if (known !== undefined) return known;
  const empty: Record<string, unknown> = {};
  for (const field of mustTypeSchema(typeName).fields) {
    const value = emptyOf(field);
    if (value !== undefined) empty[field.name] = value;
  }
  const frozen = Object.freeze(empty);
  emptyStructs.set(typeName, frozen);
  return frozen;
}

function zeroOf(type: TypeRef): unknown {
  if (type.kind === 'object') return emptyStruct(type.typeName);
  if (type.kind !== 'scalar') return null;
  switch (type.scalar) {
    case 'string':
      return '';
    case 'bool':
      return false;
    case 'int32':
    case 'int64':
    case 'float64':
    case 'IntOrString':
      return 0;
    case 'Quantity':
      return '0';
    default:
      return null;
  }
}

function isZero(value: unknown): boolean {
  if (value === undefined || value === null || value === '' || value === 0 || value === false) return true;
  if (typeof value !== 'object') return false;
  if (Array.isArray(value)) return value.length === 0;
  for (const _key in value) return false;
  return true;
}

/** What Go calls a JSON value that has the wrong type. */
export function jsonKind(value: unknown): string {
  if (value === null) return 'null';
  if (Array.isArray(value)) return 'array';
  if (typeof value === 'boolean') return 'bool';
  return typeof value;
}
