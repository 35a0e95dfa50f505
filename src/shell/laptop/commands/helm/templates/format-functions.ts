/**
 * Template functions that parse and print formats, and those that need a clock or random numbers.
 * @source helm pkg/engine/funcs.go; github.com/Masterminds/sprig date.go, crypto.go, semver.go
 */

import { sha1 } from '@noble/hashes/legacy.js';
import { sha256, sha512 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import { toYaml } from '../../../../../sim/k8s/kubectl/output/yaml.ts';
import { issue, newKeyId, privateKeyPem } from '../../../../../sim/lib/certificates/certificate.ts';
import { errorMessage } from '../../../../../sim/lib/engine/error-message.ts';
import { compareText } from '../../../../../sim/lib/fields.ts';
import { jsonSyntaxError } from '../../../../../sim/lib/go-json.ts';
import { checkedItems } from '../../../../../sim/lib/go-template/budget.ts';
import type { Functions } from '../../../../../sim/lib/go-template/builtins.ts';
import { entriesOf, GoFunction, GoStruct, Int64, kindOf, plain } from '../../../../../sim/lib/go-template/values.ts';
import { isRecord } from '../../../../../sim/lib/is-record.ts';
import { compactJson, toJson } from '../../../../../sim/lib/json-text.ts';
import { formatDate } from '../../../../../sim/lib/time/strftime.ts';
import { durationMs, formatGoDuration } from '../../../../../sim/lib/time/time.ts';
import { parseVersion } from '../../../../../sim/lib/versions/semver.ts';
import { parseRange } from '../../../../../sim/lib/versions/semver-range.ts';
import { YamlError } from '../../../../../sim/lib/yaml/cursor.ts';
import { parseYaml } from '../../../../../sim/lib/yaml/values.ts';
import { functionsOf, type Row } from './function-table.ts';
import { textOf } from './text-functions.ts';
import { versionStruct } from './version-struct.ts';

/** The clock and the random numbers of template functions. */
export interface TemplateEnvironment {
  /** Milliseconds since 1970. */
  readonly nowMs: number;
  /** Random number, 0…1. */
  random(): number;
}

/** Converts a value to plain data with sorted keys, which can be written as JSON or YAML. */
export function plainData(value: unknown): unknown {
  const bare = plain(value);
  if (typeof bare === 'bigint') return Number(bare);
  if (Array.isArray(bare)) return bare.map(plainData);
  if (bare instanceof GoStruct && bare.text !== undefined) return bare.text;
  if (kindOf(bare) === 'invalid') return null;
  if (kindOf(bare) !== 'map') return bare;
  const entries = Object.entries(entriesOf(bare)).sort(([a], [b]) => compareText(a, b));
  return Object.fromEntries(entries.map(([key, item]) => [key, plainData(item)]));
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
    return wrap(errorMessage(error));
  }
}

const asMap = (message: string) => ({ Error: message });

function only<T>(is: (value: unknown) => value is T, type: string, value: unknown): T {
  if (!is(value)) throw new Error(notA(type, value));
  return value;
}

const listType = '[]interface {}';
const json = (value: unknown): string => compactJson(plainData(value));

const written: Readonly<Record<string, Row>> = {
  toYaml: ['a', (value: unknown) => toYaml(plainData(value)).replace(/\n$/, '')],
  toJson: ['a', json],
  toPrettyJson: ['a', (value: unknown) => toJson(plainData(value), 2).trimEnd()],
  toRawJson: [
    'a',
    (value: unknown) =>
      json(value).replace(/\\u00(3c|3e|26)/g, (_, hex: string) => String.fromCharCode(Number.parseInt(hex, 16))),
  ],
};

const hash = (of: (bytes: Uint8Array) => Uint8Array): Row => ['s', (text: string) => bytesToHex(of(utf8ToBytes(text)))];

const formats: Functions = functionsOf({
  ...written,
  ...Object.fromEntries(Object.entries(written).map(([name, row]) => [`mustT${name.slice(1)}`, row])),
  fromYaml: ['s', (text: string) => orError(() => readYamlMap(text), asMap)],
  fromYamlArray: [
    's',
    (text: string) =>
      orError(
        () => only(Array.isArray, listType, readYaml(text) ?? []),
        (message) => [message],
      ),
  ],
  fromJson: [
    's',
    (text: string) => orError(() => only(isRecord, 'map[string]interface {}', readJson(text) ?? {}), asMap),
  ],
  fromJsonArray: [
    's',
    (text: string) =>
      orError(
        () => only(Array.isArray, listType, readJson(text) ?? []),
        (message) => [message],
      ),
  ],
  mustFromJson: ['s', readJson],
  sha1sum: hash(sha1),
  sha256sum: hash(sha256),
  sha512sum: hash(sha512),
  semver: ['s', (text: string) => versionStruct(parseVersion(text))],
  semverCompare: ['ss', (range: string, version: string) => parseRange(range)(parseVersion(version))],
  duration: [
    'a',
    // sprig's `duration` ignores integers and returns 0s for them.
    (seconds: unknown) => formatGoDuration((typeof seconds === 'bigint' ? 0 : Number(plain(seconds)) || 0) * 1e6),
  ],
});

