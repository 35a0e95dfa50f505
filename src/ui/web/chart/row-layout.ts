/** Lays states out side by side, with their tokens inside. Arrows that do not lead to the next state pass below. */
import { isLit, isStraight, lanesOf, tokensIn } from '../../pictures/charts/chart.ts';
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
  stateWidth,
  tokenGap,
  tokenHeight,
  tokenWidth,
} from '../frame/chart.ts';

const gaps = { least: 30, labelled: 96, most: 150 };
const laneHeight = 34;
const mostDetours = 4;
/** A row may be shrunk to this, so that it fits. */
const smallestScale = 0.85;

/** @returns undefined if a row would be too wide or too tangled */
export function rowLayout(chart: Drawn, room: number): ChartLayout | undefined {
  const tokens = keyedTokens(chart);
  const slot = { width: tokenWidth(chart) + tokenGap, height: tokenHeight + tokenGap };
  const widths = chart.states.map((name) => Math.max(stateWidth(name), slot.width + 8));
  const filled = widths.reduce((sum, each) => sum + each, 2 * margin);
  const between = Math.max(1, widths.length - 1);
  const gap = Math.max(gaps.least, Math.min(gaps.most, Math.floor((room - filled) / between)));
  const used = filled + gap * (widths.length - 1);
  const detours = chart.arrows.filter((arrow) => !isStraight(chart, arrow));
  if (used * smallestScale > room || detours.length > mostDetours) return undefined;

  const width = Math.max(used, room);
  const lefts = widths.map((_, index) =>
    widths.slice(0, index).reduce((x, each) => x + each + gap, margin + (width - used) / 2),
  );
  const edgesOf = (state: string) => {
    const index = chart.states.indexOf(state);
    const [left = 0, wide = 0] = [lefts[index], widths[index]];
    return { left, middle: left + wide / 2, right: left + wide };
  };
  const isLabelInGap = gap >= gaps.labelled;
  const straight = chart.arrows
    .filter((arrow) => isStraight(chart, arrow))
    .map((arrow) => {
      const [from, to] = [edgesOf(arrow.from), edgesOf(arrow.to)];
      const labelRoom = isLabelInGap ? gap - 10 : gap + Math.min(from.right - from.left, to.right - to.left) - 14;
      return { arrow, from, to, lines: wrap(arrow.label, Math.floor(labelRoom / labelLetter)) };
    });
  const labelHeight = Math.max(0, ...straight.map(({ lines }) => lines.length)) * lineHeight;
  const tokenRows = Math.min(mostTokens, chart.tokens.length);
  const boxHeight = nameHeight + (tokenRows === 0 ? 0 : tokenRows * slot.height + tokenGap);
  const top = margin + (isLabelInGap ? Math.max(0, labelHeight + 6 - boxHeight / 2) : labelHeight + 8);
  const [level, bottom] = [top + boxHeight / 2, top + boxHeight];

  const forward = straight.map(({ arrow, from, to, lines }): ArrowShape => {
    const x = (from.right + to.left) / 2;
    const end = isLabelInGap ? level - 6 : top - 8;
    return {
      key: `${arrow.from} ${arrow.to}`,
      path: arrowPath([
        [from.right, level],
        [to.left - 2, level],
      ]),
      isLit: isLit(chart, arrow),
      ...(!isLabelInGap && { leader: `M${x},${end + 3}V${level - 5}` }),
      label: { x, y: end - (lines.length - 0.5) * lineHeight, anchor: 'middle', lines },
    };
  });
  const ends = detours.map((arrow) => {
    const [start, end] = [edgesOf(arrow.from).middle + 12, edgesOf(arrow.to).middle - 12];
    const half = (arrow.label.length * labelLetter) / 2;
    const x = Math.max(half, Math.min(width - half, (start + end) / 2));
    return { arrow, start, end, x, span: [Math.min(start, end, x - half), Math.max(start, end, x + half)] as const };
  });
  const lanes = lanesOf(ends.map(({ span }) => span));
  const back = ends.map(({ arrow, start, end, x }, index): ArrowShape => {
    const y = bottom + 22 + (lanes[index] ?? 0) * laneHeight;
    return {
      key: `${arrow.from} ${arrow.to}`,
      path: arrowPath([
        [start, bottom],
        [start, y],
        [end, y],
        [end, bottom + 2],
      ]),
      isLit: isLit(chart, arrow),
      label: { x, y: y + 12, anchor: 'middle', lines: [arrow.label] },
    };
  });
  return {
    width,
    height: bottom + margin + (lanes.length === 0 ? 0 : 8 + (Math.max(...lanes) + 1) * laneHeight),
    states: chart.states.map((name, index) => ({
      name,
      x: lefts[index] ?? 0,
      y: top,
      width: widths[index] ?? 0,
      height: boxHeight,
      isHeld: tokensIn(chart, name).length > 0,
    })),
    arrows: [...forward, ...back],
    tokens: tokens.map(({ key, state, ...token }) => {
      const here = tokens.filter((other) => other.state === state);
      const place = here.findIndex((other) => other.key === key);
      const x = edgesOf(state).middle;
      const y = top + nameHeight + place * slot.height + tokenHeight / 2;
      return { ...token, key, x, y, width: slot.width - tokenGap };
    }),
  };
}
