/** Decides whether git ignores a file. */
import ignore, { type Ignore } from 'ignore';
import { withoutByteOrderMark } from '../sim/lib/bytes.ts';

/** The patterns of one file such as `.gitignore`. */
export interface IgnoreRules {
  /** The folder to which they apply: empty, or with a slash at its end. */
  readonly prefix: string;
  readonly patterns: Ignore;
}

export function ignoreRules(prefix: string, text: string, ignoreCase: boolean): IgnoreRules {
  return { prefix, patterns: ignore({ ignoreCase, allowRelativePaths: true }).add(withoutByteOrderMark(text)) };
}

/** @param rules  those of outer folders first, because later ones override them */
export function isIgnored(path: string, rules: readonly IgnoreRules[]): boolean {
  // A pattern cannot bring back a file whose folder is ignored.
  const folders = [...path.matchAll(/\//g)].map(({ index }) => path.slice(0, index + 1));
  return [...folders, path].some((each) => matches(each, rules));
}

function matches(path: string, rules: readonly IgnoreRules[]): boolean {
  for (const { patterns, prefix } of rules.toReversed()) {
    if (path === prefix || !path.startsWith(prefix)) continue;
    const { ignored, unignored } = patterns.test(path.slice(prefix.length));
    if (ignored || unignored) return ignored;
  }
  return false;
}
