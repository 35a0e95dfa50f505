/** A pod may be drawn twice: in its box, and as a visitor. The visitor then has a key of its own, and sends the requests. */
import type { Traffic } from '../facts/traffic/traffic-of.ts';

/** @param twice  the keys of the pods that stand in a box although they are visitors */
export function senderKey(key: string, twice: readonly string[]): string {
  return twice.includes(key) ? `${key}@visitor` : key;
}

export function sentFromVisitors(
  { links, trips }: Traffic,
  twice: readonly string[],
): Pick<Traffic, 'links' | 'trips'> {
  return {
    links: links.map((link) => ({ ...link, from: senderKey(link.from, twice) })),
    trips: trips.map((trip) => ({ ...trip, way: trip.way.map((key, at) => (at === 0 ? senderKey(key, twice) : key)) })),
  };
}
