/** Runs a command line in bash, as in a user's script, with the built program as `k8s-descompuesto`. */
import { execFile } from 'node:child_process';
import { cpSync, mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { bin } from './built-program.ts';

/** Temporary folder, created on first use; created again if another test file of the same worker has removed it. */
let place = '';

export function removeTemporaryFolder(): void {
  rmSync(place, { recursive: true, force: true });
  place = '';
}

export interface Ended {
  readonly status: unknown;
  readonly out: string;
  readonly errors: string;
}

/** Runs the line in a new folder with a copy of `documented/files` and `released/files`, and no saved progress. */
export function run(line: string): Promise<Ended> {
  if (place === '') {
    place = mkdtempSync(join(tmpdir(), 'k8sd-line-'));
    symlinkSync(bin, join(place, 'k8s-descompuesto'));
  }
  const folder = mkdtempSync(join(place, 'run-'));
  for (const owner of ['documented', 'released'])
    cpSync(join(import.meta.dirname, '..', owner, 'files'), folder, { recursive: true });
  const env = {
    PATH: [place, join(process.execPath, '..'), process.env['PATH']].join(delimiter),
    HOME: folder,
    LANG: 'en_US.UTF-8',
    XDG_STATE_HOME: join(folder, 'state'),
    XDG_CACHE_HOME: place,
    K8SD_NO_CACHE: '1',
    K8SD_TRUST_DIST: '1',
  };
  return new Promise((resolve) => {
    const options = { cwd: folder, env, maxBuffer: 100_000_000 };
    const child = execFile('bash', ['-o', 'pipefail', '-c', line], options, (error, out, errors) =>
      resolve({ status: error?.code ?? 0, out, errors }),
    );
    child.stdin?.end();
  });
}
