/** The program as the package has it. Importing this file builds `dist` if it is missing or older than the sources. */
import { execFileSync } from 'node:child_process';
import { mkdirSync, rmdirSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { isDistOutdated, root } from '../../scripts/changes.cjs';

export const dist = join(root, 'dist');
export const bin = join(root, 'bin/k8s-descompuesto.cjs');

/** Only one worker builds. The folder for temporary files belongs to this run of the tests. */
const lock = join(process.env['TMPDIR']!, 'building');

function tryLock(): boolean {
  return mkdirSync(lock, { recursive: true }) !== undefined;
}

while (!tryLock()) await setTimeout(100);
try {
  // The quick tests do not depend on snapshots, so the build of `npm ci` is enough for them.
  const withSnapshots = !process.env['K8SD_QUICK'];
  const flags = withSnapshots ? [] : ['--no-snapshots'];
  if (isDistOutdated({ withSnapshots })) execFileSync(process.execPath, ['scripts/build.mjs', ...flags], { cwd: root });
} finally {
  rmdirSync(lock);
}
