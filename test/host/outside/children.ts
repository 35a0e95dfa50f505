/** Starts children in a made-up home, without this machine's settings. */
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { onTestFinished } from 'vitest';
import { type ChildOptions, startChild } from '../../../src/host/outside/child.ts';
import { folderWith } from '../../support/folders.ts';

export const PATH = `${dirname(process.execPath)}:${process.env['PATH']}`;
export const patiently = { timeout: 60_000, interval: 20 };

/** This machine's environment, with a state folder of its own for the program's homes. */
export const ownEnvironment = () => ({ ...process.env, XDG_STATE_HOME: folderWith() });

export function start(line: string, options: Partial<ChildOptions> = {}) {
  const seen = { stdout: '', stderr: '', statuses: [] as number[] };
  const left = { home: '', names: [] as readonly string[] };
  let onEnd = () => {};
  const ended = new Promise<typeof seen>((resolve) => {
    onEnd = () => resolve(structuredClone(seen));
  });
  const { kill } = startChild({
    line,
    folder: folderWith(),
    kubeconfig: join(folderWith({ kubeconfig: 'trial\n' }), 'kubeconfig'),
    ...options,
    environment: { PATH, HOME: folderWith(), XDG_STATE_HOME: folderWith(), ...options.environment },
    onOutput(piece, isError) {
      seen[isError ? 'stderr' : 'stdout'] += piece;
    },
    onLeftFiles: (home, names) => Object.assign(left, { home, names }),
    onExit(status) {
      seen.statuses.push(status);
      onEnd();
    },
  });
  onTestFinished(kill);
  return { seen, left, ended, kill };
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
