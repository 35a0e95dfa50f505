/** A station is one step on the way of a request: the visitors, a thing of the entrance, or a tier. Wires run between stations. */
import type { Link, Thing } from '../../../pictures/facts/thing.ts';
import type { Point } from '../../canvas.ts';
import { type Block, lines } from '../parts/block.ts';
import type { Phrase } from '../parts/phrase.ts';
import type { Area, Sheet } from '../parts/sheet.ts';
import { pillOf } from '../parts/things.ts';
import type { Pen } from './pen.ts';
import type { Wire } from './wires.ts';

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

/** A thing in one row. Its area ends with its words, where its wire begins. */
export function headed(key: string, head: Phrase): Block {
  const block = lines([head]);
  return {
    ...block,
    draw(sheet, area) {
      block.draw(sheet, area);
      sheet.areas.set(key, { ...area, width: block.width, height: 1 });
    },
  };
}

export function exitOf(sheet: Sheet, station: Area, key: string): Point {
  const { width, x, y } = sheet.areas.get(key) ?? station;
  return { x: x + width + 1, y };
}

export function entriesAtPills(sheet: Sheet, station: Area, links: readonly Link[]): Wire[] {
  return [...new Set(links.map(({ to }) => to))].map((key) => {
    const { x, y } = sheet.areas.get(key) ?? station;
    return { links: links.filter(({ to }) => to === key), head: '▸', points: [{ x: x - 2, y }] };
  });
}

/** The pill of a Service, or of a thing of the entrance. The wires of a Service show its endpoints, so it has a word only for trouble. */
export function stopOf(thing: Thing, pen: Pen): Phrase {
  return pillOf(thing, pen, {
    isBrief: pen.form.isBrief || (thing.shape === 'service' && !thing.isMissing),
    hasKind: !pen.form.isBrief || pen.outline.needsKinds,
  });
}
