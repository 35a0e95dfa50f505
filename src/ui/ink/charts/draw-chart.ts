/** Draws a statechart in characters, below a caption: as a row of boxes if all fits, else as a column, else as a row of the states that matter most. */
import { type Chart, isLit } from '../../pictures/charts/chart.ts';
import { columnOf } from '../../pictures/charts/column.ts';
import { asidesOf } from '../../pictures/charts/headline.ts';
import { cells, clip, neutralise } from '../../words/line.ts';
import type { Theme } from '../theme.ts';
import { drawColumn } from './draw-column.ts';
import { boxRows, drawRow } from './draw-row.ts';

/** @param isLarge  for a projector, which always has the row. @returns at most `height` lines */
export function drawChart(chart: Chart, width: number, height: number, theme: Theme, isLarge = false): string[] {
  if (width <= 0 || height <= 0) return [];
  if (height <= boxRows) return [clip(theme.state(chart.headline.health, neutralise(chart.headline.text)), width)];
  const { labelled, lines, states } = drawRow(chart, width, height - 1, theme, isLarge);
  const isWhole = states.length === chart.states.length && labelled.length === chart.arrows.length;
  if (!isWhole && !isLarge && columnOf(chart).rows.length < height)
    return [caption(chart, chart.states, false, width, theme), ...drawColumn(chart, width, theme)];
  return [caption(chart, states, !labelled.some((arrow) => isLit(chart, arrow)), width, theme), ...lines];
}

/** The title, and what the boxes do not show. The title gives way to an instance that would otherwise be missing. */
function caption(chart: Chart, states: readonly string[], namesCause: boolean, width: number, theme: Theme): string {
  const { actor, lit, title } = chart;
  const asides = asidesOf(chart, states).map(({ health, text }) => theme.state(health, neutralise(text)));
  const cause = namesCause && actor && lit ? [theme.paint('accent', `━▸ ${neutralise(actor.name)}: ${lit.label}`)] : [];
  const heading = theme.paint('heading', title);
  const forms = [
    [heading, ...asides, ...cause],
    [heading, ...asides],
    ...asides.map((_, dropped) => asides.slice(0, asides.length - dropped)),
  ];
  return forms.map((parts) => parts.join('   ')).find((line) => cells(line) <= width) ?? clip(heading, width);
}
