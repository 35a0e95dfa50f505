/** The programs of a machine: every tool is a file in /usr/bin, and the user's scripts are found through $PATH. */

import { isMachinePath, lacksNames } from '../../../sim/lib/linux/absent-files.ts';
import { baseName, parentOf } from '../../../sim/lib/paths.ts';
import { installedName, programFile } from '../../../sim/linux/container/installed-program.ts';
import { absolute, readText, stat } from '../../../sim/sh/files.ts';
import type { BaseFiles, Programs } from '../../../sim/sh/host.ts';
import { isExecutable, scriptAt } from '../../../sim/sh/interpreter/find-command.ts';
import { processes, programOf } from '../../../sim/sh/interpreter/process-list.ts';
import { isNamespaceDirectory, namespaceLink, namespaceNames } from '../../../sim/sh/namespace-files.ts';
import { ShellError, type ShellRun, type TaskContext } from '../../../sim/sh/task.ts';
import { notSimulated } from '../../../sim/sh/tools/options.ts';
import { loadText, measuredProcesses, statusText, uptimeText } from '../../../sim/sh/tools/system/usage.ts';
import { ADMIN_PROGRAMS, isStandardProgram } from './other-programs.ts';

/** /bin leads to the same programs as /usr/bin, and /sbin to those of /usr/sbin, as in Debian. */
const PROGRAM = /^\/(?:usr\/)?(s?)bin\/([^/]+)$/;

/** Directories that guides put files into, or that hold files which are not simulated. */
const DIRECTORIES = [
  '/boot', '/dev/shm', '/etc/apt', '/etc/apt/keyrings', '/etc/apt/sources.list.d', '/etc/bash_completion.d', '/etc/profile.d', '/etc/ssl', '/etc/ssl/certs',
  '/etc/ssl/private', '/lib', '/sbin', '/usr/local/sbin', '/usr/local/share', '/usr/local/share/ca-certificates', '/usr/share', '/usr/share/keyrings',
]; // biome-ignore format: a list of names reads best as running text

/** @param others  further base files, by path */
export function machinePrograms(
  names: ReadonlySet<string>,
  others: ReadonlyMap<string, () => string>,
): BaseFiles & Programs {
  return {
    baseFile(run, path) {
      const text = others.get(path)?.() ?? processFile(run, path);
      if (text !== undefined) return { text, mode: 0o644 };
      const link = namespaceLink(run, path);
      if (link !== undefined) return link;
      const [, admin, name = ''] = PROGRAM.exec(path) ?? [];
      const isThere = names.has(name) || isStandardProgram(name);
      if (isThere && (admin === '' || ADMIN_PROGRAMS.has(name))) return { text: programFile(name), mode: 0o755 };
      if (isMachinePath(path) && !isOfEndedProcess(run, path)) throw new ShellError(`not simulated: ${path}`, 64);
      return undefined;
    },
    lacksNames: (_run, directory) => lacksNames(directory),
    baseNames: (run, directory) =>
      directory === '/usr/bin' || directory === '/bin'
        ? [...names]
        : [
            ...[...others.keys(), ...DIRECTORIES].filter((path) => parentOf(path) === directory).map(baseName),
            ...processNames(run, directory),
          ],
    isBaseDirectory: (run, path) =>
      DIRECTORIES.includes(path) || isProcessDirectory(run, path) || isNamespaceDirectory(run, path),
    isGnu: () => true,
    programNames: () => [...names],
    whereIs,
    findProgram(run, name) {
      const path = whereIs(run, name);
      if (path === undefined) return undefined;
      const text = readText(run, path);
      if (text?.startsWith('\u007fELF') !== true || !isExecutable(run, path)) return scriptAt(run, path);
      return run.commands.tools.get(installedName(text) ?? '') ?? { start: (own) => notSimulated(own, name) };
    },
  };
}

/** The files in /proc that follow from the machine's processes. */
function processFile(run: TaskContext, path: string): string | undefined {
  if (path === '/proc/loadavg') return loadText(run);
  if (path === '/proc/uptime') return uptimeText(run);
  const [, pid, name] = /^\/proc\/(\d+|self)\/(cmdline|comm|status)$/.exec(path) ?? [];
  if (pid === undefined) return undefined;
  const row = measuredProcesses(run).find((each) => each.pid === (pid === 'self' ? run.task.pid : Number(pid)));
  if (row === undefined) return undefined;
  if (name === 'status') return statusText(row, row.uid, [row.uid]);
  return name === 'comm'
    ? `${(row.name ?? programOf(row.command)).slice(0, 15)}\n`
    : `${row.command.replaceAll(' ', '\0')}\0`;
}

function isProcessDirectory(run: TaskContext, path: string): boolean {
  return /^\/proc\/(\d+|self)$/.test(path) && !isOfEndedProcess(run, path);
}

function processNames(run: TaskContext, directory: string): readonly string[] {
  return isProcessDirectory(run, directory) ? ['cmdline', 'comm', 'ns', 'status'] : namespaceNames(run, directory);
}

function isOfEndedProcess(run: TaskContext, path: string): boolean {
  const pid = /^\/proc\/(\d+)(\/|$)/.exec(path)?.[1];
  return pid !== undefined && !processes(run).some((row) => row.pid === Number(pid));
}

function whereIs(run: ShellRun, name: string): string | undefined {
  if (name.includes('/')) return stat(run, name) === undefined ? undefined : name;
  const directories = (run.task.vars.get('PATH') ?? '/usr/local/bin:/usr/bin:/bin').split(':');
  const paths = directories.map((directory) => `${directory || '.'}/${name}`);
  const isFile = (path: string) => name !== '' && readText(run, absolute(run, path)) !== undefined;
  return paths.find((path) => isFile(path) && isExecutable(run, path)) ?? paths.find(isFile);
}
