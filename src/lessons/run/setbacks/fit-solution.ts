/** Fits a task's solution to what the learner has done so far. */
import type { World } from '../../../sim/cluster/world.ts';
import type { Fix } from '../../format/task/task.ts';
import { commandsEqualTo } from '../../texts/same-command.ts';
import { movesShell } from '../script/demonstration.ts';
import { removalsSince, reversalsSince } from './clean-up.ts';
import { type OpenTask, tryFix } from './try-fix.ts';

interface Progress {
  /** The learner's commands that have changed something. */
  readonly done: Fix;
  /** The commands of earlier steps that the learner has passed by. */
  readonly skipped: Fix;
  readonly patienceSeconds: number;
}

/** Each line costs a trial, and the learner is waiting. */
const MOST_LEFT_OUT = 3;
const LONGEST_CLEAN_UP = 10;

/** @returns lines that solve the task in this world; undefined if the solution does not */
export async function fitSolution(world: World, task: OpenTask, progress: Progress): Promise<Fix | undefined> {
  const { done, patienceSeconds, skipped } = progress;
  const [whole = []] = task.solutions;
  const repeated = done.flatMap((line) => commandsEqualTo(line, whole, world.kernel.state));
  const rest = whole.filter((line) => movesShell(line) || !repeated.includes(line));
  const candidates = new Map([rest, whole, [...skipped, ...whole]].map((fix) => [fix.join('\n'), fix]));
  for (const fix of candidates.values()) {
    const { isSolved, typed, waitedSeconds } = await tryFix(world, task, fix, patienceSeconds);
    if (!isSolved) continue;
    const needed = typed
      .filter(({ exitCode, line }) => exitCode === 0 || movesShell(line))
      .filter(({ isChanging, line }) => isChanging || movesShell(line) || whole.includes(line))
      .map(({ line }) => line);
    // A line may fail and still do a part of the work, as when it deletes two pods of which one is gone.
    let lines =
      needed.length < typed.length && (await tryFix(world, task, needed, patienceSeconds)).isSolved ? needed : fix;
    // An earlier step may only demonstrate something, such as a crash.
    for (const extra of lines.filter((line) => !whole.includes(line) && !movesShell(line)).slice(0, MOST_LEFT_OUT)) {
      const shorter = lines.filter((line) => line !== extra);
      if ((await tryFix(world, task, shorter, waitedSeconds + 1)).isSolved) lines = shorter;
    }
    return lines;
  }
  return undefined;
}

/** @returns the solution after commands that take back only what is in its way; undefined if that does not help */
export async function fitAfterCleanUp(
  world: World,
  start: World,
  task: OpenTask,
  patienceSeconds: number,
): Promise<Fix | undefined> {
  const [whole = []] = task.solutions;
  const helps = async (lines: Fix) =>
    lines.length > 0 && (await tryFix(world, task, [...lines, ...whole], patienceSeconds)).isSolved;
  const [removals, reversals] = [removalsSince(start, world), reversalsSince(start, world)];
  for (const cleanUp of reversals.length > 0 ? [removals, [...reversals, ...removals]] : [removals]) {
    if (cleanUp.length > LONGEST_CLEAN_UP || !(await helps(cleanUp))) continue;
    let needed = cleanUp;
    for (const line of cleanUp) {
      const shorter = needed.filter((each) => each !== line);
      if (await helps(shorter)) needed = shorter;
    }
    const solutions = [[...needed, ...whole]];
    return fitSolution(world, { ...task, solutions }, { done: [], skipped: [], patienceSeconds });
  }
  return undefined;
}
