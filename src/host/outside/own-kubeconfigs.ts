/** The user's own kubeconfigs, which lead to real clusters. They are only read. */
import { realpathSync } from 'node:fs';
import { delimiter, dirname, join, resolve, sep } from 'node:path';
import { load } from 'js-yaml';
import { attempt } from '../nodejs/attempt.ts';
import { textOfSmallFile } from '../nodejs/read-text.ts';
import { ENTRY_NAME } from '../serve/context-name.ts';
import { pathsInLine } from './paths-in-line.ts';
import { ownStartUpFiles } from './start-up-files.ts';
import { type Environment, homeOf } from './user-environment.ts';

const NAMES_KUBECONFIG = /KUBE_?CONFIG/i;

/** All paths but `listed` are real paths, without links. */
export interface OwnKubeconfigs {
  /** The entries of `KUBECONFIG`, as they are written. */
  readonly listed: readonly string[];
  readonly files: ReadonlySet<string>;
  /** `~/.kube`, all of which counts. */
  readonly kubeFolder: string | undefined;
  /** The folders through which a path to one of these leads. */
  readonly folders: ReadonlySet<string>;
}

export function realPathOf(path: string): string | undefined {
  return attempt(() => realpathSync.native(path));
}

/** Those of `KUBECONFIG`, the default one, and those that other variables and start-up files name. */
export function ownKubeconfigs(user: Environment): OwnKubeconfigs {
  const home = homeOf(user);
  const listed = (user['KUBECONFIG'] ?? '').split(delimiter).filter((path) => path !== '' && path !== '/dev/null');
  const mentioned = [
    ...Object.entries(user).map(([name, value]) => `${name}="${value}"`),
    ...ownStartUpFiles(user).flatMap((file) => textOfSmallFile(file).split('\n')),
  ]
    .filter((line) => NAMES_KUBECONFIG.test(line))
    .flatMap((line) => pathsInLine(line, home, user))
    .filter(leadsToRealCluster);
  const files = [join(home, '.kube', 'config'), ...listed.map((path) => resolve(path)), ...mentioned];
  const spellings = [...files, join(home, '.kube')].flatMap((path) => {
    const real = realPathOf(path);
    return real === undefined ? [] : [path, real];
  });
  return {
    listed,
    files: new Set(files.flatMap((path) => realPathOf(path) ?? [])),
    kubeFolder: realPathOf(join(home, '.kube')),
    folders: new Set(spellings.flatMap(withParents).flatMap((path) => realPathOf(path) ?? [])),
  };
}

/** Whether the path leads to a kubeconfig of the user, also to one that no variable names, or into `~/.kube`. */
export function isOwnKubeconfig(path: string, { files, kubeFolder }: OwnKubeconfigs): boolean {
  const real = realPathOf(path);
  if (real === undefined) return false;
  const isInKubeFolder = kubeFolder !== undefined && (real + sep).startsWith(kubeFolder + sep);
  return files.has(real) || isInKubeFolder || leadsToRealCluster(real);
}

/** A copy of a trial's kubeconfig does not. */
function leadsToRealCluster(path: string): boolean {
  const text = textOfSmallFile(path);
  const config = text.includes('clusters') ? attempt(() => load(text)) : undefined;
  const clusters = typeof config === 'object' && config !== null && 'clusters' in config ? config.clusters : undefined;
  return Array.isArray(clusters) && clusters.some((entry) => entry?.cluster?.server && entry.name !== ENTRY_NAME);
}

function withParents(path: string): string[] {
  return dirname(path) === path ? [path] : [path, ...withParents(dirname(path))];
}
