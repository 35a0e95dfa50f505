import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';

const root = new URL('../../', import.meta.url);
const page = readFileSync(new URL('docs/LIMITS.md', root), 'utf8');

/** `64 MiB<!-- src/file.ts NAME -->`; a link would be broken in the package, which has no sources. */
const FIGURE = /(\d[\d,]*)(?: (\w+))?<!-- (\S+) (\w+) -->/g;
const UNITS: Readonly<Record<string, number>> = { '': 1, kB: 1_000, KiB: 2 ** 10, MiB: 2 ** 20 };

/** The value of a constant or a field that is written as a product, such as `64 * 2 ** 20`. */
function valueIn(file: string, name: string): number {
  const source = readFileSync(new URL(file, root), 'utf8');
  const [, product = 'NaN'] = new RegExp(`\\b${name}(?: =|:) ([\\d_ *]+)[;,]`).exec(source) ?? [];
  const factors = product.replaceAll('_', '').split(' * ');
  const powers = factors.map((factor) => factor.split(' ** ').map(Number));
  return powers.reduce((value, [base = 0, exponent = 1]) => value * base ** exponent, 1);
}

it('each figure in LIMITS.md is the value of its constant', () => {
  const figures = [...page.matchAll(FIGURE)];
  expect(figures.length).toBeGreaterThan(50);
  for (const [, digits = '', unit = '', file = '', name = ''] of figures)
    expect(valueIn(file, name), `${name} in ${file}`).toBe(Number(digits.replaceAll(',', '')) * (UNITS[unit] ?? 0));
});

it('each limit in LIMITS.md names its constant', () => {
  const limits = page.split('\n').map((row) => row.split(' | ')[1] ?? '');
  expect(limits.filter((limit) => /\d/.test(limit.replace(FIGURE, '')))).toEqual([]);
});
