// A source file named *.lazy.ts becomes a file of its own in dist/, which is loaded when one of its functions is first called.
import { readdirSync } from 'node:fs';
import { join, relative } from 'node:path';
import { build } from 'esbuild';

/** @returns what to add to esbuild's options */
export function lazyFiles(root) {
  const paths = readdirSync(join(root, 'src'), { recursive: true })
    .filter((path) => path.endsWith('.lazy.ts'))
    .map((path) => join(root, 'src', path))
    .sort();
  // src/k8s/api/cel/cel.lazy.ts becomes k8s.api.cel.cel.js.
  const nameOf = (path) =>
    relative(join(root, 'src'), path)
      .replace(/[\\/]/g, '.')
      .replace(/\.lazy\.ts$/, '');
  const files = paths.map((path) => `${nameOf(path)}.js`);
  const library = files.filter((name) => name.startsWith('library.'));
  const shared = files.filter((name) => !library.includes(name));
  const from = (path) => JSON.stringify(path);
  const plugin = {
    name: 'lazy-files',
    setup({ onLoad, onResolve }) {
      onResolve({ filter: /\.lazy\.ts$/ }, ({ kind, namespace, path, resolveDir }) => {
        if (kind === 'entry-point') return { path, namespace: 'lazy-entry' };
        return namespace === 'lazy-entry' ? undefined : { path: join(resolveDir, path), namespace: 'lazy-wrapper' };
      });
      // Without the import of world.ts, esbuild would cut the simulation into one chunk for each combination of lazy files that use a part of it.
      onLoad({ filter: /./, namespace: 'lazy-entry' }, ({ path }) => ({
        resolveDir: root,
        contents: `import './src/cluster/world.ts'; export * from ${from(path)};`,
      }));
      onLoad({ filter: /./, namespace: 'lazy-wrapper' }, async ({ path }) => ({
        resolveDir: root,
        contents: [
          "import { lazyFile } from './src/platform/lazy-files.ts';",
          ...(await exportsOf(path)).map(
            (name) => `export const ${name} = (...args) => lazyFile('${nameOf(path)}.js').${name}(...args);`,
          ),
        ].join('\n'),
      }));
    },
  };
  return {
    plugin,
    entryPoints: Object.fromEntries(paths.map((path) => [nameOf(path), path])),
    define: { K8SD_LAZY_FILES: JSON.stringify({ shared, library }) },
    shared,
  };
}

async function exportsOf(path) {
  const { metafile } = await build({ entryPoints: [path], format: 'esm', write: false, metafile: true });
  return Object.values(metafile.outputs)[0].exports;
}
