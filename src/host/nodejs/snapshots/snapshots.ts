/** The platform's `Snapshots` on Node. */
import { gunzipSync } from 'node:zlib';
import { BUILD_ID, snapshotName } from '../../../platform/snapshot-name.ts';
import type { Later } from '../../../platform/snapshots.ts';
import { attempt } from '../attempt.ts';
import { activeCache, cacheSnapshot, findSnapshot, hasSnapshot } from './snapshot-places.ts';
import type { SnapshotThreads } from './snapshot-threads.ts';

/** After this time, the thread is further than a new start would get by the time that the thread is done. */
const WORTH_WAITING_MS = 1_000;
/** The thread may be stuck, or have no core. */
const MAX_WAIT_MS = 5_000;
/** A test that tries one random seed after the other would spend its time on snapshots that nobody reads. */
const MAX_KEPT = 4;

let keptCount = 0;
let thread: SnapshotThreads | undefined;
let wanted: string[] = [];
let making:
  | { readonly recipe: string; readonly sinceMs: number; readonly done: Promise<Uint8Array | undefined> }
  | undefined;
/** A lesson that cannot be set up is not tried again. */
const tried = new Set<string>();
let isCacheWritable = true;

export async function read(recipe: string): Promise<string | undefined> {
  if (making?.recipe === recipe && performance.now() - making.sinceMs > WORTH_WAITING_MS)
    await Promise.race([making.done, new Promise((resolve) => setTimeout(resolve, MAX_WAIT_MS).unref())]);
  return cached(recipe);
}

export function cached(recipe: string): string | undefined {
  return findSnapshot(snapshotName(recipe));
}

export async function make(recipe: string): Promise<string | undefined> {
  // The thread's code exists only in a build.
  if (BUILD_ID === 'source') return undefined;
  const found = cached(recipe);
  if (found !== undefined) return found;
  const made = await (making?.recipe === recipe ? making.done : (await openThread()).make(recipe));
  return made && gunzipSync(made).toString();
}

async function openThread(): Promise<SnapshotThreads> {
  const { createSnapshotThreads } = await import('./snapshot-threads.ts');
  thread ??= createSnapshotThreads(1);
  return thread;
}

export function keep(recipe: string, text: () => string, later: Later): void {
  if (activeCache() === undefined || ++keptCount > MAX_KEPT) return;
  later(() => attempt(() => cacheSnapshot(snapshotName(recipe), text())));
}

export async function prepare(recipes: readonly string[]): Promise<void> {
  if (activeCache() === undefined) return;
  const maker = await openThread();
  wanted = [...recipes];
  if (making !== undefined) return;
  for (let recipe = wanted.shift(); recipe !== undefined; recipe = wanted.shift()) {
    const name = snapshotName(recipe);
    if (!isCacheWritable || tried.has(name) || hasSnapshot(name)) continue;
    tried.add(name);
    making = { recipe, sinceMs: performance.now(), done: maker.make(recipe) };
    isCacheWritable = (await making.done) === undefined || hasSnapshot(name);
    making = undefined;
  }
}
