/** Finds a regular expression in the pager's lines. No pattern can block the program. */
import { LimitError } from '../../../../sim/lib/limit.ts';
import { validSteadyRegex } from '../../../../sim/lib/regex/steady-regex.ts';
import { withoutColours } from '../../../words/line.ts';

const searchLimitMs = 500;
const matchLimit = 500;

/** Indexes into a line without its colours. */
export interface Match {
  readonly from: number;
  readonly to: number;
}

export type Found = { readonly line: number; readonly match: Match } | 'notFound' | 'tooSlow';

/** @param options  as in less, `I` ignores case, and `i` does so unless the pattern has a capital. @returns undefined if the pattern is invalid */
export function compilePattern(pattern: string, options: string): RegExp | undefined {
  const ignoresCase = options.includes('I') || (options.includes('i') && pattern === pattern.toLowerCase());
  return withinLimits(() => validSteadyRegex(pattern, ignoresCase ? 'gi' : 'g'));
}

/** @param step  1 searches down from the line `first`, and -1 up */
export function findLine(lines: readonly string[], pattern: RegExp, first: number, step: 1 | -1): Found {
  const deadline = performance.now() + searchLimitMs;
  for (let line = first; line >= 0 && line < lines.length; line += step) {
    const matches = matchesIn(withoutColours(lines[line] ?? ''), pattern, 1);
    if (matches?.[0]) return { line, match: matches[0] };
    if (!matches || performance.now() > deadline) return 'tooSlow';
  }
  return 'notFound';
}

/** @returns undefined if the pattern takes too many steps */
export function matchesIn(plain: string, pattern: RegExp, most = matchLimit): Match[] | undefined {
  return withinLimits(() => {
    const matches: Match[] = [];
    pattern.lastIndex = 0;
    while (matches.length < most) {
      const found = pattern.exec(plain);
      if (!found) break;
      const to = found.index + found[0].length;
      matches.push({ from: found.index, to });
      pattern.lastIndex = Math.max(to, found.index + 1);
    }
    return matches;
  });
}

function withinLimits<Result>(work: () => Result): Result | undefined {
  try {
    return work();
  } catch (error) {
    if (error instanceof LimitError) return undefined;
    throw error;
  }
}
