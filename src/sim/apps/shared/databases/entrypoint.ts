/** Functions shared by the entrypoints of database images. @source docker-library/mysql, docker-library/postgres: docker-entrypoint.sh */

import { hasCapability } from '../../../lib/linux/capabilities.ts';
import { parentOf } from '../../../lib/paths.ts';
import { containerFiles } from '../container-files.ts';
import type { ServerRun } from '../server.ts';

/** Value of a variable, or content of the file named by `<NAME>_FILE`. */
export function variableOf(run: Parameters<typeof containerFiles>[0], name: string): string {
  const { env } = run.me;
  const path = env[`${name}_FILE`];
  if (env[name] || !path) return env[name] ?? '';
  return (containerFiles(run).read(path) ?? '').replace(/(?<!\n)\n+$/, '');
}

/** Whether both `<NAME>` and `<NAME>_FILE` are set, which is an error. */
export function isAmbiguous({ me: { env } }: ServerRun, name: string): boolean {
  return Boolean(env[name]) && Boolean(env[`${name}_FILE`]);
}

const SCRIPTS = '/docker-entrypoint-initdb.d';

/** Scripts to run after the data directory has been initialized, sorted by name. */
export function initScripts(run: ServerRun): string[] {
  return containerFiles(run)
    .names(SCRIPTS)
    .filter((name) => !name.startsWith('.'))
    .map((name) => `${SCRIPTS}/${name}`);
}

/** Starts a bash command in the container. @returns the error if it cannot start */
export function runLine(
  { me, io }: ServerRun,
  name: string,
  line: string,
  env: Readonly<Record<string, string>>,
): string | undefined {
  const started = io.spawn({
    name: `${io.self.slice(io.host.length + 1)}/${name}`,
    program: 'busybox',
    args: ['bash', '-c', line],
    env: { ...me.env, ...env },
    log: '',
    isInside: true,
    config: { ...me.config, isInit: false, keepsStdin: false },
  });
  return started.ok ? undefined : started.error;
}

export function quoteForShell(text: string): string {
  return `'${text.replaceAll("'", "'\\''")}'`;
}

/**
 * As root, the entrypoint gives the data directory to the server's user, and becomes that user.
 * @returns the error message if the container lacks a capability for that
 */
export function switchProblem(run: ServerRun, user: string, directory: string): string | undefined {
  const { config } = run.me;
  if ((config?.user?.uid ?? 0) !== 0) return undefined;
  const isRoots = !isOwnDirectory(run, directory) && (containerFiles(run).stat(directory)?.uid ?? 0) === 0;
  if (isRoots && !hasCapability(config, 'CHOWN'))
    return `chown: changing ownership of '${directory}': Operation not permitted`;
  const maySwitch = hasCapability(config, 'SETUID') && hasCapability(config, 'SETGID');
  return maySwitch ? undefined : `error: failed switching to "${user}": operation not permitted`;
}

/** Whether a directory belongs to the container's root file system, not to a volume. */
export function isOwnDirectory({ io }: Pick<ServerRun, 'io'>, directory: string): boolean {
  return io.sourceOf(directory).startsWith('/var/lib/containerd/');
}

/** Whether a directory is read-only, as with `readOnlyRootFilesystem`. */
function isReadOnly({ io }: Pick<ServerRun, 'io'>, directory: string): boolean {
  const path = `${directory}/.writable`;
  const problem = io.writeFile(path, '');
  if (problem === undefined) io.removeFile(path);
  return problem === 'read-only file system';
}

/** Not even root can write there. */
export function isReadOnlyMount(run: Pick<ServerRun, 'io'>, directory: string): boolean {
  return !isOwnDirectory(run, directory) && run.io.isDirectory(directory) && isReadOnly(run, directory);
}

/** Whether the container's user can store data in a directory. */
export function isWritable(run: Parameters<typeof containerFiles>[0], directory: string): boolean {
  // The image's own data directory is writable for all users.
  if (isOwnDirectory(run, directory)) return !isReadOnly(run, directory);
  const { config } = run.me;
  const uid = config?.user?.uid ?? 0;
  // As root, the entrypoint changes the owner of the directory to the server's user.
  if (uid === 0 && !run.io.squashesRoot(directory)) return !isReadOnlyMount(run, directory);
  const files = containerFiles(run);
  // A missing directory is created in its nearest existing parent.
  let place = directory;
  while (files.stat(place) === undefined && place !== '/') place = parentOf(place);
  const path = `${place}/.writable`;
  if (files.write(path, '') !== undefined) return false;
  run.io.removeFile(path);
  return true;
}
