/**
 * Lets one process at a time work with a file, for as long as it likes. Each process creates a lock of its own beside the file, and goes on
 * only if it then sees no lock of another running process. So the lock of a killed process needs no taking over.
 */

import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { attempt } from './attempt.ts';
import { isRunning } from './is-running.ts';
import { makeFolder, realTarget, sleep } from './save-file.ts';

const RETRY_MS = 100;
const SAVE_LIMIT_MS = 5_000;

export interface Patience {
  /** For one other process. Each that follows it gets the same time. */
  readonly limitMs: number;
  /** Called after each failed try. */
  onWait(waitedMs: number): void;
}

/** @returns the function that lets the file go, or the id of the process that has kept it for too long */
export async function holdFile(path: string, { limitMs, onWait }: Patience): Promise<(() => void) | number> {
  const file = attempt(() => realTarget(path)) ?? path;
  const startMs = performance.now();
  let seen: { readonly holder: number; readonly sinceMs: number } | undefined;
  for (;;) {
    const release = tryToHold(file);
    if (release) return release;
    const [holder, nowMs] = [holderOf(file), performance.now()];
    if (holder !== seen?.holder) seen = holder === undefined ? undefined : { holder, sinceMs: nowMs };
    if (seen && nowMs - seen.sinceMs >= limitMs) return seen.holder;
    onWait(nowMs - startMs);
    // Two that have seen each other must not try again at the same moment.
    await new Promise((resolve) => setTimeout(resolve, Math.random() * RETRY_MS));
  }
}

/**
 * Holds the file during a save, which is synchronous, as when two tutors save at the moment that their window closes.
 * A process that keeps the file for seconds is not saving, so the action then runs anyway and the tutor does not freeze.
 */
export function whileLocked<Result>(path: string, action: () => Result): Result {
  attempt(() => makeFolder(dirname(path), 0o700));
  const file = attempt(() => realTarget(path)) ?? path;
  const endMs = performance.now() + SAVE_LIMIT_MS;
  let release = tryToHold(file);
  while (!release && performance.now() < endMs) {
    sleep(Math.random() * RETRY_MS);
    release = tryToHold(file);
  }
  try {
    return action();
  } finally {
    release?.();
  }
}

/** @returns the function that lets the file go; undefined if another process has a lock */
function tryToHold(file: string): (() => void) | undefined {
  if (holderOf(file) !== undefined) return undefined;
  const lock = `${file}.${process.pid}-${startOf(process.pid) ?? 0}.lock`;
  const release = () => void attempt(() => rmSync(lock, { force: true }));
  // Where no lock can be created, saving fails too and says why.
  attempt(() => writeFileSync(lock, '', { flag: 'wx', mode: 0o600 }));
  if (holderOf(file) === undefined) return release;
  release();
  return undefined;
}

/** Also removes the locks of processes that have ended. */
function holderOf(file: string): number | undefined {
  const [folder, prefix] = [dirname(file), `${basename(file)}.`];
  for (const name of attempt(() => readdirSync(folder)) ?? []) {
    const [, id, start] = (name.startsWith(prefix) && /^(\d+)-(\d+)\.lock$/.exec(name.slice(prefix.length))) || [];
    if (id === undefined) continue;
    const pid = Number(id);
    if (!isRunning(pid) || (startOf(pid) ?? start) !== start) attempt(() => rmSync(join(folder, name)));
    else if (pid !== process.pid) return pid;
  }
  return undefined;
}

/** Tells a process from an earlier one with its id, and from one that has ended but not been reaped. @returns undefined except on Linux */
function startOf(pid: number): string | undefined {
  const status = attempt(() => readFileSync(`/proc/${pid}/stat`, 'utf8'));
  // The fields after the program's name begin with the state; the 20th is the time of the start.
  const fields = status?.slice(status.lastIndexOf(')') + 2).split(' ');
  return fields?.[0] === 'Z' ? 'ended' : fields?.[19];
}
