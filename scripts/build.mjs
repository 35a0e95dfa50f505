// Builds dist/: the sources as ES modules without dependencies, and data that is computed now to make every start faster.
import { createHash } from 'node:crypto';
import { copyFileSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { build } from 'esbuild';
import { minify } from 'rolldown/utils';
import { buildPage, inkHost, workerFiles } from './build-page.mjs';
import { lazyFiles } from './lazy-files.mjs';
import { thirdPartyLicenses } from './licenses.mjs';

const root = dirname(dirname(fileURLToPath(import.meta.url)));
// Tests set K8SD_OUT to build a tutor with a fake cluster next to the real one.
const outdir = process.env.K8SD_OUT ?? join(root, 'dist');
const { version } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));

const options = {
  absWorkingDir: root,
  outdir,
  bundle: true,
  // esbuild would also shorten the names of functions; see shortenVariables.
  minifyWhitespace: true,
  minifySyntax: true,
  splitting: true,
  format: 'esm',
  platform: 'node',
  target: 'node20.19',
  jsx: 'automatic',
  plugins: [inkHost(root)],
  // Ink's developer tools, which are imported only if DEV is set.
  external: ['react-devtools-core'],
  legalComments: 'none',
  logLevel: 'warning',
  metafile: true,
  define: {
    'process.env.NODE_ENV': '"production"',
    'process.env.DEV': '"false"',
    K8SD_VERSION: JSON.stringify(version),
    K8SD_BUILD: JSON.stringify(buildId()),
    K8SD_SIMULATOR: JSON.stringify(await simulatorId()),
  },
  // CommonJS packages load Node's built-in modules with `require`. A browser has no `process`, and loads none of those packages.
  banner: {
    js: "const require = globalThis.process?.getBuiltinModule('module').createRequire(import.meta.url);",
  },
};

rmSync(outdir, { recursive: true, force: true });
mkdirSync(outdir, { recursive: true });
const lazy = lazyFiles(root);
const { metafile } = await build({
  ...options,
  plugins: [...options.plugins, lazy.plugin],
  define: { ...options.define, ...lazy.define },
  // The page's Web Worker and the library share their chunks with the terminal, so that the package contains the tutor once.
  entryPoints: {
    main: process.env.K8SD_ENTRY ?? 'src/cli/main.ts',
    worker: 'src/web/worker/worker.ts',
    library: 'src/library/index.ts',
    'image-maker': 'src/cli/image-maker.ts',
    ...lazy.entryPoints,
  },
});
await Promise.all(Object.keys(metafile.outputs).map((path) => shortenVariables(join(root, path))));
copyFileSync(join(root, 'src/library/require.cjs'), join(outdir, 'library.cjs'));
copyFileSync(join(root, 'src/library/import.cjs'), join(outdir, 'import.cjs'));
for (const types of ['library.d.ts', 'library.d.cts'])
  copyFileSync(join(root, 'src/library/api.ts'), join(outdir, types));
const page = await buildPage(root, outdir);
const data = await precomputed().catch((error) => {
  // Node would also print the line that threw, which is very long in a bundle.
  console.error(error.stack);
  process.exit(1);
});
data['page-files.json'] = JSON.stringify([
  'page.js',
  'style.css',
  ...workerFiles(metafile, lazy.shared),
  ...Object.keys(data),
]);
for (const [name, content] of Object.entries(data)) writeFileSync(join(outdir, name), content);
const bundled = { outputs: { ...metafile.outputs, ...page.outputs } };
writeFileSync(join(process.env.K8SD_OUT ?? root, 'THIRD_PARTY_LICENSES'), thirdPartyLicenses(root, bundled));

/** Functions and classes keep their names, because stack traces, profiles and the X-ray show them. */
async function shortenVariables(path) {
  const mangle = { toplevel: true, keepNames: { function: true, class: true } };
  // A file with only ASCII is read faster and takes half the memory.
  const settings = { module: true, compress: false, mangle, codegen: { asciiOnly: true } };
  const { code, errors } = await minify(path, readFileSync(path, 'utf8'), settings);
  if (errors.length > 0) throw new Error(`${path} cannot be minified: ${errors[0].message}`);
  writeFileSync(path, code);
}

/** Runs scripts/precompute.ts, bundled in the same way as the program. */
async function precomputed() {
  const place = join(outdir, 'build');
  await build({ ...options, entryPoints: ['scripts/precompute.ts'], outdir: place });
  const { precompute } = await import(pathToFileURL(join(place, 'precompute.js')).href);
  const files = await precompute(root);
  rmSync(place, { recursive: true });
  return files;
}

/** Hash of every file that the simulation imports, also from libraries. A simulator with the same hash replays a session exactly. */
async function simulatorId() {
  const entry = { absWorkingDir: root, entryPoints: ['src/cluster/world.ts'], platform: 'node', format: 'esm' };
  const { metafile } = await build({ ...entry, bundle: true, write: false, metafile: true });
  const hash = createHash('sha256');
  for (const path of Object.keys(metafile.inputs).sort()) hash.update(path).update(readFileSync(join(root, path)));
  return hash.digest('hex').slice(0, 16);
}

/** Hash of all sources and of the versions of all libraries. An image of a cluster is valid only for the build that made it. */
function buildId() {
  const sources = readdirSync(join(root, 'src'), { recursive: true }).filter((path) => /\.(tsx?|json)$/.test(path));
  const hash = createHash('sha256');
  for (const path of ['../package-lock.json', ...sources.sort()])
    hash.update(path).update(readFileSync(join(root, 'src', path)));
  return hash.digest('hex').slice(0, 12);
}
