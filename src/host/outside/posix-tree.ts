/**
 * A process tree on Linux and macOS. It has its own process group. A process that leaves the group, as `timeout` and daemons do, is found by a
 * random mark in the environment that it inherits.
 */
import { spawn, spawnSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { findProgram } from '../nodejs/find-program.ts';
import { killProcess, type ProcessTree, type TreeOptions } from './process-tree.ts';

const SHELL = '/bin/sh';
const MARK = 'K8SD_PROCESS_TREE';

/** $1 is the process group, $2 the mark. It searches again because a process may fork between the search and the kill. */
const KILL_TREE = `
PATH=/usr/bin:/bin:$PATH
kill -s KILL -- "-$1"
for attempt in 1 2 3 4 5; do
  if [ -e /proc/self/environ ]; then
    marked=$(grep -l "${MARK}=$2" /proc/[0-9]*/environ | cut -d/ -f3)
  else
    marked=$(ps -AEww -o pid= -o command= | awk "/${MARK}[=]$2/"' { print $1 }')
  fi
  [ -n "$marked" ] || break
  kill -s KILL $marked
done`;

/** Its input ends when this process dies, even by SIGKILL. $3 is the folder for temporary files; $4 is the kubeconfig. */
const WATCHDOG = `
read -r nothing
${KILL_TREE}
rm -rf -- "$3"
rm -f -- "$4"
rmdir -- "$(dirname -- "$4")"`;

export function startPosixTree({ line, folder, environment, temporaryFolder, kubeconfig }: TreeOptions): ProcessTree {
  const mark = randomUUID();
  const env = { ...environment, [MARK]: mark };
  // The usual lines, such as `source .venv/bin/activate`, are written for bash. Below sshd, it would read .bashrc without --norc.
  const bash = findProgram('bash', environment['PATH']);
  const args = [...(bash ? ['--norc'] : []), '-c', line];
  const shell = spawn(bash ?? SHELL, args, { cwd: folder, env, detached: true, stdio: ['ignore', 'pipe', 'pipe'] });
  const group = shell.pid;
  if (group === undefined) return { shell, kill() {} };
  const words = ['sh', String(group), mark, temporaryFolder, kubeconfig];
  const watchdog = spawn(SHELL, ['-c', WATCHDOG, ...words], { detached: true, stdio: ['pipe', 'ignore', 'ignore'] });
  // The program can run without a watchdog.
  watchdog.on('error', () => {});
  return {
    shell,
    kill() {
      // Unlike the script, this also works when no new process can be started.
      killProcess(-group);
      spawnSync(SHELL, ['-c', KILL_TREE, ...words], { stdio: 'ignore', timeout: 10_000 });
      watchdog.kill('SIGKILL');
    },
  };
}
