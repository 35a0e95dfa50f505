/**
 * Template functions that parse and print formats, and those that need a clock or random numbers.
 * @source helm pkg/engine/funcs.go; github.com/Masterminds/sprig crypto.go, semver.go
 */

import { sha1 } from '@noble/hashes/legacy.js';
import { sha256, sha512 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import { toYaml } from '../../../../../sim/k8s/kubectl/output/yaml.ts';
import { parseIp } from '../../../../../sim/lib/address.ts';
import { bytesToBase64 } from '../../../../../sim/lib/base64.ts';
import { bytesOf } from '../../../../../sim/lib/bytes.ts';
import { issue, newKeyId, privateKeyPem } from '../../../../../sim/lib/certificates/certificate.ts';
import { errorMessage } from '../../../../../sim/lib/engine/error-message.ts';
import { isStackOverflow } from '../../../../../sim/lib/engine/stack-overflow.ts';
import { compareText } from '../../../../../sim/lib/fields.ts';
import { jsonSyntaxError } from '../../../../../sim/lib/go-json.ts';
import { checkedItems } from '../../../../../sim/lib/go-template/budget.ts';
import { sprint } from '../../../../../sim/lib/go-template/format.ts';
import { functionsOf, type Row } from '../../../../../sim/lib/go-template/function-table.ts';
import {
  collectionTypeOf,
  entriesOf,
  type Functions,
  GoBytes,
  GoStruct,
  kindOf,
  nilIfEmpty,
  plain,
  Unsupported,
} from '../../../../../sim/lib/go-template/values.ts';
import { isRecord } from '../../../../../sim/lib/is-record.ts';
import { compactJson, toJson } from '../../../../../sim/lib/json-text.ts';
import { LimitError } from '../../../../../sim/lib/limit.ts';
import { DAY_MS } from '../../../../../sim/lib/time/strftime.ts';
import { parseVersion } from '../../../../../sim/lib/versions/semver.ts';
import { parseRange } from '../../../../../sim/lib/versions/semver-range.ts';
import { YamlError } from '../../../../../sim/lib/yaml/cursor.ts';
import { parseYaml } from '../../../../../sim/lib/yaml/values.ts';
import { textOf } from './text-functions.ts';
import { timeFunctions } from './time-functions.ts';
import { versionStruct } from './version-struct.ts';

/** The clock and the random numbers of template functions. */
export interface TemplateEnvironment {
  /** Milliseconds since 1970. */
  readonly nowMs: number;
  /** Random number, 0…1. */
  random(): number;
}

/**
 * Converts a value to plain data with sorted keys, which can be written as JSON or YAML.
 * @param leaf  converts each number; integers are bigints
 */
export function plainData(value: unknown, leaf: (number: number | bigint) => unknown = Number): unknown {
  const bare = plain(value);
  if (typeof bare === 'bigint' || typeof bare === 'number') return leaf(bare);
  if (kindOf(bare) === 'invalid' || collectionTypeOf(bare)?.isNil) return null;
  if (Array.isArray(bare)) return bare.map((item) => plainData(item, leaf));
  if (bare instanceof GoBytes) return bytesToBase64(bytesOf(bare.text));
  if (bare instanceof GoStruct) return bare.json ?? bare.text ?? plainData(Object.fromEntries(bare.fields()), leaf);
  if (kindOf(bare) !== 'map') return bare;
  const entries = Object.entries(entriesOf(bare)).sort(([a], [b]) => compareText(a, b));
  return Object.fromEntries(entries.map(([key, item]) => [key, plainData(item, leaf)]));
}

/** @throws Error with the message of sigs.k8s.io/yaml */
export function readYaml(text: string): unknown {
  try {
    return parseYaml(text) ?? null;
  } catch (error) {
    if (error instanceof YamlError) throw new Error(`error converting YAML to JSON: yaml: ${error.message}`);
    throw error;
  }
}

/** @throws Error */
export function readYamlMap(text: string): Record<string, unknown> {
  const value = readYaml(text);
  if (value === null) return {};
  if (isRecord(value)) return value;
  throw new Error(`error unmarshaling JSON: while decoding JSON: ${notA('map[string]interface {}', value)}`);
}

function notA(type: string, value: unknown): string {
  const kind = Array.isArray(value)
    ? 'array'
    : typeof value === 'boolean'
      ? 'bool'
      : isRecord(value)
        ? 'object'
        : typeof value;
  return `json: cannot unmarshal ${kind} into Go value of type ${type}`;
}

function readJson(text: string): unknown {
  const problem = jsonSyntaxError(text, true);
  if (problem !== undefined) throw new Error(problem.message);
  return JSON.parse(text);
}

/** Returns a parse error as a value instead of throwing it, as `fromYaml` and `fromJson` do. */
function orError(read: () => unknown, wrap: (message: string) => unknown): unknown {
  try {
    return read();
  } catch (error) {
    if (error instanceof LimitError || isStackOverflow(error)) throw error;
    return wrap(errorMessage(error));
  }
}

const asMap = (message: string) => ({ Error: message });

function only<T>(is: (value: unknown) => value is T, type: string, value: unknown, context = ''): T {
  if (!is(value)) throw new Error(context + notA(type, value));
  return value;
}

const listType = '[]interface {}';

function jsonNumber(number: number | bigint): unknown {
  if (!Number.isFinite(Number(number))) throw new Error(`json: unsupported value: ${sprint([number])}`);
  if (Object.is(number, -0)) throw new Unsupported('negative zero in JSON and YAML');
  return Number.isSafeInteger(Number(number)) ? Number(number) : number;
}

const unescaped = (json: string): string =>
  json.replace(/\\\\|\\u00(3c|3e|26)/g, (all, hex?: string) =>
    hex === undefined ? all : String.fromCharCode(Number.parseInt(hex, 16)),
  );

const writers: Readonly<Record<string, (data: unknown) => string>> = {
  Yaml: (data) => toYaml(data).replace(/\n$/, ''),
  Json: compactJson,
  PrettyJson: (data) => toJson(data, 2).trimEnd(),
  RawJson: (data) => unescaped(compactJson(data)),
};

/** `toJson` and `mustToJson`, and so on. Without `must`, a value that cannot be written gives an empty text. */
const written = Object.entries(writers).flatMap(([name, write]): [string, Row][] => {
  const strict = (value: unknown) => write(plainData(value, jsonNumber));
  const lenient = (value: unknown) =>
    orError(
      () => strict(value),
      () => '',
    );
  return [
    [`to${name}`, ['a', name === 'RawJson' ? strict : lenient]],
    [`mustTo${name}`, ['a', strict]],
  ];
});

const hash = (of: (bytes: Uint8Array) => Uint8Array): Row => ['s', (text: string) => bytesToHex(of(bytesOf(text)))];

function adler32(text: string): string {
  let [low, high] = [1, 0];
  for (const byte of bytesOf(text)) {
    low = (low + byte) % 65_521;
    high = (high + low) % 65_521;
  }
  return String(high * 65_536 + low);
}

const formats: Functions = functionsOf({
  ...Object.fromEntries(written),
  fromYaml: ['s', (text: string) => orError(() => readYamlMap(text), asMap)],
  fromYamlArray: [
    's',
    (text: string) =>
      orError(
        () => only(Array.isArray, listType, readYaml(text) ?? [], 'error unmarshaling JSON: while decoding JSON: '),
        (message) => [message],
      ),
  ],
  fromJson: [
    's',
    (text: string) => orError(() => only(isRecord, 'map[string]interface {}', readJson(text) ?? nilIfEmpty({})), asMap),
  ],
  fromJsonArray: [
    's',
    (text: string) =>
      orError(
        () => only(Array.isArray, listType, readJson(text) ?? nilIfEmpty([])),
        (message) => [message],
      ),
  ],
  mustFromJson: ['s', readJson],
  adler32sum: ['s', adler32],
  sha1sum: hash(sha1),
  sha256sum: hash(sha256),
  sha512sum: hash(sha512),
  semver: ['s', (text: string) => versionStruct(parseVersion(text))],
  semverCompare: ['ss', (range: string, version: string) => parseRange(range)(parseVersion(version))],
});

const LETTERS = 'abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ';
const DIGITS = '0123456789';
const ASCII = String.fromCharCode(...Array.from({ length: 95 }, (_, i) => 32 + i));

function alternativeNames(ips: readonly unknown[] | null, names: readonly unknown[] | null): unknown[] {
  for (const ip of ips ?? []) {
    if (typeof ip !== 'string') throw new Error(`error parsing ip: ${sprint([ip])} is not a string`);
    if (parseIp(ip) === undefined) throw new Error(`error parsing ip: ${ip}`);
  }
  for (const name of names ?? [])
    if (typeof name !== 'string')
      throw new Error(`error processing alternate dns name: ${sprint([name])} is not a string`);
  return [...(names ?? []), ...(ips ?? [])];
}

/** Format functions that use this clock and these random numbers. */
export function formatFunctions({ nowMs, random }: TemplateEnvironment): Functions {
  const drawn = (alphabet: string): Row => [
    'i',
    (count: bigint) =>
      Array.from({ length: checkedItems(count) }, () => alphabet.charAt(Math.floor(random() * alphabet.length))).join(
        '',
      ),
  ];
  /** Creates a certificate and its key, as the simulated openssl does. Self-signed without `authority`. */
  const certificate = (
    cn: string,
    sans: readonly unknown[],
    days: bigint,
    isCa: boolean,
    authority?: GoStruct,
  ): GoStruct => {
    const keyId = newKeyId(random);
    const members = (authority ?? new GoStruct('', {})).members;
    const signer =
      authority === undefined ? 'self' : { certificate: textOf(members['Cert']), key: textOf(members['Key']) };
    const notBefore = Math.floor(nowMs / 1_000) * 1_000;
    const request = {
      subject: { cn },
      keyId,
      notBefore,
      notAfter: notBefore + Number(days) * DAY_MS,
      sans: sans.map(textOf),
      isCa,
    };
    return new GoStruct('sprig.certificate', {
      Cert: issue(signer, { ...request, usages: ['server auth', 'client auth'] }),
      Key: privateKeyPem(keyId),
    });
  };
  return {
    ...formats,
    ...timeFunctions(nowMs),
    ...functionsOf({
      randAlphaNum: drawn(LETTERS + DIGITS),
      randAlpha: drawn(LETTERS),
      randNumeric: drawn(DIGITS),
      randAscii: drawn(ASCII),
      randBytes: [
        'i',
        (count: bigint) => bytesToBase64(Uint8Array.from({ length: checkedItems(count) }, () => random() * 256)),
      ],
      randInt: [
        'ii',
        (from: bigint, to: bigint) => {
          if (to <= from) throw new Error('invalid argument to Intn');
          return from + BigInt(Math.floor(random() * Number(to - from)));
        },
      ],
      uuidv4: [
        '',
        () =>
          `${newKeyId(random)}${newKeyId(random)}`.replace(/^(.{8})(.{4}).(.{3}).(.{3})(.{12})$/, '$1-$2-4$3-a$4-$5'),
      ],
      genPrivateKey: [
        's',
        (type: string) => {
          if (['dsa', 'ecdsa', 'ed25519'].includes(type)) throw new Unsupported(`genPrivateKey "${type}"`);
          return type === '' || type === 'rsa' ? privateKeyPem(newKeyId(random)) : `Unknown type ${type}`;
        },
      ],
      genCA: ['si', (cn: string, days: bigint) => certificate(cn, [], days, true)],
      genSelfSignedCert: [
        'slli',
        (cn: string, ips: unknown[], names: unknown[], days: bigint) =>
          certificate(cn, alternativeNames(ips, names), days, false),
      ],
      genSignedCert: [
        'sllic',
        (cn: string, ips: unknown[], names: unknown[], days: bigint, ca: GoStruct) =>
          certificate(cn, alternativeNames(ips, names), days, false, ca),
      ],
    }),
  };
}
