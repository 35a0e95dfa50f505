/**
 * Decodes protobuf request bodies (`application/vnd.kubernetes.protobuf`), which typed clients send: four magic bytes, an envelope with the
 * kind, and the fields by number. The result is the same object as from JSON.
 * @source staging/src/k8s.io/apimachinery/pkg/runtime/serializer/protobuf/protobuf.go, the types' generated.pb.go
 */

import { BinaryReader, WireType } from '@bufbuild/protobuf/wire';
import { bytesToBase64 } from '../../../lib/base64.ts';
import { isRecord } from '../../../lib/is-record.ts';
import { formatMicroTime, formatTime } from '../../../lib/time/time.ts';
import { kindOf } from '../kinds.ts';
import { type FieldSchema, mustTypeSchema, numberedFields, type TypeRef, type TypeSchema } from '../schema.ts';
import type { KubeObject } from '../types.ts';
import { decodeObject, setKey } from './decode.ts';

export interface ProtobufKind {
  readonly apiVersion: string;
  readonly kind: string;
}

export type ProtobufResult =
  | { readonly ok: true; readonly value: KubeObject }
  /** `named` is the body's kind, if the envelope could be read. */
  | { readonly ok: false; readonly error: string; readonly named?: ProtobufKind | undefined };

/** Types posted to subresources, which are not kinds of their own. */
const SUBRESOURCE_TYPES: Readonly<Record<string, string>> = {
  'autoscaling/v1 Scale': 'scale.Scale',
  'policy/v1 Eviction': 'policy.Eviction',
  'authentication.k8s.io/v1 TokenRequest': 'authentication.TokenRequest',
};

/** `k8s` and a zero byte. */
const MAGIC = [0x6b, 0x38, 0x73, 0];
/** Maximum nesting; only the schemas in CustomResourceDefinitions can nest without limit. */
const MAX_DEPTH = 500;

/**
 * Decodes a request body.
 * @param expected  the kind the path expects, used when the body does not name its own
 */
export function decodeProtobuf(bytes: Uint8Array, expected?: ProtobufKind): ProtobufResult {
  if (bytes.length === 0) return { ok: false, error: 'empty data' };
  if (MAGIC.some((byte, i) => bytes[i] !== byte)) {
    const error = `provided data does not appear to be a protobuf message, expected prefix [${MAGIC.join(' ')}]`;
    return { ok: false, error };
  }
  if (bytes.length === MAGIC.length) return { ok: false, error: 'empty body' };
  let named: ProtobufKind | undefined;
  try {
    const envelope = readEnvelope(bytes.subarray(MAGIC.length));
    const kind = envelope.kind || (expected?.kind ?? '');
    const apiVersion = envelope.apiVersion || (expected?.apiVersion ?? '');
    if (kind === '') return { ok: false, error: `Object 'Kind' is missing in '${goTypeMeta(envelope)}'` };
    if (apiVersion === '') return { ok: false, error: `Object 'apiVersion' is missing in '${goTypeMeta(envelope)}'` };
    named = { apiVersion, kind };
    const typeName = protobufTypeOf(named);
    if (typeName === undefined) {
      const error = `no kind "${kind}" is registered for version "${apiVersion}" in scheme "pkg/api/legacyscheme/scheme.go:30"`;
      return { ok: false, error, named };
    }
    // Protobuf contains empty fields that JSON omits.
    const fields = { apiVersion, kind, ...readMessage(envelope.raw, mustTypeSchema(typeName), 0) };
    const decoded = decodeObject(typeName, fields);
    return decoded.ok ? { ok: true, value: decoded.value } : { ok: false, error: decoded.error, named };
  } catch (error) {
    return { ok: false, error: messageOf(error), named };
  }
}

/** The schema type of a kind that can be sent as protobuf. */
export function protobufTypeOf({ apiVersion, kind }: ProtobufKind): string | undefined {
  // All groups have their own DeleteOptions, but they are identical.
  if (kind === 'DeleteOptions') return 'meta.DeleteOptions';
  return kindOf(apiVersion, kind)?.schema ?? SUBRESOURCE_TYPES[`${apiVersion} ${kind}`];
}

interface Envelope extends ProtobufKind {
  readonly raw: Uint8Array;
}

