/** File access for programs other than the shell: files that were written or mounted take precedence over the image's. */

import type { ContainerUser } from '../../k8s/api/protocols/cri.ts';
import { hasCapability } from '../../lib/linux/capabilities.ts';
import { parentOf } from '../../lib/paths.ts';
import { fileProblem } from '../../linux/container/confinement.ts';
import { containerHost } from '../../linux/container/container-host.ts';
import type { ContainerContext } from '../../linux/container/container-run.ts';
import { workingDirectory } from '../../linux/container/tools/container-image.ts';
import {
  absolute,
  allows,
  changeNode,
  type FileInfo,
  listNames,
  makeDirectory,
  readText,
  remove,
  stat,
} from '../../sh/files.ts';
import { writeText } from '../../sh/streams.ts';
import { newShellMemory, newTask } from '../../sh/task.ts';
import type { ServerRun } from './server.ts';

export interface ContainerFiles {
  /** @returns undefined if the file does not exist */
  read(path: string): string | undefined;
  /** Whether the user may not read a file, or not search a directory above it. */
  isForbidden(path: string): boolean;
  /** @returns an error message if it cannot be written */
  write(path: string, text: string): string | undefined;
  /** @returns an error message if it cannot be changed */
  chmod(path: string, mode: number): string | undefined;
  /** @returns an error message if it cannot be changed */
  chown(path: string, uid: number): string | undefined;
  /** @returns an error message if it exists or cannot be created */
  makeDirectory(path: string, mode: number): string | undefined;
  /** @returns an error message if it cannot be removed */
  remove(path: string): string | undefined;
  stat(path: string): FileInfo | undefined;
  /** Names in a directory, sorted. */
  names(directory: string): string[];
  /** Resolves a path relative to the process's working directory. */
  absolute(path: string): string;
}

export function containerFiles(
  run: Pick<ServerRun, 'io'> & { readonly me: Pick<ServerRun['me'], 'config' | 'env'> },
): ContainerFiles {
  const own = shellRun(run);
  return {
    read: (path) => readText(own, path),
    isForbidden: (path) => isForbidden(own, path),
    write: (path, text) => writeText(own, path, text),
    chmod: (path, mode) => changeNode(own, path, { mode }),
    chown: (path, uid) => changeNode(own, path, { uid }),
    makeDirectory: (path, mode) => makeDirectory(own, path, mode),
    remove: (path) => remove(own, path),
    stat: (path) => stat(own, path),
    names: (directory) => listNames(own, directory),
    absolute: (path) => absolute(own, path),
  };
}

/** Files as the workers of a server see them: a server that starts as root gives them another user. */
export function workerFiles(run: Parameters<typeof containerFiles>[0], user: ContainerUser): ContainerFiles {
  const { config, env } = run.me;
  const isRoot = config !== undefined && (config.user?.uid ?? 0) === 0;
  return containerFiles(isRoot ? { io: run.io, me: { env, config: { ...config, user } } } : run);
}

/** As root, a server starts workers with another user. @returns the name of the call that fails */
export function workerProblem({ me: { config } }: Parameters<typeof containerFiles>[0]): string | undefined {
  if ((config?.user?.uid ?? 0) !== 0) return undefined;
  return ['setgid', 'setuid'].find((call) => !hasCapability(config, call.toUpperCase()));
}

function isForbidden(run: ContainerContext, path: string): boolean {
  const { config } = run.me;
  if (config?.user === undefined && config?.confinement === undefined) return false;
  const info = stat(run, path);
  if (info !== undefined && !allows(run, info, 4)) return true;
  for (let above = parentOf(absolute(run, path)); above !== '/'; above = parentOf(above)) {
    // Without a node of its own, a directory has the default mode, which keeps others out of /root only.
    if (above !== '/root' && run.io.readNode(above) === undefined) continue;
    const directory = stat(run, above);
    if (directory !== undefined && !allows(run, directory, 1)) return true;
  }
  return fileProblem(run, absolute(run, path), 'r') !== undefined;
}

/** A shell context that runs nothing. The shell's functions for files need one to check permissions. */
function shellRun({ me: { config, env }, io }: Parameters<typeof containerFiles>[0]): ContainerContext {
  const vars = new Map(Object.entries(env));
  const task = newTask(1, 0, 0, { files: [], cwd: '/', vars, exported: new Set(vars.keys()), umask: 0o022 });
  const me = newShellMemory(config, task);
  const run = { me, io: containerHost(io), task };
  // A shell that has changed its directory tells its programs.
  task.cwd = env['PWD']?.startsWith('/') ? env['PWD'] : workingDirectory(run);
  return run;
}
