/** Finds out by experiment which causes are still in place but do no harm any more, such as a stray Deployment that is scaled to zero. */

import type { Files } from '../../../platform/files.ts';
import type { World } from '../../../sim/cluster/world.ts';
import { letPass, runIn } from '../../start/unseen.ts';
import { solutionOf } from '../draft.ts';
import type { Cause, Draft } from '../incident.ts';
import { symptomIn } from '../visit.ts';
import { isPresent } from './judge.ts';
import { copyOf, neutralCopyOf } from './laptop.ts';
import { judgeMorning } from './morning.ts';
import { startRelease } from './night.ts';

const CURE_LIMIT_SECONDS = 90;
/** The pauses before each look at the service. */
const PAUSES_SECONDS = [30, 60];

interface Experiment {
  readonly draft: Draft;
  readonly files: Files | undefined;
  /** The causes that are still in place. */
  readonly present: readonly Cause[];
  /** The result of the last experiment. */
  readonly known: readonly string[];
  /** Once it is false, the work ends early and its result means nothing. */
  readonly isWanted: () => boolean;
}

/**
 * One cause may hide another, so each is tried in a copy in which the others are cured. The world does not change.
 * @returns the ids of the causes without effect
 */
export async function causesWorkedAround(world: World, experiment: Experiment): Promise<string[]> {
  const { draft, files, present, known, isWanted } = experiment;
  if (present.length === 0) return [];
  const start = await neutralCopyOf(world, draft, files);
  const found: string[] = [];
  for (const cause of present) if (isWanted() && (await isHarmless(start, cause, experiment))) found.push(cause.id);
  const doubted = present.map(({ id }) => id).filter((id) => known.includes(id) && !found.includes(id));
  // If all cures together do not help, the learner has broken something else, which says nothing about these causes.
  if (doubted.length > 0 && !(await servingCopy(start, present, experiment))) found.push(...doubted);
  return found;
}

async function isHarmless(start: World, cause: Cause, experiment: Experiment): Promise<boolean> {
  const { draft, files, present, isWanted } = experiment;
  const others = present.filter((other) => other !== cause);
  // Only a night tells whether an outage develops again. For the last cause, the judge tries one anyway.
  if (cause.develops && others.length === 0) return false;
  const copy = await servingCopy(start, others, experiment);
  // The cure of another cause may have removed this one too.
  if (copy === undefined || !(await isPresent(copy, cause))) return false;
  return !cause.develops || (await judgeMorning(copy, draft, files, { isWanted, onProgress() {} })) === undefined;
}

/** Runs these cures and then a release, because many causes harm only new pods. @returns undefined if a symptom stays */
async function servingCopy(
  start: World,
  causes: readonly Cause[],
  { draft, isWanted }: Experiment,
): Promise<World | undefined> {
  const copy = await copyOf(start);
  for (const line of solutionOf({ ...draft, causes })) if (isWanted()) await runIn(copy, line, CURE_LIMIT_SECONDS);
  if (!isWanted() || !(await startRelease(copy, draft))) return undefined;
  for (const seconds of PAUSES_SECONDS) {
    if (!isWanted()) break;
    await letPass(copy, seconds);
    if ((await symptomIn(copy, draft)) === undefined) return copy;
  }
  return undefined;
}
