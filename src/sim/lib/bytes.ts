/**
 * Binary data as JavaScript strings. Simulated files and streams are strings; a byte that is not valid UTF-8 becomes a lone surrogate (0x80 as U+DC80), which
 * valid text never contains. So any bytes survive the round trip, even when strings are joined or cut. Python calls this surrogateescape.
 */

import { textOfUtf16 } from './utf8.ts';

const ESCAPE = 0xdc00;
const PIECE = 8_192;
const BEYOND_ASCII = /[^\0-\x7f]/;

export function textOf(bytes: Uint8Array): string {
  const units = new Uint16Array(bytes.length);
  let count = 0;
  for (let at = 0; at < bytes.length; ) {
    const byte = bytes[at]!;
    if (byte < 0x80) {
      units[count++] = byte;
      at++;
      continue;
    }
    const length = sequenceLength(bytes, at);
    if (length === 0) {
      units[count++] = ESCAPE + byte;
      at++;
      continue;
    }
    let point = byte & (0x7f >> length);
    for (let next = 1; next < length; next++) point = (point << 6) | (bytes[at + next]! & 0x3f);
    at += length;
    if (point < 0x10000) units[count++] = point;
    else {
      units[count++] = 0xd7c0 + (point >> 10);
      units[count++] = 0xdc00 + (point & 0x3ff);
    }
  }
  let text = '';
  for (let at = 0; at < count; at += PIECE)
    text += Reflect.apply(String.fromCharCode, undefined, units.subarray(at, Math.min(count, at + PIECE)));
  return text;
}

/** Length in bytes of the UTF-8 character starting here; 0 when invalid. */
function sequenceLength(bytes: Uint8Array, at: number): number {
  const first = bytes[at]!;
  const length = first >= 0xf0 ? 4 : first >= 0xe0 ? 3 : first >= 0xc2 ? 2 : 0;
  if (length === 0 || first > 0xf4 || at + length > bytes.length) return 0;
  const second = bytes[at + 1]!;
  // Refuse overlong encodings, surrogates, and code points above U+10FFFF.
  if (first === 0xe0 && second < 0xa0) return 0;
  if (first === 0xed && second > 0x9f) return 0;
  if (first === 0xf0 && second < 0x90) return 0;
  if (first === 0xf4 && second > 0x8f) return 0;
  for (let next = 1; next < length; next++) if ((bytes[at + next]! & 0xc0) !== 0x80) return 0;
  return length;
}

/** Number of bytes at the end that may be an incomplete character, whose rest may follow. */
export function openBytes(bytes: Uint8Array): number {
  for (let back = 1; back <= Math.min(3, bytes.length); back++) {
    const byte = bytes[bytes.length - back]!;
    if (byte < 0x80) return 0;
    if (byte > 0xf4) return 0;
    if (byte >= 0xc2) return back < (byte >= 0xf0 ? 4 : byte >= 0xe0 ? 3 : 2) ? back : 0;
  }
  return 0;
}

export function bytesOf(text: string): Uint8Array {
  const bytes = new Uint8Array(byteLength(text));
  let count = 0;
  for (let at = 0; at < text.length; at++) {
    const code = text.charCodeAt(at);
    if (code < 0x80) bytes[count++] = code;
    else if (code < 0x800) {
      bytes[count++] = 0xc0 | (code >> 6);
      bytes[count++] = 0x80 | (code & 63);
    } else if (code >= 0xd800 && code < 0xdc00 && isLow(text.charCodeAt(at + 1))) {
      const point = 0x10000 + ((code - 0xd800) << 10) + (text.charCodeAt(++at) - 0xdc00);
      bytes[count++] = 0xf0 | (point >> 18);
      bytes[count++] = 0x80 | ((point >> 12) & 63);
      bytes[count++] = 0x80 | ((point >> 6) & 63);
      bytes[count++] = 0x80 | (point & 63);
    } else if (isEscape(code)) bytes[count++] = code & 0xff;
    else {
      bytes[count++] = 0xe0 | (code >> 12);
      bytes[count++] = 0x80 | ((code >> 6) & 63);
      bytes[count++] = 0x80 | (code & 63);
    }
  }
  return bytes;
}

