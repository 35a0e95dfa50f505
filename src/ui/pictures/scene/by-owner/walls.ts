/** A request that a policy blocks ends at its wall, and reaches no pod. */
import type { Link } from '../../facts/thing.ts';
import type { ByOwnerScene, Group } from '../cluster-scene.ts';
import { allPodsOf } from './members.ts';

interface Way {
  /** The key of a visitor. */
  readonly sender: string;
  /** The targets that it calls. */
  readonly stops: readonly string[];
  /** The links that its own requests would take. */
  links(): readonly Link[];
}

/** A wall may let one visitor in and stop another, so a Service before a wall gets its links once for each. `stoppedAtWalls` merges them. */
export function bySenderAtWalls(links: readonly Link[], groups: readonly Group[], ways: readonly Way[]): Link[] {
  const callersOf = (service: string) => ways.filter(({ stops }) => stops.includes(service));
  const shared = groups
    .flatMap(({ tiers }) => tiers)
    .flatMap(({ services, wall }) => (wall?.health === 'good' ? services.map(({ key }) => key) : []))
    .filter((service) => callersOf(service).length > 1);
  const own = shared.flatMap((service) =>
    callersOf(service).flatMap((way) =>
      way.links().flatMap((link) => (link.from === service ? { ...link, senders: [way.sender] } : [])),
    ),
  );
  return [...links.filter(({ from }) => !shared.includes(from)), ...own];
}

/** A policy treats the pods of a workload alike, so one blocked link replaces all links from that caller to them. */
export function stoppedAtWalls(scene: ByOwnerScene): ByOwnerScene {
  const { groups, links, trips } = scene;
  // A link whose fault is secret does not say where it ends.
  const filtered = links.filter(({ health, isFiltered }) => isFiltered && health === 'broken');
  if (filtered.length === 0 && links.every(({ senders }) => !senders)) return scene;
  const tiers = groups.flatMap((group) => group.tiers);
  const guarded = tiers.flatMap(({ owners, pods, wall }) => {
    // A policy that is missing or not enforced stops nothing.
    if (wall?.health !== 'good' && wall?.health !== 'unrevealed') return [];
    const ofOwners = owners.map((owner) => [owner, ...allPodsOf(owner).listed]);
    return [...ofOwners, ...pods.listed.map((pod) => [pod])].map((things) => ({
      wall: wall.key,
      keys: things.map(({ key }) => key),
    }));
  });
  const stopOf = (from: string | undefined, to: string | undefined, sender: string | undefined): Link | undefined => {
    const box = guarded.find(({ keys }) => keys.some((key) => key === to));
    const isOwn = ({ senders }: Link) => senders?.some((key) => key === sender) ?? true;
    const blocked = box && filtered.find((link) => link.from === from && box.keys.includes(link.to) && isOwn(link));
    return blocked && { ...blocked, to: box.wall };
  };
  const ended = links.map((link) => (link.kind === 'traffic' && stopOf(link.from, link.to, link.senders?.[0])) || link);
  const walls = guarded.map(({ wall }) => wall);
  return {
    ...scene,
    links: merged(ended, walls),
    trips: trips.map((trip) => {
      const stop = trip.isAnswered ? undefined : stopOf(trip.way.at(-2), trip.way.at(-1), trip.way[0]);
      return stop ? { ...trip, way: trip.way.with(-1, stop.to) } : trip;
    }),
  };
}

/** One link between two things. Only one that ends at a wall keeps its senders. */
function merged(links: readonly Link[], walls: readonly string[]): Link[] {
  const byEnds = new Map<string, Link>();
  for (const { senders, ...link } of links) {
    const ends = `${link.kind} ${link.from} ${link.to}`;
    const all = senders && [...new Set([...(byEnds.get(ends)?.senders ?? []), ...senders])];
    byEnds.set(ends, all && walls.includes(link.to) ? { ...link, senders: all } : link);
  }
  return [...byEnds.values()];
}