/** runtime.Unknown: type and raw bytes of the object. Its content encoding is ignored. */
function readEnvelope(bytes: Uint8Array): Envelope {
  let apiVersion = '';
  let kind = '';
  let raw: Uint8Array = new Uint8Array();
  eachField(bytes, 'Unknown', (number, wireType, reader) => {
    if (number === 2) raw = delimited(reader, wireType, 'Raw');
    else if (number === 1) {
      eachField(delimited(reader, wireType, 'TypeMeta'), 'TypeMeta', (inner, innerType, of) => {
        if (inner === 1) apiVersion = text(of, innerType, 'APIVersion');
        else if (inner === 2) kind = text(of, innerType, 'Kind');
        else skip(of, innerType);
      });
    } else skip(reader, wireType);
  });
  return { apiVersion, kind, raw };
}

function goTypeMeta({ apiVersion, kind }: ProtobufKind): string {
  return `runtime.TypeMeta{APIVersion:${JSON.stringify(apiVersion)}, Kind:${JSON.stringify(kind)}}`;
}

type Fields = Record<string, unknown>;

function readMessage(bytes: Uint8Array, schema: TypeSchema, depth: number): Fields {
  if (depth > MAX_DEPTH) throw new DamagedBody(`proto: ${schema.goName}: exceeded max depth`);
  const numbers = numberedFields(schema);
  const fields: Fields = {};
  eachField(bytes, schema.goName, (number, wireType, reader) => {
    const field = numbers.get(number);
    if (field === undefined) skip(reader, wireType);
    else if ('goName' in field) {
      Object.assign(fields, readMessage(delimited(reader, wireType, field.goName), field, depth + 1));
    } else readField(fields, field, reader, wireType, depth);
  });
  return fields;
}

function readField(fields: Fields, field: FieldSchema, reader: BinaryReader, wireType: WireType, depth: number): void {
  const { name, type } = field;
  const goName = goNameOf(name);
  if (type.kind === 'list') {
    const before = fields[name];
    const list: unknown[] = Array.isArray(before) ? before : [];
    fields[name] = list;
    if (wireType === WireType.LengthDelimited && isInteger(type.of)) {
      const packed = new BinaryReader(reader.bytes());
      while (packed.pos < packed.len) list.push(Number(packed.int64()));
    } else list.push(readValue(type.of, reader, wireType, goName, depth));
  } else if (type.kind === 'map') {
    const before = fields[name];
    const [key, value] = readEntry(type.of, delimited(reader, wireType, goName), depth);
    const map = isRecord(before) ? before : {};
    setKey(map, key, value);
    fields[name] = map;
  } else fields[name] = readValue(type, reader, wireType, goName, depth);
}

function readEntry(of: TypeRef, bytes: Uint8Array, depth: number): readonly [key: string, value: unknown] {
  let key = '';
  let value: unknown = null;
  eachField(bytes, 'Entry', (number, wireType, reader) => {
    if (number === 1) key = text(reader, wireType, 'Key');
    else if (number !== 2) skip(reader, wireType);
    // Protobuf maps cannot have lists as values, so lists are wrapped in a message.
    else if (of.kind === 'list') value = readList(of.of, delimited(reader, wireType, 'Value'), depth);
    else value = readValue(of, reader, wireType, 'Value', depth);
  });
  return [key, value];
}

function readList(of: TypeRef, bytes: Uint8Array, depth: number): readonly unknown[] {
  const items: unknown[] = [];
  eachField(bytes, 'Items', (_number, wireType, reader) => items.push(readValue(of, reader, wireType, 'Items', depth)));
  return items;
}

function readValue(type: TypeRef, reader: BinaryReader, wireType: WireType, goName: string, depth: number): unknown {
  if (type.kind === 'object') {
    return readMessage(delimited(reader, wireType, goName), mustTypeSchema(type.typeName), depth + 1);
  }
  if (type.kind !== 'scalar') throw new Error(`${type.goName} cannot stand within a list or map`);
  switch (type.scalar) {
    case 'string':
      return text(reader, wireType, goName);
    case 'bytes':
      return bytesToBase64(delimited(reader, wireType, goName));
    case 'int32':
    case 'int64':
      return integer(reader, wireType, goName);
    case 'bool':
      return integer(reader, wireType, goName) !== 0;
    case 'float64':
      expectWire(wireType, WireType.Bit64, goName);
      return reader.double();
    default:
      return readWrappedScalar(type.scalar, type.goName, delimited(reader, wireType, goName), depth);
  }
}

