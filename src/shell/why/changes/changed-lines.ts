/** Tells what an edit has changed in a text, such as a manifest or a Corefile. */

import type { ChangedLines } from './kinds.ts';

/** Longer lines hold many flags, or keys and certificates. */
const MAX_LINE_LENGTH = 110;
const MAX_LINES = 6;
/** Keys are not shown. */
const KEY = /[A-Za-z\d+]{32}|\bsecret: /;

/** @returns undefined if there are none, or too many to tell, as in a file that was replaced */
export function changedLines(before: string, after: string): ChangedLines | undefined {
  const [added, removed] = [onlyIn(after, before), onlyIn(before, after)];
  const lines = added.length > 0 ? added : removed;
  if (lines.length === 0 || lines.length > MAX_LINES) return undefined;
  if (after.includes('-----BEGIN') || lines.some((line) => KEY.test(line))) return undefined;
  const areRemoved = lines === removed;
  return { texts: lines.map((line) => shortened(line, areRemoved ? after : before)), areRemoved };
}

/** Of a long line, only the words that the other text lacks. */
function shortened(line: string, other: string): string {
  if (line.length <= MAX_LINE_LENGTH) return line;
  const changed = line
    .split(/[\s"]+/)
    .filter((word) => !other.includes(word))
    .join(' ');
  return changed !== '' && changed.length <= MAX_LINE_LENGTH ? changed : `${line.split(/[\s=]/)[0]?.slice(0, 40)} …`;
}

function onlyIn(text: string, other: string): readonly string[] {
  const known = new Set(linesOf(other));
  return [...new Set(linesOf(text))].filter((line) => line !== '' && !line.startsWith('#') && !known.has(line));
}

/** Without indentation and the dashes of YAML's lists. */
function linesOf(text: string): readonly string[] {
  return text.split('\n').map((line) => line.trim().replace(/^- /, ''));
}
