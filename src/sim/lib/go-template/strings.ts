/** Functions of Go's standard library for strings, where JavaScript's differ. */
import { base64Problem, base64ToBytes } from '../base64.ts';
import { bytesOf, textOf } from '../bytes.ts';

/** Go maps each letter to one letter, so `ß` has no capital. */
function mapped(text: string, change: (text: string) => string): string {
  return text.replace(/[\0-\x7f]+|./gsu, (part) => (change(part).length === part.length ? change(part) : part));
}

export const toUpper = (text: string): string => mapped(text, (part) => part.toUpperCase());
export const toLower = (text: string): string => mapped(text.replaceAll('İ', 'i'), (part) => part.toLowerCase());

/** strings.Title: a word begins after a space, and after ASCII punctuation other than the underscore. */
export const toTitle = (text: string): string =>
  text.replace(/(?<=^|[\0-/:-@[-^`{-\x7f\p{White_Space}])\p{L}/gu, toUpper);

/** @source net/url, QueryEscape */
export function queryEscaped(text: string): string {
  const escaped = (byte: number) => `%${byte.toString(16).toUpperCase().padStart(2, '0')}`;
  return text.replace(/[^\w.~-]/gu, (character) =>
    character === ' ' ? '+' : Array.from(bytesOf(character), escaped).join(''),
  );
}

/** @throws Error with Go's message */
export function base64Decoded(text: string): string {
  const problem = base64Problem(text);
  if (problem !== undefined) throw new Error(problem);
  return textOf(base64ToBytes(text) ?? new Uint8Array());
}
