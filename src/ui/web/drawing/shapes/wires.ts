/** The wires of a scene's links between the shapes that a layout has placed, and the requests that travel along them. */

import { isFault, type Link } from '../../../pictures/facts/thing.ts';
import { signOfLink } from '../../../pictures/scene/signs.ts';
import { glyphs } from '../../../words/health.ts';
import {
  arrowhead,
  bottomOf,
  contains,
  curve,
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
  widthOf,
} from '../../frame/drawing.ts';
import { frameKeyOf } from './card.ts';
import type { Context } from './context.ts';
import { detourOf, pointsOfCurve } from './detour.ts';
import { enclosed, placed, text, within } from './piece.ts';

export interface Wiring {
  readonly wires: readonly Wire[];
  readonly flights: readonly Flight[];
  /** The signs on the wires that are at fault. */
  readonly signs: readonly Shape[];
}

interface Route {
  readonly path: string;
  /** The place of its sign. */
  readonly middle: Point;
  /** The last two points. */
  readonly tip: readonly [Point, Point];
  /** Set if the path is one curve, or begins with one. */
  readonly ends?: readonly [Point, Point];
  /** The path after that curve. */
  readonly rest?: string;
}

export const signSize = 16;
/** A wire that passes below pods keeps this distance. */
export const laneGap = 6;
/** A wire that passes a node's name keeps this distance. */
const nameGap = 4;

/** The shape that stands for a thing: its frame if it is a box. */
export function shapeAt(shapes: readonly Shape[], key: string): Shape | undefined {
  return shapes.find((shape) => shape.key === frameKeyOf(key)) ?? shapes.find((shape) => shape.key === key);
}

/** The hexagon of a pod, or else the whole shape. */
export function bodyOf(shape: Shape): Rectangle {
  const { tile, x, y } = shape;
  return tile ? { ...tile, x: x + tile.x, y: y + tile.y } : shape;
}

/** A link with an end that is not drawn has no wire. */
export function wiringOf({ scene }: Context, shapes: readonly Shape[], links = scene.links): Wiring {
  const routed = links.flatMap((link) => {
    const [from, to] = [shapeAt(shapes, link.from), shapeAt(shapes, link.to)];
    const found = from && to && ((link.kind === 'traffic' && callRoute(from, to, shapes)) || routeOf(from, to, shapes));
    // The cross of a request that a wall or a gate stops stands where it ends.
    const route = found && link.senders ? { ...found, middle: found.tip[1] } : found;
    return to && route ? [{ link, route, hue: /hued hue-\d/.exec(to.looks)?.[0] ?? '' }] : [];
  });
  const latest = scene.trips.at(-1)?.way ?? [];
  const wires = routed.flatMap(({ hue, link, route }): Wire[] => {
    const { from, health, kind, to } = link;
    const looks = `${isFault(link) || health === 'unknown' ? '' : hue} ${latest.includes(from) && latest.at(-1) === to ? 'latest' : ''}`;
    const wire = {
      key: keyOf(link),
      kind: kind === 'use' ? 'use' : 'request',
      health,
      looks,
      path: route.path,
    } as const;
    const head = {
      ...wire,
      key: `head ${wire.key}`,
      kind: 'head',
      looks: `${looks} of-${wire.kind}`,
      path: arrowhead(route.tip),
    } as const;
    return kind === 'network' || (kind === 'traffic' && shapeAt(shapes, to)?.kind === 'pod') ? [wire] : [wire, head];
  });
  const flights = scene.trips.flatMap(({ isAnswered, key, way }): Flight[] => {
    const legs = way.flatMap(
      (to, index) => routed.find(({ link }) => link.from === way[index - 1] && link.to === to) ?? [],
    );
    const last = legs.at(-1);
    if (!last) return [];
    // The request passes behind the shapes between its wires.
    const path = legs.map(({ route }, index) => (index === 0 ? route.path : `L${route.path.slice(1)}`)).join('');
    const lostAt = isAnswered ? undefined : last.route.tip[1];
    return [{ key, path, health: isAnswered ? 'good' : 'broken', looks: isAnswered ? last.hue : '', turn: 0, lostAt }];
  });
  // Wires that run together at the place of their signs share one.
  const signed = new Map(
    routed
      .filter(({ link }) => signOfLink(link) !== undefined)
      .map((each) => [`${each.link.health} ${each.route.middle}`, each]),
  );
  return { wires, flights, signs: [...signed.values()].flatMap(({ link, route }) => signOf(link, route.middle)) };
}

