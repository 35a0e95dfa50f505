import { expect, it } from 'vitest';
import { wireOf } from '../../../src/shell/laptop/network/http/reply.ts';

const headersFor = (warnings: string[]) =>
  wireOf({ status: 200, body: '', warnings }, { accept: 'json', writing: 'json' }, false).headers['warning'];

it('sends a long warning whole', () => {
  expect(headersFor(['a'.repeat(4_096)])).toEqual([`299 - "${'a'.repeat(4_096)}"`]);
});

it('shortens and drops warnings of more than 4 kB together, because clients limit the size of headers', () => {
  expect(headersFor(Array(100).fill('a'.repeat(300)))).toEqual(Array(16).fill(`299 - "${'a'.repeat(256)}"`));
});
