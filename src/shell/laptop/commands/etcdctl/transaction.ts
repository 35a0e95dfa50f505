/** `etcdctl txn`: comparisons, requests on success, requests on failure; an empty line ends each list. */

import type { TxnCompare, TxnOp, TxnOpResponse, TxnResponse } from '../../../../sim/k8s/api/protocols/etcd.ts';
import { steadyRegex } from '../../../../sim/lib/regex/steady-regex.ts';
import type { CommandIo } from '../../context/command.ts';
import type { EtcdClient } from './client.ts';
import { BAD_ARGS, EtcdctlError, INVALID_INPUT, PANIC } from './errors.ts';
import {
  DEL_FLAGS,
  deleteJson,
  deleteText,
  GET_FLAGS,
  PUT_FLAGS,
  putJson,
  putText,
  rangeJson,
  rangeOf,
  rangeRequest,
  rangeText,
  unsupported,
} from './key-values.ts';
import { type EtcdctlOptions, type FlagSpec, parseOptions } from './options.ts';
import { dense, fieldsHeader, jsonHeader, toJson, words } from './print.ts';

export const TXN_FLAGS: readonly FlagSpec[] = [
  {
    name: 'interactive',
    short: 'i',
    kind: 'switch',
    fallback: 'false',
    about: 'Input transaction in interactive mode',
  },
];

export async function txn(client: EtcdClient, options: EtcdctlOptions, io: CommandIo): Promise<number> {
  if (options.args.length > 0) throw new EtcdctlError('txn command does not accept argument', BAD_ARGS);
  // A line without its line break does not count.
  const lines = io.stdin.split('\n').slice(0, -1);
  const say = (text: string) => {
    if (options.is('interactive')) io.stdout(`${text}\n`);
  };
  const section = <Item>(parse: (line: string) => Item): Item[] => {
    const items: Item[] = [];
    for (let line = lines.shift()?.trim(); line !== ''; line = lines.shift()?.trim()) {
      if (line === undefined) throw new EtcdctlError('EOF', INVALID_INPUT);
      items.push(parse(line));
    }
    return items;
  };
  say('compares:');
  const compare = section(parseCompare);
  say('success requests (get, put, del):');
  const success = section((line) => parseOp(line, io));
  say('failure requests (get, put, del):');
  const failure = section((line) => parseOp(line, io));
  const response = await client.must('Txn', { method: 'Txn', compare, success, failure });
  io.stdout(txnText(response, success, failure, options));
  return 0;
}

const TARGETS: Readonly<Record<string, TxnCompare['target']>> = {
  ver: 'VERSION',
  version: 'VERSION',
  c: 'CREATE',
  create: 'CREATE',
  m: 'MOD',
  mod: 'MOD',
  val: 'VALUE',
  value: 'VALUE',
  lease: 'LEASE',
};
const RESULTS: Readonly<Record<string, TxnCompare['result']>> = {
  '=': 'EQUAL',
  '!=': 'NOT_EQUAL',
  '>': 'GREATER',
  '<': 'LESS',
};

const COMPARISON = steadyRegex(/^(\w+)\((.*)\)\s*(=|!=|<|>)\s*(.*)$/);

/** `value("key") = "x"` */
function parseCompare(line: string): TxnCompare {
  const malformed = (why: string) => new EtcdctlError(`malformed comparison: ${line}${why}`, INVALID_INPUT);
  const match = COMPARISON.exec(line);
  if (match === null) throw malformed('');
  const [, written = '', key = '', sign = '', operand = ''] = match;
  const target = TARGETS[written];
  const result = RESULTS[sign];
  if (target === undefined) throw malformed(` (unknown target ${written})`);
  if (result === undefined) throw malformed('');
  const value = unquoted(operand);
  if (target === 'VALUE') return { key: unquoted(key), target, result, operand: value };
  // A bug in the real etcdctl: comparing a lease panics, because the value is passed as a string to code that expects a number.
  if (target === 'LEASE') throw new EtcdctlError('panic: bad value\n\ngoroutine 1 [running]:', PANIC);
  if (!/^-?\d+$/.test(value)) throw malformed(` (strconv.ParseInt: parsing "${value}": invalid syntax)`);
  return { key: unquoted(key), target, result, operand: Number(value) };
}

function unquoted(text: string): string {
  return /^"(.*)"$/s.exec(text.trim())?.[1] ?? text.trim();
}

function parseOp(line: string, io: CommandIo): TxnOp {
  const [command = '', ...rest] = words(line);
  switch (command) {
    case 'get': {
      const options = parseOptions(GET_FLAGS, rest, io);
      return rangeRequest(options, options.args);
    }
    case 'put': {
      const options = parseOptions(PUT_FLAGS, rest, io);
      const [key = '', value = ''] = options.args;
      const lease = options.text('lease');
      return { method: 'Put', key, value, ...(lease === '0' ? {} : { lease }), prevKv: options.is('prev-kv') };
    }
    case 'del': {
      const options = parseOptions(DEL_FLAGS, rest, io);
      return { method: 'DeleteRange', ...rangeOf(options, options.args, 'del'), prevKv: options.is('prev-kv') };
    }
    default:
      throw new EtcdctlError(`invalid txn request: ${line}`, INVALID_INPUT);
  }
}

function txnText(
  response: TxnResponse,
  success: readonly TxnOp[],
  failure: readonly TxnOp[],
  options: EtcdctlOptions,
): string {
  const { header, succeeded, responses } = response;
  const ops = succeeded ? success : failure;
  switch (options.output) {
    case 'simple':
      return `${succeeded ? 'SUCCESS' : 'FAILURE'}\n${responses.map((each, i) => `\n${opText(ops[i], each, options)}`).join('')}`;
    case 'json':
      return `${toJson({ header: jsonHeader(header), ...dense({ succeeded, responses: responses.map((each, i) => ({ Response: opJson(ops[i], each) })) }) })}\n`;
    case 'fields': {
      const inner = `"ClusterID" : 0\n"MemberID" : 0\n"Revision" : ${header.revision}\n"RaftTerm" : 0\n`;
      return `${fieldsHeader(header)}"Succeeded" : ${succeeded}\n${responses.map((each, i) => inner + opText(ops[i], each, options)).join('')}`;
    }
    default:
      throw unsupported(options.output);
  }
}

function opText(op: TxnOp | undefined, response: TxnOpResponse, options: EtcdctlOptions): string {
  const simple = { isHex: options.is('hex') };
  if (op?.method === 'Put') return putText(response as never, options, false);
  if (op?.method === 'DeleteRange') return deleteText(response as never, options, false);
  return rangeText(response as never, options, simple, false);
}

function opJson(op: TxnOp | undefined, response: TxnOpResponse): Record<string, unknown> {
  const short = (json: Record<string, unknown>, revision: number) => ({ ...json, header: { revision } });
  const { revision } = (response as { readonly header: { readonly revision: number } }).header;
  if (op?.method === 'Put') return { ResponsePut: short(putJson(response as never), revision) };
  if (op?.method === 'DeleteRange') return { ResponseDeleteRange: short(deleteJson(response as never), revision) };
  return { ResponseRange: short(rangeJson(response as never), revision) };
}