/** Types that are messages in protobuf but scalars in JSON. */
function readWrappedScalar(
  scalar: 'Quantity' | 'IntOrString' | 'Time' | 'MicroTime' | 'any',
  goName: string,
  bytes: Uint8Array,
  depth: number,
): unknown {
  if (scalar === 'any') return readJsonOrUnion(goName, bytes, depth);
  const numbers: number[] = [];
  let stringValue = '';
  eachField(bytes, goName, (number, wireType, reader) => {
    if (wireType === WireType.LengthDelimited) stringValue = reader.string();
    else numbers[number] = integer(reader, wireType, goName);
  });
  const [, first = 0, second = 0] = numbers;
  switch (scalar) {
    case 'Quantity':
      return stringValue === '' ? '0' : stringValue;
    case 'IntOrString':
      return first === 0 ? second : stringValue;
    case 'Time':
      return bytes.length === 0 ? null : formatTime(first * 1000);
    case 'MicroTime':
      return bytes.length === 0 ? null : formatMicroTime(first * 1_000_000 + Math.trunc(second / 1000));
  }
}

/** Raw JSON, or a JSONSchemaPropsOr… type: a schema, or instead a list, boolean or strings. */
function readJsonOrUnion(goName: string, bytes: Uint8Array, depth: number): unknown {
  const isUnion = goName.startsWith('JSONSchemaPropsOr');
  const list: unknown[] = [];
  let value: unknown;
  eachField(bytes, goName, (number, wireType, reader) => {
    if (!isUnion) value = parseJson(text(reader, wireType, 'Raw'));
    else if (wireType === WireType.Varint) value ??= reader.bool();
    else if (number === 2 && goName.endsWith('StringArray')) list.push(reader.string());
    else {
      const schema = readMessage(
        delimited(reader, wireType, goName),
        mustTypeSchema('apiextensions.JSONSchemaProps'),
        depth + 1,
      );
      if (number === 2 && goName.endsWith('Array')) list.push(schema);
      else value = schema;
    }
  });
  return list.length > 0 ? list : (value ?? null);
}

function parseJson(json: string): unknown {
  try {
    return JSON.parse(json);
  } catch {
    throw new DamagedBody('not simulated: embedded JSON that is not valid');
  }
}

function eachField(
  bytes: Uint8Array,
  goName: string,
  read: (number: number, wireType: WireType, reader: BinaryReader) => void,
): void {
  const reader = new BinaryReader(bytes);
  while (reader.pos < reader.len) {
    const tag = reader.uint32();
    const [number, wireType] = [tag >>> 3, tag & 7];
    if (wireType === WireType.EndGroup) throw new DamagedBody(`proto: ${goName}: wiretype end group for non-group`);
    if (number === 0) throw new DamagedBody(`proto: ${goName}: illegal tag 0 (wire type ${tag})`);
    read(number, wireType, reader);
    if (reader.pos > reader.len) throw new DamagedBody('unexpected EOF');
  }
}

/** Skips an unknown field. Unlike the reader, Go does not compare the numbers at both ends of a group. */
function skip(reader: BinaryReader, first: WireType): void {
  for (let depth = 0, wireType = first; ; wireType = reader.uint32() & 7) {
    if (wireType > WireType.Bit32) throw new DamagedBody(`proto: illegal wireType ${wireType}`);
    if (wireType === WireType.StartGroup) depth++;
    else if (wireType === WireType.EndGroup) depth--;
    else reader.skip(wireType);
    if (depth === 0) return;
  }
}

function expectWire(wireType: WireType, wanted: WireType, goName: string): void {
  if (wireType !== wanted) throw new DamagedBody(`proto: wrong wireType = ${wireType} for field ${goName}`);
}

function delimited(reader: BinaryReader, wireType: WireType, goName: string): Uint8Array {
  expectWire(wireType, WireType.LengthDelimited, goName);
  return reader.bytes();
}

function text(reader: BinaryReader, wireType: WireType, goName: string): string {
  expectWire(wireType, WireType.LengthDelimited, goName);
  return reader.string();
}

function integer(reader: BinaryReader, wireType: WireType, goName: string): number {
  expectWire(wireType, WireType.Varint, goName);
  return Number(reader.int64());
}

function isInteger(type: TypeRef): boolean {
  return type.kind === 'scalar' && (type.scalar === 'int32' || type.scalar === 'int64');
}

function goNameOf(jsonName: string): string {
  return jsonName === 'metadata' ? 'ObjectMeta' : jsonName.charAt(0).toUpperCase() + jsonName.slice(1);
}

/** A decoding error with Go's message. */
class DamagedBody extends Error {}

function messageOf(error: unknown): string {
  if (error instanceof DamagedBody) return error.message;
  // The reader's own errors: unexpected end, or an endless varint.
  if (error instanceof RangeError) return 'unexpected EOF';
  if (error instanceof Error && error.message.startsWith('invalid varint')) return 'proto: integer overflow';
  throw error;
}
