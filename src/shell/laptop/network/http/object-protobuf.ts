/**
 * Encodes objects, lists and watch events as `application/vnd.kubernetes.protobuf`; `decodeProtobuf` is the inverse.
 * @source staging/src/k8s.io/apimachinery/pkg/runtime/serializer/protobuf/protobuf.go, the types' generated.pb.go
 */
import { BinaryWriter, WireType } from '@bufbuild/protobuf/wire';
import { protobufTypeOf } from '../../../../sim/k8s/api/encoding/protobuf.ts';
import { mustTypeSchema, numberedFields, type TypeRef, type TypeSchema } from '../../../../sim/k8s/api/schema.ts';
import { isRecord, type JsonObject } from '../../../../sim/lib/is-record.ts';
import { parseMicroTime, parseTime } from '../../../../sim/lib/time/time.ts';

const MAGIC = Buffer.from('k8s\0');
const JSON_SCHEMA = 'apiextensions.JSONSchemaProps';

/** @returns undefined for a kind whose field numbers are not known, such as the documents of discovery */
export function objectProtobuf(object: unknown): Buffer | undefined {
  if (!isRecord(object)) return undefined;
  const [apiVersion, kind] = [String(object['apiVersion']), String(object['kind'])];
  const raw = kind.endsWith('List') ? listBytes(apiVersion, kind, object) : itemBytes(apiVersion, kind, object);
  if (raw === undefined) return undefined;
  const type = Buffer.concat([delimited(1, apiVersion), delimited(2, kind)]);
  return Buffer.concat([MAGIC, delimited(1, type), delimited(2, raw)]);
}

/** One event of a watch, after its length. */
export function eventFrame(type: string, object: unknown): Buffer {
  const event = Buffer.concat([delimited(1, type), delimited(2, delimited(1, objectProtobuf(object) ?? ''))]);
  const length = Buffer.alloc(4);
  length.writeUInt32BE(event.length);
  return Buffer.concat([length, event]);
}

function itemBytes(apiVersion: string, kind: string, object: JsonObject): Buffer | undefined {
  if (kind === 'PartialObjectMetadata') return delimited(1, named('meta.ObjectMeta', object['metadata']));
  const type = kind === 'Status' ? 'meta.Status' : protobufTypeOf({ apiVersion, kind });
  return type === undefined ? undefined : named(type, object);
}

function listBytes(apiVersion: string, listKind: string, list: JsonObject): Buffer | undefined {
  const kind = listKind.slice(0, -'List'.length);
  if (itemBytes(apiVersion, kind, {}) === undefined) return undefined;
  const items = listOf(list['items']).filter(isRecord);
  // In this one list, the items come first.
  const [ofMetadata, ofItems] = apiVersion === 'meta.k8s.io/v1beta1' ? [2, 1] : [1, 2];
  const members = items.map((item) => delimited(ofItems, itemBytes(apiVersion, kind, item) ?? ''));
  return Buffer.concat([delimited(ofMetadata, named('meta.ListMeta', list['metadata'])), ...members]);
}

function named(typeName: string, value: unknown): Buffer {
  return message(mustTypeSchema(typeName), isRecord(value) ? value : {});
}

function message(schema: TypeSchema, object: JsonObject): Buffer {
  const parts = [...numberedFields(schema)].flatMap(([number, field]) => {
    if ('goName' in field) return [delimited(number, message(field, object))];
    const value = object[field.name];
    return value === undefined || value === null ? [] : [fieldBytes(number, field.type, value)];
  });
  return Buffer.concat(parts);
}

function fieldBytes(number: number, type: TypeRef, value: unknown): Buffer {
  if (type.kind === 'list') return Buffer.concat(listOf(value).map((item) => fieldBytes(number, type.of, item)));
  if (type.kind === 'object') return delimited(number, named(type.typeName, value));
  if (type.kind === 'map') {
    const entries = Object.entries(isRecord(value) ? value : {}).map(([key, item]) => {
      // A map cannot have lists as values, so they are wrapped in a message.
      const bytes = type.of.kind === 'list' ? delimited(2, fieldBytes(1, type.of, item)) : fieldBytes(2, type.of, item);
      return delimited(number, Buffer.concat([delimited(1, key), bytes]));
    });
    return Buffer.concat(entries);
  }
  switch (type.scalar) {
    case 'string':
      return delimited(number, String(value));
    case 'bytes':
      return delimited(number, Buffer.from(String(value), 'base64'));
    case 'int32':
    case 'int64':
    case 'bool':
      return varint(number, Number(value));
    case 'float64':
      return Buffer.from(new BinaryWriter().tag(number, WireType.Bit64).double(Number(value)).finish());
    case 'Quantity':
      return delimited(number, delimited(1, String(value)));
    case 'IntOrString':
      return delimited(
        number,
        typeof value === 'number' ? varint(2, value) : Buffer.concat([varint(1, 1), delimited(3, String(value))]),
      );
    case 'Time':
      return delimited(number, timestamp((parseTime(String(value)) ?? 0) * 1_000));
    case 'MicroTime':
      return delimited(number, timestamp(parseMicroTime(String(value)) ?? 0));
    case 'any':
      return delimited(number, jsonOrUnion(type.goName, value));
  }
}

function timestamp(epochUs: number): Buffer {
  return Buffer.concat([varint(1, Math.floor(epochUs / 1_000_000)), varint(2, (epochUs % 1_000_000) * 1_000)]);
}

/** Raw JSON, or a JSONSchemaPropsOr… type: a schema, or instead a list, boolean or strings. */
function jsonOrUnion(goName: string, value: unknown): Buffer {
  if (!goName.startsWith('JSONSchemaPropsOr')) return delimited(1, JSON.stringify(value));
  if (typeof value === 'boolean') return varint(1, Number(value));
  if (goName.endsWith('Bool')) return Buffer.concat([varint(1, 1), delimited(2, named(JSON_SCHEMA, value))]);
  if (!Array.isArray(value)) return delimited(1, named(JSON_SCHEMA, value));
  return Buffer.concat(value.map((item) => delimited(2, typeof item === 'string' ? item : named(JSON_SCHEMA, item))));
}

function listOf(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : [];
}

function delimited(number: number, content: Buffer | string): Buffer {
  const bytes = typeof content === 'string' ? Buffer.from(content) : content;
  return Buffer.from(new BinaryWriter().tag(number, WireType.LengthDelimited).bytes(bytes).finish());
}

function varint(number: number, value: number): Buffer {
  return Buffer.from(new BinaryWriter().tag(number, WireType.Varint).int64(BigInt(value)).finish());
}
