/**
 * The user's editor gets a home like that of their program, so that a command such as `:!kubectl` reaches no real cluster.
 * Unlike a trial, an editor works for the user: what it leaves there, such as a new `.viminfo`, moves to the real home.
 */
import { cpSync, renameSync } from 'node:fs';
import { join, sep } from 'node:path';
import { dump } from 'js-yaml';
import { attempt } from '../nodejs/attempt.ts';
import { statusOf } from '../nodejs/file-status.ts';
import { environmentInHome } from './child-environment.ts';
import { claimHome } from './claim-home.ts';
import { isOwnKubeconfig, type OwnKubeconfigs, ownKubeconfigs } from './own-kubeconfigs.ts';
import { KUBECONFIG, ProgramHome } from './program-home.ts';
import { removeTree } from './remove-tree.ts';
import { START_UP_FILES } from './start-up-files.ts';
import { type Environment, homeOf, isWindows } from './user-environment.ts';

export interface EditorHome {
  readonly environment: Environment;
  /**
   * @param isStillUsed  the editor may live on, so its home stays usable
   * @returns the paths of the user's files that could not move to the real home
   */
  close(isStillUsed: boolean): string[];
}

/**
 * Without a kubeconfig, kubectl would connect to localhost:8080. With this one it stops before it connects, and quotes the invalid proxy
 * in its error. A client that ignores the proxy gets a port on which nothing can listen.
 */
const NO_CLUSTER = dump({
  apiVersion: 'v1',
  kind: 'Config',
  'current-context': 'no-cluster',
  contexts: [{ name: 'no-cluster', context: { cluster: 'no-cluster', user: 'nobody' } }],
  users: [{ name: 'nobody', user: { token: 'none' } }],
  clusters: [
    {
      name: 'no-cluster',
      cluster: {
        server: 'https://127.0.0.1:0',
        'proxy-url':
          'The editor has no cluster. Leave it, and run the command in the tutor. / El editor no tiene clúster. Sal de él y ejecuta el comando en el tutor.',
      },
    },
  ],
});

/** @throws the error of the file system */
export function openEditorHome(user: Environment, stateFolder: string): EditorHome {
  const own = ownKubeconfigs(user);
  const { path, release } = claimHome(user, stateFolder, 'editor-');
  const home = new ProgramHome(path, homeOf(user), own);
  const empty = () =>
    home
      .empty()
      .filter((name) => !name.startsWith(`.kube${sep}`) && !START_UP_FILES.includes(name))
      .filter((name) => !moved(join(path, name), join(homeOf(user), name), own));
  try {
    // An editor may have written here after its tutor had ended.
    empty();
    home.fill(NO_CLUSTER);
  } catch (error) {
    release();
    throw error;
  }
  return {
    environment: environmentInHome(user, { home: path, kubeconfig: join(path, KUBECONFIG) }, own),
    close(isStillUsed) {
      const stranded = empty();
      // On Windows some tools delete what a junction leads to, so none may stay.
      if (isStillUsed && !isWindows()) attempt(() => home.fill(NO_CLUSTER));
      release();
      // The editor's own notes, such as `.viminfo`, are not worth a message.
      return stranded.filter((name) => !name.startsWith('.')).map((name) => join(path, name));
    },
  };
}

/** A file replaces an older one, but never a kubeconfig. Anything else that is in its way makes it `NAME.mine-1`. */
function moved(from: string, wanted: string, own: OwnKubeconfigs): boolean {
  const [ours, theirs] = [statusOf(from), statusOf(wanted)];
  const replaces =
    ours?.isFile() && theirs?.isFile() && theirs.mtimeMs <= ours.mtimeMs && !isOwnKubeconfig(wanted, own);
  let to = wanted;
  for (let number = 1; !replaces && statusOf(to); number++) to = `${wanted}.mine-${number}`;
  try {
    renameSync(from, to);
  } catch {
    // The state folder may be on another disk.
    try {
      cpSync(from, to, { recursive: true, verbatimSymlinks: true });
    } catch {
      return false;
    }
    removeTree(from);
  }
  return true;
}
