/** Takes the comments out of Markdown. A comment inside code is part of that code. */

import { blocksIn, type CodeBlock, isInBlock, nextBlock } from '../code-blocks.ts';
import { Containers } from '../containers.ts';
import { HEADING, lineBreaksIn, RULE } from '../markdown-lines.ts';
import type { Piece, Warn } from '../pieces.ts';
import { inBoth } from '../words.ts';
import { firstCommentIn } from './comment-forms.ts';
import { type Mark, marksOf } from './directives.ts';

/** A line as the audience may read it. A comment of several lines joins them into one. */
export interface PublicLine {
  /** In the file, from 1. */
  readonly number: number;
  readonly text: string;
  /** What was taken out of it. */
  readonly marks: readonly Mark[];
  /** Set if `text` no longer shows which lists it is in: the line with its indentation, and with an empty comment for its own. */
  readonly outline?: string | undefined;
}

/** Its groups are the label and the title. No renderer shows it, so the title of one that no link uses is a remark. */
const LINK_DEFINITION = /^[\s>]*\[([^[\]^]+)\]: *\S+\s+(\(.*\)|".*"|'.*')$/;
const NO_WORDS = /^[\s>]*(?:(?:[-*+]|\d+[.)])\s+)?$/;
const EMPTY_ITEM = /^\s*(?:[-*+]|\d+[.)])$/;

/** @param from  the index of the first line to read */
export function* linesWithoutComments(file: readonly string[], from: number, warn: Warn): Generator<PublicLine> {
  const lines = [...file];
  const whole = file.join('\n');
  const lowerCase = whole.toLowerCase();
  const isUsed = (label: string) => lowerCase.split(`[${label.toLowerCase()}]`, 3).length > 2;
  let rest = lines.slice(from).join('\n');
  const containers = new Containers();
  let block: CodeBlock | undefined;
  let codeEnd = 0;
  for (let at = from; at < lines.length; at++) {
    const number = at + 1;
    const { text, marks, length, outline } =
      at < codeEnd ? asCode(lines[at] ?? '') : readLine(rest, number, (line) => lengthOfStep(file, line), warn);
    at += lineBreaksIn(rest.slice(0, length));
    rest = rest.slice(length + 1);
    const [, label = '', title] = (at >= codeEnd && LINK_DEFINITION.exec(text)) || [];
    if (title !== undefined && !isUsed(label))
      yield { number, text: '', marks: [...marks, ...marksOf(title.slice(1, -1), number, warn)] };
    else yield { number, text, marks, outline };
    if (block && at <= block.end) continue;
    lines[at] = outline ?? text;
    block = nextBlock(lines, at, containers);
    if (block && isWhole(block)) codeEnd = block.end;
    else if (block?.closing !== undefined) {
      const { fence } = block;
      warn(
        number,
        inBoth((words) => words.blockBeforeNext(fence)),
      );
    }
  }
}

/** For a text whose place in its file does not matter. */
export function withoutComments(markdown: string): { readonly text: string; readonly marks: readonly Mark[] } {
  const lines = [...linesWithoutComments(markdown.split('\n'), 0, () => {})];
  const text = lines.map((line) => line.text).join('\n');
  return { text: text.trim(), marks: lines.flatMap(({ marks }) => marks) };
}

/** The comments of shell text become Markdown, which may have comments of its own. */
export function withNotesApart(pieces: readonly Piece[]): Piece[] {
  return pieces.flatMap((piece): Piece[] => {
    if (piece.kind !== 'text') return [piece];
    const { marks, text } = withoutComments(piece.markdown);
    const notes = marks.filter((mark) => mark.kind === 'note');
    return text === '' ? notes : [{ ...piece, markdown: text }, ...notes];
  });
}

function asCode(text: string) {
  return { text, marks: [], length: text.length, outline: undefined };
}

/** A block whose closing fence was forgotten has swallowed prose, with its comments. */
function isWhole({ closing, fence, isQuoted, lines }: CodeBlock): boolean {
  const opensBlock = (line: string) => line.startsWith(fence) && /^\w/.test(line.slice(fence.length));
  return closing !== undefined && !lines.slice(isQuoted ? 1 : 0).some(opensBlock);
}

/**
 * @param rest          the file from the start of this line
 * @param lengthOfStep  gives the number of characters between the end of the line with this number and the end of its step
 * @returns             also the number of characters that it has read
 */
function readLine(rest: string, number: number, lengthOfStep: (line: number) => number, warn: Warn) {
  const marks: Mark[] = [];
  const lineEndFrom = (offset: number) => (rest.includes('\n', offset) ? rest.indexOf('\n', offset) : rest.length);
  let text = '';
  let offset = 0;
  let lead: string | undefined;
  for (let comment = firstCommentIn(rest); comment; comment = firstCommentIn(rest.slice(offset))) {
    const { closed, closer, openingLength } = comment;
    const start = offset + comment.start;
    const line = number + lineBreaksIn(rest.slice(0, start));
    text += rest.slice(offset, start);
    lead ??= text;
    offset = closed ? start + closed.length : lineEndFrom(start) + lengthOfStep(line);
    const inner = closed?.text ?? rest.slice(start + openingLength, offset);
    if (!closed)
      warn(
        line,
        inBoth((words) => words.commentWithoutEnd(closer)),
      );
    else if (closer === '-->' && inner.includes('<!--'))
      warn(
        line,
        inBoth((words) => words.commentBeforeNext),
      );
    marks.push(...marksOf(closer === '-->' ? inner.replace(/^-+|-+$/g, '') : inner, line, warn));
  }
  const length = lineEndFrom(offset);
  text += rest.slice(offset, length);
  const outline = lead !== undefined && NO_WORDS.test(text) ? `${lead}<!---->` : undefined;
  return { text: offset === 0 ? text : text.trimEnd().replace(EMPTY_ITEM, ''), marks, length, outline };
}

function lengthOfStep(file: readonly string[], line: number): number {
  const below = file.slice(line);
  const blocks = blocksIn(below);
  const end = below.findIndex((text, at) => (HEADING.test(text) || RULE.test(text)) && !isInBlock(blocks, at));
  return (end < 0 ? below : below.slice(0, end)).reduce((sum, { length }) => sum + length + 1, 0);
}
