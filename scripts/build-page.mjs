// The parts of the build that the web page needs.
import { writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { build } from 'esbuild';
import { letterOutlines } from './letters.mjs';

/**
 * Bundles what runs in the page's main thread with its style sheet, the service worker, and what draws the static pages.
 * @returns the names of the files that the page loads, and the paths of all bundled modules
 */
export async function buildPage(root, outdir, isDev = false) {
  const bundle = async (sources, splitting) => {
    const { metafile } = await build({
      absWorkingDir: root,
      entryPoints: sources.map((name) => `src/ui/web/${name}`),
      entryNames: '[name]',
      chunkNames: 'page.[name]-[hash]',
      outdir,
      bundle: true,
      splitting,
      // A static page shows no editor.
      external: splitting ? [] : ['*/code-mirror.ts'],
      minify: !isDev,
      sourcemap: isDev && 'inline',
      format: 'esm',
      // src/host/serve/page/browser-check.ts turns older browsers away.
      target: ['es2022', 'safari16.4', 'chrome117', 'firefox121'],
      legalComments: 'none',
      logLevel: 'warning',
      metafile: true,
    });
    return metafile;
  };
  const page = await bundle(['page/page.ts', 'page/docs-search.ts', 'style/style.css'], true);
  const others = await bundle(['page/offline.ts', 'view/render.tsx'], false);
  return {
    files: Object.keys(page.outputs).map((path) => basename(path)),
    modules: Object.keys({ ...page.inputs, ...others.inputs }).map((path) => join(root, path)),
  };
}

/** Writes what `web` reads to put the site together. @param names  of the files in `outdir` that the page may load */
export function writePageFiles(outdir, names) {
  // The page fetches a lesson's snapshot only when it opens that lesson.
  writeFileSync(join(outdir, 'page-files.json'), JSON.stringify(names.filter((name) => !name.endsWith('.image'))));
  writeFileSync(join(outdir, 'letters.json'), JSON.stringify(letterOutlines()));
}

/** The variant of the package `brotli` for Node has its dictionary uncompressed, ten times as large. */
export const smallBrotli = {
  name: 'small-brotli',
  resolveId: {
    filter: { id: /^#dictionary-data$/ },
    handler: (_name, importer) => join(dirname(importer), 'dictionary-browser.js'),
  },
};

/** @returns the names of all files that the Web Worker may load; throws if one of them needs Node */
export function workerFiles(chunks, lazyFiles) {
  const byName = new Map(chunks.map((chunk) => [chunk.fileName, chunk]));
  const reached = new Set(['worker.js', ...lazyFiles]);
  for (const file of reached)
    for (const name of [...byName.get(file).imports, ...byName.get(file).dynamicImports]) {
      if (byName.has(name)) reached.add(name);
      else throw new Error(`build: ${file} runs in a browser, but imports ${name}`);
    }
  return [...reached];
}
