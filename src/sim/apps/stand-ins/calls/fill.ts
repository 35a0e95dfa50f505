/** Fills in the placeholders of a call's texts, and quotes their values for the syntax of the text. */

import { readQuery } from '../../../k8s/api/http.ts';
import { type Placeholder, partsOf } from '../../../k8s/api/protocols/own-call.ts';
import { isRecord } from '../../../lib/is-record.ts';
import { checkLimit } from '../../../lib/limit.ts';
import type { AppRequest } from '../../../lib/network/http.ts';
import { headerOf } from '../../shared/http-text.ts';

/** What placeholders can read. */
export interface Values {
  readonly env: Readonly<Record<string, string>>;
  readFile(path: string): string | undefined;
  readonly request: AppRequest;
  readonly result: string;
  readonly results: ReadonlyMap<string, string>;
  readonly error: string;
  /** Is told about a variable or file that is missing and has no default. Its value is empty. */
  onMissing?(problem: string): void;
}

type Syntax = 'text' | 'url' | 'json' | 'postgres' | 'mysql';

/** A loop of calls could double a text in each round. */
const MAX_CHARACTERS = 4_000_000;
/** Deeper JSON counts as plain text, because `JSON.stringify` is recursive. */
const MAX_JSON_DEPTH = 200;

/** @throws LimitError */
export function fill(template: string, values: Values, syntax: Syntax = 'text'): string {
  let text = '';
  let quote = '';
  for (const part of partsOf(template)) {
    if (typeof part === 'string') quote = quoteAfter(part, quote, syntax);
    text += typeof part === 'string' ? part : quoted(part, placeholderValue(part, values), syntax, quote);
    checkLimit(text.length, MAX_CHARACTERS, 'characters in a text of a call');
  }
  return text;
}

/** A body that begins like JSON stays JSON, whatever its values contain. */
export function fillBody(template: string, values: Values): string {
  return fill(template, values, /^\s*(\{\s*"|\[\s*["{$])/.test(template) ? 'json' : 'text');
}

export function pathAndQuery({ path }: AppRequest): readonly [path: string, query: string] {
  const at = path.indexOf('?');
  return at < 0 ? [path, ''] : [path.slice(0, at), path.slice(at + 1)];
}

function placeholderValue(placeholder: Placeholder, values: Values): string {
  const { source, key, fallback } = placeholder;
  const value = lookUp(placeholder, values);
  if (fallback !== undefined) return value || fallback;
  if (value === undefined && source === 'env') values.onMissing?.(`the environment variable ${key} is not set`);
  return value ?? '';
}

function lookUp({ source, key, fallback }: Placeholder, values: Values): string | undefined {
  const { env, request } = values;
  const [path, query] = pathAndQuery(request);
  const body = request.body ?? '';
  switch (source) {
    case 'env':
      return fieldOf(env, [key]);
    case 'file':
      return fileValue(key, values, fallback === undefined);
    case 'method':
      return request.method;
    case 'path':
      return path;
    case 'query':
      return key === '' ? query : fieldOf(readQuery(query), [key]);
    case 'header':
      return headerOf(request, key);
    case 'body':
      return key === '' || jsonOf(body) !== undefined ? jsonField(body, key) : fieldOf(readQuery(body), [key]);
    case 'result':
      return jsonField(values.result, key);
    case 'results': {
      const [name = '', ...fields] = key.split('.');
      return jsonField(values.results.get(name) ?? '', fields.join('.'));
    }
    default:
      return values.error;
  }
}

/** @param key  `/etc/password`, or `/etc/app.conf#host` for the line `host=db` or `host: db` */
function fileValue(key: string, values: Values, isRequired: boolean): string | undefined {
  const [path = '', name] = key.split('#');
  const text = values.readFile(path);
  const value = name === undefined ? text?.replace(/\r?\n$/, '') : settingIn(text ?? '', name);
  if (value === undefined && isRequired)
    values.onMissing?.(text === undefined ? `cannot read the file ${path}` : `${path} does not set ${name}`);
  return value;
}

function settingIn(text: string, name: string): string | undefined {
  for (const line of text.split('\n')) {
    const at = line.search(/[=:]/);
    if (at < 0 || line.slice(0, at).trim() !== name) continue;
    const value = line.slice(at + 1).trim();
    return /^(".*"|'.*')$/.test(value) ? value.slice(1, -1) : value;
  }
  return undefined;
}

/** @param key  `0.id`; empty for the whole text */
function jsonField(text: string, key: string): string | undefined {
  return key === '' ? text : fieldOf(jsonOf(text), key.split('.'));
}

function fieldOf(value: unknown, names: readonly string[]): string | undefined {
  let found = value;
  for (const name of names) {
    if (Array.isArray(found)) found = found[Number(name)];
    else found = isRecord(found) && Object.hasOwn(found, name) ? found[name] : undefined;
  }
  if (found === undefined || found === null) return undefined;
  return typeof found === 'string' ? found : JSON.stringify(found);
}

/** @returns undefined if the text is not JSON */
function jsonOf(text: string): unknown {
  try {
    const value: unknown = JSON.parse(text);
    return isDeeper(value, MAX_JSON_DEPTH) ? undefined : value;
  } catch {
    return undefined;
  }
}

function isDeeper(value: unknown, levels: number): boolean {
  if (typeof value !== 'object' || value === null) return false;
  return levels === 0 || Object.values(value).some((item) => isDeeper(item, levels - 1));
}

/** The quotation mark that is open after a piece of text, or none. */
function quoteAfter(text: string, before: string, syntax: Syntax): string {
  let quote = before;
  for (const [mark] of text.matchAll(syntax === 'postgres' ? /['"]/g : /\\.|['"]/g))
    if (mark.length === 1 && (quote === '' || quote === mark)) quote = quote === '' ? mark : '';
  return quote;
}

/** Outside of quotes, a variable or file is a part of the text, such as a host or a table. Any other value is data. */
function quoted({ source, key }: Placeholder, value: string, syntax: Syntax, quote: string): string {
  const isSetting = source === 'env' || source === 'file';
  if (syntax === 'text') return value;
  if (syntax === 'url') {
    const isEncoded = source === 'path' || (source === 'query' && key === '');
    // A lone surrogate cannot be encoded.
    return isSetting || isEncoded ? value : encodeURIComponent(value.replace(/\p{Cs}/gu, '\ufffd'));
  }
  if (quote !== '') return escaped(value, syntax, quote);
  if (isSetting) return value;
  if (syntax === 'json') return jsonOf(value) === undefined ? JSON.stringify(value) : value.trim();
  if (value === '') return 'NULL';
  return /^(0|[1-9]\d{0,14})$/.test(value) ? value : `'${escaped(value, syntax, "'")}'`;
}

function escaped(value: string, syntax: Syntax, quote: string): string {
  if (syntax !== 'json')
    return (syntax === 'mysql' ? value.replaceAll('\\', '\\\\') : value).replaceAll(quote, quote + quote);
  const inner = JSON.stringify(value).slice(1, -1);
  return quote === "'" ? inner.replaceAll("'", "\\'") : inner;
}
