/** Functions of Go's standard library for strings, where JavaScript's differ. */
import { base64ToBytes } from '../base64.ts';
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

/** base64.StdEncoding, which needs the padding and skips line breaks. @throws Error with the position of the mistake */
export function base64Decoded(text: string): string {
  const illegal = (at: number) => new Error(`illegal base64 data at input byte ${at}`);
  const end = text.search(/[^A-Za-z0-9+/\r\n]|$/);
  const digits = text.slice(0, end).replace(/[\r\n]/g, '').length % 4;
  if (end === text.length) {
    if (digits > 0) throw illegal(end - digits);
  } else {
    if (text[end] !== '=' || digits < 2) throw illegal(end);
    const skipBreaks = (at: number) => at + text.slice(at).search(/[^\r\n]|$/);
    let at = skipBreaks(end + 1);
    if (digits === 2) {
      if (text[at] !== '=') throw illegal(at === text.length ? at : at - 1);
      at = skipBreaks(at + 1);
    }
    if (at < text.length) throw illegal(at);
  }
  return textOf(base64ToBytes(text) ?? new Uint8Array());
}
