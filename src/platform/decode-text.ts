/** Turns the bytes of a user's file into text, whichever editor or shell has written it. Every such file is read through this module. */

import { textOfUtf8 } from '../sim/lib/utf8.ts';

/** The text without byte order marks, with `\n` at the end of its lines. */
export function decodeText(bytes: Uint8Array): string {
  return normalizeText(decodeCharacters(bytes));
}

/** For text that the user has already decoded. Files joined by `cat` have a byte order mark each. */
export function normalizeText(text: string): string {
  return text.replace(text.includes('\n') ? /\r\r?\n/g : /\r/g, '\n').replace(/(?<![^\n])\uFEFF+/g, '');
}

/** Keeps the line endings. */
export function decodeCharacters(bytes: Uint8Array): string {
  const encoding = encodingOf(bytes);
  if (encoding.startsWith('UTF-32')) return decodeUtf32(bytes, encoding === 'UTF-32LE');
  if (encoding !== 'UTF-8') return new TextDecoder(encoding).decode(bytes);
  return (textOfUtf8(bytes) ?? decodeByLine(bytes)).replace(/^\uFEFF/, '');
}

/** Without a byte order mark, the zero bytes of the first characters tell the encoding, as in section 5.2 of YAML 1.2. */
function encodingOf([a, b, c, d]: Uint8Array): string {
  if (a === 0 && b === 0) return 'UTF-32BE';
  if (c === 0 && d === 0) return 'UTF-32LE';
  if (a === 0 || (a === 0xfe && b === 0xff)) return 'UTF-16BE';
  return b === 0 || (a === 0xff && b === 0xfe) ? 'UTF-16LE' : 'UTF-8';
}

/** A line that is not UTF-8 is Windows-1252, which older Windows programs write for English and Spanish. */
function decodeByLine(bytes: Uint8Array): string {
  const windows = new TextDecoder('windows-1252');
  let text = '';
  for (let start = 0; start < bytes.length; ) {
    const line = bytes.subarray(start, bytes.indexOf(0x0a, start) + 1 || bytes.length);
    // Without `stream`, some versions of Node decode it as Latin-1, which has no quotation marks and dashes.
    text += textOfUtf8(line) ?? windows.decode(line, { stream: true });
    start += line.length;
  }
  return text;
}

function decodeUtf32(bytes: Uint8Array, isLittleEndian: boolean): string {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  let text = '';
  for (let offset = 0; offset + 4 <= bytes.length; offset += 4) {
    const code = view.getUint32(offset, isLittleEndian);
    text += String.fromCodePoint(code <= 0x10ffff ? code : 0xfffd);
  }
  return text;
}
