/** Draws a title slide: the heading in large letters, the text and the speaker, centred. */

import type { BigScreenBody } from '../../tutor/modes/talk/big-screen/big-screen-view.ts';
import { cells, neutralise, withoutColours, wrap } from '../../words/line.ts';
import { composeMarkdown, inlineLines } from '../../words/markdown-lines.ts';
import type { PaneSize } from '../pane.ts';
import { titleLetters } from '../parts/big-letters.ts';
import type { Theme } from '../theme.ts';

const widestText = 76;

/** @returns undefined if large letters do not fit */
export function titleLines(
  headline: string,
  { speaker, text }: Extract<BigScreenBody, { layout: 'title' }>,
  { width, height }: PaneSize,
  theme: Theme,
): string[] | undefined {
  const words = [
    composeMarkdown(text, Math.min(widestText, width), theme),
    speaker ? wrap(neutralise(speaker), width).map((line) => theme.paint('bold', line)) : [],
  ].flatMap((lines) => (lines.length > 0 ? ['', ...lines] : []));
  const heading = withoutColours(inlineLines(headline, 1_000, theme).join(' '));
  const letters = titleLetters(heading, width, height - words.length - 1, theme.isAscii);
  return (
    letters &&
    [...letters.map((line) => theme.paint('accent', line)), ...words].map(
      (line) => ' '.repeat(Math.max(0, Math.floor((width - cells(line)) / 2))) + line,
    )
  );
}
