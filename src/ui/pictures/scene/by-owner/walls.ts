/** A request that a policy blocks ends at its wall, and reaches no pod. */
import type { Link } from '../../facts/thing.ts';
import type { ByOwnerScene } from '../cluster-scene.ts';
import { allPodsOf } from './members.ts';

/** A policy treats the pods of a workload alike, so one blocked link replaces all links from that caller to them. */
export function stoppedAtWalls(scene: ByOwnerScene): ByOwnerScene {
  const { groups, links, trips } = scene;
  // A link whose fault is secret does not say where it ends.
  const filtered = links.filter(({ health, isFiltered }) => isFiltered && health === 'broken');
  if (filtered.length === 0) return scene;
  const tiers = groups.flatMap((group) => group.tiers);
  const guarded = tiers.flatMap(({ owners, pods, wall }) => {
    // A policy that is missing or not enforced stops nothing.
    if (wall?.health !== 'good') return [];
    const ofOwners = owners.map((owner) => [owner, ...allPodsOf(owner).listed]);
    return [...ofOwners, ...pods.listed.map((pod) => [pod])].map((things) => ({
      wall: wall.key,
      keys: things.map(({ key }) => key),
    }));
  });
  const stopOf = (from: string | undefined, to: string | undefined): Link | undefined => {
    const box = guarded.find(({ keys }) => keys.some((key) => key === to));
    const blocked = box && filtered.find((link) => link.from === from && box.keys.includes(link.to));
    return blocked && { ...blocked, to: box.wall };
  };
  const ended = links.map((link) => (link.kind === 'traffic' && stopOf(link.from, link.to)) || link);
  return {
    ...scene,
    links: [...new Map(ended.map((link) => [`${link.kind} ${link.from} ${link.to}`, link])).values()],
    trips: trips.map((trip) => {
      const stop = trip.isAnswered ? undefined : stopOf(trip.way.at(-2), trip.way.at(-1));
      return stop ? { ...trip, way: trip.way.with(-1, stop.to) } : trip;
    }),
  };
}
