// Bundles the sources as ES modules without dependencies. `npm run build` and `npm run dev` share these options, so both run the same program.
import { readFileSync } from 'node:fs';
import { builtinModules } from 'node:module';
import { join } from 'node:path';
import { build } from 'rolldown';
import { smallBrotli, workerFiles } from './build-page.mjs';
import { root } from './changes.cjs';
import { codeSplitting } from './chunks.mjs';
import { inkPackages } from './ink-packages.mjs';
import { lazyFiles } from './lazy-files.mjs';

// Stack traces, profiles and the X-ray show the names of functions and classes.
const keepNames = { function: true, class: true };

const FOR_THE_PACKAGE = {
  comments: false,
  minify: {
    compress: { keepNames },
    mangle: { toplevel: true, keepNames },
    // A file with only ASCII is read faster and takes half the memory.
    codegen: { asciiOnly: true },
  },
};
const FOR_DEVELOPMENT = { minify: false, sourcemap: true, sourcemapExcludeSources: true };
/** Node would copy a source map that the code names into the coverage of every process. */
const FOR_COVERAGE = { ...FOR_DEVELOPMENT, sourcemap: 'hidden' };

/** @param ids  `build` names the snapshots of clusters, and `simulator` the code that replays a session exactly */
export function constants(ids) {
  const { version } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  return {
    'process.env.NODE_ENV': '"production"',
    'process.env.DEV': '"false"',
    K8SD_VERSION: JSON.stringify(version),
    K8SD_BUILD: JSON.stringify(ids.build),
    K8SD_SIMULATOR: JSON.stringify(ids.simulator),
  };
}

/**
 * @param entries  source files by the name of their output; they add to the program's own, or replace them
 * @returns        the names of all written files and of those that the Web Worker may load, and the paths of all bundled modules
 */
export async function bundleProgram({ outdir, ids, isDev = false, isForCoverage = false, entries = {} }) {
  const lazy = lazyFiles(root);
  const { output } = await build({
    cwd: root,
    // The page's Web Worker and the library share their chunks with the terminal, so that the package contains the tutor once.
    input: {
      main: 'src/host/cli/main.ts',
      worker: 'src/ui/web/worker/worker.ts',
      library: 'src/host/library/index.ts',
      'snapshot-maker': 'src/host/cli/snapshot-maker.ts',
      ...lazy.input,
      ...entries,
    },
    platform: 'neutral',
    resolve: { conditionNames: ['node', 'import', 'default'], mainFields: ['module', 'main'] },
    checks: { ineffectiveDynamicImport: false, pluginTimings: false },
    preserveEntrySignatures: 'allow-extension',
    plugins: [inkPackages(root), smallBrotli, lazy.plugin],
    // These steps also inline variables and constants, which then seem never to run.
    ...(isForCoverage && { treeshake: false, optimization: { inlineConst: false } }),
    external: [/^node:/, ...builtinModules],
    transform: { target: 'node20.19', define: { ...constants(ids), ...lazy.define } },
    output: {
      dir: outdir,
      codeSplitting: codeSplitting(root),
      // CommonJS packages load Node's built-in modules with `require`. A browser has no `process`, and loads none of those packages.
      banner: "const require = globalThis.process?.getBuiltinModule('module').createRequire(import.meta.url);",
      ...(isDev ? FOR_DEVELOPMENT : isForCoverage ? FOR_COVERAGE : FOR_THE_PACKAGE),
    },
  });
  const chunks = output.filter(({ type }) => type === 'chunk');
  return {
    files: output.map(({ fileName }) => fileName),
    workerFiles: workerFiles(chunks, lazy.shared),
    modules: () => chunks.flatMap(({ modules }) => Object.keys(modules).filter((id) => modules[id].renderedLength > 0)),
  };
}
