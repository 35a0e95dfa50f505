/** A statechart reduced to what matters now, as plain data. */
import type { LessonLanguage } from '../../../lessons/lesson.ts';

export interface Chart extends Graph {
  readonly program: string;
  readonly language: LessonLanguage;
  /** One for each copy of the program. Those that moved last come first. */
  readonly tokens: readonly Token[];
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
}

export interface Token {
  /** The host, or `+94` for the other copies in this state. */
  readonly name: string;
  /** The states that the copy has lately been in, the current one last. */
  readonly path: readonly string[];
  /** Where the token is on that path. It lags behind a copy that moves too fast to follow. */
  readonly at: number;
}

export function tokensIn({ tokens }: Pick<Chart, 'tokens'>, state: string): Token[] {
  return tokens.filter(({ path, at }) => path[at] === state);
}

/** Whether a token has come along this arrow. */
export function isTaken({ tokens }: Pick<Chart, 'tokens'>, { from, to }: Arrow): boolean {
  return tokens.some(({ path, at }) =>
    path.some((state, index) => index < at && state === from && path[index + 1] === to),
  );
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
