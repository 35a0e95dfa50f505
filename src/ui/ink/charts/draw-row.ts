/** Draws states side by side, with their tokens inside. Arrows that do not lead to the next box pass below. The last transition is thick. */
import { type Arrow, type Chart, isLit, lanesOf, stateOf, tokensIn } from '../../pictures/charts/chart.ts';
import { wrap } from '../../words/line.ts';
import { Canvas, cellsAlong } from '../canvas.ts';
import type { Theme } from '../theme.ts';
import { type Box, type RowLayout, rowLayout } from './row-layout.ts';
import { arrowStyle, fillWithTokens, writeTokens } from './tokens.ts';

export const boxRows = 3;
const mostLabelRows = 3;
const mostTokenRows = 3;
const tokenRowsInLargePrint = 7;

type Detour = ReturnType<typeof detourOf>;

/**
 * @param isLarge  for a projector: the boxes are tall, and those with a token are filled
 * @returns the lines, the states in them, and the arrows that have their label
 */
export function drawRow(chart: Chart, width: number, height: number, theme: Theme, isLarge: boolean) {
  const roomAbove = Math.min(mostLabelRows, height - boxRows - 1);
  const layout = rowLayout(chart, width, roomAbove >= 2);
  const boxOf = (state: string) => layout.boxes.get(state) ?? { x: 0, width: 0 };
  const above = layout.straight
    .flatMap(({ arrow, lines }) => (lines.length > 0 ? [] : labelAbove(arrow, boxOf(arrow.from), boxOf(arrow.to))))
    .filter(({ arrow, lines }) => lines.length <= roomAbove && lines.join(' ') === arrow.label);
  const top = Math.max(0, ...above.map(({ lines }) => lines.length));
  const all = layout.detours.map((arrow) => detourOf(arrow, boxOf(arrow.from), boxOf(arrow.to), width));
  const below = Math.min(lanesFor(all), height - top - boxRows);
  const tokenRows = isLarge ? tokenRowsInLargePrint : Math.min(mostTokenRows, chart.tokens.length);
  const bottom = top + 1 + Math.max(1, Math.min(tokenRows, height - top - below - 2));
  const canvas = new Canvas(width, bottom + 1 + below);

  for (const [state, box] of layout.boxes) drawBox(canvas, chart, state, box, top, bottom);
  if (isLarge)
    for (const [state, { x, width }] of layout.boxes)
      fillWithTokens(canvas, chart, state, { x: x + 1, y: top + 1, width: width - 2, height: bottom - top - 1 });
  for (const { arrow, lines } of layout.straight) {
    const start = boxOf(arrow.from).x + boxOf(arrow.from).width;
    const gap = boxOf(arrow.to).x - start;
    const style = arrowStyle(chart, arrow);
    canvas.write(start, top + 1, `${(isLit(chart, arrow) ? '━' : '─').repeat(gap - 1)}▸`, style);
    for (const [index, line] of lines.entries())
      canvas.write(start + ((gap - line.length) >> 1), top + 2 * index, line, style);
  }
  for (const { arrow, lines, middle } of above)
    for (const [index, line] of lines.entries())
      canvas.write(middle - (line.length >> 1), top - lines.length + index, line, arrowStyle(chart, arrow));
  markCuts(canvas, chart, layout, top + 1);
  const detours = detoursThatFit(chart, all, below);
  drawDetours(canvas, chart, detours, bottom);
  const labelled = [...layout.straight.filter(({ lines }) => lines.length > 0), ...above, ...detours];
  return { lines: canvas.rows(theme), states: [...layout.boxes.keys()], labelled: labelled.map(({ arrow }) => arrow) };
}

function drawBox(canvas: Canvas, chart: Chart, state: string, { x, width }: Box, top: number, bottom: number): void {
  canvas.frame(x, top, width, bottom - top + 1);
  if (chart.actor && stateOf(chart.actor) === state)
    for (let y = top; y <= bottom; y++)
      for (let column = x; column < x + width; column++) canvas.thicken({ x: column, y }, 'accent');
  canvas.write(
    x + 1,
    top,
    state.length + 4 <= width ? ` ${state} ` : state,
    tokensIn(chart, state).length > 0 ? 'bold' : undefined,
  );
  writeTokens(canvas, chart, state, { x: x + 1, y: top + 1 }, width - 2, bottom - top - 1);
}

/** Shows where states are left out between two boxes. */
function markCuts(canvas: Canvas, { states }: Chart, { boxes, straight }: RowLayout, y: number): void {
  for (const [state, { x }] of boxes)
    if (
      x > 0 &&
      !boxes.has(states[states.indexOf(state) - 1] ?? '') &&
      !straight.some(({ arrow }) => arrow.to === state)
    )
      canvas.put(x - 2, y, '…', 'dim');
}

/** The label may reach to the middles of both boxes. */
function labelAbove(arrow: Arrow, from: Box, to: Box) {
  const [left, right] = [from.x + (from.width >> 1), to.x + (to.width >> 1)];
  return { arrow, lines: wrap(arrow.label, right - left - 2), middle: (left + right + 1) >> 1 };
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

function lanesFor(detours: readonly Detour[]): number {
  return Math.max(-1, ...lanesOf(detours.map(({ span }) => span))) + 1;
}

/** The lit one comes first, then the longest, which closes the main cycle. */
function detoursThatFit(chart: Chart, all: readonly Detour[], lanes: number): readonly Detour[] {
  if (lanesFor(all) <= lanes) return all;
  const weight = ({ arrow, end, start }: Detour) => (isLit(chart, arrow) ? Number.MAX_SAFE_INTEGER : start - end);
  const kept: Detour[] = [];
  for (const detour of all.toSorted((a, b) => weight(b) - weight(a)))
    if (lanesFor([...kept, detour]) <= lanes) kept.push(detour);
  return kept;
}

function drawDetours(canvas: Canvas, chart: Chart, detours: readonly Detour[], edge: number): void {
  const lanes = lanesOf(detours.map(({ span }) => span));
  const placed = detours.map((detour, index) => ({ ...detour, y: edge + 1 + (lanes[index] ?? 0) }));
  for (const { arrow, start, end, labelX, y } of placed.sort(
    (a, b) => Number(isLit(chart, a.arrow)) - Number(isLit(chart, b.arrow)),
  )) {
    const style = arrowStyle(chart, arrow);
    const way = [
      { x: start, y: edge },
      { x: start, y },
      { x: end, y },
      { x: end, y: edge },
    ];
    canvas.line(way, style);
    if (isLit(chart, arrow)) for (const cell of cellsAlong(way)) canvas.thicken(cell, style);
    if (chart.actor && stateOf(chart.actor) === arrow.from) canvas.thicken({ x: start, y: edge }, 'accent');
    canvas.put(end, edge, '▴', style);
    canvas.write(labelX, y, ` ${arrow.label} `, style);
  }
}
