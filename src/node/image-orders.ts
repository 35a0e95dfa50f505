/**
 * Has a process of its own boot a cluster again and write its image to the cache. A script waits for a command's exit and a test for its
 * thread, so the process that needs the cluster now cannot write the image without making somebody wait.
 */
import { spawn } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { constants, setPriority } from 'node:os';
import { join } from 'node:path';
import { attempt } from './attempt.ts';
import { ABANDONED_MS, cachedFiles } from './image-cache.ts';
import { programFolder } from './program-folder.ts';
import { remove } from './remove.ts';
import { makeFolder } from './save-file.ts';

/** An order is a file with the recipe, beside the future image. It also tells other processes that the image is being made. */
export const ORDER_ENDING = '.order';
const MOST_AT_ONCE = 2;
/** A test that tries one random seed after the other would keep a core busy with images that nobody reads. */
const MOST_PER_PROCESS = 4;

let ordered = 0;

export function orderImage(folder: string, name: string, recipe: string): void {
  const orders = cachedFiles(folder).filter((file) => file.name.endsWith(ORDER_ENDING));
  const open = orders.filter(({ unusedMs }) => unusedMs <= ABANDONED_MS);
  if (ordered >= MOST_PER_PROCESS || open.length >= MOST_AT_ONCE) return;
  for (const order of orders) if (!open.includes(order)) remove(join(folder, order.name));
  const path = join(folder, name + ORDER_ENDING);
  attempt(() => {
    makeFolder(folder, 0o700);
    // Fails if another process has ordered it, or if the cache is read-only.
    writeFileSync(path, recipe, { flag: 'wx', mode: 0o600 });
    ordered++;
    const maker = spawn(process.execPath, [join(programFolder, 'image-maker.js'), path], {
      detached: true,
      stdio: 'ignore',
      windowsHide: true,
      cwd: programFolder,
      // Without the test runner's debugger, loaders and coverage. An editor's test runner may be Electron.
      env: { ...process.env, NODE_OPTIONS: '', NODE_V8_COVERAGE: '', ELECTRON_RUN_AS_NODE: '1' },
    });
    maker.on('error', () => remove(path)).unref();
    if (maker.pid !== undefined) setPriority(maker.pid, constants.priority.PRIORITY_BELOW_NORMAL);
  });
}
