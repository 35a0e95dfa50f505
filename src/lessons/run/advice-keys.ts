/** The coach's advice is recorded among the hints, so it decides when a skill comes back. A result names only the help that the learner asked for. */

/** `answer`: the learner asked how to do something. `remark`: the coach spoke by itself. */
export type AdviceKind = 'answer' | 'remark';

export function keyOfAdvice(kind: AdviceKind, earlierHints: readonly string[]): string {
  return `${kind} ${earlierHints.length + 1}`;
}

export function requestedHints(hints: readonly string[]): string[] {
  return hints.filter((key) => !/^remark \d+$/.test(key));
}
