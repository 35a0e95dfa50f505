/** Finds out by experiment which of several causes a request runs into: the cause whose cure changes how the request ends. */

import type { Files } from '../../../platform/files.ts';
import type { World } from '../../../sim/cluster/world.ts';
import { letPass, runIn } from '../../start/unseen.ts';
import { hopNow } from '../hop.ts';
import type { Cause, Draft, Hop } from '../incident.ts';

/** Long enough for a rollout. */
const EFFECT_SECONDS = 30;
const CURE_LIMIT_SECONDS = 60;

/** @param causes  in the order of their cures. @returns the first if no cure makes a difference */
export async function causeMet(
  world: World,
  draft: Draft,
  causes: readonly Cause[],
  hop: Hop | undefined,
  files: Files | undefined,
): Promise<Cause | undefined> {
  const [first] = causes;
  // No other cause can be repaired without the API.
  if (causes.length < 2 || hop === undefined || first?.stopsApi) return first;
  for (const cause of causes) {
    const copy = world.fork();
    await runIn(copy, cause.cure.join('\n'), CURE_LIMIT_SECONDS);
    await letPass(copy, EFFECT_SECONDS);
    if (placeOf(await hopNow(copy, draft, files)) !== placeOf(hop)) return cause;
  }
  return first;
}

function placeOf(hop: Hop | undefined): string {
  return [hop?.kind, hop?.at, hop?.kind === 'call' ? hop.to : ''].join(' ');
}