function keyOf({ from, kind, to }: Link): string {
  return `${kind} ${from} ${to}`;
}

/** The sign of a link that is at fault or unknown, around a point of its wire. */
export function signOf(link: Link, [x, y]: Point): readonly Shape[] {
  const { health, word } = link;
  const face = within(text(glyphs[health], 'code', { tone: health }), { width: signSize, height: signSize });
  const sign = enclosed(face, {
    key: keyOf(link),
    kind: 'capsule',
    health,
    looks: `thing sign${isFault(link) ? ' faulty' : ''}`,
    name: word,
  });
  return placed(sign, [[sign, x - signSize / 2, y - signSize / 2]]).shapes;
}

const rightEdge = ({ x, width }: Rectangle) => x + width;
const bottomEdge = ({ y, height }: Rectangle) => y + height;

/** The calls of a workload's pods to the next tier leave its box together, and rise between the two tiers. */
function callRoute(from: Shape, to: Shape, shapes: readonly Shape[]): Route | undefined {
  const isAround = (box: Shape) => box.kind === 'box' && box.looks.includes('a-owner') && contains(box, from);
  const box = shapes.find(isAround) ?? from;
  if (to.kind !== 'capsule' || bottomEdge(to) > box.y || to.x < rightEdge(box) + 18) return undefined;
  const [start, side] = [rightOf(box), leftOf(to)];
  const x = start[0] + Math.min(16, (side[0] - start[0]) / 2);
  // A wire that passed behind another Service would seem to begin there, so it passes above.
  const isBlocked = shapes.some(
    (shape) => shape.kind === 'capsule' && shape.x > x && shape.x < to.x && Math.abs(shape.y - to.y) < to.height,
  );
  const [end, y] = isBlocked ? [topOf(to), to.y - 2 * laneGap] : [side, side[1]];
  const corner: Point = [isBlocked ? end[0] : x, y];
  return {
    path: pathOf([start, [x, start[1]], [x, y], ...(isBlocked ? [corner] : []), end]),
    middle: [x, (start[1] + y) / 2],
    tip: [corner, end],
  };
}

function routeOf(from: Shape, to: Shape, shapes: readonly Shape[]): Route | undefined {
  const across = Math.max(to.x - rightEdge(from), from.x - rightEdge(to));
  const isPodEnd = from.kind === 'pod' || to.kind === 'pod';
  const isStacked = bottomEdge(from) + 8 <= to.y || bottomEdge(to) + 8 <= from.y;
  const isFanned = from.kind === 'capsule' || !isPodEnd;
  const isVertical = isStacked && (across < 16 || (isFanned && from.y < to.y));
  if (!isVertical && across <= 0) return undefined;
  const route = (isVertical ? verticalRoute : sidewaysRoute)(from, to, shapes);
  const canDetour = !isPodEnd || (isVertical && from.kind !== 'pod' && from.y < to.y);
  const way = route.ends && canDetour && detourOf(pointsOfCurve(...route.ends, isVertical), from, to, shapes);
  const [before, end] = way ? way.slice(-2) : [];
  if (!way || !before || !end) return route;
  const path = pathOf(way, 5);
  return route.rest ? { ...route, path: path + route.rest } : { path, middle: before, tip: [before, end] };
}

/** Wires leave a card side by side, each on the side of its other end. */
function verticalRoute(from: Shape, to: Shape, shapes: readonly Shape[]): Route {
  const isDown = from.y < to.y;
  const [upper, lower] = isDown ? [from, to] : [to, from];
  const toward = (shape: Shape, [x, y]: Point, other: Shape): Point => {
    const spread = shape.kind === 'pod' ? 0 : Math.max(0, shape.width / 2 - 26);
    return [x + Math.max(-spread, Math.min(spread, (middleOf(other)[0] - x) / 7)), y];
  };
  const [top, bottom] = [toward(upper, bottomOf(upper), lower), toward(lower, topOf(bodyOf(lower)), upper)];
  const [start, end] = isDown ? [top, bottom] : [bottom, top];
  const node = isDown && shapes.find((shape) => shape.key.startsWith(frameKeyOf('node/')) && contains(shape, to));
  if (node && node.y > start[1]) return routeIntoNode(start, node, bodyOf(to), shapes);
  // Halfway along a flat wire, the sign would stand on another node or pod.
  const isFlat = to.kind === 'pod' && Math.abs(end[0] - start[0]) > 2 * Math.abs(end[1] - start[1]);
  return {
    path: curve(start, end, true),
    middle: isFlat ? end : halfway(start, end),
    tip: [[end[0], start[1]], end],
    ends: [start, end],
  };
}

