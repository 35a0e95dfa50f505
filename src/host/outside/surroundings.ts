/** What one start of the learner's program gets: a home, a folder for temporary files, and an environment that names both. */
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { isAbsolute, join, resolve } from 'node:path';
import { attempt } from '../nodejs/attempt.ts';
import { childEnvironment } from './child-environment.ts';
import { claimHome } from './claim-home.ts';
import { isOwnKubeconfig, ownKubeconfigs, realPathOf } from './own-kubeconfigs.ts';
import { pathsInLine } from './paths-in-line.ts';
import { ProgramHome } from './program-home.ts';
import { removeTree } from './remove-tree.ts';
import { type Environment, homeOf } from './user-environment.ts';

export interface Surroundings {
  readonly home: string;
  /** It is removed, because a killed program leaves its temporary files behind: `go run` leaves a whole binary. */
  readonly temporaryFolder: string;
  readonly environment: Environment;
  /** Call it after the program has ended. @returns the names of what the program has left in its home */
  close(): string[];
}

/** @param kubeconfig  the trial's @throws the error of the file system */
export function openSurroundings(user: Environment, kubeconfig: { path: string; text: string }): Surroundings {
  const own = ownKubeconfigs(user);
  const claim = claimHome(user);
  const home = new ProgramHome(claim.path, homeOf(user), own);
  let temporaryFolder: string | undefined;
  function close(): string[] {
    if (temporaryFolder !== undefined) removeTree(temporaryFolder);
    const left = home.tidy();
    claim.release();
    return left;
  }
  try {
    home.fill(kubeconfig.text);
    temporaryFolder = mkdtempSync(resolve(tmpdir(), 'k8sd-run-'));
  } catch (error) {
    close();
    throw error;
  }
  const places = { home: home.path, temporaryFolder };
  return { ...places, environment: childEnvironment(user, { ...places, kubeconfig: kubeconfig.path }, own), close };
}

/**
 * Follows the line's paths as the program would. So `~/.kube/config` is allowed, because it is the trial's there.
 * @returns a path in the line that leads to a kubeconfig of the user. Their shell puts one there for `"$KUBECONFIG"` in double quotes
 */
export function ownKubeconfigIn(line: string, folder: string, user: Environment): string | undefined {
  const own = ownKubeconfigs(user);
  const words = line.split(/[\s="':;]/);
  // These need not exist, and their spaces need not be quoted.
  const spelt = [...own.listed, join(homeOf(user), '.kube', 'config')].find((path) =>
    isAbsolute(path) ? line.includes(path) : words.includes(path),
  );
  if (spelt !== undefined) return spelt;
  // If there can be no home, the trial reports that.
  const surroundings = attempt(() => openSurroundings(user, { path: '', text: '' }));
  if (!surroundings) return undefined;
  const path = pathsInLine(line, folder, surroundings.environment).find((each) => isOwnKubeconfig(each, own));
  const real = path && realPathOf(path);
  surroundings.close();
  return real;
}
