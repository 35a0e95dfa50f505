/** Reads the fields of a decoded object that `types.ts` does not declare. An absent field has Go's zero value. */
import { isRecord } from '../../../lib/is-record.ts';
export type Fields = Readonly<Record<string, unknown>>;

const NONE: Fields = Object.freeze({});

export const fieldsIn = (value: unknown): Fields => (isRecord(value) ? value : NONE);
export const textIn = (value: unknown): string => (typeof value === 'string' ? value : '');
export const numberIn = (value: unknown): number => (typeof value === 'number' ? value : 0);
export const listIn = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);
export const itemsIn = (value: unknown): readonly Fields[] => listIn(value).map(fieldsIn);
export const textsIn = (value: unknown): readonly string[] => listIn(value).map(textIn);
