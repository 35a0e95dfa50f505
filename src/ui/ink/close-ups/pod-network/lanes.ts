/** The lines on which the request runs to the right and its answer to the left. What a packet has passed is thick. */
import { hasReached, type Leg, type Place, type PodWay } from '../../../pictures/close-ups/pod-network/data.ts';
import { glyphs } from '../../../words/health.ts';
import { cells } from '../../../words/line.ts';
import type { Canvas } from '../../canvas.ts';
import type { RowSpace } from '../../shapes.ts';
import type { Style } from '../../theme.ts';

export type Direction = 'there' | 'back';

/** The places at the left and at the right end of a line. */
export type Span = readonly [left: Place, right: Place];

export interface Stroke {
  readonly sign: string;
  readonly style: Style;
}

const unused: Stroke = { sign: '─', style: 'border' };
const cut: Stroke = { sign: '╌', style: 'bad' };
const tips = { there: '▸', back: '◂' } as const;

function inOrder([left, right]: Span, direction: Direction): Span {
  return direction === 'there' ? [left, right] : [right, left];
}

function passed({ state }: Leg, sign = '━'): Stroke {
  return { sign, style: state === 'underWay' ? 'info' : 'good' };
}

export function strokeOf(way: PodWay, direction: Direction, span: Span): Stroke {
  const isMissing = way.machines.some(({ parts }) => parts.some((part) => part.isMissing && span.includes(part.at)));
  if (isMissing) return cut;
  return hasReached(way, direction, inOrder(span, direction)[1]) ? passed(way[direction]) : unused;
}

/** Whether the routes or rules of a machine stop the packet between these places. */
export function endsWithin(way: PodWay, direction: Direction, span: Span): boolean {
  const { reached, state } = way[direction];
  const [from, to] = inOrder(span, direction);
  if (state !== 'lost' || (reached !== 'callerNode' && reached !== 'targetNode')) return false;
  if (reached === from) return way.wire !== undefined && from === (direction === 'there' ? 'targetNode' : 'callerNode');
  return hasReached(way, direction, from) && (reached === to || !hasReached(way, direction, to));
}

/** A line within a machine. @param hasTip  it ends at a box */
export function drawLane(
  canvas: Canvas,
  way: PodWay,
  direction: Direction,
  span: Span,
  row: RowSpace,
  hasTip: boolean,
): void {
  const { x, y, width } = row;
  if (width <= 0) return;
  const { sign, style } = strokeOf(way, direction, span);
  canvas.write(x, y, sign.repeat(width), style);
  const end = direction === 'there' ? x + width - 1 : x;
  if (endsWithin(way, direction, span)) canvas.put(end, y, glyphs.broken, 'bad');
  else if (hasTip && sign === '━') canvas.put(end, y, tips[direction], style);
}

/** The line between two machines. @param label  stands on it, unless it leads to a third machine */
export function drawWireLane(
  canvas: Canvas,
  way: PodWay,
  direction: Direction,
  row: RowSpace,
  hasTip: boolean,
  label = '',
): void {
  const { x, y, width } = row;
  const leg = way[direction];
  const [from, to] = inOrder(['callerNode', 'targetNode'], direction);
  const thick = passed(leg, way.wire?.tunnel ? '═' : '━');
  /** @param offset  from the sender's end */
  const write = (offset: number, text: string, style: Style) =>
    canvas.write(direction === 'there' ? x + offset : x + width - offset - cells(text), y, text, style);
  if (leg.reached === 'wire') {
    const { sign, style } = leg.state === 'lost' ? cut : thick;
    const words = [leg.state === 'lost' ? glyphs.broken : '', cells(leg.detour) + 5 <= width ? leg.detour : ''];
    const end = (direction === 'there' ? words : words.toReversed()).filter(Boolean).join(' ');
    const length = Math.max(0, Math.min(Math.floor(width / 2), width - cells(end) - 3));
    write(0, sign.repeat(length), style);
    write(length, tips[direction], style);
    write(length + 2, end, style);
    return;
  }
  const hasCrossed = hasReached(way, direction, to);
  const { sign, style } = hasCrossed ? thick : unused;
  write(0, sign.repeat(width), style);
  if (hasCrossed && hasTip) write(width - 1, tips[direction], style);
  const text = (hasCrossed && leg.detour) || label;
  if (text !== '' && cells(text) + 4 <= width)
    canvas.write(x + Math.floor((width - cells(text) - 2) / 2), y, ` ${text} `, hasCrossed ? undefined : 'dim');
  if (leg.state !== 'tooBig') return;
  write(way.fault === from ? 0 : width - 1, glyphs.broken, 'bad');
  if (way.fault !== from) write(width - 2, tips[direction], style);
}
