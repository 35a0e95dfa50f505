/** The second result: the repair keeps what others have changed, takes no short cut, and lasts through a night. */

import type { Files } from '../../../platform/files.ts';
import { InputError } from '../../../platform/input-error.ts';
import { runInTurns } from '../../../platform/next-turn.ts';
import { deepestReason, sentenceOf } from '../../../shell/why/answer/why.lazy.ts';
import { objectNamed } from '../../../sim/cluster/observe/objects.ts';
import type { World } from '../../../sim/cluster/world.ts';
import { isLike } from '../../goals/object-pattern.ts';
import { setUp } from '../../start/set-up.ts';
import { runIn } from '../../start/unseen.ts';
import { followedBy } from '../../texts/localized-text.ts';
import { solutionOf } from '../draft.ts';
import type { Failure, Shortfall } from '../failure.ts';
import type { Draft } from '../incident.ts';
import { targetNow } from '../successors.ts';
import { startOf } from '../system-world.ts';
import { localized } from '../words.ts';
import { machinesInService } from './cluster.ts';
import { neutralCopyOf } from './laptop.ts';
import { type FailedNight, type NightWatcher, tryNight } from './night.ts';
import { judgeShortCuts } from './no-worse.ts';
import { awaitService } from './service.ts';

const unwatched: NightWatcher = { isWanted: () => true, onProgress: () => {} };

/**
 * Takes some seconds, in small pieces. The world does not change.
 * @param world    in which service is back
 * @param watcher  its progress begins again with each further night that a pack's allowance needs
 */
export async function judgeMorning(
  world: World,
  draft: Draft,
  files: Files | undefined,
  watcher = unwatched,
): Promise<Failure | undefined> {
  const undone = judgeChanges(world, draft);
  if (undone) return undone;
  // The learner's world runs on meanwhile.
  const start = await neutralCopyOf(world, draft, files);
  const shortCut = await judgeShortCuts(start, draft, files);
  if (shortCut) return { check: 'short-cuts', detail: shortCut };
  let found = await tryNight(start, draft, { leftOut: draft.unasked ?? [], ...watcher });
  if (found?.demand !== undefined && watcher.isWanted()) {
    const leftOut = demandsOf(await shortfallsOfCure(draft, files, watcher));
    if (leftOut.includes(found.demand)) found = await tryNight(start, draft, { leftOut, ...watcher });
  }
  return found && watcher.isWanted() ? explained(found, draft) : undefined;
}

export function judgeChanges(world: World, { innocent, system }: Draft): Failure | undefined {
  const named = (target: string) => objectNamed(world.kernel.state, targetNow(world, system, target));
  const undone = innocent.find(({ stays }) => !isLike(named(stays.target), stays.has));
  return undone && { check: 'changes', detail: localized((words) => words.undone(undone.log)) };
}

/** Adds the root of what `why` finds. @param found  its world has the failed request on record */
export async function explained(found: FailedNight, draft: Draft): Promise<Failure> {
  const { check, detail } = found;
  // To `why`, a connection that succeeds is no fault.
  if (check === 'fences') return { check, detail };
  // Hardware that stays broken is a fault to `why`, but no reason for this failure.
  const whole = draft.causes.some(({ staysBroken }) => staysBroken) ? [] : machinesInService(found.world, draft);
  const machines = found.machine === undefined ? whole : [found.machine];
  const paths = draft.system.journeys.map(({ path }) => path);
  const reason = await runInTurns(deepestReason(found.world, { machines, paths }));
  const cause = reason && { en: sentenceOf(reason, 'en'), es: sentenceOf(reason, 'es') };
  return { check, detail: cause ? followedBy(detail, cause) : detail };
}

const demandsOf = (shortfalls: readonly Shortfall[]) => shortfalls.flatMap(({ demand }) => demand ?? []);

/** By the changes of a draft, which its incident shares. */
const triedCures = new WeakMap<Draft['changes'], Promise<Shortfall[]>>();

/**
 * The checks that the draft's own cure fails, and that a learner therefore need not pass. Packs and saved incidents may have been written for a judge without
 * a night. Built-in entries get no such allowance.
 */
async function shortfallsOfCure(draft: Draft, files: Files | undefined, watcher = unwatched): Promise<Shortfall[]> {
  const { system, causes, innocent, changes } = draft;
  if (system.origin === 'built-in' && [...causes, ...innocent].every(({ origin }) => origin !== 'pack')) return [];
  const tried = triedCures.get(changes) ?? tryCure(draft, files, watcher);
  triedCures.set(changes, tried);
  return tried;
}

/** The warnings about those checks that `verify` gives to the author of a pack. */
export async function warningsAboutCure(draft: Draft, files: Files | undefined): Promise<string[]> {
  const shortfalls = await shortfallsOfCure(draft, files);
  return shortfalls.map(
    ({ detail }) => `it does not hold until the next morning, so the judge demands less: ${detail.en}`,
  );
}

/** Its result is kept for later repairs, so it never ends early. */
async function tryCure(draft: Draft, files: Files | undefined, { onProgress }: NightWatcher): Promise<Shortfall[]> {
  const { system, changes } = draft;
  const start = await setUp(startOf(system, changes), files).catch((error) => {
    if (!(error instanceof InputError)) throw error;
  });
  if (start === undefined) return [];
  for (const line of solutionOf(draft)) await runIn(start.world, line);
  if ((await awaitService(start.world, draft, files)).length > 0) return [];
  const shortfalls: Shortfall[] = [];
  for (;;) {
    const found = await tryNight(start.world, draft, { leftOut: demandsOf(shortfalls), ...unwatched, onProgress });
    if (found?.demand === undefined) return shortfalls;
    shortfalls.push({ check: found.check, detail: found.detail, demand: found.demand });
  }
}
