/** Decides whether git's patterns ignore a file. */
import ignore from 'ignore';
import { withoutByteOrderMark } from '../sim/lib/bytes.ts';

/** A file such as `.gitignore`. */
export interface IgnoreFile {
  /** The folder to which its patterns apply: empty, or with a slash at its end. */
  readonly prefix: string;
  readonly text: string;
}

/**
 * All patterns go into one list, so that an inner file can bring back a folder that an outer one ignores.
 * @param files  those of outer folders first, because later ones override them
 */
export function ignoreTest(files: readonly IgnoreFile[], ignoreCase: boolean): (path: string) => boolean {
  const patterns = ignore({ ignoreCase, allowRelativePaths: true }).add(files.flatMap(patternsOf));
  return (path) => patterns.ignores(path);
}

/** @returns patterns for the top folder */
function patternsOf({ prefix, text }: IgnoreFile): string[] {
  const lines = withoutByteOrderMark(text).split(/\r?\n/);
  if (prefix === '') return lines;
  const folder = prefix.replace(/[\\*?[]/g, '\\$&');
  return lines.flatMap((line) => {
    const [negation, pattern] = line.startsWith('!') ? ['!', line.slice(1)] : ['', line];
    if (line.startsWith('#') || ['', '/'].includes(pattern.trimEnd())) return [];
    // Only a slash before its end ties a pattern to the file's own folder.
    const depth = pattern.trimEnd().slice(0, -1).includes('/') ? '' : '**/';
    return `${negation}/${folder}${depth}${pattern.replace(/^\//, '')}`;
  });
}
