/** Draws the arrangement by owner: groups, in which requests come from above and pass from tier to tier. */

import { isFault, type Link } from '../../../pictures/facts/thing.ts';
import { allPodsOf } from '../../../pictures/scene/by-owner/members.ts';
import { type ByOwnerScene, type Group, thingsOfGroup } from '../../../pictures/scene/cluster-scene.ts';
import type { Drawing, Shape } from '../../frame/drawing.ts';
import type { DrawingRoom } from '../room.ts';
import { drawingOf, fitScene } from '../shapes/fit.ts';
import { shapeAt, wiringOf } from '../shapes/wires.ts';
import { groupsPiece } from './groups.ts';
import { throughRules } from './rules.ts';

export function drawByOwner(scene: ByOwnerScene, room: DrawingRoom): Drawing {
  const fitted = (groups: readonly Group[]) =>
    fitScene(scene, room, (each, size) => groupsPiece(each, groups, scene, size));
  const whole = fitted(scene.groups);
  const drawn = scene.groups.filter((group) =>
    thingsOfGroup(group).some(({ key }) => shapeAt(whole.piece.shapes, key)),
  );
  // The groups that stay get the room of those that are left out.
  const { context, piece, zoom } = drawn.length < scene.groups.length ? fitted(drawn) : whole;
  const wired = withStandIns(throughRules(withOwnWires(scene), piece.shapes), piece.shapes);
  const { flights, signs, wires } = wiringOf({ ...context, scene: wired }, piece.shapes);
  return { ...drawingOf({ ...piece, shapes: [...piece.shapes, ...signs] }), zoom, wires, flights };
}

/** A visitor that a wall stops has a wire of its own to that wall, because a wire from the Service would lie on that of the others. */
function withOwnWires(scene: ByOwnerScene): ByOwnerScene {
  const stops = scene.links.flatMap((link) => (link.senders ?? []).map((sender) => ({ link, sender })));
  const isReplaced = ({ from, senders, to }: Link) =>
    senders !== undefined || stops.some(({ link, sender }) => sender === from && link.from === to);
  const links = [
    ...scene.links.filter((link) => !isReplaced(link)),
    ...stops.map(({ link, sender }) => ({ ...link, from: sender })),
  ];
  const trips = scene.trips.map((trip) => {
    const stop = stops.find(({ link, sender }) => sender === trip.way[0] && link.to === trip.way.at(-1));
    return stop ? { ...trip, way: [stop.sender, stop.link.to] } : trip;
  });
  return { ...scene, links, trips };
}

/** A workload that is drawn as one line takes the wires of its pods, and of its Services if they are not drawn. Of several wires, one that is at fault stays. */
function withStandIns(scene: ByOwnerScene, shapes: readonly Shape[]): ByOwnerScene {
  const standIns = new Map<string, string>();
  for (const { owners, services } of scene.groups.flatMap(({ tiers }) => tiers)) {
    const undrawn = services.filter(({ key }) => !shapeAt(shapes, key));
    for (const owner of owners.filter(({ key }) => shapeAt(shapes, key)?.kind === 'card').reverse())
      for (const { key } of [...allPodsOf(owner).listed, ...undrawn]) standIns.set(key, owner.key);
  }
  const drawn = (key: string) => standIns.get(key) ?? key;
  const links = new Map<string, Link>();
  for (const link of scene.links.toSorted((a, b) => Number(isFault(a)) - Number(isFault(b)))) {
    const [from, to] = [drawn(link.from), drawn(link.to)];
    if (from !== to) links.set(`${link.kind} ${from} ${to}`, { ...link, from, to });
  }
  const trips = scene.trips.map((trip) => ({ ...trip, way: trip.way.map(drawn) }));
  return { ...scene, links: standIns.size === 0 ? scene.links : [...links.values()], trips };
}
