/**
 * Loads the files named `*.lazy.ts`. They export only functions, and the build (`scripts/lazy-files.mjs`) makes the first call of one load its file.
 * Where the sources run without a build, as in most tests, they are ordinary imports.
 */

import { nextTurn } from './next-turn.ts';

/** Their names in `dist`, set by the build. Those of the library need Node. */
declare const K8SD_LAZY_FILES: { readonly shared: readonly string[]; readonly library: readonly string[] } | undefined;

type Exports = Readonly<Record<string, (...args: unknown[]) => unknown>>;

const { shared, library } = typeof K8SD_LAZY_FILES === 'object' ? K8SD_LAZY_FILES : { shared: [], library: [] };
const loaded = new Map<string, Exports>();

/** False in a browser, and in Node 22 before 22.12. */
const canLoadAtOnce = globalThis.process?.features.require_module === true;

class NotLoadedError extends Error {
  constructor(name: string, cause?: unknown) {
    super(`${name} is needed before it is loaded${cause instanceof Error ? `: ${cause.message}` : ''}`, { cause });
  }
}

/** For the build's wrappers. A step of the simulation cannot wait, so Node loads the file synchronously. */
export function lazyFile(name: string): Exports {
  let exports = loaded.get(name);
  if (exports === undefined) {
    exports = loadAtOnce(name);
    loaded.set(name, exports);
  }
  return exports;
}

function loadAtOnce(name: string): Exports {
  if (!canLoadAtOnce) throw new NotLoadedError(name);
  try {
    return process.getBuiltinModule('module').createRequire(import.meta.url)(`./${name}`) as Exports;
  } catch (error) {
    // Node refuses while an `import()` is loading the file or one of its imports. The error differs between its versions.
    throw new NotLoadedError(name, error);
  }
}

/**
 * Loads them all in the background. Also on Node, a program that runs a cluster while it imports other code has to wait for this, because Node cannot
 * load a module synchronously while an `import()` is loading it.
 */
export function loadLazyFiles(): Promise<void> {
  return importAll(shared);
}

/** Each entry point on Node waits for this, also that of a thread. */
export async function loadLazyFilesOnOldNode(): Promise<void> {
  if (!canLoadAtOnce) await importAll([...shared, ...library]);
}

/** For work without effects that seldom needs a lazy file: if one is not loaded yet, the work runs again when all are. */
export async function withLazyFilesIfNeeded<Result>(work: () => Result): Promise<Result> {
  try {
    return work();
  } catch (error) {
    if (!(error instanceof NotLoadedError)) throw error;
    await loadLazyFiles();
    return work();
  }
}

export function areLazyFilesLoaded(): boolean {
  return shared.every((name) => loaded.has(name));
}

async function importAll(names: readonly string[]): Promise<void> {
  const missing = names.filter((name) => !loaded.has(name));
  const load = async (name: string) => loaded.set(name, await import(new URL(name, import.meta.url).href));
  // A browser downloads them side by side. Node would compile them all in one long task.
  if (!canLoadAtOnce) return void (await Promise.all(missing.map(load)));
  for (const name of missing) {
    await load(name);
    await nextTurn();
  }
}
