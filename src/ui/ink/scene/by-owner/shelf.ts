/** Stations side by side, with the wires between them. A call that gets no wire is named below its caller. */

import type { Link } from '../../../pictures/facts/thing.ts';
import { shortened } from '../../../words/shortened.ts';
import { type Block, largest, lines, stacked, total, widestOf, widthsIn } from '../parts/block.ts';
import { flowed, type Phrase, separated, span } from '../parts/phrase.ts';
import type { Area, Sheet } from '../parts/sheet.ts';
import { partWordsIn } from '../parts/words.ts';
import type { Pen } from './pen.ts';
import type { Station } from './station.ts';
import { arrowOf, linksBetween } from './wires.ts';

const mostLanes = 2;
const longestCallee = 22;
const mostCalleeRows = 2;

interface Call {
  readonly from: number;
  readonly to: number;
  readonly links: readonly Link[];
  readonly hasLane: boolean;
}

/** ` ─▸ ` */
export const stationGap = 4;

/** @param inlineCount  so many stations at the start stand in the first row of the next one */
export function shelfOf(stations: readonly Station[], pen: Pen, inlineCount: number): Block {
  const { calls, lanes, unwired } = callsOf(stations, pen);
  const blocks = stations.map(({ block }, index) =>
    stacked([block, lines(calleeRows(unwired[index] ?? [], block.width, pen))]),
  );
  const [inline, placed] = [blocks.slice(0, inlineCount), blocks.slice(inlineCount)];
  const top = lanes.length;
  // A row of words would cover the tier below.
  const isCovering = inline.some((_, index) => unwired[index]?.length);
  return {
    width: isCovering ? Number.POSITIVE_INFINITY : total(widthsIn(placed, 0), stationGap),
    widest: total(placed.map(widestOf), stationGap),
    height: top + largest(blocks.map(({ height }) => height)),
    draw(sheet, area) {
      const row = { ...area, y: area.y + top };
      const areas = [...areasIn({ ...row, width: 0 }, inline), ...areasIn(row, placed)];
      for (const [index, block] of blocks.entries()) block.draw(sheet, areas[index] ?? area);
      // The tier below the inline stations is entered after them.
      const leftOf = (index: number) => {
        const before = index === inlineCount ? areas[index - 1] : undefined;
        return before ? before.x + before.width + stationGap : (areas[index]?.x ?? 0);
      };
      for (const call of calls) {
        const lane = call.hasLane ? area.y + top - 1 - lanes.indexOf(call.from) : undefined;
        wire(sheet, pen, call, stations, areas, { lane, descent: leftOf(call.to) - 3 });
      }
    },
  };
}

function areasIn({ width, x, y }: Area, blocks: readonly Block[]): Area[] {
  const widths = widthsIn(blocks, width - stationGap * (blocks.length - 1));
  const leftOf = (index: number) => x + total([...widths.slice(0, index), 0], stationGap);
  return blocks.map(({ height }, index) => ({ x: leftOf(index), y, width: widths[index] ?? 0, height }));
}

/** A wire leads only to the right. */
function callsOf(stations: readonly Station[], { form, outline }: Pen) {
  const calls: Call[] = [];
  const lanes: number[] = [];
  const unwired = stations.map((station, from) => {
    const leaving = station.callers
      .flatMap((key) => outline.leaving.get(key) ?? [])
      .filter(({ to }) => !station.callers.includes(to));
    let left = leaving;
    for (let to = from + 1; to < stations.length && left.length > 0; to++) {
      const links = linksBetween(leaving, station.exits ?? station.callers, stations[to]?.targets ?? []);
      const passed = stations.slice(from + 1, to);
      const hasLane = !passed.every(({ isOpenAbove }) => isOpenAbove);
      const needsLane = hasLane && !lanes.includes(from);
      if (links.length === 0 || (needsLane && (!form.hasLanes || lanes.length === mostLanes))) continue;
      if (needsLane) lanes.push(from);
      calls.push({ from, to, links, hasLane });
      left = left.filter((link) => !links.includes(link));
    }
    return left;
  });
  // The lane of a later caller is the lower one, so that the wires cross less.
  return { calls, lanes: lanes.toReversed(), unwired };
}

/** `─▸ api, ╌✗ db`. Without the comma, one callee would seem to call the next. */
export function calleesOf(links: readonly Link[], { outline, scene }: Pick<Pen, 'outline' | 'scene'>): Phrase[] {
  return [...new Set(links.map(({ to }) => to))].map((key, index, all) => {
    const own = links.filter(({ to }) => to === key);
    const [kind, namespace] = key.split('/');
    // A Service in another namespace is called by its longer name.
    const isAbroad = kind === 'service' && own.some(({ from }) => (from.split('/')[1] ?? namespace) !== namespace);
    const name = `${outline.names.get(key) ?? ''}${isAbroad ? `.${namespace}` : ''}`;
    return separated([
      arrowOf(own, scene),
      [span(shortened(name, longestCallee) + (index < all.length - 1 ? ',' : ''))],
    ]);
  });
}

function calleeRows(links: readonly Link[], width: number, pen: Pen): Phrase[] {
  const callees = calleesOf(links, pen);
  const rows = flowed(callees, width);
  if (rows.length <= mostCalleeRows) return rows;
  const more = [span(partWordsIn[pen.scene.language].more(callees.length - mostCalleeRows), 'dim')];
  return [...callees.slice(0, mostCalleeRows), more];
}

interface Way {
  /** The row above the stations in which it passes others. */
  readonly lane: number | undefined;
  /** The column before its target in which it changes its row. */
  readonly descent: number;
}

function wire(
  sheet: Sheet,
  pen: Pen,
  call: Call,
  stations: readonly Station[],
  areas: readonly Area[],
  { descent, lane }: Way,
): void {
  const [caller, target, start, end] = [stations[call.from], stations[call.to], areas[call.from], areas[call.to]];
  if (!caller || !target || !start || !end) return;
  const rise = start.x + start.width + 1;
  // Its row above the stations that it passes.
  const passage = lane ?? (call.to > call.from + 1 ? end.y : undefined);
  for (const entry of target.entries(sheet, end, call.links)) {
    const rowOf = ({ from }: Link) => caller.exit(sheet, start, from).y;
    const y = entry.points[0]?.y ?? end.y;
    for (const row of new Set(entry.links.map(rowOf))) {
      const links = entry.links.filter((link) => rowOf(link) === row);
      const side = caller.exit(sheet, start, links[0]?.from ?? '');
      // A wire leaves to the right before it turns.
      const exit =
        side.y === (passage ?? y)
          ? side
          : { ...side, x: Math.min(side.x, (passage === undefined ? descent : rise) - 1) };
      const over =
        passage === undefined
          ? [{ x: descent, y: exit.y }]
          : [
              { x: rise, y: exit.y },
              { x: rise, y: passage },
              { x: descent, y: passage },
            ];
      pen.wires.push({ links, head: entry.head, points: [exit, ...over, { x: descent, y }, ...entry.points] });
    }
  }
}
