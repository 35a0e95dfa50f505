/** The wires from cards to pods, and what travels: real requests along these wires, and real messages between the components. */
import type { TrafficView } from '../../cluster/time/traffic-view.ts';
import { recentHops } from '../../pictures/panorama/messages.ts';
import type { Panorama, Service, Trip } from '../../pictures/panorama/panorama.ts';
import {
  bottomOf,
  curveTo,
  type Flight,
  middleOf,
  type Point,
  pathOf,
  type Rectangle,
  topOf,
} from '../frame/drawing.ts';
import type { Sketch } from './sketch.ts';

type Hop = TrafficView['flying'][number];

const mostMessages = 12;

/** Wires leave a card side by side, each on the side of its pod. */
function wireBetween(card: Rectangle, pod: Rectangle, nodesTop: number): string {
  const [[x, y], end] = [bottomOf(card), topOf(pod)];
  const spread = Math.min(card.width / 2 - 22, 30);
  const start: Point = [x + Math.max(-spread, Math.min(spread, (end[0] - x) / 8)), y];
  const door: Point = [end[0], nodesTop];
  return `${curveTo(start, door)}L${end.join(' ')}`;
}

export function drawWires({ places, wires }: Sketch, service: Service, nodesTop: number): void {
  for (const { health, to } of service.wires) {
    const [card, pod] = [places.get(service.key), places.get(to)];
    if (!card || !pod) continue;
    const path = `M${wireBetween(card, pod, nodesTop).slice(1)}`;
    wires.push({ kind: 'request', health: service.isLit ? health : 'unrevealed', path });
  }
}

/** A request goes from the visitor to the Service, and then takes the wire to its pod. Without such wires it is not shown. */
export function flightOfTrip(
  { places }: Sketch,
  { service, visitor }: Panorama,
  trip: Trip,
  nodesTop: number,
): Flight[] {
  const { isAnswered, key, to = '' } = trip;
  const [caller, card] = [places.get(visitor?.key ?? ''), places.get(service?.key ?? '')];
  if (!card) return [];
  const pod = service?.wires.some((wire) => wire.to === to) ? places.get(to) : undefined;
  const isBeside = caller !== undefined && middleOf(caller)[1] === middleOf(card)[1];
  if (!isBeside && !pod) return [];
  const toCard = pathOf([...(isBeside ? [middleOf(caller)] : []), middleOf(card)]);
  const path = toCard + (pod ? wireBetween(card, pod, nodesTop) : '');
  const lostAt = isAnswered ? undefined : pod ? topOf(pod) : bottomOf(card);
  return [{ key, path, health: isAnswered ? 'good' : 'broken', turn: 0, lostAt }];
}

/** All messages pass the API server, except those between the members of etcd. */
function wayOfHop({ places, ways }: Sketch, { from, to }: Hop): readonly Point[] {
  const wayOf = (id: string) => ways.get(id) ?? ways.get(`node/${id.split('/')[0]}`);
  const [there, back] = [wayOf(from), wayOf(to)];
  if (there && back && (there.length === 0 || back.length === 0)) return [...there, ...back.toReversed()];
  return there === back ? [from, to].flatMap((id) => places.get(id) ?? []).map(middleOf) : [];
}

export function flightsOfMessages(sketch: Sketch, traffic: TrafficView): Flight[] {
  const flightOf = (hop: Hop, key: string, rest: Pick<Flight, 'isSlow' | 'turn'>): Flight[] => {
    const way = wayOfHop(sketch, hop);
    return way.length < 2
      ? []
      : [{ key: `${key} ${hop.from}>${hop.to}`, path: pathOf(way), health: 'working', ...rest }];
  };
  const { replayed, flying } = traffic;
  if (flying.length > 0) {
    const flights = flying.flatMap((hop) =>
      flightOf(hop, `${replayed?.index} ${hop.act} ${hop.object}`, { turn: 0, isSlow: replayed !== undefined }),
    );
    // The lit wire shows the hop also where nothing may move.
    for (const { path } of flights) sketch.wires.push({ kind: 'request', health: 'working', path });
    return flights;
  }
  const pairs = new Map(
    recentHops(traffic)
      .toReversed()
      .map((hop) => [`${hop.from}>${hop.to}`, hop]),
  );
  return [...pairs.values()]
    .toSorted((a, b) => a.atUs - b.atUs)
    .flatMap((hop) => flightOf(hop, String(hop.atUs), { turn: 0 }))
    .slice(0, mostMessages)
    .map((flight, turn) => ({ ...flight, turn }));
}
