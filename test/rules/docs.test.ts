import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { benchmarks } from '../../src/host/dev/bench/benchmarks.ts';
import { optionalAddons } from '../../src/sim/cluster/spec/addons.ts';
import { NAMED_CLUSTERS } from '../../src/sim/cluster/world.ts';
import { anchorsIn, relativeLinks } from '../support/markdown-links.ts';

const root = fileURLToPath(new URL('../../', import.meta.url));
const read = (path: string) => readFileSync(join(root, path), 'utf8');

/** The files and folders of the project, relative to its root. */
const paths = [
  ...readdirSync(root),
  ...['bin', 'docs', 'examples', 'frozen', 'lessons-content', 'scripts', 'src', 'test'].flatMap((folder) =>
    readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' }).map((name) =>
      join(folder, name).replaceAll(sep, '/'),
    ),
  ),
];
const pages = paths.filter((path) => /^([^/]+|docs\/.+|.+\/README)\.md$/.test(path));

/** `a/{b,c}.ts` → `a/b.ts`, `a/c.ts` */
function expanded(path: string): string[] {
  const braces = /\{([^{}]*)\}/.exec(path);
  if (braces === null) return [path];
  return braces[1]!.split(',').flatMap((part) => expanded(path.replace(braces[0], part)));
}

/** Paths in code spans and test commands that begin with a folder of the project, or name a TypeScript file. */
function mentionedPaths(page: string): string[] {
  const mentions = read(page).matchAll(/(?:`|vitest run )([\w{*][\w./{},*-]+)(?=[` ])/g);
  return [...mentions]
    .flatMap(([, mention = '']) => expanded(mention))
    .filter((path) => /^(src|test|scripts|docs)\/|\.tsx?$/.test(path));
}

it('the docs and the READMEs mention only files that exist', () => {
  const all = `/${paths.join('\n/')}\n`;
  // A path may leave out its first folders. In `src/sim/addons/NAME/*.ts`, only what precedes the placeholder is checked.
  const exists = (path: string) => {
    const [known = ''] = path.split(/[^/]*(?:\*|\bNAME\b)/);
    return known === '' || all.includes(`/${known.replace(/\/$/, '')}\n`);
  };
  const mentions = pages.flatMap((page) => mentionedPaths(page).map((path) => ({ page, path })));
  expect(mentions.length).toBeGreaterThan(50);
  expect(mentions.filter(({ path }) => !exists(path)).map(({ page, path }) => `${page}: ${path}`)).toEqual([]);
});

const anchors = new Map(pages.map((page) => [page, anchorsIn(read(page))]));
const anchorsOf = (page: string) => anchors.get(page) ?? anchorsIn(read(page));

it('finds the anchors of headings, but none in an example', () => {
  const page = '# ¿Qué es `k8sd`?\n## A\n## A\nText\n```sh\n# comment\n```';
  expect(anchorsIn(page)).toEqual(['qué-es-k8sd', 'a', 'a-1']);
});

it('every link leads to a file and a heading that exist', () => {
  const broken = pages
    .flatMap((page) => relativeLinks(root, page))
    .filter(({ path, anchor }) => !existsSync(join(root, path)) || (anchor && !anchorsOf(path).includes(anchor)));
  expect(broken.map(({ page, path, anchor = '' }) => `${page}: ${path}#${anchor}`)).toEqual([]);
});

it('the index or FIDELITY.md links to every page of the docs', () => {
  const linked = ['docs/README.md', 'docs/README.es.md', 'docs/FIDELITY.md']
    .flatMap((page) => relativeLinks(root, page))
    .map(({ path }) => path);
  expect(pages.filter((page) => page.startsWith('docs/') && !linked.includes(page))).toEqual([]);
});

it('no row of the fidelity pages has more than 200 characters', () => {
  const rows = pages.filter((page) => page.startsWith('docs/fidelity/')).flatMap((page) => read(page).split('\n'));
  expect(rows.filter((row) => row.length > 200)).toEqual([]);
});

it('CLUSTER-FILE.md has a row for every add-on and every cluster with a name', () => {
  const firstCells =
    read('docs/CLUSTER-FILE.md')
      .match(/^\|[^|]+/gm)
      ?.join() ?? '';
  const names = [...optionalAddons(), ...Object.keys(NAMED_CLUSTERS)];
  expect(names.filter((name) => !firstCells.includes(`\`${name}\``))).toEqual([]);
});

it('each row of PERFORMANCE.md is for a benchmark that exists', () => {
  const rows = read('docs/PERFORMANCE.md').matchAll(/^\| `([\w-]+)` (?:\|[^|\n]+){2,3}\|$/gm);
  const names = [...rows].map(([, name]) => name);
  expect(names).not.toEqual([]);
  expect(benchmarks.map(({ name }) => name)).toEqual(expect.arrayContaining(names));
});

it('INVARIANTS.md has exactly the ids that the fuzzers can print', () => {
  const sources = paths.filter((path) => /^src\/(host\/dev\/fuzz\/|.*invariants|.*why-laws).*\.ts$/.test(path));
  // An id is a string of its own, or begins a message: 'K3', `R1: …`.
  const inCode = sources.flatMap((path) => [...read(path).matchAll(/['`]([EKLRWY]\d+|[DSX])[':]/g)]);
  const onPage = [...read('docs/INVARIANTS.md').matchAll(/^\| `(\w+)` \|/gm)];
  const ids = (matches: readonly RegExpMatchArray[]) => [...new Set(matches.map(([, id]) => id))].sort();
  expect(ids(onPage)).toEqual(ids(inCode));
});
