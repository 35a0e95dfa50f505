/** Entry point of the threads that make images (`src/node/image-threads.ts`). An error ends the thread. */
import { parentPort } from 'node:worker_threads';
import { gzipSync } from 'node:zlib';
import { describeWith } from '../k8s/api/encoding/description-source.ts';
import { makeImage } from '../lessons/start/make-image.ts';
import { nodeFiles } from '../node/files.ts';
import { writeCached } from '../node/image-cache.ts';
import { activeCache } from '../node/image-places.ts';
import { imageName } from '../platform/image-name.ts';
import { loadLazyFilesOnOldNode } from '../platform/lazy-files.ts';

describeWith(() => nodeFiles.asset('descriptions') ?? '');
parentPort?.on('message', async (recipe: string) => {
  await loadLazyFilesOnOldNode();
  const image = gzipSync(await makeImage(recipe, nodeFiles));
  const cache = activeCache();
  if (cache !== undefined) writeCached(cache, imageName(recipe), image);
  parentPort?.postMessage(image);
});
