/** Entry point of the threads that make snapshots (`src/host/nodejs/snapshots/snapshot-threads.ts`). An error ends the thread. */

import { parentPort } from 'node:worker_threads';
import { type IncidentRecipe, makeIncidentSnapshot } from '../../lessons/incidents/ahead/snapshot.ts';
import { makeSnapshot } from '../../lessons/start/make-snapshot.ts';
import type { Recipe } from '../../lessons/start/recipe.ts';
import { makeLazyFilesUsable } from '../../platform/lazy-files.ts';
import { snapshotName } from '../../platform/snapshot-name.ts';
import { describeWith } from '../../sim/k8s/api/encoding/description-source.ts';
import { nodeFiles } from '../nodejs/files.ts';
import { cacheSnapshot } from '../nodejs/snapshots/snapshot-places.ts';
import type { HighlightRecipe } from '../serve/page/preview/cached-highlight.ts';

describeWith(() => nodeFiles.asset('descriptions') ?? '');
parentPort?.on('message', async (recipe: string) => {
  await makeLazyFilesUsable();
  parentPort?.postMessage(cacheSnapshot(snapshotName(recipe), await textOf(recipe)));
});

async function textOf(recipe: string): Promise<string> {
  const read: HighlightRecipe | IncidentRecipe | Recipe = JSON.parse(recipe);
  if ('plan' in read) return makeIncidentSnapshot(read, nodeFiles);
  if (!('played' in read)) return makeSnapshot(recipe, nodeFiles);
  const { findHighlight } = await import('../serve/page/preview/highlight.ts');
  return JSON.stringify((await findHighlight(read.played, nodeFiles)) ?? null);
}
