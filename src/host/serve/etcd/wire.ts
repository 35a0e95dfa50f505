/** Converts between Protobuf and the simulation's requests and responses. */
import { BinaryReader, BinaryWriter, WireType } from '@bufbuild/protobuf/wire';
import { bytesOf, textOf } from '../../../shell/laptop/network/etcd-messages/bytes.ts';
import { emptyOf, type Fields, isZero, MAX_DEPTH } from '../../../shell/laptop/network/etcd-messages/fields.ts';
import type { Field, Message } from '../../../shell/laptop/network/etcd-messages/schema.ts';
import type { EtcdValue } from '../../../sim/k8s/api/protocols/etcd.ts';

/**
 * @param method  the request's method name in the simulation
 * @throws Error for malformed bytes
 */
export function decode(bytes: Uint8Array, message: Message, method?: string): unknown {
  return readMessage(new BinaryReader(bytes), bytes.length, message, method, 0);
}

/** Shared by all messages, so that its buffer grows only once. */
const shared = new BinaryWriter();

export function encode(value: unknown, message: Message): Buffer {
  try {
    writeMessage(shared, value, message);
  } catch (error) {
    shared.finish();
    throw error;
  }
  return Buffer.from(shared.finish().buffer);
}

function readMessage(
  reader: BinaryReader,
  end: number,
  message: Message,
  method: string | undefined,
  depth: number,
): unknown {
  if (depth > MAX_DEPTH) throw new Error('exceeded maximum recursion depth');
  if (end > reader.len) throw new Error('unexpected EOF');
  let fields = emptyOf(message, method);
  while (reader.pos < end) {
    const [number, wireType] = reader.tag();
    const field = message.byNumber.get(number);
    if (field === undefined || wireType !== wireTypeOf(field.type)) {
      if (field?.isList === true && wireType === WireType.LengthDelimited) readPacked(reader, fields, field);
      else reader.skip(wireType, number);
      continue;
    }
    const value = readValue(reader, field, message, depth);
    if (message.kind === 'choice') fields = value as Fields;
    else if (field.isList) (fields[field.ours] as unknown[]).push(value);
    else fields[field.ours] = value;
  }
  return message.kind === 'single' ? (fields[message.fields[0]?.ours ?? ''] ?? '0') : fields;
}

function readPacked(reader: BinaryReader, fields: Fields, field: Field): void {
  const end = reader.uint32() + reader.pos;
  while (reader.pos < end) (fields[field.ours] as unknown[]).push(readValue(reader, field, undefined, 0));
}

function readValue(reader: BinaryReader, { type, ours }: Field, owner: Message | undefined, depth: number): unknown {
  if (typeof type === 'object') {
    if (!('fields' in type)) return type[reader.uint32()] ?? type[0];
    const length = reader.uint32();
    return readMessage(reader, reader.pos + length, type, owner?.kind === 'choice' ? ours : undefined, depth + 1);
  }
  switch (type) {
    case 'text':
      return reader.string();
    case 'bytes':
      return textOf(reader.bytes());
    case 'bool':
      return reader.bool();
    case 'uint32':
      return reader.uint32();
    case 'int':
      return Number(reader.int64());
    default:
      return BigInt(reader.uint64()).toString(16);
  }
}

function wireTypeOf(type: Field['type']): WireType {
  return type === 'text' || type === 'bytes' || (typeof type === 'object' && 'fields' in type)
    ? WireType.LengthDelimited
    : WireType.Varint;
}

function writeMessage(writer: BinaryWriter, value: unknown, { kind: form, fields }: Message): void {
  const values = (form === 'single' ? { [fields[0]?.ours ?? '']: value } : value) as Fields;
  for (const field of fields) {
    if (form === 'choice') {
      if (field.ours === values['method']) writeField(writer, field, values);
      continue;
    }
    const content = values[field.ours];
    if (field.isList) for (const item of (content ?? []) as readonly unknown[]) writeField(writer, field, item);
    else if (!isZero(content, field.type)) writeField(writer, field, content);
  }
}

function writeField(writer: BinaryWriter, { number, type }: Field, value: unknown): void {
  writer.tag(number, wireTypeOf(type));
  if (typeof type === 'object') {
    if ('fields' in type) {
      writer.fork();
      writeMessage(writer, value, type);
      writer.join();
    } else writer.uint32(Math.max(0, type.indexOf(value as string)));
    return;
  }
  switch (type) {
    case 'text':
      writer.string(value as string);
      return;
    case 'bytes':
      writer.bytes(bytesOf(value as EtcdValue));
      return;
    case 'bool':
      writer.bool(value as boolean);
      return;
    case 'int':
    case 'uint32':
      if ((value as number) >= 0 && (value as number) <= 0xffffffff) writer.uint32(value as number);
      else writer.int64(value as number);
      return;
    default:
      writer.uint64(BigInt(`0x${value as string}`));
  }
}
