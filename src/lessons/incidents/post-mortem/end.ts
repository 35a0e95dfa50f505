/** Collects the facts of the post-mortem at the moment when an incident is solved. */

import type { World } from '../../../sim/cluster/world.ts';
import type { Language } from '../../../sim/lib/language.ts';
import { SECOND } from '../../../sim/lib/units.ts';
import { requestedHints } from '../../run/advice-keys.ts';
import type { Edit } from '../../run/moments/edit.ts';
import type { Repair } from '../../run/moments/moment.ts';
import { shortName } from '../../run/moments/target.ts';
import type { RunState } from '../../run/run-state.ts';
import { requestsLost, visitOf, visitorsLog } from '../system-world.ts';
import type { Course, Trail, TrailEnd } from '../trail.ts';
import { periodsOf } from './strip.ts';
import { postMortemWords } from './words.ts';

/** The strip goes on after the end, so that it shows served requests. */
const LEAST_TAIL_US = 10 * SECOND;

/** The learner's edits and repairs, as they were recorded for the scene. */
interface Work {
  readonly edits: readonly Edit[];
  /** `id` is that of the cause. A cause has one repair for each of its marks. */
  readonly repairs: readonly { readonly id: string; readonly repair: Repair | undefined }[];
}

export function endOf(
  world: World,
  { backAtUs, beganAtUs }: Trail,
  state: RunState,
  { edits, repairs }: Work,
): TrailEnd {
  const { hints, isSolutionShown, cause } = state;
  const visits = visitorsLog(world)
    .filter(({ text }) => /^(ok|failed) /.test(text))
    .map(({ at, text }) => ({ at, visit: visitOf(text) }));
  const atUs = backAtUs ?? world.now;
  const changesAtUs = [...new Set(edits.filter(({ isScratch }) => !isScratch).map((edit) => edit.atUs))];
  // The wait for the judge is no part of the incident.
  const lastUs = Math.max(atUs, ...changesAtUs);
  const untilUs = Math.min(world.now, lastUs + Math.max(LEAST_TAIL_US, (lastUs - beganAtUs) / 10));
  const course: Course = {
    untilUs: Math.round(untilUs),
    periods: periodsOf(visits, beganAtUs, untilUs),
    requestsSlow: visits.filter(({ at, visit }) => at > beganAtUs && visit === 'slow').length,
    changesAtUs,
    fixes: repairs.flatMap(({ id, repair }) => (repair?.at === undefined ? [] : { id, ...wordsOf(repair) })),
  };
  return {
    atUs,
    requestsLost: requestsLost(world, beganAtUs),
    help: isSolutionShown || cause !== undefined ? 'solution' : requestedHints(hints).length || 'none',
    course,
  };
}

/** `api: port 8888 → 8080`, or only the name of what was changed. */
function wordsOf({ at = '', owner, text }: Repair) {
  const named = (language: Language) => {
    const change = text[language];
    if (change === '') return postMortemWords[language].changeTo(shortName(at));
    return owner === '' ? change : `${owner}: ${change}`;
  };
  return { en: named('en'), es: named('es') };
}
