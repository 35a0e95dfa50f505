/** Reads what Slidev and presenterm write on a fence, and presenterm's hidden lines. */
import { blockAt, blocksIn, type CodeBlock } from '../code-blocks.ts';
import { withFlatBlocks } from '../flat-blocks.ts';
import type { PublicLine } from '../notes/comments.ts';
import type { Piece } from '../pieces.ts';
import type { Report } from './report.ts';

const HIDDEN = /^(\s*)\/\/\/(?: |$)/;
const RUNS = /\s\+(?:exec|auto_exec)/;
/** Slidev's `{1|2}` and reveal.js's `[1|2]`, where the language would stand. */
const HIGHLIGHTS = /(?<=```|~~~)\s*(?:\{(?:all|none|hide|[\d\s*|,-])+\}|\[[\d\s|,:-]+\]).*$/;

/** @returns also the numbers of the hidden lines of commands, which have lost their `///` */
export function withPlainFences(source: readonly PublicLine[], report: Report) {
  const texts = source.map(({ text }) => text);
  const lines: PublicLine[] = [];
  const hidden = new Set<number>();
  let at = 0;
  for (let line = source[at]; line; line = source[at]) {
    const block = blockAt(texts, at);
    const [, ...rest] = source.slice(at, (block?.end ?? at) + 1);
    at += rest.length + 1;
    if (!block) lines.push(line);
    else if (/\smagic-move\b/.test(line.text)) lines.push(...innerBlocks(rest.slice(0, block.lines.length)));
    else if (block.language === 'file' && block.lines.some((text) => text.startsWith('path:')))
      report.warning(line.number, (words) => words.included('file'));
    else {
      const runs = RUNS.test(line.text);
      if (runs && !block.isShell) report.warning(line.number, (words) => words.notShell(block.language));
      lines.push({ ...line, text: line.text.replace(HIGHLIGHTS, '') }, ...unhidden(rest, block, runs, hidden));
    }
  }
  return { lines, hidden };
}

/** Slidev animates the blocks inside one, and ignores the text between them. */
function innerBlocks(lines: readonly PublicLine[]): PublicLine[] {
  const flat = withFlatBlocks(lines, () => {});
  return blocksIn(flat.map(({ text }) => text)).flatMap(({ end, start }) => flat.slice(start, end + 1));
}

/** @param hidden  gets the numbers of the hidden commands */
function unhidden(lines: readonly PublicLine[], block: CodeBlock, runs: boolean, hidden: Set<number>): PublicLine[] {
  if (!block.isShell) return lines.filter(({ text }) => !(runs && HIDDEN.test(text)));
  const prompt = block.lines.some((text) => text.startsWith('$ ')) ? '$ ' : '';
  // Outside presenterm, such a line may be a comment of Rust or C# in a here-document.
  const documentAt = runs ? -1 : lines.findIndex(({ text }) => text.includes('<<') && !HIDDEN.test(text));
  return lines.map((line, at) => {
    if (!HIDDEN.test(line.text) || (documentAt >= 0 && at > documentAt)) return line;
    hidden.add(line.number);
    const isComment = /^\s*(?:#|$)/.test(line.text.replace(HIDDEN, ''));
    return { ...line, text: isComment ? '' : line.text.replace(HIDDEN, (_, indent: string) => indent + prompt) };
  });
}

export function withHiddenOffstage(pieces: readonly Piece[], hidden: ReadonlySet<number>, report: Report): Piece[] {
  return pieces.map((piece) => {
    if (piece.kind !== 'command' || piece.isOffstage) return piece;
    if (hidden.has(piece.line)) return { ...piece, isOffstage: true };
    const inner = piece.text.split('\n').findIndex((_, at) => hidden.has(piece.line + at));
    if (inner >= 0) report.warning(piece.line + inner, (words) => words.hiddenInCommand);
    return piece;
  });
}
