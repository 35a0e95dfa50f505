/** Lays states out from top to bottom, with their tokens beside them. It suits a phone, and any number of arrows. */
import { isLit, tokensIn } from '../../pictures/charts/chart.ts';
import { columnOf } from '../../pictures/charts/column.ts';
import { wrap } from '../../words/line.ts';
import {
  type ArrowShape,
  arrowPath,
  type ChartLayout,
  type Drawn,
  keyedTokens,
  labelLetter,
  lineHeight,
  margin,
  mostTokens,
  nameHeight,
  type Point,
  stateWidth,
  tokenGap,
  tokenHeight,
  tokenWidth,
} from '../frame/chart.ts';

const laneWidth = 14;
/** From the left edge of the states to the line below them, and from there to the labels. */
const indent = { spine: 22, label: 12 };
/** A phone has low rows, so that the chart is not scaled to small print. */
const narrowBelow = 520;
const rowSizes = {
  usual: { stateHeight: nameHeight, arrowPadding: 12 },
  low: { stateHeight: 24, arrowPadding: 4 },
};

export function columnLayout(chart: Drawn, room: number): ChartLayout {
  const { rows, lanes } = columnOf(chart);
  const { arrowPadding, stateHeight } = room < narrowBelow ? rowSizes.low : rowSizes.usual;
  const tokens = keyedTokens(chart);
  const left = margin + (lanes === 0 ? 0 : lanes * laneWidth + 8);
  const spine = left + indent.spine;
  const boxWidth = Math.max(...chart.states.map(stateWidth));
  const slot = { width: tokenWidth(chart) + tokenGap, height: tokenHeight + tokenGap };
  const tokensLeft = left + boxWidth + 8;
  const across = Math.max(1, Math.min(tokens.length, Math.floor((room - tokensLeft) / slot.width)));
  const labelLeft = spine + indent.label;
  const letters = Math.max(16, Math.floor((room - labelLeft - margin) / labelLetter));

  let y = margin;
  const placed = rows.map((row, index) => {
    const lines = row.kind === 'arrow' ? wrap(row.arrow.label, letters) : [];
    const tokenRows =
      row.kind === 'state' ? Math.ceil(Math.min(mostTokens, tokensIn(chart, row.state).length) / across) : 0;
    const height =
      row.kind === 'state' ? Math.max(stateHeight, tokenRows * slot.height) : lines.length * lineHeight + arrowPadding;
    // Without an arrow from the row above, a state needs its own distance.
    const above = rows[index - 1];
    if (row.kind === 'state' && above && (above.kind === 'state' || above.lane !== undefined)) y += 8;
    const top = y;
    y += height;
    return { row, lines, top, height };
  });
  const boxOf = (state: string) =>
    placed.find(({ row }) => row.kind === 'state' && row.state === state) ?? { top: 0, height: 0 };

  const arrows = placed.flatMap(({ row, lines, top, height }): ArrowShape[] => {
    if (row.kind === 'state') return [];
    const { arrow, lane } = row;
    const [from, to] = [boxOf(arrow.from), boxOf(arrow.to)];
    const [middle, x, end] = [top + height / 2, left - 8 - ((lane ?? 0) + 1) * laneWidth, to.top + to.height / 2];
    const way: Point[] =
      lane === undefined
        ? [[spine, to.top - 2]]
        : [
            [spine, middle],
            [x, middle],
            [x, end],
            [left - 2, end],
          ];
    const path = arrowPath([[spine, from.top + from.height], ...way]);
    const label = { x: labelLeft, y: top + (arrowPadding + lineHeight) / 2, anchor: 'start', lines } as const;
    return [{ key: `${arrow.from} ${arrow.to}`, path, isLit: isLit(chart, arrow), label }];
  });
  const longest = Math.max(0, ...placed.flatMap(({ lines }) => lines.map(({ length }) => length)));
  return {
    width: Math.ceil(
      Math.max(tokensLeft + (tokens.length > 0 ? across * slot.width : 0), labelLeft + longest * labelLetter) + margin,
    ),
    height: y + margin,
    states: chart.states.map((name) => {
      const { top, height } = boxOf(name);
      return { name, x: left, y: top, width: boxWidth, height, isHeld: tokensIn(chart, name).length > 0 };
    }),
    arrows,
    tokens: tokens.map(({ key, state, ...token }) => {
      const here = tokens.filter((other) => other.state === state);
      const place = here.findIndex((other) => other.key === key);
      const { top, height } = boxOf(state);
      const line = Math.floor(place / across) - (Math.ceil(here.length / across) - 1) / 2;
      const x = tokensLeft + ((place % across) + 0.5) * slot.width;
      return { ...token, key, x, y: top + height / 2 + line * slot.height, width: slot.width - tokenGap };
    }),
  };
}
