// The parts of the build that the web page needs.
import { isBuiltin } from 'node:module';
import { dirname, join } from 'node:path';
import { build } from 'esbuild';

/** Bundles what runs in the page's main thread, its style sheet and its service worker. @returns the paths of the bundled modules */
export async function buildPage(root, outdir) {
  const { metafile } = await build({
    absWorkingDir: root,
    entryPoints: ['page.ts', 'style.css', 'offline.ts'].map((name) => `src/web/page/${name}`),
    outdir,
    bundle: true,
    minify: true,
    format: 'esm',
    target: 'es2022',
    legalComments: 'none',
    logLevel: 'warning',
    metafile: true,
  });
  return Object.keys(metafile.inputs).map((path) => join(root, path));
}

/** Packages in Ink's bundle that import modules of Node. */
const OF_INK =
  /node_modules[\\/](ink|ansi-escapes|chalk|cli-cursor|cli-truncate|is-in-ci|restore-cursor|stack-utils)[\\/]/;

export const isOfInk = (path = '') => OF_INK.test(path);

/** A plugin that makes the bundle of Ink run in a browser too; `src/web/ink-host` has the replacements. */
export function inkHost(root) {
  const own = (name) => join(root, 'src/web/ink-host', name);
  function handler(name, importer) {
    if (/^(signal-exit|patch-console|terminal-size)$/.test(name)) return own('unused-package.ts');
    if (name === 'string-width') return own('string-width.ts');
    // The package's variant for Node has the dictionary uncompressed, ten times as large.
    if (name === '#dictionary-data') return join(dirname(importer), 'dictionary-browser.js');
    if (!isOfInk(importer)) return undefined;
    if (name === '@alcalzone/ansi-tokenize') return own('ansi-tokenize.ts');
    if (name === 'node:process') return own('process.ts');
    return isBuiltin(name) ? own('node-modules.ts') : undefined;
  }
  return {
    name: 'ink-host',
    resolveId: { filter: { id: /^[^./]/ }, handler },
    // Yoga would fetch its own data: URL. Node loads its whole HTTP client for that, and the page's policy refuses it.
    transform: { filter: { id: /yoga-wasm-base64-esm\.js$/ }, handler: (code) => `const fetch = undefined;\n${code}` },
  };
}

/** @returns the names of all files that the Web Worker may load; throws if one of them needs Node */
export function workerFiles(chunks, lazyFiles) {
  const byName = new Map(chunks.map((chunk) => [chunk.fileName, chunk]));
  const reached = new Set(['worker.js', ...lazyFiles]);
  for (const file of reached)
    for (const name of [...byName.get(file).imports, ...byName.get(file).dynamicImports]) {
      if (byName.has(name)) reached.add(name);
      else if (name !== 'react-devtools-core') throw new Error(`build: ${file} runs in a browser, but imports ${name}`);
    }
  return [...reached];
}
