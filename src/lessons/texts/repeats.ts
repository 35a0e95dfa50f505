/** Shortens the output of a command that prints the same lines over and over, such as a blocked drain. */

/** The most lines that one repetition may have. */
const MAX_PERIOD = 24;

/** @returns the lines without each group that only repeats the group above it */
export function withoutRepeats<Line>(lines: readonly Line[]): Line[] {
  const kept: Line[] = [];
  const repeats = (period: number) => {
    for (let back = 1; back <= period; back++) if (kept.at(-back) !== kept.at(-back - period)) return false;
    return true;
  };
  for (const line of lines) {
    kept.push(line);
    for (let period = 1; period <= Math.min(MAX_PERIOD, kept.length / 2); period++)
      if (repeats(period)) kept.length -= period;
  }
  return kept;
}
