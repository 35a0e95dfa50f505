/** The scrollback as a text for the pager. */
import { laptopPrompt } from '../../../../shell/laptop/prompt/laptop-prompt.ts';
import { neutralise, withoutColours } from '../../../words/line.ts';
import { composeMarkdown, type Painter } from '../../../words/markdown-lines.ts';
import { holds } from '../../../words/matching.ts';
import { createPagedText, type PagedText } from '../pager/paged-text.ts';
import type { Note, Scrollback } from './scrollback.ts';

const unpainted: Painter = { paint: (_, text) => text };

/** @param filter  keeps only the lines that contain these words. @returns a copy of the lines, and the index of the last command among them */
export function scrollbackText(
  { commandAt, lines }: Scrollback,
  columns: number,
  filter: string,
): { readonly text: PagedText; readonly commandAt: number } {
  const isShown = (entry: Note | string) =>
    filter === '' || (typeof entry === 'string' && holds(withoutColours(entry), filter));
  const linesOf = (entries: readonly (Note | string)[]) =>
    entries.filter(isShown).flatMap((entry) => linesOfEntry(entry, columns));
  const entries = lines.at(-1) === '' ? lines.slice(0, -1) : lines;
  const before = linesOf(entries.slice(0, commandAt));
  const text = createPagedText(undefined, '', [...before, ...linesOf(entries.slice(commandAt))]);
  return { text, commandAt: before.length };
}

function linesOfEntry(entry: Note | string, columns: number): string[] {
  if (typeof entry === 'string')
    return [entry.startsWith(laptopPrompt) ? `$ ${entry.slice(laptopPrompt.length)}` : entry];
  const output = (entry.output ?? []).map((line) => neutralise(line, true));
  return [...composeMarkdown(entry.markdown, columns - 2, unpainted), ...output].map((line) => `▌ ${line}`);
}
