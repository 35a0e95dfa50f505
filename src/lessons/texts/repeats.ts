/** Shortens the output of a command that prints the same lines over and over, such as a blocked drain. */

/** The most lines that one repetition may have. */
const MAX_PERIOD = 24;
/** Short lines, such as the status codes of a few requests, say more as they are. */
const worthFolding = { characters: 80, times: 12 };

/** @returns the lines with each repeated group once, followed by a count such as `(5×)` */
export function withRepeatsFolded<Line>(lines: readonly Line[]): (Line | string)[] {
  const folded: (Line | string)[] = [];
  for (let at = 0; at < lines.length; ) {
    const { period, times } = repetitionAt(lines, at);
    folded.push(...lines.slice(at, at + period), ...(times > 1 ? [`(${times}×)`] : []));
    at += period * times;
  }
  return folded;
}

function repetitionAt(lines: readonly unknown[], at: number): { readonly period: number; readonly times: number } {
  for (let period = 1; period <= MAX_PERIOD; period++) {
    let end = at + period;
    while (end < lines.length && lines[end] === lines[end - period]) end++;
    const times = Math.floor((end - at) / period);
    if (times < 2) continue;
    const isLong = lines.slice(at, at + period).join('').length >= worthFolding.characters;
    if (isLong || times >= worthFolding.times) return { period, times };
  }
  return { period: 1, times: 1 };
}
