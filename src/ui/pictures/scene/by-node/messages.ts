/** Chooses the messages between components that a picture shows. */
import type { TrafficView } from '../../../cluster/time/traffic-view.ts';

/** Messages that one change sets off follow each other within this virtual time. */
const burstUs = 2_000_000;

/** @returns the messages of the latest change whose connections are still busy, oldest first. Heartbeats are not among them */
export function recentHops({ arrived, busy }: TrafficView): TrafficView['arrived'] {
  const newestUs = arrived.at(-1)?.atUs ?? 0;
  const newest = arrived.at(-1);
  if (!newest || !busy.has(`${newest.from}>${newest.to}`)) return [];
  return arrived.filter(({ atUs, from, to }) => newestUs - atUs < burstUs && busy.has(`${from}>${to}`));
}
