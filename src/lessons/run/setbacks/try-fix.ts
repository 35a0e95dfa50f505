/** Tries whether some lines solve a task, in a copy of its cluster. */
import type { World } from '../../../sim/cluster/world.ts';
import type { Fix, Work } from '../../format/task/task.ts';
import { firstShortCut, stableSeconds, unmetIn } from '../../goals/goals-in-copy.ts';
import { hasChangedSince } from '../../goals/last-change.ts';
import { enter } from '../../start/prepare.ts';
import { letPass, unseenCopyOf } from '../../start/unseen.ts';
import { isSlowly } from '../../texts/slowly.ts';
import { typeInCopy } from '../script/type-in-copy.ts';
import type { Typed } from '../script/type-line.ts';
import type { Inventory } from '../short-cuts/inventory.ts';
import { refusalAmong, shortCutsTaken } from '../short-cuts/notice.ts';

export interface OpenTask extends Work {
  /** The lines that bring a new shell to where the solutions begin. */
  readonly shellMoves: Fix;
  /** Short cuts are measured against it. */
  readonly inventory: Inventory;
}

export interface FixResult {
  /** The copy afterwards. */
  readonly world: World;
  readonly typed: readonly (Typed & { readonly isChanging: boolean })[];
  readonly isSolved: boolean;
  /** The first goal that does not hold. Undefined if all hold, also by a refused short cut. */
  readonly unmet: string | undefined;
  readonly waitedSeconds: number;
}

/** As long as `verify` waits for a solution. */
export const PATIENCE_SECONDS = 600;
const TYPING_SECONDS = 2;
const LONGEST_PAUSE_SECONDS = 30;

/** A line that fails does not stop the others, because its work may be done already. */
export async function tryFix(from: World, task: OpenTask, fix: Fix, patienceSeconds: number): Promise<FixResult> {
  const copy = enter(unseenCopyOf(from));
  const { gateway, world } = copy;
  for (const line of task.shellMoves) await typeInCopy(copy, line);
  const typed: FixResult['typed'][number][] = [];
  for (const line of fix.filter((each) => !isSlowly(each))) {
    const { inputCount } = world;
    const result = await typeInCopy(copy, line, PATIENCE_SECONDS);
    typed.push({ ...result, isChanging: hasChangedSince(world, inputCount) });
    await letPass(world, TYPING_SECONDS);
  }
  const unmetAfter = async (seconds: number) => {
    await letPass(world, seconds);
    return (await unmetIn(gateway, task).next()).value?.id;
  };
  let waitedSeconds = 0;
  let unmet: string | undefined;
  do {
    const pause = Math.min(waitedSeconds + 1, LONGEST_PAUSE_SECONDS);
    unmet = (await unmetAfter(pause)) ?? (await unmetAfter(stableSeconds(task)));
    waitedSeconds += pause;
  } while (unmet !== undefined && waitedSeconds < patienceSeconds);
  const refusal =
    (await firstShortCut(world, task)) ?? refusalAmong(shortCutsTaken(world.kernel.state, task.inventory, task));
  return { world, typed, isSolved: unmet === undefined && refusal === undefined, unmet, waitedSeconds };
}
