/** UTF-8 and UTF-16 by the engine's own codecs, which give the same results everywhere. `bytes.ts` also keeps the bytes that are no text. */

import { isRecord } from './is-record.ts';

// Node and browsers have both classes, but the simulation compiles without the types of either.
declare const TextEncoder: new () => { encode(text: string): Uint8Array };
declare const TextDecoder: new (
  encoding: string,
  options?: { fatal: boolean; ignoreBOM: boolean },
) => { decode(bytes: Uint8Array): string };

const encoder = new TextEncoder();
const decoder = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });

/** Lone surrogates become U+FFFD. */
export function utf8Bytes(text: string): Uint8Array {
  return encoder.encode(text);
}

/** Keeps a byte order mark. @returns undefined if the bytes are not valid */
export function textOfUtf8(bytes: Uint8Array): string | undefined {
  try {
    return decoder.decode(bytes);
  } catch (error) {
    // The name also fits in a test's own realm, where the engine's `TypeError` is another class.
    if (isRecord(error) && error['name'] === 'TypeError') return undefined;
    throw error;
  }
}

/** @param bytes  begin with a byte order mark, which is dropped */
export function textOfUtf16(bytes: Uint8Array): string {
  return new TextDecoder(bytes[0] === 0xff ? 'utf-16le' : 'utf-16be').decode(bytes);
}
