/** Draws the debrief at the end of a lesson, with each part under its own heading. */
import type { Theme } from '../theme.ts';
import { composeMarkdown } from './markdown.ts';

/** A paragraph that begins with its name in bold: `**Why.** …` */
const partStart = /^\*\*([^*]+?)[.:]?\*\* */m;
/** A name ends with punctuation. Bold words that only begin a sentence stay in the part before. */
const betweenParts = /\n\n(?=\*\*[^*]+[.:?!]\*\* )/;

export function composeDebrief(markdown: string, width: number, theme: Theme): string[] {
  const lines: string[] = [];
  for (const part of markdown.split(betweenParts)) {
    const [lead = '', name] = partStart.exec(part) ?? [];
    if (lines.length > 0) lines.push('');
    if (name === undefined || !part.startsWith(lead)) {
      lines.push(...composeMarkdown(part, width, theme));
      continue;
    }
    const words = part.slice(lead.length);
    const body = composeMarkdown(`${words.charAt(0).toUpperCase()}${words.slice(1)}`, width - 2, theme);
    lines.push(theme.paint('heading', `◆ ${name}`), ...body.map((line) => `${theme.paint('border', '│')} ${line}`));
  }
  return lines;
}
