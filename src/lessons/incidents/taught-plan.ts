/** Chooses the seed of a learner's first incident. Only this choice reads progress, so a seed gives the same incident to everybody. */
import { draftOf, leadingCause } from './draft.ts';
import type { Catalogue, Cause } from './incident.ts';
import { CHOSEN_SEEDS, type IncidentPlan } from './plan.ts';

/** The first lesson teaches the cause of about one seed in sixty. */
const MAX_SEEDS = 1_000;

/**
 * @param done  ids of the solved lessons
 * @returns     the first plan from this seed on whose causes were all taught; else the one with most such causes; else this plan
 */
export function taughtPlan(catalogue: Catalogue, fresh: IncidentPlan, done: readonly string[]): IncidentPlan {
  const isTaught = ({ area, lesson }: Cause) => done.includes(lesson) && area === (fresh.area ?? area);
  const possible = Math.min(fresh.level, catalogue.causes.filter(isTaught).length);
  let best = { plan: fresh, count: 0 };
  for (let offset = 0; offset < MAX_SEEDS && best.count < possible; offset++) {
    const plan = { ...fresh, seed: (fresh.seed + offset) % CHOSEN_SEEDS };
    const leading = leadingCause(catalogue, plan);
    if (!leading || !isTaught(leading)) continue;
    const count = draftOf(catalogue, plan, 0)?.causes.filter(isTaught).length ?? 0;
    if (count > best.count) best = { plan, count };
  }
  return best.plan;
}
