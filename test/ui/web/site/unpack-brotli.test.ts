import { brotliCompressSync, constants } from 'node:zlib';
import { expect, it } from 'vitest';
import { unpackBrotli } from '../../../../src/ui/web/site/unpack-brotli.ts';

/** With the smallest window, the decoder writes many pieces. */
const pack = (text: string) => brotliCompressSync(text, { params: { [constants.BROTLI_PARAM_LGWIN]: 10 } });
const text = Array.from({ length: 5_000 }, (_, index) => `the pod number ${index} is running`).join('\n');

it('unpacks what Node has packed', () => {
  expect(Buffer.from(unpackBrotli(pack(text), text.length)).toString()).toBe(text);
});

it('stops at the limit, so that a short link cannot fill the memory', () => {
  expect(() => unpackBrotli(pack(text), text.length - 1)).toThrow('too long');
});

it('throws on data that is cut off', () => {
  expect(() => unpackBrotli(pack(text).subarray(0, 200), text.length)).toThrow();
});