/** Go's layouts for times are written as an example time, 2006-01-02 15:04:05. */
const LAYOUT: Readonly<Record<string, string>> = {
  ...{
    January: '%B',
    Jan: '%b',
    Monday: '%A',
    Mon: '%a',
    2006: '%Y',
    '01': '%m',
    1: '%m',
    '02': '%d',
    2: '%d',
    _2: '%e',
  },
  ...{ 15: '%H', '03': '%I', 3: '%I', '04': '%M', 4: '%M', '05': '%S', 5: '%S', PM: '%p', pm: '%p', MST: '%Z' },
  ...{ 'Z07:00': 'Z', '-0700': '%z', '-07:00': '%:z' },
};
const PARTS = /January|Jan|Monday|Mon|2006|0[1-5]|_2|15|[1-5]|PM|pm|MST|Z07:00|-07:00|-0700/g;

export function formatGoTime(atMs: number, layout: string): string {
  return layout.replace(PARTS, (part) => {
    const text = formatDate(atMs, LAYOUT[part] ?? part);
    if (part === 'pm') return text.toLowerCase();
    return part.length === 1 ? text.replace(/^0/, '') : text;
  });
}

class GoTime extends GoStruct {
  readonly atMs: number;
  constructor(atMs: number) {
    const format = (layout: string) => formatGoTime(atMs, layout);
    const members = {
      Format: new GoFunction('s', format),
      Unix: new GoFunction('', () => new Int64(Math.floor(atMs / 1_000))),
      UnixNano: new GoFunction('', () => new Int64(BigInt(Math.floor(atMs)) * 1_000_000n)),
      Year: new GoFunction('', () => BigInt(format('2006'))),
      UTC: new GoFunction('', () => new GoTime(atMs)),
    };
    super('time.Time', members, { text: format('2006-01-02 15:04:05 -0700 MST') });
    this.atMs = atMs;
  }
}

const LETTERS = 'abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ';
const DIGITS = '0123456789';
const DAY_MS = 86_400_000;

/** Format functions that use this clock and these random numbers. */
export function formatFunctions({ nowMs, random }: TemplateEnvironment): Functions {
  const drawn = (alphabet: string): Row => [
    'i',
    (count: bigint) =>
      Array.from({ length: checkedItems(count) }, () => alphabet.charAt(Math.floor(random() * alphabet.length))).join(
        '',
      ),
  ];
  const momentOf = (value: unknown): number =>
    value instanceof GoTime ? value.atMs : kindOf(value) === 'int' ? Number(plain(value)) * 1_000 : nowMs;
  const dated: Row = ['sa', (layout: string, at: unknown) => formatGoTime(momentOf(at), layout)];
  const moved: Row = ['sa', (by: string, at: unknown) => new GoTime(momentOf(at) + (durationMs(by) ?? 0))];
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
  const joinNames = (ips: readonly unknown[] | null, names: readonly unknown[] | null) => [
    ...(names ?? []),
    ...(ips ?? []),
  ];
  return {
    ...formats,
    ...functionsOf({
      now: ['', () => new GoTime(nowMs)],
      date: dated,
      htmlDate: ['a', (at: unknown) => formatGoTime(momentOf(at), '2006-01-02')],
      dateInZone: ['sas', (layout: string, at: unknown) => formatGoTime(momentOf(at), layout)],
      date_in_zone: ['sas', (layout: string, at: unknown) => formatGoTime(momentOf(at), layout)],
      dateModify: moved,
      date_modify: moved,
      mustDateModify: moved,
      unixEpoch: ['a', (at: unknown) => String(Math.floor(momentOf(at) / 1_000))],
      ago: ['a', (at: unknown) => formatGoDuration(Math.round((nowMs - momentOf(at)) / 1_000) * 1e6)],
      randAlphaNum: drawn(LETTERS + DIGITS),
      randAlpha: drawn(LETTERS),
      randNumeric: drawn(DIGITS),
      randInt: ['ii', (from: bigint, to: bigint) => from + BigInt(Math.floor(random() * Number(to - from)))],
      uuidv4: [
        '',
        () =>
          `${newKeyId(random)}${newKeyId(random)}`.replace(/^(.{8})(.{4}).(.{3}).(.{3})(.{12})$/, '$1-$2-4$3-a$4-$5'),
      ],
      genPrivateKey: ['s', () => privateKeyPem(newKeyId(random))],
      genCA: ['si', (cn: string, days: bigint) => certificate(cn, [], days, true)],
      genSelfSignedCert: [
        'slli',
        (cn: string, ips: unknown[], names: unknown[], days: bigint) =>
          certificate(cn, joinNames(ips, names), days, false),
      ],
      genSignedCert: [
        'sllia',
        (cn: string, ips: unknown[], names: unknown[], days: bigint, ca: GoStruct) =>
          certificate(cn, joinNames(ips, names), days, false, ca),
      ],
    }),
  };
}
