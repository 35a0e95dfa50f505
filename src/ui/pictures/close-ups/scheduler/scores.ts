/** Finds out which plugin's points have decided. */
import type { DecisionRecord } from '../../../../sim/cluster/observe/scheduler.ts';
import type { Situation } from './situation.ts';
import type { SchedulerWords } from './words.ts';

export type Victory =
  | { readonly by: 'only' | 'nomination' | 'chance' }
  | {
      readonly by: 'points';
      /** How far the winner's total is ahead. */
      readonly margin: number;
      readonly plugin: string;
      readonly lead: number;
      readonly second: string;
    };

/** The plugins that gave points, by how far they put the winner ahead of the second node. Those that gave all nodes the same come first. */
export function columnsOf(decision: DecisionRecord | undefined) {
  if (!decision?.scores) return [];
  const { plugins, columns } = decision.scores;
  const [first, second] = bestTwo(decision);
  return columns
    .map((points, at) => ({
      plugin: plugins[at] ?? '',
      points,
      lead: (points[first] ?? 0) - (points[second] ?? 0),
      differs: points.some((each) => each !== points[0]),
    }))
    .filter(({ points }) => points.some((each) => each > 0))
    .sort((a, b) => Number(a.differs) - Number(b.differs) || a.lead - b.lead);
}

export function victoryOf({ decision, isNominee }: Situation): Victory | undefined {
  if (!decision?.node) return undefined;
  if (!decision.scores) return { by: isNominee ? 'nomination' : 'only' };
  const [first, second] = bestTwo(decision);
  const margin = (decision.scores.totals[first] ?? 0) - (decision.scores.totals[second] ?? 0);
  const column = columnsOf(decision).at(-1);
  if (!column || margin === 0) return { by: 'chance' };
  return { by: 'points', margin, plugin: column.plugin, lead: column.lead, second: decision.feasible[second] ?? '' };
}

/** What a plugin rewards. For NodeResourcesFit, its configuration decides that. */
export function meritOf(plugin: string, { strategy }: Situation, words: SchedulerWords): string {
  return words.scorers[plugin === 'NodeResourcesFit' ? strategy : plugin] ?? plugin;
}

/** @returns places in `feasible` */
function bestTwo({ feasible, node, scores }: DecisionRecord): [number, number] {
  const first = feasible.indexOf(node);
  const others = scores?.totals.map((total, at) => (at === first ? -1 : total)) ?? [];
  return [first, others.indexOf(Math.max(...others))];
}
