/** JSON output identical to Go's encoding/json. */

import { compareText } from './fields.ts';
import { isRecord } from './is-record.ts';

/** `-o json`: indented by four spaces, with sorted keys; `<`, `>` and `&` are escaped as in Go. */
export function toJson(value: unknown, indent = 4): string {
  return `${goEscape(serialize(value, indent, ''))}\n`;
}

/** One line without spaces, with sorted keys, for the jsonpath printer and last-applied annotations. */
export function compactJson(value: unknown): string {
  return goEscape(serialize(value, 0, ''));
}

/** JSON.stringify would put integer-like keys first. */
function serialize(value: unknown, indent: number, margin: string): string {
  const parts: string[] = [];
  const inner = margin + ' '.repeat(indent);
  const isList = Array.isArray(value);
  if (isList) for (const item of value) parts.push(serialize(item, indent, inner));
  else if (isRecord(value)) {
    for (const key of Object.keys(value).sort(compareText)) {
      if (value[key] === undefined) continue;
      parts.push(`${JSON.stringify(key)}:${indent > 0 ? ' ' : ''}${serialize(value[key], indent, inner)}`);
    }
  } else return typeof value === 'bigint' ? String(value) : (JSON.stringify(value) ?? 'null');
  const [open, close] = isList ? '[]' : '{}';
  if (parts.length === 0 || indent === 0) return `${open}${parts.join(',')}${close}`;
  return `${open}\n${inner}${parts.join(`,\n${inner}`)}\n${margin}${close}`;
}

export function goEscape(json: string): string {
  // JSON.stringify escapes a byte that is not UTF-8 as a lone surrogate.
  return json
    .replace(/\\\\|\\udc[89a-f]./g, (found) => (found.length === 2 ? found : '\\ufffd'))
    .replaceAll('<', '\\u003c')
    .replaceAll('>', '\\u003e')
    .replaceAll('&', '\\u0026')
    .replaceAll('\u2028', '\\u2028')
    .replaceAll('\u2029', '\\u2029');
}
