import fc from 'fast-check';
import { expect, it } from 'vitest';
import { base64ToBytes, bytesToBase64, bytesToBase64Url, decodeBase64 } from '../../../src/sim/lib/base64.ts';

it('base64 matches that of Node in both alphabets, and decodes to the same bytes', () => {
  fc.assert(
    fc.property(fc.uint8Array({ maxLength: 100 }), (bytes) => {
      expect(bytesToBase64(bytes)).toBe(Buffer.from(bytes).toString('base64'));
      expect(bytesToBase64Url(bytes)).toBe(Buffer.from(bytes).toString('base64url'));
      expect(base64ToBytes(bytesToBase64Url(bytes))).toEqual(bytes);
    }),
  );
  const long = Uint8Array.from({ length: 50_000 }, (_, i) => i & 0xff);
  expect(bytesToBase64(long)).toBe(Buffer.from(long).toString('base64'));
});

it.each([
  ['YQ==', 'a'],
  ['YQ', 'a'],
  ['YR==', 'a'],
  ['YW\r\nJj\nZA=\n=\n', 'abcd'],
  ['Pz8-Pz8_', '??>???'],
  ['77u/YQ==', '\uFEFFa'],
  ['', ''],
  ['Y', undefined],
  ['YQ===', undefined],
  ['YQ==YQ==', undefined],
  ['Y Q', undefined],
  ['/w==', undefined],
])('%j is decoded to %j', (encoded, text) => {
  expect(decodeBase64(encoded)).toBe(text);
});
