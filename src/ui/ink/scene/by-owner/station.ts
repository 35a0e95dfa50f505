/** A station is one step on the way of a request: the visitors, a thing of the entrance, or a tier. Wires run between stations. */
import type { Link, Thing, Visitor } from '../../../pictures/facts/thing.ts';
import type { Point } from '../../canvas.ts';
import { type Block, keyed, lines, stacked } from '../parts/block.ts';
import { detailRows } from '../parts/details.ts';
import { type Phrase, separated, twoSpaces, widthOf } from '../parts/phrase.ts';
import type { Area, Sheet } from '../parts/sheet.ts';
import { pillOf } from '../parts/things.ts';
import { visitorCard, visitorInRow, visitorName, visitorRows } from '../parts/visitor.ts';
import { once, type Pen } from './pen.ts';
import { arrowOf, linksBetween, type Wire } from './wires.ts';

export interface Station {
  readonly block: Block;
  /** The keys at which a wire can leave it, and at which one can arrive. */
  readonly callers: readonly string[];
  readonly targets: readonly string[];
  /** Its first row is empty, so a wire passes it without a lane. */
  readonly isOpenAbove?: boolean | undefined;
  /** The callers with a free right side for a wire to leave by; all if undefined. */
  readonly exits?: readonly string[] | undefined;
  /** Where a wire from this key begins, once the station is drawn in `area`. */
  exit(sheet: Sheet, area: Area, key: string): Point;
  /** @returns the ends of the wires for these links. Each begins at the left of the station, in its row */
  entries(sheet: Sheet, area: Area, links: readonly Link[]): Wire[];
}

/** A thing in the first row of its block, with more rows below it. */
export function headed(key: string, head: Phrase, below: readonly Phrase[] = []): Block {
  const block = lines([head, ...below]);
  return {
    ...block,
    draw(sheet, area) {
      block.draw(sheet, area);
      sheet.areas.set(key, { ...area, width: widthOf(head), height: block.height });
    },
  };
}

/** Wires leave after the first row of a thing, or from the side of its frame. */
export function exitOf(sheet: Sheet, station: Area, key: string): Point {
  const { width, x, y } = sheet.areas.get(key) ?? station;
  return sheet.hasLine({ x, y }) ? { x: x + width - 1, y: y + 1 } : { x: x + width + 1, y };
}

export function entriesAtPills(sheet: Sheet, station: Area, links: readonly Link[]): Wire[] {
  return [...new Set(links.map(({ to }) => to))].map((key) => {
    const { x, y } = sheet.areas.get(key) ?? station;
    return { links: links.filter(({ to }) => to === key), head: '▸', points: [{ x: x - 2, y }] };
  });
}

export function visitorsStation(visitors: readonly Visitor[], pen: Pen): Station {
  const { isBrief, lead } = pen.form;
  const all = once(pen, visitors, [lead, isBrief], () => stacked(visitors.map((each) => visitorBlock(each, pen))));
  // The first row inside a card is level with the pills.
  const raised: Block = {
    ...all,
    height: all.height - 1,
    draw: (sheet, area) => all.draw(sheet, { ...area, y: area.y - 1 }),
  };
  const block = lead === 'card' ? raised : all;
  return { block, callers: visitors.map(({ key }) => key), targets: [], exit: exitOf, entries: () => [] };
}

/** Its width does not depend on the answer, so nothing moves when that changes. */
function visitorBlock(visitor: Visitor, pen: Pen): Block {
  const { form, width } = pen;
  const answerWidth = form.isBrief ? 13 : width < 100 ? 16 : 24;
  if (form.lead === 'column' || form.lead === 'stack')
    return headed(visitor.key, visitorName(visitor, pen), visitorRows(visitor, answerWidth, pen.scene.language));
  if (form.lead === 'card') return visitorCard(visitor, pen, answerWidth);
  const length = form.isBrief ? 8 : Math.max(12, Math.min(pen.isLarge ? 48 : 24, width - 70));
  const unanswered = visitorInRow({ ...visitor, answer: '', word: '', health: 'good' }, pen, length, 0);
  return {
    ...headed(visitor.key, visitorInRow(visitor, pen, length, answerWidth)),
    width: widthOf(unanswered) + 1 + answerWidth,
  };
}

/** The pill of a Service, or of a thing of the entrance. */
export function stopOf(thing: Thing, pen: Pen): Phrase {
  return pillOf(thing, pen, {
    isBrief: pen.form.isBrief,
    hasKind: pen.outline.needsKinds && pen.level.pods === 'names',
  });
}

export function entranceStation(thing: Thing, pen: Pen): Station {
  const { isBrief, lead } = pen.form;
  const block = once(pen, thing, [lead, isBrief], () => {
    const [pill, details] = [stopOf(thing, pen), detailRows(thing, pen)];
    if (lead === 'inline') return keyed(thing.key, lines([separated([pill, ...details])]));
    return headed(
      thing.key,
      pill,
      details.map((row) => (isBrief ? row : [twoSpaces, ...row])),
    );
  });
  return { block, callers: [thing.key], targets: [thing.key], exit: exitOf, entries: entriesAtPills };
}

/** The visitors and the entrance in one narrow column. */
export function stackedLead(visitors: readonly Visitor[], entrance: readonly Thing[], pen: Pen): Station {
  const keys = [...visitors, ...entrance].map(({ key }) => key);
  const steps = entrance.map((thing) => {
    const arrow = arrowOf(linksBetween(pen.scene.links, keys, [thing.key]), pen.scene);
    return headed(thing.key, separated([arrow, stopOf(thing, pen)]), detailRows(thing, pen));
  });
  const block = stacked([visitorsStation(visitors, pen).block, ...steps]);
  return { block, callers: keys, targets: [], exit: exitOf, entries: () => [] };
}
