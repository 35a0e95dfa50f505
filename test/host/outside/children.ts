/** Starts children in a made-up home, without this machine's settings. */
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { onTestFinished } from 'vitest';
import { type ChildOptions, startChild } from '../../../src/host/outside/child.ts';
import { folderWith } from '../../support/folders.ts';

export const PATH = `${dirname(process.execPath)}:${process.env['PATH']}`;
export const patiently = { timeout: 60_000, interval: 20 };

export function start(line: string, options: Partial<ChildOptions> = {}) {
  const seen = { stdout: '', stderr: '', statuses: [] as number[] };
  let onEnd = () => {};
  const ended = new Promise<typeof seen>((resolve) => {
    onEnd = () => resolve(structuredClone(seen));
  });
  const { kill } = startChild({
    line,
    folder: folderWith(),
    kubeconfig: join(folderWith({ kubeconfig: 'trial\n' }), 'kubeconfig'),
    ...options,
    environment: { PATH, HOME: folderWith(), ...options.environment },
    onOutput(piece, isError) {
      seen[isError ? 'stderr' : 'stdout'] += piece;
    },
    onExit(status) {
      seen.statuses.push(status);
      onEnd();
    },
  });
  onTestFinished(kill);
  return { seen, ended, kill };
}

/** A zombie does not count, because in a container nobody may collect it. */
export function isRunning(id: string): boolean {
  if (!existsSync('/proc/self')) return spawnSync('ps', ['-p', id]).status === 0;
  try {
    return !readFileSync(`/proc/${id}/stat`, 'utf8').includes(') Z ');
  } catch {
    return false;
  }
}
