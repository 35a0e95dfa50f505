/** Finds the values of Secrets where other objects repeat them, as a ConfigMap does in the URL of a database. */

import { kindOf } from '../../k8s/api/kinds.ts';
import type { KubeObject, Secret } from '../../k8s/api/types.ts';
import { decodeBase64, encodeBase64 } from '../../lib/base64.ts';
import { isRecord } from '../../lib/is-record.ts';
import { all, allObjects, containersOf, type Dump, podSources } from './dump.ts';

/** A shorter value is a part of many texts by chance. */
const SHORTEST = 4;
/** A shorter value counts only as a whole word. */
const SHORTEST_INSIDE_WORD = 8;
const PASSWORD_KEY = /pass|pwd?\b|secret|token/i;
/** Ports, switches and certificates, which Secrets often hold beside the passwords. */
const SETTING = /^(\d{1,5}|true|false|https?|-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----)$/i;
/** A password in a value that is a URL, or a whole file of settings. */
const INNER_PASSWORDS = [
  /:\/\/[^\s:/@]{0,200}:([^\s/@]{1,200})@/g,
  /(?:pass(?:word|wd)?|secret|token|auth|key)["']? {0,9}[:=] {0,9}["']?([^\s"',;&]{1,500})/gi,
];
/** Below these fields, a built-in kind has any text. Its other fields are names, addresses and choices, without which the copy would not run. */
const FREE_FIELDS: ReadonlySet<string> = new Set([
  'annotations',
  'args',
  'command',
  'message',
  'options',
  'parameters',
  'value',
  'volumeAttributes',
]);

/** By their first `SHORTEST` characters, the longest first. */
export type SecretValues = ReadonlyMap<string, readonly string[]>;

/** In each spelling that another object may have. A value that is also a name, such as the user `postgres`, is no secret. */
export function secretValuesOf(dump: Dump): SecretValues {
  const names = namesIn(dump);
  const values = all<Secret>(dump, 'Secret')
    .filter(({ type }) => type !== 'helm.sh/release.v1')
    .flatMap(({ data = {}, stringData = {} }) => [
      ...Object.entries(data).map(([key, value]) => [key, decodeBase64(value) ?? ''] as const),
      ...Object.entries(stringData),
    ])
    .filter(([key, value]) => !SETTING.test(value.trim()) || (PASSWORD_KEY.test(key) && /^\d/.test(value)))
    .flatMap(([, value]) => [value, ...innerPasswordsOf(value)])
    .filter((value) => value.trim().length >= SHORTEST && !names.has(value.trim()))
    .flatMap(spellingsOf);
  const byStart = new Map<string, string[]>();
  for (const value of [...new Set(values)].sort((a, b) => b.length - a.length)) {
    const start = value.slice(0, SHORTEST);
    const same = byStart.get(start);
    if (same) same.push(value);
    else byStart.set(start, [value]);
  }
  return byStart;
}

/** @returns the same object if it has none of the values */
export function withoutSecretValues(object: KubeObject, values: SecretValues, placeholder: string): KubeObject {
  const inText = (text: string) => replaceIn(text, values, placeholder);
  const inBase64 = (text: string) => {
    const plain = decodeBase64(text) ?? '';
    return inText(plain) === plain ? text : encodeBase64(inText(plain));
  };
  const isCustom = kindOf(object.apiVersion, object.kind) === undefined;
  return mapFields(object, (field, value) => {
    if (field === 'apiVersion' || field === 'kind') return value;
    if (object.kind === 'ConfigMap' && field === 'binaryData') return mapTexts(value, inBase64, true);
    const isFree = isCustom ? field !== 'metadata' : object.kind === 'ConfigMap' && field === 'data';
    return mapTexts(value, inText, isFree);
  });
}

function namesIn(dump: Dump): Set<string> {
  const containers = podSources(dump).flatMap(({ spec }) => (spec === undefined ? [] : containersOf(spec)));
  return new Set([
    ...allObjects(dump).flatMap(({ metadata: { name, namespace = '' } }) => [name, namespace]),
    ...containers.flatMap(({ image = '', name }) => [name, ...image.split(/[/:]/)]),
  ]);
}

function innerPasswordsOf(value: string): string[] {
  const found = INNER_PASSWORDS.flatMap((pattern) => [...value.matchAll(pattern)].map(([, password = '']) => password));
  return found.filter((password) => !SETTING.test(password));
}

function spellingsOf(value: string): string[] {
  const plain = value.trim();
  // A lone surrogate stands for a byte that is not UTF-8, which no URL can have.
  const inUrl = /\p{Cs}/u.test(plain) ? plain : encodeURIComponent(plain);
  return [plain, inUrl, JSON.stringify(plain).slice(1, -1), encodeBase64(value), encodeBase64(plain)];
}

function replaceIn(text: string, values: SecretValues, placeholder: string): string {
  const isWordAt = (at: number) => /[a-z\d]/i.test(text[at] ?? '');
  let done = '';
  let from = 0;
  for (let at = 0; at <= text.length - SHORTEST; at++) {
    const found = values
      .get(text.slice(at, at + SHORTEST))
      ?.find(
        (value) =>
          text.startsWith(value, at) &&
          (value.length >= SHORTEST_INSIDE_WORD || !(isWordAt(at - 1) || isWordAt(at + value.length))),
      );
    if (found === undefined) continue;
    done += text.slice(from, at) + placeholder;
    from = at + found.length;
    at = from - 1;
  }
  return done + text.slice(from);
}

/** What does not change stays the same object. */
function mapTexts(value: unknown, change: (text: string) => string, isFree: boolean): unknown {
  if (typeof value === 'string') return isFree ? change(value) : value;
  if (isRecord(value))
    return mapFields(value, (field, each) => mapTexts(each, change, isFree || FREE_FIELDS.has(field)));
  if (!Array.isArray(value)) return value;
  const items = value.map((each) => mapTexts(each, change, isFree));
  return items.every((each, index) => each === value[index]) ? value : items;
}

function mapFields<T extends object>(object: T, change: (field: string, value: unknown) => unknown): T {
  let result = object;
  for (const [field, value] of Object.entries(object)) {
    const changed = change(field, value);
    if (changed !== value) result = { ...result, [field]: changed };
  }
  return result;
}
