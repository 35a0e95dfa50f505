/** Draws a statechart in characters: as a row of boxes if they fit, else as a column, else as the part of the row around the last move. */
import type { Chart } from '../../tutor/charts/chart.ts';
import { columnOf } from '../../tutor/charts/column.ts';
import { cells, clip, neutralise } from '../../tutor/line.ts';
import type { Theme } from '../theme.ts';
import { drawColumn } from './draw-column.ts';
import { boxRows, drawRow, narrowestRow } from './draw-row.ts';

/** @returns at most `height` lines */
export function drawChart(chart: Chart, width: number, height: number, theme: Theme): string[] {
  if (width <= 0 || height <= 0) return [];
  const row = height >= boxRows ? drawRow(partThatFits(chart, width), chart, width, height, theme) : undefined;
  if (!row?.isWhole && columnOf(chart).rows.length <= height) return drawColumn(chart, width, theme);
  return row?.lines ?? drawPaths(chart, width, height, theme);
}

/** Drops states at the ends: the first ones, unless the token that moved last is there. */
function partThatFits(chart: Chart, width: number): readonly string[] {
  const [token] = chart.tokens;
  const states = [...chart.states];
  while (states.length > 1 && narrowestRow(states) > width) {
    if (states[0] === token?.path[token.at]) states.pop();
    else states.shift();
  }
  return states;
}

/** `cp-1: follower ▸ candidate ▸ leader`, without the oldest states if they do not fit. */
function drawPaths({ tokens }: Chart, width: number, height: number, theme: Theme): string[] {
  return tokens.slice(0, height).map(({ name, path }) => {
    const line = (from: number) => {
      const passed = path.slice(from, -1).map((state) => `${state} ▸ `);
      const way = `${from > 0 ? '… ' : ''}${passed.join('')}${theme.paint('accent', path.at(-1) ?? '')}`;
      return `${theme.paint('bold', `● ${neutralise(name)}`)}: ${way}`;
    };
    const from = path.findIndex((_, index) => cells(line(index)) <= width);
    return clip(line(from < 0 ? path.length - 1 : from), width);
  });
}
