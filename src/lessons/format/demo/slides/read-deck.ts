/** Turns what tools for slides and sites write into plain Markdown, before the reader sees it. Each line keeps its number in the file. */
import { withFlatBlocks } from '../flat-blocks.ts';
import { linesWithoutComments, type PublicLine } from '../notes/comments.ts';
import { withoutSlideNotes } from '../notes/slide-notes.ts';
import type { Piece, Warn } from '../pieces.ts';
import { withHiddenOffstage, withPlainFences } from './fences.ts';
import { withoutHidden, withoutUnusedDefinitions } from './hidden.ts';
import { withoutMarkup } from './markup.ts';
import { type Report, reportTo } from './report.ts';
import { withoutSettings } from './settings.ts';
import { withHighlightsAsFences } from './shortcodes.ts';

/**
 * @param from  the index of the first line below the front matter
 * @param read  the reader of plain Markdown
 */
export function readDeck(
  file: readonly string[],
  from: number,
  warn: Warn,
  read: (lines: readonly PublicLine[]) => Piece[],
): Piece[] {
  const report = reportTo(warn);
  const { hidden, lines } = withPlainFences(publicLinesOf(file, from, warn, report), report);
  return withHiddenOffstage(read(withoutMarkup(lines, report)), hidden, report);
}

/** The lines without notes and without what is hidden. These go before the markup, so that an image in them does not reach the audience. */
export function publicLinesOf(file: readonly string[], from: number, warn: Warn, report: Report): PublicLine[] {
  const uncommented = withFlatBlocks([...linesWithoutComments(withHighlightsAsFences(file), from, warn)], warn);
  const slides = withoutSettings(withoutHidden(uncommented, report), file.slice(0, from), report);
  return withoutUnusedDefinitions(withoutSlideNotes(slides, warn), report);
}
