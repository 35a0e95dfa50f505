/** Moves the selection on the map with the arrow keys. */
import type { MapItem } from './sketch.ts';

export type Direction = 'down' | 'left' | 'right' | 'up';

/** Height of a row in columns: a terminal cell is about twice as high as wide. */
const rowHeight = 2;
/** Weight of the sideways distance, which prefers items straight ahead to nearer ones at the side. */
const asideCost = 4;

/** @returns the id of the next item in that direction; `marked` if there is none */
export function walk(items: readonly MapItem[], marked: string, direction: Direction): string {
  const from = items.find(({ id }) => id === marked);
  if (!from) return items[0]?.id ?? marked;
  let best = marked;
  let least = Number.POSITIVE_INFINITY;
  for (const item of items) {
    const along = item.x - from.x;
    const down = (item.y - from.y) * rowHeight;
    const [ahead, aside] = {
      right: [along, down],
      left: [-along, down],
      down: [down, along],
      up: [-down, along],
    }[direction] as [number, number];
    const cost = ahead + asideCost * Math.abs(aside);
    if (ahead <= 0 || cost >= least) continue;
    least = cost;
    best = item.id;
  }
  return best;
}
