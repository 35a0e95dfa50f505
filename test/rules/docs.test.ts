import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { benchmarks } from '../../src/dev/bench/benchmarks.ts';

const root = fileURLToPath(new URL('../../', import.meta.url));

/** `a/{b,c}.ts` → `a/b.ts`, `a/c.ts` */
function expanded(path: string): string[] {
  const braces = /\{([^{}]*)\}/.exec(path);
  if (braces === null) return [path];
  return braces[1]!.split(',').flatMap((part) => expanded(path.replace(braces[0], part)));
}

it('the documentation mentions only files that exist', () => {
  const missing: string[] = [];
  let named = 0;
  const manuals = ['.', 'docs'].flatMap((folder) => readdirSync(join(root, folder)).map((name) => join(folder, name)));
  for (const manual of manuals.filter((name) => name.endsWith('.md'))) {
    const text = readFileSync(join(root, manual), 'utf8');
    for (const [, path = ''] of text.matchAll(
      /(?:`|vitest run )((?:src|test|scripts|docs|packages|sim|shell|ui|serve|cli)\/[\w./{},*-]+)[` ]/g,
    )) {
      for (const file of expanded(path)) {
        named++;
        // For `locales/*.ts`, check only the folder.
        const [known = ''] = file.split(/[^/]*\*/);
        if (!['', 'src'].some((folder) => existsSync(join(root, folder, known)))) missing.push(`${manual}: ${file}`);
      }
    }
  }
  expect(missing).toEqual([]);
  expect(named).toBeGreaterThan(50);
});

it('PERFORMANCE.md has a figure for each benchmark', () => {
  const rows = readFileSync(join(root, 'docs/PERFORMANCE.md'), 'utf8').matchAll(
    /^\|[^|]*\|[^|]+\| *\d[^|]*\| `([\w-]+)` \|$/gm,
  );
  expect([...rows].map(([, name]) => name).sort()).toEqual(benchmarks.map(({ name }) => name).sort());
});
