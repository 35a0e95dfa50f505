/** Brotli for browsers. The package's own `decompress` has no size limit, so this uses the decoder behind it, which the package does not export. */
import { BrotliDecompress } from '../../../../node_modules/brotli/dec/decode.js';
import { BrotliInput } from '../../../../node_modules/brotli/dec/streams.js';

/** @throws if the data is damaged, or if the result would exceed `maxBytes` */
export function unpackBrotli(packed: Uint8Array, maxBytes: number): Uint8Array {
  const pieces: Uint8Array[] = [];
  let size = 0;
  BrotliDecompress(new BrotliInput(packed), {
    buffer: { length: Number.POSITIVE_INFINITY },
    write(bytes, count) {
      size += count;
      if (size > maxBytes) throw new RangeError('too long');
      pieces.push(bytes.slice(0, count));
    },
  });
  const result = new Uint8Array(size);
  let at = 0;
  for (const piece of pieces) {
    result.set(piece, at);
    at += piece.length;
  }
  return result;
}
