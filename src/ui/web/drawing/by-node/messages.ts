/** The lines from the nodes and the components to the API server, the faults on them, and the messages that travel along them. */

import type { TrafficView } from '../../../cluster/time/traffic-view.ts';
import { recentHops } from '../../../pictures/scene/by-node/messages.ts';
import type { ByNodeScene } from '../../../pictures/scene/cluster-scene.ts';
import {
  bottomOf,
  elbow,
  type Flight,
  leftOf,
  middleOf,
  type Point,
  pathOf,
  type Rectangle,
  rightOf,
  type Shape,
  topOf,
  type Wire,
} from '../../frame/drawing.ts';
import { shapeAt, signOf, signSize, type Wiring } from '../shapes/wires.ts';

type Hop = TrafficView['flying'][number];

/** From a thing, by its key, to the API server. */
type Ways = ReadonlyMap<string, readonly Point[]>;

const mostMessages = 12;
const hubKey = 'kube-apiserver';

export function planeWiringOf(scene: ByNodeScene, shapes: readonly Shape[], traffic: TrafficView | undefined): Wiring {
  const ways = waysOf(scene, shapes);
  const { apiServer, controllers, etcd, scheduler, you } = scene.plane;
  const ends = apiServer.isMissing
    ? []
    : [...scene.nodes, you, scheduler, controllers, etcd].filter(({ isMissing }) => !isMissing);
  const wires = ends.flatMap(({ key }): Wire[] => {
    const way = ways.get(key);
    return way ? [{ key: `plane ${key}`, kind: 'plane', health: 'unrevealed', path: pathOf(way) }] : [];
  });
  const flights = traffic ? flightsOf(traffic, (hop) => wayOfHop(hop, ways, shapes)) : [];
  // The lit wire shows the hop also where nothing may move.
  const lit = traffic?.flying.length
    ? flights.map(({ key, path }): Wire => ({ key, kind: 'request', health: 'working', path }))
    : [];
  return { wires: [...wires, ...wiresOfCall(scene, ways), ...lit], flights, signs: signsOf(scene, ways, shapes) };
}

/** The way of `exec` or `logs`, from kubectl through the API server to the pod's node. */
function wiresOfCall({ attention: { calledNode }, plane }: ByNodeScene, ways: Ways): Wire[] {
  if (calledNode === undefined) return [];
  return [ways.get(plane.you.key), ways.get(calledNode)?.toReversed()].flatMap((way, index) =>
    way ? { key: `call ${index}`, kind: 'request', health: 'working', path: pathOf(way) } : [],
  );
}

function waysOf({ nodes, plane }: ByNodeScene, shapes: readonly Shape[]): Ways {
  const isClosed = shapeAt(shapes, plane.etcd.key) === undefined;
  const [hub, you] = [shapeAt(shapes, hubKey), shapeAt(shapes, plane.you.key)];
  if (!hub || !you) return new Map();
  const busY = isClosed ? hub.y - 12 : middleOf(you)[1];
  const wayFrom = (from: Rectangle): readonly Point[] => {
    if (from.y + from.height <= hub.y) return elbow(bottomOf(from), topOf(hub), busY);
    if (from.y >= hub.y + hub.height) return elbow(topOf(from), bottomOf(hub));
    const gap = Math.max(hub.x - from.x - from.width, from.x - hub.x - hub.width);
    if (gap > 60) return elbow(topOf(from), topOf(hub), busY);
    const y = Math.min(middleOf(from)[1], middleOf(hub)[1]);
    return from.x < hub.x
      ? [
          [from.x + from.width, y],
          [hub.x, y],
        ]
      : [
          [from.x, y],
          [hub.x + hub.width, y],
        ];
  };
  const own = [...nodes, plane.scheduler, plane.controllers, plane.etcd].flatMap(({ key }) => {
    const shape = shapeAt(shapes, key);
    return shape ? [[key, wayFrom(shape)] as const] : [];
  });
  const ofYou: readonly Point[] = isClosed
    ? [rightOf(you), [hub.x, rightOf(you)[1]]]
    : [leftOf(you), [topOf(hub)[0], busY], topOf(hub)];
  return new Map([...own, [plane.you.key, ofYou], [hubKey, []]]);
}

/** All messages pass the API server, except those between the members of etcd. */
function wayOfHop({ from, to }: Hop, ways: Ways, shapes: readonly Shape[]): readonly Point[] {
  const wayOf = (id: string) => {
    const [host, program = ''] = id.split('/');
    return ways.get(host === 'laptop' ? 'kubectl' : program) ?? ways.get(`node/default/${host}`);
  };
  const [there, back] = [wayOf(from), wayOf(to)];
  if (there && back && (there.length === 0 || back.length === 0)) return [...there, ...back.toReversed()];
  return there === back ? [from, to].flatMap((id) => shapeAt(shapes, id) ?? []).map(middleOf) : [];
}

function flightsOf(traffic: TrafficView, wayOf: (hop: Hop) => readonly Point[]): Flight[] {
  const flightOf = (hop: Hop, key: string, isSlow = false): Flight[] => {
    const way = wayOf(hop);
    return way.length < 2
      ? []
      : [{ key: `${key} ${hop.from}>${hop.to}`, path: pathOf(way), health: 'working', turn: 0, isSlow }];
  };
  const { flying, replayed } = traffic;
  if (flying.length > 0)
    return flying.flatMap((hop) =>
      flightOf(hop, `${replayed?.index} ${hop.act} ${hop.object}`, replayed !== undefined),
    );
  const pairs = new Map(
    recentHops(traffic)
      .toReversed()
      .map((hop) => [`${hop.from}>${hop.to}`, hop]),
  );
  return [...pairs.values()]
    .toSorted((a, b) => a.atUs - b.atUs)
    .flatMap((hop) => flightOf(hop, String(hop.atUs)))
    .slice(0, mostMessages)
    .map((flight, turn) => ({ ...flight, turn }));
}

/** A fault has its sign where the line leaves for the API server, or else between its two ends. */
function signsOf({ links }: ByNodeScene, ways: Ways, shapes: readonly Shape[]): Shape[] {
  const faults = new Map(
    links
      .filter(({ kind }) => kind === 'network')
      .toReversed()
      .map((link) => [`${link.from} ${link.to}`, link]),
  );
  return [...faults.values()].flatMap((link) => {
    const [one, other] = [shapeAt(shapes, link.from), shapeAt(shapes, link.to)];
    const point = link.to === hubKey ? startOf(ways.get(link.from) ?? []) : one && other && between(one, other);
    return point ? signOf(link, point) : [];
  });
}

function startOf([start, next]: readonly Point[]): Point | undefined {
  if (!start || !next) return undefined;
  const step = signSize / 2 + 1;
  return [start[0] + step * Math.sign(next[0] - start[0]), start[1] + step * Math.sign(next[1] - start[1])];
}

/** At the edge of `one` that faces the other. */
function between(one: Rectangle, other: Rectangle): Point {
  const [x, y] = one.x < other.x ? rightOf(one) : leftOf(one);
  return [x + (one.x < other.x ? 4 : -4), y];
}