/** A wire enters a node from above, so that it crosses no other. It passes on the right of the node's name, and turns to its pod below that. */
function routeIntoNode(start: Point, node: Shape, pod: Rectangle, shapes: readonly Shape[]): Route {
  const heading = shapes.find(({ key }) => frameKeyOf(key) === node.key);
  const name = heading?.labels[0];
  const [middle, top] = topOf(pod);
  const x = heading && name ? Math.max(middle, heading.x + widthOf(name.text, name.font) + nameGap) : middle;
  const door: Point = [x, node.y];
  // It meets the hexagon on its slope, which saves a part of the turn.
  const shift = Math.min(x - middle, pod.width / 4);
  const end: Point = [middle + shift, top + (shift * pod.height) / (2 * pod.width)];
  const below = heading ? bottomEdge(heading) : node.y;
  const turned: Point = [end[0], Math.min(end[1], below + 2 * laneGap)];
  const turn = end[0] < x ? `L${curve([x, below - laneGap], turned, true).slice(1)}` : '';
  const rest = `${turn}L${end.join(' ')}`;
  return {
    path: curve(start, door, true) + rest,
    middle: door,
    tip: [[end[0], node.y], end],
    ends: [start, door],
    rest,
  };
}

function sidewaysRoute(from: Shape, to: Shape, shapes: readonly Shape[]): Route {
  const isRight = from.x < to.x;
  const [start, end] = [sideOf(from, isRight), sideOf(to, !isRight)];
  const [fromLane, toLane] = [laneOf(from, shapes), laneOf(to, shapes)];
  if (toLane !== undefined) return laneRoute(start, to, toLane, false);
  if (fromLane !== undefined) return laneRoute(end, from, fromLane, true);
  return {
    path: curve(start, end, false),
    middle: halfway(start, end),
    tip: [[start[0], end[1]], end],
    ends: [start, end],
  };
}

/** A pod in a list has its details on its right, so a wire meets their end. */
function sideOf(shape: Shape, isRight: boolean): Point {
  const body = bodyOf(shape);
  const isListed = shape.tile?.x === 0 && shape.width > body.width;
  if (isRight && isListed) return [rightEdge(shape) + 4, middleOf(body)[1]];
  return isRight ? rightOf(body) : leftOf(body);
}

function rowOf(pod: Shape, shapes: readonly Shape[]): Shape[] {
  return shapes.filter(({ kind, y }) => kind === 'pod' && y === pod.y);
}

/** A wire from the side would pass behind the pods of a row, so it runs below them. @returns its y there */
function laneOf(shape: Shape, shapes: readonly Shape[]): number | undefined {
  const pods = shape.kind === 'pod' ? rowOf(shape, shapes) : [];
  return pods.length > 1 ? Math.max(...pods.map(bottomEdge)) + laneGap : undefined;
}

function laneRoute(side: Point, pod: Shape, lane: number, isLeaving: boolean): Route {
  const [x, y] = bottomOf(pod);
  const turn = side[0] + (side[0] < x ? 11 : -11);
  const points: Point[] = [side, [turn, side[1]], [turn, lane], [x, lane], [x, y]];
  const way = isLeaving ? points.toReversed() : points;
  const tip = isLeaving
    ? ([[turn, side[1]], side] as const)
    : ([
        [x, lane],
        [x, y],
      ] as const);
  return { path: pathOf(way), middle: [turn, lane], tip };
}

function halfway([x, y]: Point, [toX, toY]: Point): Point {
  return [(x + toX) / 2, (y + toY) / 2];
}