/** Length of a text in bytes. Most texts are plain ASCII, which the regular expression finds much sooner than the loop. */
export function byteLength(text: string): number {
  let length = text.length;
  if (!BEYOND_ASCII.test(text)) return length;
  for (let at = 0; at < text.length; at++) {
    const code = text.charCodeAt(at);
    if (code < 0x80) continue;
    if (code < 0x800) length++;
    else if (code >= 0xd800 && code < 0xdc00 && isLow(text.charCodeAt(at + 1))) {
      length += 2;
      at++;
    } else if (!isEscape(code)) length += 2;
  }
  return length;
}

function isLow(code: number): boolean {
  return code >= 0xdc00 && code < 0xe000;
}

function isEscape(code: number): boolean {
  return code >= 0xdc80 && code <= 0xdcff;
}

/** The first part of a text, at most `most` UTF-16 units long, without splitting a surrogate pair. */
export function pieceOf(text: string, maxBytes = 65_536): string {
  if (text.length <= maxBytes) return text;
  const last = text.charCodeAt(maxBytes - 1);
  return text.slice(0, last >= 0xd800 && last < 0xdc00 ? maxBytes - 1 : maxBytes);
}

/** The part of a text between two byte offsets. */
export function sliceBytes(text: string, from: number, to = Number.MAX_SAFE_INTEGER): string {
  if (!BEYOND_ASCII.test(text)) return text.slice(Math.max(0, from), Math.max(0, to));
  const start = characterBoundary(text, 0, from);
  const end = characterBoundary(text, start.index, to - start.bytes);
  const part = text.slice(start.index, end.index);
  if (start.bytes === from && (start.bytes + end.bytes === to || end.index === text.length)) return part;
  // An offset lies inside a character.
  const bytes = bytesOf(text.slice(start.index, end.index + 2));
  return textOf(bytes.subarray(from - start.bytes, to - start.bytes));
}

/** The last character that begins at most `most` bytes after `index`, and its distance in bytes. */
function characterBoundary(
  text: string,
  index: number,
  maxBytes: number,
): { readonly index: number; readonly bytes: number } {
  let bytes = 0;
  let at = index;
  while (at < text.length && bytes < maxBytes) {
    const code = text.charCodeAt(at);
    const isPair = code >= 0xd800 && code < 0xdc00 && isLow(text.charCodeAt(at + 1));
    const length = code < 0x80 || isEscape(code) ? 1 : code < 0x800 ? 2 : isPair ? 4 : 3;
    if (bytes + length > maxBytes) break;
    bytes += length;
    at += isPair ? 2 : 1;
  }
  return { index: at, bytes };
}

/** The text for a single byte. */
export function textOfByte(byte: number): string {
  return String.fromCharCode(byte < 0x80 ? byte : ESCAPE + byte);
}

/** The text with each of its bytes as a character. */
export function splitBytes(text: string): string {
  return BEYOND_ASCII.test(text) ? Array.from(bytesOf(text), textOfByte).join('') : text;
}

/** Decodes again after single bytes were joined, because together they may be valid UTF-8. */
export function joinedBytes(text: string): string {
  return /[\udc80-\udcff]/u.test(text) ? textOf(bytesOf(text)) : text;
}

/** Whether it begins with a byte order mark of UTF-16, as what PowerShell's `>` writes. */
export function isUtf16(text: string): boolean {
  return text.startsWith('\udcff\udcfe') || text.startsWith('\udcfe\udcff');
}

export function isBinary(text: string): boolean {
  return text.includes('\0') && !isUtf16(text);
}

/** Decodes the text as its byte order mark says, and drops the mark. @source golang.org/x/text/encoding/unicode BOMOverride */
export function withoutByteOrderMark(text: string): string {
  return isUtf16(text) ? textOfUtf16(bytesOf(text)) : text.replace(/^\uFEFF/, '');
}
