/** A process tree on Windows, which has no process groups. A process is found through its parent, so it is lost once that has ended. */
import { spawn, spawnSync } from 'node:child_process';
import { killProcess, type ProcessTree, type TreeOptions } from './process-tree.ts';

/** Without this, cmd.exe reports a missing program as 1, not as 9009. `call` and `^` delay the expansion until the line has run. */
const PASS_ON_STATUS = 'call exit %^errorlevel%';

const run = (program: string, ...words: string[]) =>
  spawnSync(program, words, { encoding: 'latin1', windowsHide: true, timeout: 10_000 });

export function startWindowsTree({ line, folder, environment }: TreeOptions): ProcessTree {
  const shell = spawn(`${line} & ${PASS_ON_STATUS}`, {
    shell: true,
    cwd: folder,
    env: environment,
    // In a console of its own, Ctrl-C cannot end the shell before we have found its children.
    windowsHide: true,
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  return {
    shell,
    kill() {
      // The id of a shell that has ended may belong to another process by now.
      if (shell.pid === undefined || shell.exitCode !== null) return;
      if (run('taskkill', '/f', '/t', '/pid', String(shell.pid)).status === 0) return;
      // Wine's taskkill has no /t. We try wmic second because Windows 11 no longer has it.
      const table = run('wmic', 'process', 'get', 'ParentProcessId,ProcessId').stdout ?? '';
      for (const id of treeIn(table, shell.pid)) killProcess(id);
      shell.kill();
    },
  };
}

/**
 * The ids of `root` and its descendants. A process that is older than its parent is the child of an earlier process with the same id.
 * @param table  a parent's id and a process's id on each line, the oldest process first; it may be UTF-16 that was read as Latin-1
 */
export function treeIn(table: string, root: number): number[] {
  const tree: number[] = [];
  for (const [, parent, id] of table.replaceAll('\0', '').matchAll(/^(\d+) +(\d+)/gm)) {
    if (Number(id) === root || tree.includes(Number(parent))) tree.push(Number(id));
  }
  return tree;
}
