/** The programs of a machine: every tool is a file in /usr/bin, and the user's scripts are found through $PATH. */
import { baseName, parentOf } from '../../lib/paths.ts';
import { installedName, programFile } from '../../linux/container/installed-program.ts';
import { absolute, readText, stat } from '../../sh/files.ts';
import type { BaseFiles, Programs } from '../../sh/host.ts';
import { isExecutable, scriptAt } from '../../sh/interpreter/find-command.ts';
import type { ShellRun } from '../../sh/task.ts';
import { notSimulated } from '../../sh/tools/options.ts';

/** /bin leads to the same programs, as in Debian. */
const PROGRAM = /^\/(?:usr\/)?bin\/([^/]+)$/;

/** @param others  further base files, by path */
export function machinePrograms(
  names: ReadonlySet<string>,
  others: ReadonlyMap<string, () => string>,
): BaseFiles & Programs {
  return {
    baseFile(_run, path) {
      const text = others.get(path)?.();
      if (text !== undefined) return { text, mode: 0o644 };
      const [, name = ''] = PROGRAM.exec(path) ?? [];
      return names.has(name) ? { text: programFile(name), mode: 0o755 } : undefined;
    },
    baseNames: (_run, directory) =>
      directory === '/usr/bin' || directory === '/bin'
        ? [...names]
        : [...others.keys()].filter((path) => parentOf(path) === directory).map(baseName),
    isBaseDirectory: () => false,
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

function whereIs(run: ShellRun, name: string): string | undefined {
  if (name.includes('/')) return stat(run, name) === undefined ? undefined : name;
  const directories = (run.task.vars.get('PATH') ?? '/usr/local/bin:/usr/bin:/bin').split(':');
  const paths = directories.map((directory) => `${directory || '.'}/${name}`);
  const isFile = (path: string) => name !== '' && readText(run, absolute(run, path)) !== undefined;
  return paths.find((path) => isFile(path) && isExecutable(run, path)) ?? paths.find(isFile);
}
