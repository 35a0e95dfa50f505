/** A home whose `.kube/config` is the trial's. Every other entry links to the real home, so that installed packages and settings are found. */

import {
  chmodSync,
  copyFileSync,
  lstatSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  rmdirSync,
  statSync,
  symlinkSync,
  unlinkSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { attempt } from '../nodejs/attempt.ts';

/** The program's temporary files are in its home, because a killed program leaves them behind: `go run` leaves a whole binary. */
export const TEMPORARY_FILES = '.tmp';

export function createHome(realHome: string, kubeconfig: string): string {
  const home = mkdtempSync(resolve(tmpdir(), 'k8sd-home-'));
  try {
    mkdirSync(join(home, TEMPORARY_FILES));
    // Before any link exists, so that this cannot write into the real home.
    mkdirSync(join(home, '.kube'));
    copyFileSync(kubeconfig, join(home, '.kube', 'config'));
  } catch (error) {
    removeHome(home);
    throw error;
  }
  // An entry that is missing, locked or unreadable is no reason to stop a trial.
  attempt(() => {
    for (const name of readdirSync(realHome)) if (name !== '.kube') attempt(() => link(realHome, home, name));
  });
  return home;
}

/** Never follows a link, and leaves what it cannot remove. `rmSync` treats links differently from one version of Node to the next. */
export function removeHome(path: string): void {
  attempt(() => {
    if (!lstatSync(path).isDirectory()) return unlinkSync(path);
    // Go makes the folders of its modules read-only.
    chmodSync(path, 0o700);
    for (const name of readdirSync(path)) removeHome(join(path, name));
    rmdirSync(path);
  });
}

/** On Windows an ordinary user can link only folders, as junctions, so files with settings are copied. */
function link(realHome: string, home: string, name: string): void {
  const target = resolve(realHome, name);
  if (process.platform !== 'win32' || statSync(target).isDirectory()) symlinkSync(target, join(home, name), 'junction');
  else if (name.startsWith('.')) copyFileSync(target, join(home, name));
}
