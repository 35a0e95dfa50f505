/** Refuses bodies that are too large or nested too deeply. Simulated clients send objects, so their size in JSON is computed here. */
import { byteLength } from '../../lib/bytes.ts';
import { isRecord } from '../../lib/is-record.ts';
import { BODY_LIMIT } from '../api/http.ts';
import { notSimulated, requestEntityTooLarge } from '../api/status.ts';
import type { Status } from '../api/types.ts';

/** Maximum nesting of objects: recursive functions walk them, and the call stack must suffice on every machine. Go's limit is 10,000. */
const MAX_LEVELS = 500;
/** The longest form of a character in JSON, as in `\u0000`. */
const MAX_CHARACTER_BYTES = 6;

const depthRefusal = () => notSimulated(`objects of more than ${MAX_LEVELS} levels`);

export function tooDeep(object: unknown): Status | undefined {
  return roughLength(object, MAX_LEVELS) === Infinity ? depthRefusal() : undefined;
}

export function exceededLimit(body: unknown): Status | undefined {
  const length = roughLength(body, MAX_LEVELS);
  if (length === Infinity) return depthRefusal();
  if (length * MAX_CHARACTER_BYTES <= BODY_LIMIT) return undefined;
  const bytes = byteLength(typeof body === 'string' ? body : JSON.stringify(body));
  return bytes > BODY_LIMIT ? requestEntityTooLarge(`limit is ${BODY_LIMIT}`) : undefined;
}

/** About the number of characters in JSON; Infinity if the value has more levels. */
function roughLength(value: unknown, levels: number): number {
  if (typeof value === 'string') return value.length + 2;
  if (typeof value !== 'object' || value === null) return 5;
  if (levels === 0) return Infinity;
  let length = 2;
  if (Array.isArray(value)) for (const item of value) length += roughLength(item, levels - 1);
  else if (isRecord(value)) for (const key in value) length += key.length + 4 + roughLength(value[key], levels - 1);
  return length;
}
