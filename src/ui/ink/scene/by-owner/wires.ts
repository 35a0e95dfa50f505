/** Draws links as wires: whole, stale or broken, and thick where the latest request has passed. */

import { isTrouble, type Link } from '../../../pictures/facts/thing.ts';
import type { Arranged } from '../../../pictures/scene/cluster-scene.ts';
import { emphasisOf } from '../../../pictures/scene/emphasis.ts';
import { signOfLink } from '../../../pictures/scene/signs.ts';
import { cellsAlong, type Point } from '../../canvas.ts';
import type { Style } from '../../theme.ts';
import { stateStyles } from '../parts/look.ts';
import { type Phrase, span } from '../parts/phrase.ts';
import type { Sheet } from '../parts/sheet.ts';

export interface Wire {
  /** Several links share a wire if their pods are not drawn one by one. */
  readonly links: readonly Link[];
  /** Its corners. The last one has the head. */
  readonly points: readonly Point[];
  readonly head: '▸' | '◂' | '▾';
  /** Of several rules of a route, whether the last request has matched this one. It stays thick after that request. */
  readonly isTaken?: boolean | undefined;
}

export function linksBetween(links: readonly Link[], from: readonly string[], to: readonly string[]): Link[] {
  return links.filter((link) => from.includes(link.from) && to.includes(link.to));
}

/** Traffic passes if one of its links is whole. A use is in trouble if one of its links is. */
function leadingOf(links: readonly Link[]): Link | undefined {
  return links.find((link) => isTrouble(link) === (link.kind === 'use')) ?? links[0];
}

interface Stroke {
  readonly style: Style;
  readonly isDashed: boolean;
  readonly isBroken: boolean;
  /** It stands in the place of the head. */
  readonly sign?: string | undefined;
}

function strokeOf(links: readonly Link[], scene: Arranged): Stroke {
  const link = leadingOf(links);
  if (link && isTrouble(link))
    return {
      style: stateStyles[link.health],
      isDashed: true,
      isBroken: link.health === 'broken',
      sign: signOfLink(link),
    };
  if (link?.health === 'off') return { style: 'dim', isDashed: true, isBroken: false };
  const isMended = link !== undefined && emphasisOf(link.to, scene) === 'mended';
  return { style: isMended ? 'good' : 'plain', isDashed: false, isBroken: false };
}

/** `─▸`, `╌▸` or `╌✗` within a row; empty without a link. */
export function arrowOf(links: readonly Link[], scene: Arranged, head = '▸'): Phrase {
  if (links.length === 0) return [];
  const { isDashed, sign, style } = strokeOf(links, scene);
  const [line, end] = [isDashed ? '╌' : '─', sign ?? head];
  return [span(head === '◂' ? end + line : line + end, style)];
}

/** A whole wire is drawn over a broken one, because their common part does carry traffic. */
export function drawWires(sheet: Sheet, wires: readonly Wire[], scene: Arranged, isThick: boolean): void {
  const drawn = wires
    .map((wire) => ({ ...wire, ...strokeOf(wire.links, scene), cells: cellsAlong(wire.points) }))
    .toSorted((a, b) => Number(b.isDashed) - Number(a.isDashed));
  for (const { isDashed, points, style } of drawn) sheet.line(points, style, isDashed);
  const trip = scene.trips.at(-1);
  const way = trip?.way ?? [];
  const tripStyle = trip?.isAnswered === false ? 'bad' : 'good';
  const isOnWay = ({ from, kind, to }: Link) => kind === 'traffic' && way.includes(from) && way.includes(to);
  const taken = drawn.filter(({ isDashed, isTaken, links }) => !isDashed && (isTaken ?? links.some(isOnWay)));
  for (const { cells, isDashed, style } of isThick ? drawn : [])
    for (const cell of isDashed ? [] : cells) sheet.thicken(cell, style);
  for (const { cells } of taken) {
    if (isThick) for (const cell of cells) sheet.thicken(cell, tripStyle);
    else sheet.thickenAlong(cells, tripStyle);
  }
  const whole = drawn.flatMap(({ cells, isDashed }) => (isDashed ? [] : cells));
  for (const wire of [...drawn, ...taken]) {
    // A broken wire has its cross where it parts from the whole ones.
    const isOwn = (cell: Point) => !wire.isBroken || !whole.some(({ x, y }) => x === cell.x && y === cell.y);
    const end = wire.cells.findLast(isOwn);
    if (end) sheet.put(end.x, end.y, wire.sign ?? wire.head, taken.includes(wire) ? tripStyle : wire.style);
  }
}
