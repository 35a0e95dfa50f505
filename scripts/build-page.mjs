// The parts of the build that the web page needs.
import { basename, join } from 'node:path';
import { build } from 'esbuild';

/** Bundles what runs in the page's main thread, its style sheet and its service worker. @returns esbuild's metafile */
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
  return metafile;
}

/** Packages in Ink's bundle that import modules of Node. */
const OF_INK =
  /node_modules[\\/](ink|ansi-escapes|chalk|cli-cursor|cli-truncate|is-in-ci|restore-cursor|stack-utils)[\\/]/;

/** An esbuild plugin that makes the bundle of Ink run in a browser too; `src/web/ink-host` has the replacements. */
export function inkHost(root) {
  const own = (name) => ({ path: join(root, 'src/web/ink-host', name) });
  return {
    name: 'ink-host',
    setup({ onResolve }) {
      onResolve({ filter: /^(signal-exit|patch-console|terminal-size)$/ }, () => own('unused-package.ts'));
      onResolve({ filter: /^string-width$/ }, () => own('string-width.ts'));
      onResolve({ filter: /^@alcalzone\/ansi-tokenize$/ }, ({ importer }) =>
        OF_INK.test(importer) ? own('ansi-tokenize.ts') : undefined,
      );
      onResolve({ filter: /^(node:|module$)/ }, ({ importer, path }) =>
        OF_INK.test(importer) ? own(path === 'node:process' ? 'process.ts' : 'node-modules.ts') : undefined,
      );
      // The package's variant for Node has the dictionary uncompressed, ten times as large.
      onResolve({ filter: /^#dictionary-data$/ }, ({ resolveDir }) => ({
        path: join(resolveDir, 'dictionary-browser.js'),
      }));
    },
  };
}

/** @returns the names of all files that the Web Worker may load; throws if one of them needs Node */
export function workerFiles({ outputs }, lazyFiles) {
  const entries = ['worker.js', ...lazyFiles];
  const reached = new Set(Object.keys(outputs).filter((path) => entries.includes(basename(path))));
  for (const file of reached)
    for (const { path, external } of outputs[file].imports) {
      if (!external) reached.add(path);
      else if (path !== 'react-devtools-core') throw new Error(`build: ${file} runs in a browser, but imports ${path}`);
    }
  return [...reached].map((path) => basename(path));
}
