/** Chooses the path of a program's home. Two copies that run at once, also in two terminals, get two homes. */
import { createHash } from 'node:crypto';
import { mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { isRunning } from '../nodejs/is-running.ts';
import { remove } from '../nodejs/remove.ts';
import { progressDirectory, scratchFolder } from '../nodejs/state-folder.ts';
import { type Environment, homeOf } from './user-environment.ts';

const CLAIMED_BY = '.claimed-by-';

export interface ClaimedHome {
  /** It may not exist yet. */
  readonly path: string;
  release(): void;
}

/**
 * A claim is the empty file `HOME.claimed-by-PID` beside the home. A process looks for others after it has written its own, so two never both succeed.
 * @param prefix  of the home's name, for programs that must not share their homes with others
 */
export function claimHome(user: Environment, stateFolder = progressDirectory(user), prefix = ''): ClaimedHome {
  const folder = scratchFolder(join(stateFolder, 'homes'));
  mkdirSync(folder, { recursive: true, mode: 0o700 });
  // The links of a home lead to one real home, and a state folder may be used with another.
  const owner = createHash('sha256').update(homeOf(user)).digest('hex').slice(0, 6);
  for (let number = 1; ; number++) {
    const name = `${prefix}${owner}-${number}`;
    if (claimantsOf(folder, name).length > 0) continue;
    const claim = join(folder, name + CLAIMED_BY + process.pid);
    writeFileSync(claim, '');
    if (claimantsOf(folder, name).length <= 1) return { path: join(folder, name), release: () => remove(claim) };
    remove(claim);
  }
}

/** Removes the claims of processes that were killed. */
function claimantsOf(folder: string, name: string): number[] {
  const claims = readdirSync(folder).filter((each) => each.startsWith(name + CLAIMED_BY));
  return claims.flatMap((claim) => {
    const pid = Number(claim.slice(name.length + CLAIMED_BY.length));
    if (isRunning(pid)) return [pid];
    remove(join(folder, claim));
    return [];
  });
}
