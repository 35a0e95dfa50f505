/** Decides what the ticket says. It must still be true while the player reads it and has a first look. */
import type { World } from '../../sim/cluster/world.ts';
import { letPass } from '../start/unseen.ts';
import type { Draft, Journey, Symptom } from './incident.ts';
import { type FailedVisit, failedVisit, symptomIn } from './visit.ts';

/** The pauses before the later visits to an outage that develops. */
const PAUSES_SECONDS = [10, 20];

/** @param world  that nobody else uses. @returns undefined if nobody notices anything */
export async function ticketSymptom(world: World, draft: Draft): Promise<Symptom | undefined> {
  const first = await symptomIn(world, draft);
  if (first === undefined) return undefined;
  const { journey, ...symptom } = first;
  if (symptom.alert || !draft.causes.some(({ develops }) => develops)) return symptom;
  const visits = [journey && { ...symptom, journey }];
  for (const seconds of PAUSES_SECONDS) {
    await letPass(world, seconds);
    visits.push(await failedVisit(world, draft.system));
  }
  return complaintOver(visits, draft.system.journeys) ?? symptom;
}

/**
 * What visitors say after several visits. They name the earliest journey that has failed, because only the journeys before it were always fine.
 * @param visits  the first failure of each; undefined for a visit without one
 */
export function complaintOver(
  visits: readonly (FailedVisit | undefined)[],
  journeys: readonly Journey[],
): Symptom | undefined {
  const earliest = journeys.find((journey) => visits.some((visit) => visit?.journey === journey));
  const failed = visits.find((visit) => visit !== undefined && visit.journey === earliest);
  if (failed === undefined) return undefined;
  const { journey, ...symptom } = failed;
  const failsAlways = visits.every(
    (visit) => visit?.journey === journey && !['sometimes', 'slow'].includes(visit.kind),
  );
  return failsAlways || symptom.kind === 'slow' ? symptom : { ...symptom, kind: 'sometimes' };
}
