/** Places states side by side. The places do not depend on the tokens, so the boxes stand still while those move. */
import { type Arrow, type Chart, isStraight } from '../../pictures/charts/chart.ts';

export interface Box {
  readonly x: number;
  readonly width: number;
}

export interface RowLayout {
  readonly boxes: ReadonlyMap<string, Box>;
  /** The arrows between neighbours. `lines` stand above and below the arrow; there are none if the gaps are too narrow. */
  readonly straight: readonly { readonly arrow: Arrow; readonly lines: readonly string[] }[];
  readonly detours: readonly Arrow[];
}

const gaps = { least: 2, most: 22 };
/** A box has room for `node-1` at least, and grows until it holds `● web-…-jw7zc`. */
const boxWidths = { least: 8, most: 17 };

const narrowest = (state: string) => Math.max(boxWidths.least, state.length + 2);
const sum = (numbers: readonly number[]) => numbers.reduce((all, each) => all + each, 0);

/** @param hasRoomAbove  whole labels can stand above the boxes, which is better than brief ones between them */
export function rowLayout(chart: Chart, width: number, hasRoomAbove: boolean): RowLayout {
  const states = statesThatFit(chart, width);
  const arrows = chart.arrows.filter(({ from, to }) => states.includes(from) && states.includes(to));
  const links = states
    .slice(1)
    .map((state) => arrows.find((arrow) => arrow.to === state && isStraight({ states, arrows }, arrow)));
  const gapOf = (lines: readonly string[]) => Math.max(gaps.least, ...lines.map(({ length }) => length));
  const free = width - sum(states.map(narrowest));
  const whole = links.map((arrow) => halves(arrow?.label));
  const brief = links.map((arrow) => halves(arrow?.brief ?? arrow?.label));
  const padding = 2 * (links.length + states.length);
  const labels =
    sum(whole.map(gapOf)) + padding <= free
      ? whole
      : !hasRoomAbove && sum(brief.map(gapOf)) <= free
        ? brief
        : links.map(() => []);
  const [widths, spaces] = [states.map(narrowest), labels.map(gapOf)];
  spread(widths, spaces, width);
  const boxes = new Map(
    states.map((state, index) => [
      state,
      { x: sum(widths.slice(0, index)) + sum(spaces.slice(0, index)), width: widths[index] ?? 0 },
    ]),
  );
  const straight = links.flatMap((arrow, index) => (arrow ? { arrow, lines: labels[index] ?? [] } : []));
  return { boxes, straight, detours: arrows.filter((arrow) => !links.includes(arrow)) };
}

function statesThatFit({ ranked, states }: Chart, width: number): string[] {
  const kept = [...ranked];
  while (kept.length > 1 && sum(kept.map(narrowest)) + gaps.least * (kept.length - 1) > width) kept.pop();
  return states.filter((state) => kept.includes(state));
}

/** Hands out the spare cells: for margins around names and labels, then for wider boxes, then for longer arrows. */
function spread(widths: number[], spaces: number[], width: number): void {
  const spare = () => width - sum(widths) - sum(spaces);
  for (const sizes of [widths, spaces])
    if (spare() >= 2 * sizes.length) for (const [index, size] of sizes.entries()) sizes[index] = size + 2;
  for (const [sizes, most] of [
    [widths, boxWidths.most],
    [spaces, gaps.most],
  ] as const)
    while (spare() > 0 && Math.min(...sizes) < most)
      for (const [index, size] of sizes.entries()) if (size < most && spare() > 0) sizes[index] = size + 1;
}

/** Breaks a label into two lines that are as short as possible. */
function halves(label = ''): string[] {
  const words = label.split(' ');
  const splits = words.map((_, last) => [words.slice(0, last + 1).join(' '), words.slice(last + 1).join(' ')]);
  const widthOf = (lines: readonly string[]) => Math.max(...lines.map(({ length }) => length));
  return splits.reduce((best, lines) => (widthOf(lines) < widthOf(best) ? lines : best));
}
