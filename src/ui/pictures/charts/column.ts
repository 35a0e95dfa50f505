/**
 * Lays a graph out from top to bottom, in rows. Below each state is a row for each of its arrows, with the label. An arrow to any state but the next
 * turns left into a lane, which it shares with the other arrows to that state.
 */
import { type Arrow, type Graph, isStraight, lanesOf } from './chart.ts';

export type ColumnRow =
  | { readonly kind: 'state'; readonly state: string }
  /** `lane` counts from the states outwards; it is undefined for the arrow to the next state. */
  | { readonly kind: 'arrow'; readonly arrow: Arrow; readonly lane: number | undefined };

export function columnOf(graph: Graph): { readonly rows: readonly ColumnRow[]; readonly lanes: number } {
  const entries = graph.states.flatMap((state) => {
    const own = graph.arrows.filter(({ from }) => from === state);
    return [state, ...own.sort((a, b) => Number(isStraight(graph, a)) - Number(isStraight(graph, b)))];
  });
  const turning = graph.arrows.filter((arrow) => !isStraight(graph, arrow));
  const targets = [...new Set(turning.map(({ to }) => to))];
  const lanes = lanesOf(
    targets.map((target) => {
      const ends = [target, ...turning.filter(({ to }) => to === target)].map((entry) => entries.indexOf(entry));
      return [Math.min(...ends), Math.max(...ends)];
    }),
  );
  const rows = entries.map(
    (entry): ColumnRow =>
      typeof entry === 'string'
        ? { kind: 'state', state: entry }
        : { kind: 'arrow', arrow: entry, lane: turning.includes(entry) ? lanes[targets.indexOf(entry.to)] : undefined },
  );
  return { rows, lanes: Math.max(-1, ...lanes) + 1 };
}
