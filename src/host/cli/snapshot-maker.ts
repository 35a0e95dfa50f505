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

describeWith(() => nodeFiles.asset('descriptions') ?? '');
parentPort?.on('message', async (recipe: string) => {
  await makeLazyFilesUsable();
  const read: IncidentRecipe | Recipe = JSON.parse(recipe);
  const text = await ('plan' in read ? makeIncidentSnapshot(read, nodeFiles) : makeSnapshot(recipe, nodeFiles));
  parentPort?.postMessage(cacheSnapshot(snapshotName(recipe), text));
});
