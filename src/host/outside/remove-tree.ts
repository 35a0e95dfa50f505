import { chmodSync, lstatSync, readdirSync, rmdirSync, unlinkSync } from 'node:fs';
import { join } from 'node:path';
import { attempt } from '../nodejs/attempt.ts';

/** Never follows a link, and leaves what it cannot remove. `rmSync` treats links differently from one version of Node to the next. */
export function removeTree(path: string): void {
  attempt(() => {
    if (!lstatSync(path).isDirectory()) return unlinkSync(path);
    // Go makes the folders of its modules read-only.
    chmodSync(path, 0o700);
    for (const name of readdirSync(path)) removeTree(join(path, name));
    rmdirSync(path);
  });
}
