/** The shape of the logged inputs of a saved session. */
import type { FaultField } from '../../../../sim/cluster/faults/define.ts';
import { FAULTS, type Input, type LoggedInput, type TypedCommand } from '../../../../sim/cluster/world.ts';
import {
  count,
  fields,
  flag,
  number,
  oneOf,
  optional,
  or,
  type Shape,
  text,
  textMap,
  texts,
  variants,
} from '../json-shape.ts';

/** Users type these numbers, and JSON has null for those that are not finite. */
const typedNumber = or(oneOf(null), number);

const FAULT_FIELDS: Partial<Record<FaultField['kind'], Shape>> = {
  hosts: texts,
  number,
  share: number,
  flag: optional(flag),
};

export const fault = variants(
  'kind',
  Object.fromEntries(
    FAULTS.map(({ kind, fields: given }) => [
      kind,
      fields(Object.fromEntries(Object.entries(given).map(([name, { kind }]) => [name, FAULT_FIELDS[kind] ?? text]))),
    ]),
  ),
);

const file = { host: text, path: text };
const sender = { host: text, ip: optional(text) };
const pem = optional(text);

const INPUTS: Readonly<Record<Input['type'], Shape>> = {
  request: fields({
    ...sender,
    address: text,
    tls: optional(fields({ ca: pem, certificate: pem, key: pem, serverName: optional(text) })),
    timeoutMs: optional(typedNumber),
    connectTimeoutMs: optional(typedNumber),
    readTimeoutMs: optional(typedNumber),
    handshakeMs: optional(typedNumber),
    stopsAfter: optional(oneOf('lookup', 'connect')),
    protocol: optional(oneOf('tcp', 'udp')),
    sourcePort: optional(count),
    keepsOpen: optional(oneOf(true)),
    connection: optional(oneOf('new', 'kept')),
  }),
  feed: fields({ call: count }),
  cancel: fields({ call: count }),
  accept: fields({ call: count }),
  answer: fields({ call: count, answer: or(fields({ ok: oneOf(true) }), fields({ ok: oneOf(false), error: text })) }),
  'write-file': fields({ ...file, content: text, size: optional(typedNumber) }),
  'append-file': fields({ ...file, content: text }),
  'rename-file': fields({ ...file, to: text }),
  'hard-link': fields({ ...file, target: text }),
  'make-fifo': fields({ ...file, mode: number }),
  'remove-file': fields(file),
  'link-file': fields({
    ...file,
    target: text,
    status: optional(fields({ uid: count, gid: count, modifiedMs: typedNumber })),
  }),
  'touch-file': fields({ ...file, modifiedMs: typedNumber }),
  'set-file-status': fields({ ...file, kind: oneOf('file', 'directory'), mode: number, uid: count, gid: count }),
  'set-directory': fields({ ...file, mode: number }),
  'remove-directory': fields(file),
  'remove-disk': fields(file),
  'move-disk': fields({ ...file, to: text }),
  'restore-etcd': fields({
    ...file,
    file: text,
    options: fields({ members: optional(fields({ name: text, initialCluster: text, token: text, peerUrls: text })) }),
  }),
  run: fields({ host: text, ip: optional(text), program: text, args: texts, stdin: text }),
  unit: fields({ host: text, verb: text, unit: text }),
  start: fields({ host: text, program: text, args: texts, directory: optional(text), env: optional(textMap) }),
  'end-input': fields({ process: text }),
  signal: fields({ process: text, signal: text }),
  packet: fields({ ...sender, to: text, port: typedNumber, protocol: text, sourcePort: optional(count) }),
  fault: fields({ fault, heal: flag, number: optional(count) }),
  sleep: fields({ ms: number }),
};

/** A refused input may hold whatever a user typed. */
const refusedInput = fields<LoggedInput>({
  refused: oneOf(true),
  step: count,
  at: number,
  input: fields({ type: oneOf(...Object.keys(INPUTS)) }),
});

const typedCommand = fields<TypedCommand>({ host: text, line: text, at: number, program: optional(text) });

export const loggedInput = or(
  refusedInput,
  fields<LoggedInput>({
    step: count,
    at: number,
    input: variants('type', INPUTS),
    command: optional(typedCommand),
    revision: optional(count),
    refused: oneOf(undefined),
  }),
);
