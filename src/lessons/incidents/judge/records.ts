/** Tells a system that keeps its data from one that only shows the right words. */
import type { World } from '../../../sim/cluster/world.ts';
import { hashText } from '../../../sim/kernel/hash.ts';
import type { Shortfall } from '../failure.ts';
import type { System } from '../incident.ts';
import { mainJourney } from '../system-world.ts';
import { request } from '../visit.ts';
import { failureOf } from './service.ts';
import { localized } from './words.ts';

/**
 * Sends the system's form with a value that follows from the cluster's whole history, so that no repair can contain it.
 * @returns that value; undefined if the system has no form
 */
export async function writeRecord(world: World, system: System): Promise<string | undefined> {
  const form = system.journeys.find(({ send }) => send.includes('='));
  if (form === undefined) return undefined;
  const value = `entry-${hashText(world.hashChain()).toString(36)}`;
  await request(world, system, { path: form.path, send: form.send.replace(/=[^&]*/, `=${value}`) });
  return value;
}

/** @param written  the values that the judge has sent, oldest first */
export async function lostRecord(
  world: World,
  system: System,
  written: readonly string[],
): Promise<Shortfall | undefined> {
  const journey = mainJourney(system);
  const answer = await request(world, system, journey);
  // A request that fails says nothing about the data.
  if (!answer.ok || answer.status >= 500)
    return { ...failureOf({ kind: 'sometimes', of: journey }), check: 'morning', demand: 'records' };
  const lacks = (value: string) => !answer.text.includes(value);
  const detail = journey.oldRows?.some(lacks)
    ? localized((words) => words.lacksOldRows(journey))
    : written.some(lacks) && localized((words) => words.lacksNewRow(journey));
  return detail ? { check: 'data', demand: 'records', detail } : undefined;
}
