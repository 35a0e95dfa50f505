/**
 * `kubectl plugin list`: programs in $PATH whose names start with `kubectl-`.
 * @source staging/src/k8s.io/kubectl/pkg/cmd/plugin/plugin.go
 */
import { KubectlError } from './errors.ts';
import type { Session } from './session.ts';
import type { Subcommand } from './subcommand.ts';
import { settled, type Task } from './task.ts';

/** Whether kubectl has a command of this name. It is a parameter because the list of commands imports this file. */
type IsBuiltIn = (name: string) => boolean;

function* listPlugins(session: Session, isBuiltIn: IsBuiltIn): Task<undefined> {
  const { fs, env } = session.context;
  const seen = new Map<string, string>();
  let warnings = 0;
  for (const directory of new Set((env['PATH'] ?? '').split(':'))) {
    // Today /bin is a symlink to /usr/bin; the simulated file system has no such link.
    if (directory.trim() === '' || directory === '/bin') continue;
    if (!(yield* fs.isDirectory(directory))) {
      session.err(
        `Unable to read directory "${directory}" from your PATH: open ${directory}: no such file or directory. Skipping...\n`,
      );
      continue;
    }
    for (const name of yield* fs.list(directory)) {
      const path = `${directory.replace(/\/+$/, '')}/${name}`;
      if (!name.startsWith('kubectl-') || (yield* fs.isDirectory(path))) continue;
      if (seen.size === 0) session.out('The following compatible plugins are available:\n\n');
      session.out(`${session.flags.is('name-only') ? name : path}\n`);
      const problems = warningsOf(name, path, seen.get(name), isBuiltIn);
      if ((yield* settled(fs.isExecutable?.(path))) === false)
        problems.unshift(`${path} identified as a kubectl plugin, but it is not executable`);
      for (const warning of problems) {
        session.err(`  - warning: ${warning}\n`);
        warnings++;
      }
      if (!seen.has(name)) seen.set(name, path);
    }
  }
  if (seen.size === 0) throw new KubectlError('unable to find any kubectl plugins in your PATH');
  if (warnings === 1) throw new KubectlError('one plugin warning was found');
  if (warnings > 1) throw new KubectlError(`${warnings} plugin warnings were found`);
  return undefined;
}

function warningsOf(name: string, path: string, before: string | undefined, isBuiltIn: IsBuiltIn): string[] {
  const warnings = before === undefined ? [] : [`${path} is overshadowed by a similarly named plugin: ${before}`];
  const [command = ''] = name.split('-').slice(1);
  if (isBuiltIn(command)) warnings.push(`${name} overwrites existing command: "kubectl ${command}"`);
  return warnings;
}

const pluginListCommand = (isBuiltIn: IsBuiltIn): Subcommand => ({
  name: 'list',
  short: "List all visible plugin executables on a user's PATH",
  usage: 'kubectl plugin list [flags] [options]',
  examples: [
    ['Find the programs in PATH whose names start with kubectl-', 'kubectl plugin list'],
    ['Leave out their directories', 'kubectl plugin list --name-only'],
  ],
  flags: ['name-only=false'],
  run: (session) => listPlugins(session, isBuiltIn),
});

export const pluginCommand = (isBuiltIn: IsBuiltIn): Subcommand => ({
  name: 'plugin',
  short: 'Provides utilities for interacting with plugins',
  usage: 'kubectl plugin [flags] [options]',
  examples: [['Find the programs in PATH whose names start with kubectl-', 'kubectl plugin list']],
  subcommands: [pluginListCommand(isBuiltIn)],
});
