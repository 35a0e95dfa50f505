/** A process tree on Windows, which has no process groups. */
import { spawn, spawnSync } from 'node:child_process';
import type { ProcessTree, TreeOptions } from './process-tree.ts';

export function startWindowsTree({ line, folder, environment }: TreeOptions): ProcessTree {
  const shell = spawn(line, {
    shell: true,
    cwd: folder,
    env: environment,
    windowsHide: true,
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  return {
    shell,
    kill() {
      if (shell.pid === undefined || shell.exitCode !== null) return;
      spawnSync('taskkill', ['/f', '/t', '/pid', String(shell.pid)], { stdio: 'ignore', windowsHide: true });
    },
  };
}
