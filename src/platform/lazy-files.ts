/**
 * Loads the files named `*.lazy.ts`. They export only functions, and the build (`scripts/lazy-files.mjs`) makes the first call of one load its file.
 * Where the sources run without a build, as in most tests, they are ordinary imports.
 */

/** Their names in `dist`, set by the build. Those of the library need Node. */
declare const K8SD_LAZY_FILES: { readonly shared: readonly string[]; readonly library: readonly string[] } | undefined;

type Exports = Readonly<Record<string, (...args: unknown[]) => unknown>>;

const { shared, library } = typeof K8SD_LAZY_FILES === 'object' ? K8SD_LAZY_FILES : { shared: [], library: [] };
const loaded = new Map<string, Exports>();

/** False in a browser, and in Node 22 before 22.12. */
const canLoadAtOnce = globalThis.process?.features.require_module === true;

/** For the build's wrappers. A step of the simulation cannot wait, so Node loads the file synchronously. */
export function lazyFile(name: string): Exports {
  let exports = loaded.get(name);
  if (exports === undefined) {
    if (!canLoadAtOnce) throw new Error(`${name} is needed before it is loaded`);
    exports = process.getBuiltinModule('module').createRequire(import.meta.url)(`./${name}`) as Exports;
    loaded.set(name, exports);
  }
  return exports;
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

/** For work without effects that seldom needs a lazy file: if it fails, it runs again when they are loaded. */
export async function withLazyFilesIfNeeded<Result>(work: () => Result): Promise<Result> {
  try {
    return work();
  } catch {
    await loadLazyFiles();
    return work();
  }
}

export function areLazyFilesLoaded(): boolean {
  return shared.every((name) => loaded.has(name));
}

async function importAll(names: readonly string[]): Promise<void> {
  const missing = names.filter((name) => !loaded.has(name));
  await Promise.all(missing.map(async (name) => loaded.set(name, await import(new URL(name, import.meta.url).href))));
}
