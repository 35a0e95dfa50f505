/** Finds images on Node, in the user's cache, and has missing ones made. */
import { BUILD_ID, imageName } from '../platform/image-name.ts';
import { cacheFolder } from './cache-folder.ts';
import { readCached } from './image-cache.ts';

/** Without a build, nothing tells one version of the code from the next. */
const folderNow = () => (BUILD_ID === 'source' ? undefined : cacheFolder(process.env));

export function read(recipe: string): string | undefined {
  const folder = folderNow();
  return folder && readCached(folder, imageName(recipe))?.text;
}

export async function order(recipe: string): Promise<void> {
  const folder = folderNow();
  if (folder !== undefined) (await import('./image-orders.ts')).orderImage(folder, imageName(recipe), recipe);
}
