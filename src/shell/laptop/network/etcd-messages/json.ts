/** Messages as JSON, as in etcd's gateway: 64-bit numbers as strings, bytes as base64, without fields that are zero. */
import type { EtcdValue } from '../../../../sim/k8s/api/protocols/etcd.ts';
import { bytesOf, textOf } from './bytes.ts';
import { emptyOf, type Fields, isZero, MAX_DEPTH } from './fields.ts';
import { camelCase, type Field, type Message } from './schema.ts';

export function toJson(value: unknown, { kind, fields }: Message): Fields {
  const json: Fields = {};
  const values = (kind === 'single' ? { [fields[0]?.ours ?? '']: value } : value) as Fields;
  for (const field of fields) {
    const content = kind === 'choice' ? (field.ours === values['method'] ? values : undefined) : values[field.ours];
    if (field.isList) {
      const items = (content ?? []) as readonly unknown[];
      if (items.length > 0) json[field.name] = items.map((item) => itemToJson(item, field.type));
    } else if (!isZero(content, field.type) && (!isNames(field.type) || content !== field.type[0]))
      json[field.name] = itemToJson(content, field.type);
  }
  return json;
}

function itemToJson(value: unknown, type: Field['type']): unknown {
  if (typeof type === 'object') return isNames(type) ? value : toJson(value, type);
  switch (type) {
    case 'bytes':
      return Buffer.from(bytesOf(value as EtcdValue)).toString('base64');
    case 'int':
      return String(value);
    case 'id':
      return BigInt(`0x${value as string}`).toString();
    case 'lease':
      return BigInt.asIntN(64, BigInt(`0x${value as string}`)).toString();
    default:
      return value;
  }
}

/** @throws WrongJson */
export function fromJson(json: unknown, message: Message, method?: string, depth = 0): unknown {
  if (depth > MAX_DEPTH) throw new WrongJson('exceeded maximum recursion depth');
  if (typeof json !== 'object' || json === null || Array.isArray(json))
    throw new WrongJson(`unexpected token ${JSON.stringify(json)}`);
  let fields = emptyOf(message, method);
  for (const field of message.fields) {
    const given = (json as Fields)[field.name] ?? (json as Fields)[camelCase(field.name)];
    if (given === undefined || given === null) continue;
    const innerMethod = message.kind === 'choice' ? field.ours : undefined;
    const read = (item: unknown) => itemFromJson(item, field, innerMethod, depth + 1);
    if (message.kind === 'choice') fields = read(given) as Fields;
    else if (!field.isList) fields[field.ours] = read(given);
    else if (Array.isArray(given)) fields[field.ours] = given.map(read);
    else throw wrongValue(field, given);
  }
  return message.kind === 'single' ? (fields[message.fields[0]?.ours ?? ''] ?? '0') : fields;
}

function itemFromJson(value: unknown, field: Field, method: string | undefined, depth: number): unknown {
  const { type } = field;
  if (typeof type === 'object') {
    if (!isNames(type)) return fromJson(value, type, method, depth);
    const name = typeof value === 'number' ? type[value] : value;
    if (typeof name === 'string' && type.includes(name)) return name;
  } else if (type === 'text' || type === 'bytes') {
    if (typeof value === 'string' && type === 'text') return value;
    if (typeof value === 'string' && /^[\w+/-]*={0,2}$/.test(value)) return textOf(Buffer.from(value, 'base64'));
  } else if (type === 'bool') {
    if (typeof value === 'boolean') return value;
  } else if (/^-?\d{1,20}$/.test(String(value))) {
    if (type === 'int' || type === 'uint32') return Number(value);
    return BigInt.asUintN(64, BigInt(String(value))).toString(16);
  }
  throw wrongValue(field, value);
}

function isNames(type: Field['type']): type is readonly string[] {
  return Array.isArray(type);
}

/** The JSON does not match the message; the text is protojson's. */
export class WrongJson extends Error {}

function wrongValue({ type, name }: Field, value: unknown): WrongJson {
  const kinds: Readonly<Record<string, string>> = { text: 'string', int: 'int64', id: 'uint64', lease: 'int64' };
  const kind = typeof type === 'string' ? (kinds[type] ?? type) : isNames(type) ? 'enum' : 'message';
  return new WrongJson(`invalid value for ${kind} field ${name}: ${JSON.stringify(value)}`);
}
