/**
 * Takes out the notes that have a beginning and no end: `Note:` of reveal.js, `???` of remark, and `^` of Deckset. A tutorial writes
 * `Note:` for its readers and goes on with commands, so only the note of a slide between rules can have blocks.
 */

import { blockAt } from '../code-blocks.ts';
import { BOX, HEADING, INLINE_EXEC, RULE } from '../markdown-lines.ts';
import type { Warn } from '../pieces.ts';
import { inBoth } from '../words.ts';
import type { PublicLine } from './comments.ts';
import type { Mark } from './directives.ts';

const OPENING = /^\s*(?:(?:speaker )?notes?:|\?\?\?$|\^ )/i;
/** Fewer hyphens below a note end its slide. */
const UNDERLINE = /^(?:={3,}|-{5,})$/;

export function withoutSlideNotes(read: readonly PublicLine[], warn: Warn): PublicLine[] {
  const lines = read.map(({ text }) => text);
  const kept: PublicLine[] = [];
  /** The depths of the headings since the last rule; undefined above the first rule. */
  let headings: number[] | undefined;
  let depth = 0;
  for (let at = 0; at < lines.length; ) {
    const text = lines[at] ?? '';
    const own = depthAt(lines, at);
    if (RULE.test(text) && !UNDERLINE.test(text)) headings = [];
    if (own !== undefined) headings?.push(own);
    depth = own ?? depth;
    if (!OPENING.test(text)) {
      const next = lineAfter(lines, at);
      kept.push(...read.slice(at, next));
      at = next;
      continue;
    }
    const isBelowRule = headings !== undefined && headings.filter((each) => each <= 2).length <= 1;
    const slideEnd = endOfSlide(lines, at, depth, isBelowRule);
    const end =
      slideEnd ?? firstBelow(lines, at, (line) => depthAt(lines, line) !== undefined || isPlayed(lines, line));
    const taken = read.slice(at, end);
    const number = taken[0]?.number ?? 0;
    if (slideEnd === undefined && (text.replace(OPENING, '') !== '' || isPlayed(lines, end)))
      warn(
        number,
        inBoth((words) => words.beginsNote),
      );
    const marks = taken.flatMap((line) => line.marks);
    const hidden = firstBelow(lines, at, (line) => line >= end || blockAt(lines, line)?.isShell === true);
    if (hidden < end)
      warn(
        read[hidden]?.number ?? number,
        inBoth((words) => words.blockInNote),
      );
    else if (slideEnd !== undefined && goesBeyondParagraph(lines.slice(at, end)))
      warn(
        number,
        inBoth((words) => words.longNote(taken.findLast((line) => line.text !== '')?.number ?? number)),
      );
    // `offstage` above a block of the note must not hide a later one.
    const others = hidden < end ? marks.filter(({ kind }) => kind !== 'offstage') : marks;
    kept.push({ number, text: '', marks: [...noteOf(lines.slice(at, end)), ...others] });
    at = end;
  }
  return kept;
}

/** The author of such a note may have meant only its first paragraph, or may have written it for the audience. */
function goesBeyondParagraph([first = '', ...others]: readonly string[]): boolean {
  const beginsOther = (text: string, at: number) =>
    text !== '' && !OPENING.test(text) && (others[at - 1] === '' || /^(?:#+ |!\[|<img |```|~~~)/.test(text));
  return first.replace(OPENING, '').trim() !== '' && others.some(beginsOther);
}

/** @returns the index of the line that ends the slide; undefined if this is no slide, but a section of a longer text */
function endOfSlide(lines: readonly string[], at: number, depth: number, isSlide: boolean): number | undefined {
  const beginsSection = (line: number) => (depthAt(lines, line) ?? 7) <= Math.max(2, depth);
  const end = firstBelow(lines, at, (line) => RULE.test(lines[line] ?? '') || beginsSection(line));
  const isSure = lines[at]?.trim() === '???' || RULE.test(lines[end] ?? '') || (isSlide && end === lines.length);
  return isSure ? end : undefined;
}

/** Skips the lines inside blocks. @returns the number of lines if there is no such line */
function firstBelow(lines: readonly string[], at: number, isWanted: (line: number) => boolean): number {
  let line = at + 1;
  while (line < lines.length && !isWanted(line)) line = lineAfter(lines, line);
  return Math.min(line, lines.length);
}

function lineAfter(lines: readonly string[], at: number): number {
  return (blockAt(lines, at)?.end ?? at) + 1;
}

function isPlayed(lines: readonly string[], at: number): boolean {
  const text = lines[at] ?? '';
  return blockAt(lines, at) !== undefined || BOX.test(text) || text.search(INLINE_EXEC) >= 0;
}

/** @returns undefined if the line is no heading */
function depthAt(lines: readonly string[], at: number): number | undefined {
  const isUnderlined = Boolean(lines[at]) && !lines[at - 1] && UNDERLINE.test(lines[at + 1] ?? '');
  return HEADING.exec(lines[at] ?? '')?.[1]?.length ?? (isUnderlined ? 2 : undefined);
}

function noteOf(lines: readonly string[]): Mark[] {
  const text = lines
    .join('\n')
    .replace(OPENING, '')
    .replace(/^\?\?\?\n/, '')
    .trim();
  return text === '' ? [] : [{ kind: 'note', text }];
}
