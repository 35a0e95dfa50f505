// Turns V8's counts for ranges of a bundle into counts for the spans of the sources. A span runs as often as its first token in the source map.
import { existsSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { decode } from '@jridgewell/sourcemap-codec';
import { root } from '../changes.cjs';
import { firstFrom, lineStartsOf } from './sources.mjs';

/** The built program, and the bundle of test/support/bundled-source.ts. */
const BUNDLES = ['dist/', 'node_modules/.cache/source-for-tests.js'].map(
  (path) => pathToFileURL(join(root, path)).href,
);

/** @param folder  where V8 writes its files */
export function createCounter(sources, folder) {
  const counts = new Map([...sources].map(([path, { spans }]) => [path, spans.map(() => 0)]));
  const bundles = new Map();
  /** Scripts that Vitest has transformed. They have a bundle's URL, but other offsets. */
  const transformed = new Set();

  function add({ url, scriptId, functions }, thread) {
    if (!BUNDLES.some((start) => url.startsWith(start))) return;
    if (!bundles.has(url)) bundles.set(url, readBundle(fileURLToPath(url), sources));
    const bundle = bundles.get(url);
    if (bundle === undefined) return;
    const [id, { startOffset, endOffset }] = [`${thread} ${scriptId} ${url}`, functions[0].ranges[0]];
    if (startOffset === 0 && endOffset !== bundle.length) transformed.add(id);
    if (transformed.has(id)) return;
    countsAt(bundle.offsets, functions).forEach((count, index) => {
      if (count > 0) counts.get(bundle.tokens[index].path)[bundle.tokens[index].span] += count;
    });
  }

  return {
    /** Counts and deletes the files that are complete. */
    collect() {
      for (const name of readdirSync(folder).sort()) {
        const scripts = scriptsIn(join(folder, name));
        if (scripts === undefined) continue;
        const [, pid, , thread] = name.split('-');
        for (const script of scripts) add(script, `${pid} ${thread}`);
        rmSync(join(folder, name));
      }
    },
    result: () =>
      Object.fromEntries([...sources].map(([path, { hash }]) => [path, { hash, counts: counts.get(path) }])),
  };
}

function scriptsIn(file) {
  try {
    return JSON.parse(readFileSync(file, 'utf8')).result;
  } catch {
    // Its process is still writing it.
    return undefined;
  }
}

/** The innermost range around an offset has its count. */
function countsAt(offsets, functions) {
  // Without counters for its blocks, or without a call since V8's last file, a function would pass its count on to code that has not run.
  const ranges = functions.flatMap(({ ranges, isBlockCoverage }) =>
    isBlockCoverage && ranges[0].count > 0 ? ranges : [{ ...ranges[0], count: 0 }],
  );
  ranges.sort((a, b) => a.startOffset - b.startOffset || b.endOffset - a.endOffset);
  const counts = new Float64Array(offsets.length);
  for (const { startOffset, endOffset, count } of ranges)
    counts.fill(count, firstFrom(offsets, startOffset), firstFrom(offsets, endOffset));
  return counts;
}

/** @returns the first token of each span that the bundle contains, in the bundle's order; undefined without a source map */
function readBundle(file, sources) {
  if (!existsSync(file)) return undefined;
  const code = readFileSync(file, 'utf8');
  const map = sourceMapOf(file, code);
  if (map === undefined) return undefined;
  const paths = map.sources.map((source) => relative(root, resolve(dirname(file), source)));
  const lineStarts = lineStartsOf(code);
  /** For each source: offset in it → first offset in the bundle. */
  const places = paths.map(() => new Map());
  decode(map.mappings).forEach((segments, line) => {
    // esbuild maps its import of React's runtime to a file's first element.
    if (code.startsWith('import ', lineStarts[line])) return;
    for (const [column, index, sourceLine, sourceColumn] of segments) {
      const source = sources.get(paths[index]);
      const offset = source && source.lineStarts[sourceLine] + sourceColumn;
      if (source && !places[index].has(offset)) places[index].set(offset, afterSpaces(code, lineStarts[line] + column));
    }
  });
  const tokens = paths.flatMap((path, index) => {
    const mapped = Uint32Array.from(places[index].keys()).sort();
    return (sources.get(path)?.spans ?? []).flatMap(({ start, end }, span) => {
      const first = mapped[firstFrom(mapped, start)];
      return first < end ? [{ path, span, offset: places[index].get(first) }] : [];
    });
  });
  tokens.sort((a, b) => a.offset - b.offset);
  return { length: code.length, tokens, offsets: Uint32Array.from(tokens, ({ offset }) => offset) };
}

/** A source map may point at the space before a statement, but V8's range begins after it. */
function afterSpaces(code, offset) {
  let at = offset;
  while (code[at] === ' ' || code[at] === '\t') at++;
  return at;
}

function sourceMapOf(file, code) {
  if (existsSync(`${file}.map`)) return JSON.parse(readFileSync(`${file}.map`, 'utf8'));
  const inline = '\n//# sourceMappingURL=data:application/json;base64,';
  const at = code.lastIndexOf(inline);
  return at < 0 ? undefined : JSON.parse(Buffer.from(code.slice(at + inline.length), 'base64').toString());
}
