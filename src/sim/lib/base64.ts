/** Base64 of UTF-8 text and of bytes, in the standard and the URL-safe alphabet. Used for Secrets, PEM and tokens. */
import { base64, base64nopad, base64urlnopad } from '@scure/base';
import { textOfUtf8, utf8Bytes } from './utf8.ts';

/** Standard base64 with padding, of a text's UTF-8 bytes. */
export function encodeBase64(text: string): string {
  return bytesToBase64(utf8Bytes(text));
}

/** URL-safe base64 without padding, of a text's UTF-8 bytes. */
export function encodeBase64Url(text: string): string {
  return bytesToBase64Url(utf8Bytes(text));
}

/** URL-safe base64 without padding, of raw bytes. */
export function bytesToBase64Url(bytes: Uint8Array): string {
  return base64urlnopad.encode(bytes);
}

/** Standard base64 with padding, of raw bytes. */
export function bytesToBase64(bytes: Uint8Array): string {
  return base64.encode(bytes);
}

/** Decodes base64 of either alphabet, with or without padding, to text; undefined when it is invalid or not UTF-8. */
export function decodeBase64(encoded: string): string | undefined {
  const bytes = base64ToBytes(encoded);
  return bytes === undefined ? undefined : textOfUtf8(bytes);
}

/** Decodes base64 of either alphabet, with or without padding and line breaks, to bytes; undefined when invalid. */
export function base64ToBytes(encoded: string): Uint8Array | undefined {
  const digits = encoded
    .replace(/[\r\n]/g, '')
    .replace(/==?$/, '')
    .replaceAll('-', '+')
    .replaceAll('_', '/');
  if (digits.length % 4 === 1 || /[^A-Za-z\d+/]/.test(digits)) return undefined;
  // Go and GNU ignore the spare bits of the last digit, which the library would refuse. Zeros make them part of a byte that is cut off.
  const whole = base64nopad.decode(digits.padEnd(Math.ceil(digits.length / 4) * 4, 'A'));
  return whole.subarray(0, Math.floor((digits.length * 3) / 4));
}

/** The error of Go's base64.StdEncoding, which needs the padding and skips line breaks; undefined if the text is valid. */
export function base64Problem(text: string): string | undefined {
  const illegal = (at: number) => `illegal base64 data at input byte ${at}`;
  const end = text.search(/[^A-Za-z0-9+/\r\n]|$/);
  const digits = text.slice(0, end).replace(/[\r\n]/g, '').length % 4;
  if (end === text.length) return digits === 0 ? undefined : illegal(end - digits);
  if (text[end] !== '=' || digits < 2) return illegal(end);
  const skipBreaks = (at: number) => at + text.slice(at).search(/[^\r\n]|$/);
  let at = skipBreaks(end + 1);
  if (digits === 2) {
    if (text[at] !== '=') return illegal(at === text.length ? at : at - 1);
    at = skipBreaks(at + 1);
  }
  return at < text.length ? illegal(at) : undefined;
}
