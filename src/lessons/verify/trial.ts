/** The frame of every trial of `verify`: it sets the cluster up, hands out copies of it, and reports crashes in any of them. */
import type { Files } from '../../platform/files.ts';
import type { World } from '../../sim/cluster/world.ts';
import type { Start } from '../format/task/task.ts';
import { movesShell } from '../run/script/demonstration.ts';
import { typeLine } from '../run/script/type-line.ts';
import { enter, type Prepared } from '../start/prepare.ts';
import { setUp } from '../start/set-up.ts';
import { type CheckResult, crashCheck, failedStart } from './proving.ts';

export type Copier = (world: World) => Prepared;

/** @param files  see `bootedWorld` */
export async function inCopiesOf(
  task: Start,
  files: Files | undefined,
  prove: (start: World, copyOf: Copier) => Promise<readonly CheckResult[]>,
): Promise<CheckResult[]> {
  let start: World;
  try {
    start = (await setUp(task, files)).world;
  } catch (problem) {
    return [failedStart(problem)];
  }
  // Each world adds to its list; the worlds themselves need not stay in memory.
  const crashLists = [start.crashes];
  const results = await prove(start, (world) => {
    const copy = enter(world.fork());
    crashLists.push(copy.world.crashes);
    return copy;
  });
  return [...results, ...crashCheck(crashLists.flat())];
}

/** A copy of a world has a new shell. This function takes that shell to the same machine and directory, and sets the same variables. */
export async function copyAt(played: Prepared, copyOf: Copier): Promise<Prepared> {
  const copy = copyOf(played.world);
  for (const line of played.shell.history().filter(movesShell)) await typeLine(copy, line, 0);
  return copy;
}
