/** Entry point of the process that carries out an order for an image; see `src/node/image-orders.ts`. */

import { existsSync, readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { gzipSync } from 'node:zlib';
import { describeWith } from '../k8s/api/encoding/description-source.ts';
import { makeImage } from '../lessons/start/make-image.ts';
import { nodeFiles } from '../node/files.ts';
import { writeCached } from '../node/image-cache.ts';
import { remove } from '../node/remove.ts';
import { imageName } from '../platform/image-name.ts';
import { loadLazyFilesOnOldNode } from '../platform/lazy-files.ts';

describeWith(() => nodeFiles.asset('descriptions') ?? '');
const [, , order = ''] = process.argv;
try {
  await loadLazyFilesOnOldNode();
  const recipe = readFileSync(order, 'utf8');
  const image = gzipSync(await makeImage(recipe));
  // If the user has deleted the cache meanwhile, it stays deleted.
  if (existsSync(order)) writeCached(dirname(order), imageName(recipe), image);
} finally {
  remove(order);
}
