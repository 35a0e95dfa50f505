import { join } from 'node:path';
import { build } from 'esbuild';

/** Writes `parent.ts` as one file that every Node can run. */
export async function bundleParent(outfile: string): Promise<void> {
  await build({ entryPoints: [join(import.meta.dirname, 'parent.ts')], outfile, bundle: true, platform: 'node' });
}
