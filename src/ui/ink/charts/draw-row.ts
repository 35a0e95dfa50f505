/**
 * Draws states side by side. The causes of the arrows between neighbours stand above them, and all other arrows pass below the boxes. Tokens sit
 * on the upper edge of their box.
 */
import { type Arrow, type Chart, isStraight, isTaken, lanesOf } from '../../tutor/charts/chart.ts';
import { wrap } from '../../tutor/line.ts';
import { Canvas } from '../canvas.ts';
import type { Theme } from '../theme.ts';
import { arrowStyle, stateStyle, tokenText } from './tokens.ts';

export const boxRows = 3;
const gaps = { least: 2, most: 28 };
/** A box has room for a token such as `●node-1`. */
const shortestName = 7;
const mostLabelRows = 3;

interface Box {
  readonly x: number;
  readonly width: number;
}

export function narrowestRow(states: readonly string[]): number {
  return states.reduce((sum, name) => sum + Math.max(name.length, shortestName) + 2 + gaps.least, -gaps.least);
}

/** @param states  the chart's states that fit into the row */
export function drawRow(states: readonly string[], chart: Chart, width: number, height: number, theme: Theme) {
  const boxes = boxesOf(states, width);
  const arrows = chart.arrows.filter(({ from, to }) => boxes.has(from) && boxes.has(to));
  const boxOf = (state: string) => boxes.get(state) ?? { x: 0, width: 0 };
  const straight = arrows
    .filter((arrow) => isStraight(chart, arrow))
    .map((arrow) => ({ arrow, ...labelBetween(boxOf(arrow.from), boxOf(arrow.to), arrow.label) }));
  const detours = arrows
    .filter((arrow) => !isStraight(chart, arrow))
    .map((arrow) => detourOf(arrow, boxOf(arrow.from), boxOf(arrow.to), width));
  const lanes = lanesOf(detours.map(({ span }) => span));
  const wanted = {
    above: Math.max(0, ...straight.map(({ lines, isInGap }) => (isInGap ? 0 : lines.length))),
    below: Math.max(-1, ...lanes) + 1,
  };
  const spare = height - boxRows;
  const below = Math.min(wanted.below, spare - Math.min(wanted.above, 2, Math.max(0, spare - 1)));
  const top = Math.min(wanted.above, mostLabelRows, spare - below);
  const canvas = new Canvas(width, top + boxRows + below);
  const labelStyle = (arrow: Arrow) => (isTaken(chart, arrow) ? 'accent' : undefined);

  for (const [state, { x, width: wide }] of boxes) {
    const style = stateStyle(chart, state);
    canvas.frame(x, top, wide, boxRows, style);
    canvas.write(x + Math.max(1, (wide - state.length) >> 1), top + 1, state, style === 'accent' ? 'bold' : undefined);
    const tokens = tokenText(chart, state, wide - 2);
    canvas.write(x + ((wide - tokens.length) >> 1), top, tokens, 'success');
  }
  for (const { arrow, lines, isInGap, middle, room } of straight) {
    const [from, to] = [boxOf(arrow.from), boxOf(arrow.to)];
    const style = arrowStyle(chart, arrow);
    const start = from.x + from.width;
    canvas.write(start, top + 1, `${'─'.repeat(to.x - start - 1)}▸`, style);
    const shown = isInGap || lines.length <= top ? lines : [...lines.slice(0, top - 1), lines.slice(top - 1).join(' ')];
    for (const [index, line] of shown.entries()) {
      const y = isInGap ? top + 2 * index : top - shown.length + index;
      if (isInGap || top > 0)
        canvas.write(middle - (Math.min(line.length, room) >> 1), y, line, labelStyle(arrow), room);
    }
  }
  const drawn = detours.flatMap((detour, index) => {
    const lane = lanes[index] ?? 0;
    return lane < below ? { ...detour, y: top + boxRows + lane } : [];
  });
  const edge = top + boxRows - 1;
  for (const { arrow, start, end, y } of drawn)
    canvas.line(
      [
        { x: start, y: edge },
        { x: start, y },
        { x: end, y },
        { x: end, y: edge },
      ],
      arrowStyle(chart, arrow),
    );
  for (const { arrow, end, labelX, y } of drawn) {
    canvas.put(end, edge, '▴', arrowStyle(chart, arrow));
    canvas.write(labelX, y, ` ${arrow.label} `, labelStyle(arrow));
  }
  markCuts(canvas, chart, boxes, top);
  const isWhole = states.length === chart.states.length && below === wanted.below && top === wanted.above;
  return { lines: canvas.rows(theme), isWhole };
}

function boxesOf(states: readonly string[], width: number): ReadonlyMap<string, Box> {
  const spare = width - narrowestRow(states);
  const padding = spare >= 4 * states.length ? 2 : 0;
  const between = Math.max(1, states.length - 1);
  const gap = Math.max(
    gaps.least,
    Math.min(gaps.most, gaps.least + Math.floor((spare - padding * states.length) / between)),
  );
  const widths = states.map((name) => Math.max(name.length, shortestName) + 2 + padding);
  let x = Math.max(0, (width - widths.reduce((sum, each) => sum + each + gap, -gap)) >> 1);
  return new Map(
    states.map((state, index) => {
      const box = { x, width: widths[index] ?? 0 };
      x += box.width + gap;
      return [state, box];
    }),
  );
}

/** A label stands in the gap, above and below its arrow, if it fits. Otherwise it may reach to the middles of both boxes. */
function labelBetween(from: Box, to: Box, label: string) {
  const gap = to.x - from.x - from.width;
  const inGap = wrap(label, gap - 2);
  const isInGap = gap > gaps.least && inGap.length <= 2 && inGap.join(' ') === label;
  const [left, right] = isInGap ? [from.x + from.width, to.x] : [from.x + (from.width >> 1), to.x + (to.width >> 1)];
  const room = right - left - 2;
  return { lines: isInGap ? inGap : wrap(label, room), isInGap, middle: (left + right + 1) >> 1, room };
}

/** The detour leaves right of the middle of one box and arrives left of the middle of the other. A label that is too long stands beside it. */
function detourOf(arrow: Arrow, from: Box, to: Box, width: number) {
  const [start, end] = [from.x + (from.width >> 1) + 1, to.x + (to.width >> 1) - 1];
  const [left, right] = [Math.min(start, end), Math.max(start, end)];
  const length = arrow.label.length + 2;
  const beside = right + length < width ? right + 1 : Math.max(0, left - length);
  const labelX = length < right - left ? (left + right + 1 - length) >> 1 : beside;
  return { arrow, start, end, labelX, span: [Math.min(left, labelX), Math.max(right, labelX + length)] as const };
}

/** Shows on which side states are left out. */
function markCuts(canvas: Canvas, { states }: Chart, boxes: ReadonlyMap<string, Box>, top: number): void {
  const all = [...boxes.values()];
  const [first, last] = [all[0], all.at(-1)];
  if (first && !boxes.has(states[0] ?? '')) canvas.put(Math.max(0, first.x - 1), top + 1, '…', 'dim');
  if (last && !boxes.has(states.at(-1) ?? ''))
    canvas.put(Math.min(canvas.width - 1, last.x + last.width), top + 1, '…', 'dim');
}
