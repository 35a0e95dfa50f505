/** What still stands between a cluster and its users, in a few sentences. The hints of an incident tell it once its causes are gone. */
import type { World } from '../../../sim/cluster/world.ts';
import { type Finding, problemsOf } from '../core/finding.ts';
import type { Work } from '../core/question.ts';
import { investigationOf } from '../inquiry/investigation.ts';
import { whyObject } from '../inquiry/objects.ts';
import { lastFailedRequest } from '../rules/requests/requests.ts';
import { lookAhead } from '../steps/ahead/look-ahead.ts';
import { survey } from './verdicts.ts';

export interface Obstacles {
  /** False if waiting is enough. */
  readonly isLasting: boolean;
  /** The root of the first fault; or else the work in progress, with the time that it needs. */
  readonly findings: readonly Finding[];
}

const MAX_UNFINISHED = 2;

/** @param world  must not change until the work is done */
export function* obstaclesIn(world: World): Work<Obstacles> {
  const context = investigationOf(world, whyObject);
  const request = lastFailedRequest(context);
  const ofRequest = request && (yield* lookAhead({ world, context, inquiry: request.inquiry }, [request.answer]));
  const ofCluster = ofRequest?.faults.length ? ofRequest : yield* survey(world, context);
  const root = ofCluster.faults.slice(0, 1).flatMap(problemsOf).at(-1);
  if (root) return { isLasting: true, findings: [root] };
  const unfinished = ofCluster.unfinished.length > 0 ? ofCluster.unfinished : (ofRequest?.unfinished ?? []);
  return { isLasting: false, findings: unfinished.slice(0, MAX_UNFINISHED).flatMap((each) => [each, ...each.because]) };
}
