/** `JSON.stringify` for data of any depth. The engine's own would overflow its stack. */
import { complete, descend, type Recursion } from '../../../lib/engine/recursion.ts';
import { Thrown } from './evaluation.ts';
import { checkedLength } from './methods.ts';
import { asCallable, errorOf, NESTING, numberOf, type Value } from './values.ts';

/** @param line  of the call, for the error about a value that contains itself */
export function stringify(root: Value, space: Value, line: number): string | undefined {
  const indent =
    typeof space === 'string' ? space.slice(0, 10) : ' '.repeat(Math.max(0, Math.min(10, numberOf(space) || 0)));
  const above = new Set<Value>();
  function* write(value: Value, margin: string): Recursion<string | undefined> {
    if (asCallable(value) !== undefined) return undefined;
    if (typeof value !== 'object' || value === null) return JSON.stringify(value);
    if (above.has(value)) throw new Thrown(errorOf('Converting circular structure to JSON', 'TypeError'), line);
    above.add(value);
    const inner = margin + indent;
    const isList = Array.isArray(value);
    let body = '';
    for (const [key, item] of isList ? value.entries() : Object.entries(value)) {
      const text = yield* descend(write(item, inner));
      if (text === undefined && !isList) continue;
      const name = isList ? '' : `${JSON.stringify(key)}:${indent === '' ? '' : ' '}`;
      body += `${body === '' ? '' : ','}${inner}${name}${text ?? 'null'}`;
      checkedLength(body.length);
    }
    above.delete(value);
    if (body !== '') body += margin;
    return isList ? `[${body}]` : `{${body}}`;
  }
  return complete(write(root, indent === '' ? '' : '\n'), NESTING);
}
