/** Entry point of the threads (`src/node/image-threads.ts`) and of the process (`src/node/image-orders.ts`) that make images. */
import { existsSync, readFileSync } from 'node:fs';
import { parentPort } from 'node:worker_threads';
import { gzipSync } from 'node:zlib';
import { describeWith } from '../k8s/api/encoding/description-source.ts';
import { makeImage } from '../lessons/start/make-image.ts';
import { nodeFiles } from '../node/files.ts';
import { writeCached } from '../node/image-cache.ts';
import { activeCache } from '../node/image-places.ts';
import { remove } from '../node/remove.ts';
import { imageName } from '../platform/image-name.ts';
import { loadLazyFilesOnOldNode } from '../platform/lazy-files.ts';

describeWith(() => nodeFiles.asset('descriptions') ?? '');
if (parentPort === null) await carryOut(process.argv[2] ?? '');
// An error ends the thread.
else parentPort.on('message', async (recipe: string) => parentPort?.postMessage(await make(recipe, () => true)));

async function carryOut(order: string): Promise<void> {
  try {
    // If the user deletes the cache meanwhile, it stays deleted.
    await make(readFileSync(order, 'utf8'), () => existsSync(order));
  } finally {
    remove(order);
  }
}

async function make(recipe: string, isCached: () => boolean): Promise<Uint8Array> {
  await loadLazyFilesOnOldNode();
  const image = gzipSync(await makeImage(recipe, nodeFiles));
  const cache = activeCache();
  if (cache !== undefined && isCached()) writeCached(cache, imageName(recipe), image);
  return image;
}
