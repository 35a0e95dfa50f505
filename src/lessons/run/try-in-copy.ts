/** Tries commands in a copy of a learner's cluster, before the tutor proposes them. The copy's shell has no editor and no real files. */

import { isSamePlace } from '../../shell/laptop/terminals/place.ts';
import { isTooLargeToFork } from '../../shell/why/core/finding.ts';
import type { World } from '../../sim/cluster/world.ts';
import { type Goal, predicatesIn } from '../format/task/goal.ts';
import { check, checkGoalIn } from '../goals/goals.ts';
import { hasChangedSince } from '../goals/last-change.ts';
import { enter, type Prepared } from '../start/prepare.ts';
import { letPass } from '../start/unseen.ts';
import type { LessonPlay } from './lesson-play.ts';
import { typeInCopy } from './script/type-in-copy.ts';
import type { Typed } from './script/type-line.ts';

export interface Tried {
  /** The status and the output of each line. A line that does not end is interrupted, as with Ctrl-C. */
  readonly typed: readonly Typed[];
  /** Ids of the open task's goals that need something which the lines have destroyed. */
  readonly lost: readonly string[];
  /** The task has goals, and they all hold shortly after the lines. */
  readonly isSolved: boolean;
}

const SETTLE_SECONDS = 10;

/**
 * @param goalLostIn  finds a goal that did not hold yet, and has lost an object that it needs
 * @returns undefined if nothing can be tried: the cluster is too large, or the learner's shell is in a container or waits for input
 */
export async function tryInCopy(
  run: LessonPlay,
  lines: readonly string[],
  goalLostIn?: (copy: World) => Promise<string | undefined> | undefined,
): Promise<Tried | undefined> {
  const [task, copy] = [run.focus(), await copyAtPlace(run.prepared)];
  if (!copy) return undefined;
  const before = copy.world.fork();
  const { inputCount } = copy.world;
  const typed: Typed[] = [];
  for (const line of lines) typed.push(await typeInCopy(copy, line));
  // The learner is waiting, and a line that only looks has no effects to wait for.
  if (hasChangedSince(copy.world, inputCount)) await letPass(copy.world, SETTLE_SECONDS);
  const holds = async (id: string) => (await checkGoalIn(copy.world, task, id)).met;
  const deprived = await goalLostIn?.(copy.world);
  const lost: string[] = [];
  for (const [id, goal] of Object.entries(task.goals)) {
    // The judge of an incident plays a whole night.
    if (goal.predicate.kind === 'judged') continue;
    if (id === deprived || (await isBroken(goal, before, copy.world))) lost.push(id);
  }
  let isSolved = Object.keys(task.goals).length > 0;
  for (const [id, { predicate }] of Object.entries(task.goals))
    isSolved &&= predicate.kind !== 'judged' && (await holds(id));
  return { typed, lost, isSolved };
}

async function isBroken(goal: Goal, before: World, after: World): Promise<boolean> {
  for (const each of predicatesIn(goal))
    if ((await check(before, each)).met && !(await check(after, each)).met) return true;
  return false;
}

/** A copy whose shell is on the learner's machine and in their directory, with their aliases and plain variables. */
async function copyAtPlace({ gateway: { world }, shell }: Prepared): Promise<Prepared | undefined> {
  const place = shell.place();
  const { state } = world.kernel;
  if (place.kind !== 'machine' || isTooLargeToFork(state) || !state.hosts.has(place.host)) return undefined;
  const { host, directory } = place;
  const copy = enter(world.fork());
  const settings = shell
    .history()
    .filter((line) => /^(alias |export )?\w+=('[^']*'|"[^"`(]*"|[^\s'"`(;&|]*)$/.test(line));
  for (const line of [...(host === 'laptop' ? [] : [`ssh ${host}`]), `cd ${directory}`, ...settings])
    await typeInCopy(copy, line);
  return isSamePlace(copy.shell.place(), place) ? copy : undefined;
}
