/**
 * Loads the files named `*.lazy.ts`. They export only functions, and the build (`scripts/lazy-files.mjs`) makes the first call of one load its file.
 * A host that cannot load a file in the middle of a call loads them all before the program starts. So no caller has to know whether one is loaded.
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

/** For the build's wrappers. A step of the simulation cannot wait, so Node loads the file synchronously. */
export function lazyFile(name: string): Exports {
  let exports = loaded.get(name);
  if (exports === undefined) {
    exports = process.getBuiltinModule('module').createRequire(import.meta.url)(`./${name}`) as Exports;
    loaded.set(name, exports);
  }
  return exports;
}

/** Each entry point waits for this before it runs the program, also that of a thread and that of the page's worker. */
export async function makeLazyFilesUsable(): Promise<void> {
  if (canLoadAtOnce) return;
  const names = globalThis.process === undefined ? shared : [...shared, ...library];
  await Promise.all(names.map(async (name) => loaded.set(name, await import(new URL(name, import.meta.url).href))));
}

/** Loads one file in each turn of the event loop, so that a later first call does not keep the user waiting. */
export async function loadLazyFilesAhead(): Promise<void> {
  for (const name of shared) {
    await nextTurn();
    lazyFile(name);
  }
}
