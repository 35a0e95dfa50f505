/** The values of a message's fields, and their defaults. */
import type { Field, Message } from './schema.ts';

export type Fields = Record<string, unknown>;

/** Limit for nested transactions, above the number of operations that a transaction may have. */
export const MAX_DEPTH = 500;

/** A message with the default value of every field. */
export function emptyOf({ fields }: Message, method?: string): Fields {
  const empty: Fields = method === undefined ? {} : { method };
  for (const { ours, type, isList, isAlwaysThere } of fields)
    if (isAlwaysThere) empty[ours] = isList ? [] : zeroOf(type);
  return empty;
}

export function zeroOf(type: Field['type']): unknown {
  if (typeof type === 'object') return 'fields' in type ? emptyOf(type) : type[0];
  if (type === 'bool') return false;
  if (type === 'int' || type === 'uint32') return 0;
  return type === 'text' || type === 'bytes' ? '' : '0';
}

/** Default values are not sent. Some numbers are kept as strings, so `'0'` is a default only for number fields. */
export function isZero(value: unknown, type: Field['type']): boolean {
  if (value === '0') return type !== 'text' && type !== 'bytes';
  return value === undefined || value === '' || value === 0 || value === false;
}
