/** Reads texts and lists for validation. Unlike `lib/fields.ts`, it converts no number to a text, and drops no item, so indexes stay right. */
import { list, record } from '../../../lib/fields.ts';

export type Fields = Readonly<Record<string, unknown>>;

export const textIn = (value: unknown): string => (typeof value === 'string' ? value : '');
export const itemsIn = (value: unknown): readonly Fields[] => list(value).map((item) => record(item));
export const textsIn = (value: unknown): readonly string[] => list(value).map(textIn);
