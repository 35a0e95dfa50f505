/** A statechart reduced to what matters now, as plain data. */

import type { Ballot } from '../../../sim/cluster/observe/instances.ts';
import type { Language } from '../../../sim/lib/language.ts';
import type { Health } from '../../words/health.ts';
import type { Statement } from '../close-ups/frame.ts';

export interface Chart extends Graph {
  readonly title: string;
  /** The point, in at most 64 cells. */
  readonly headline: Statement;
  readonly language: Language;
  /** The states again. A narrow drawing leaves out the last ones. */
  readonly ranked: readonly string[];
  /** One for each instance. */
  readonly tokens: readonly Token[];
  /** The instance that acted last, and the arrow that it took. */
  readonly actor?: Token | undefined;
  readonly lit?: Arrow | undefined;
}

export interface Graph {
  /** In the order in which they are drawn. */
  readonly states: readonly string[];
  /** At most one from a state to another. */
  readonly arrows: readonly Arrow[];
}

export interface Arrow {
  readonly from: string;
  readonly to: string;
  /** The cause of the transition. */
  readonly label: string;
  /** The same for a narrow gap. */
  readonly brief?: string | undefined;
}

/** Of the process that runs a statechart. `off`: its machine has no power. */
export type Condition = 'running' | 'frozen' | 'stopped' | 'off';

export interface Token {
  readonly id: string;
  readonly name: string;
  /** The name for a narrow box. */
  readonly short?: string;
  readonly host?: string;
  /** The process that runs the statechart, if the instance is not a process itself. */
  readonly runner?: string;
  readonly condition: Condition;
  /** The states that it has lately been in, the current one last. Empty if its process is gone, or does not know it yet. */
  readonly path: readonly string[];
  /** Larger for a later move; only tokens of one chart can be compared. */
  readonly movedAt?: number;
  readonly ballot?: Ballot | undefined;
}

const failedState = /Err|Failed|Invalid|BackOff|backingOff|NotReady|Unavailable|retrying/;

export function stateOf({ path }: Token): string | undefined {
  return path.at(-1);
}

export function healthOf(token: Token): Health {
  if (token.condition === 'frozen') return 'warning';
  return failedState.test(stateOf(token) ?? '') ? 'broken' : 'good';
}

export function tokensIn({ tokens }: Pick<Chart, 'tokens'>, state: string): Token[] {
  return tokens.filter((token) => stateOf(token) === state);
}

export function isLit({ lit }: Pick<Chart, 'lit'>, { from, to }: Arrow): boolean {
  return lit?.from === from && lit.to === to;
}

/** Whether the arrow leads to the next state in the drawing, and so needs no detour. */
export function isStraight({ states }: Graph, { from, to }: Arrow): boolean {
  return states.indexOf(to) === states.indexOf(from) + 1;
}

/** Gives each span the lowest lane in which it overlaps no other; short spans choose first. */
export function lanesOf(spans: readonly (readonly [from: number, to: number])[]): number[] {
  const lanes = spans.map(() => -1);
  const byLength = [...spans.entries()].sort(([, a], [, b]) => a[1] - a[0] - (b[1] - b[0]));
  for (const [index, [from, to]] of byLength) {
    const taken = spans.flatMap(([start, end], other) => (start <= to && from <= end ? (lanes[other] ?? []) : []));
    let lane = 0;
    while (taken.includes(lane)) lane++;
    lanes[index] = lane;
  }
  return lanes;
}
