/** Parses the definitions. */
import type { EtcdMethod } from '../../../../sim/k8s/api/protocols/etcd.ts';
import { MESSAGES, SERVICES } from './definitions.ts';

export type Kind = 'text' | 'bytes' | 'bool' | 'int' | 'uint32' | 'id' | 'lease';

export interface Field {
  readonly number: number;
  /** The name in etcd's .proto files and in JSON: `range_end`. */
  readonly name: string;
  /** The name in the simulation: `rangeEnd`. */
  readonly ours: string;
  /** An array of names is an enum. */
  readonly type: Kind | readonly string[] | Message;
  readonly isList: boolean;
  readonly isAlwaysThere: boolean;
}

export interface Message {
  readonly name: string;
  readonly kind: 'fields' | 'choice' | 'single';
  readonly fields: Field[];
  readonly byNumber: Map<number, Field>;
}

export interface Rpc {
  readonly method: EtcdMethod;
  /** `/etcdserverpb.KV/Range` */
  readonly path: string;
  /** `/v3/kv/range` */
  readonly httpPath: string;
  readonly request: Message;
  readonly response: Message;
  readonly isStream: boolean;
  readonly isAbsent: boolean;
}

const KINDS: readonly string[] = ['text', 'bytes', 'bool', 'int', 'uint32', 'id', 'lease'];

function readMessages(): ReadonlyMap<string, Message> {
  const messages = new Map<string, Message>();
  const rows: (readonly [Message, string[]])[] = [];
  let message: Message | undefined;
  for (const line of MESSAGES.trim().split('\n')) {
    const words = line.split(' ');
    if (message !== undefined && /^\d/.test(line)) rows.push([message, words]);
    else {
      const [name = '', form = 'fields'] = words;
      message = { name, kind: form as Message['kind'], fields: [], byNumber: new Map() };
      messages.set(name, message);
    }
  }
  for (const [owner, [number = '', name = '', written = '', ours = camelCase(name)]] of rows) {
    const word = written.replace(/[*!]$/, '');
    const type = word.includes('|')
      ? word.split('|')
      : KINDS.includes(word)
        ? (word as Kind)
        : mustFind(messages, word);
    const field = {
      number: Number(number),
      name,
      ours,
      type,
      isList: written.endsWith('*'),
      isAlwaysThere: /[*!]$/.test(written),
    };
    owner.fields.push(field);
    owner.byNumber.set(field.number, field);
  }
  return messages;
}

function readServices(messages: ReadonlyMap<string, Message>): Rpc[] {
  const rpcs: Rpc[] = [];
  let service = '';
  for (const line of SERVICES.trim().split('\n')) {
    const [method = '', request, response = '', path = '', form] = line.split(' ');
    if (request === undefined) service = method;
    else {
      rpcs.push({
        method: method as EtcdMethod,
        path: `/etcdserverpb.${service}/${method}`,
        httpPath: `/v3/${path}`,
        request: mustFind(messages, request),
        response: mustFind(messages, response),
        isStream: form === 'stream',
        isAbsent: form === 'absent',
      });
    }
  }
  return rpcs;
}

function mustFind(messages: ReadonlyMap<string, Message>, name: string): Message {
  const message = messages.get(name);
  if (message === undefined) throw new Error(`no message ${name} is defined`);
  return message;
}

export function camelCase(name: string): string {
  return name.replace(/_([a-z])/g, (_all, letter: string) => letter.toUpperCase());
}

const messages = readMessages();

export const rpcs: readonly Rpc[] = readServices(messages);

export function messageOf(name: string): Message {
  return mustFind(messages, name);
}
