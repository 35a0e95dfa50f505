// A source file named *.lazy.ts becomes a file of its own in dist/, which is loaded when one of its functions is first called.
import { readdirSync, readFileSync } from 'node:fs';
import { isBuiltin } from 'node:module';
import { dirname, join, relative } from 'node:path';
import { parseSync } from 'rolldown/utils';

const WRAPPER = '\0wrapper:';
/** Later files import these large ones. In this order, the tutor loads only one of them between two keys. */
const LOADED_FIRST = [
  'sim.k8s.kubectl.grammar.js',
  'sim.apps.apps.js',
  'sim.addons.addons.js',
  'shell.laptop.prompt.shell.js',
];

/**
 * Node cannot load a file synchronously while an `import()` is reading that file or one of its imports, and a lazy file shares many with the rest.
 * So where Node can, the bundle loads each of its files synchronously. Only Ink's file has a top-level await; the failed `require` has read all its imports.
 * The name is as long as `import`, so the source maps stay right. The bundle's banner defines `require`.
 */
const LOAD_JS = `
async function loadJs(name) {
  if (!globalThis.process?.features.require_module) return import(name);
  // A caller may be part of a file that is still being evaluated.
  await undefined;
  try {
    return require(name);
  } catch (error) {
    if (error.code !== 'ERR_REQUIRE_ASYNC_MODULE') throw error;
    return import(name);
  }
}`;

/** @returns what to add to Rolldown's options, and the files that a browser may load too */
export function lazyFiles(root) {
  const src = join(root, 'src');
  const paths = readdirSync(src, { recursive: true })
    .filter((path) => path.endsWith('.lazy.ts'))
    .map((path) => join(src, path))
    .sort();
  // src/sim/k8s/api/cel/cel.lazy.ts becomes sim.k8s.api.cel.cel.js.
  const nameOf = (path) => relative(src, path).replace(/[\\/]/g, '.').replace('.lazy.ts', '');
  const files = paths.map((path) => `${nameOf(path)}.js`);
  const library = files.filter((name) => name.startsWith('host.library.'));
  const shared = [...new Set([...LOADED_FIRST, ...files])].filter((name) => !library.includes(name));
  const wrapperOf = (path) => [
    `import { lazyFile } from ${JSON.stringify(join(src, 'platform/lazy-files.ts'))};`,
    ...exportsOf(path).map(
      (name) => `export function ${name}(...args) { return lazyFile('${nameOf(path)}.js').${name}(...args); }`,
    ),
  ];
  return {
    plugin: {
      name: 'lazy-files',
      resolveId: {
        filter: { id: /\.lazy\.ts$/ },
        handler: (path, importer) => (importer ? WRAPPER + join(dirname(importer), path) : undefined),
      },
      load: {
        filter: { id: new RegExp(`^${WRAPPER}`) },
        handler: (id) => wrapperOf(id.slice(WRAPPER.length)).join('\n'),
      },
      renderChunk: (code, { dynamicImports }) => withLoadJs(code, dynamicImports),
    },
    input: Object.fromEntries(paths.map((path) => [nameOf(path), path])),
    define: { K8SD_LAZY_FILES: JSON.stringify({ shared, library }) },
    shared,
  };
}

function withLoadJs(code, imported) {
  const files = imported.filter((name) => !isBuiltin(name));
  if (files.length === 0) return undefined;
  const replace = (text, name) => {
    const call = `("./${name}")`;
    if (!text.includes(`import${call}`)) throw new Error(`build: cannot find the import of ${name}`);
    return text.replaceAll(`import${call}`, `loadJs${call}`);
  };
  return { code: files.reduce(replace, code) + LOAD_JS, map: null };
}

function exportsOf(path) {
  const { staticExports } = parseSync(path, readFileSync(path, 'utf8')).module;
  const values = staticExports.flatMap(({ entries }) => entries).filter(({ isType }) => !isType);
  return values.map(({ exportName }) => exportName.name);
}
