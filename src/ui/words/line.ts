/** Functions for screen lines: strings with SGR colours, measured in terminal cells. */
import stringWidth from 'fast-string-width';
import { isNarrowCode, narrowWidth, sgrEnd } from './narrow.ts';

/** Resets styles that a cut may have left open. */
const reset = '\x1b[0m';

/** Only lines of at least this length are cached: a lookup of a shorter one takes as long as measuring it. */
const longFrom = 64;
const tabWidth = 8;
const measuredKept = 2_000;
/** Cached widths, because most lines were already in the previous frame. */
const measured = new Map<string, number>();

/** @returns the width of `line` in terminal cells */
export function cells(line: string): number {
  if (line.length < longFrom) return measure(line);
  let width = measured.get(line);
  if (width === undefined) {
    if (measured.size >= measuredKept) measured.clear();
    width = measure(line);
    measured.set(line, width);
  }
  return width;
}

function measure(line: string): number {
  // Format characters take no cell, but the joiner of an emoji sequence must stay for that to be measured as one.
  return narrowWidth(line) ?? stringWidth(line.replace(/(?!\u200d\p{Extended_Pictographic})\p{Cf}/gu, ''));
}

/** @returns `line` cut (with `…`) or padded to exactly `width` cells */
export function toWidth(line: string, width: number): string {
  if (width <= 0) return '';
  const filled = cells(line);
  if (filled === width) return line;
  return filled < width ? line + ' '.repeat(width - filled) : clip(line, width);
}

/** @returns `line` cut to at most `width` cells, with `…` at a cut end */
export function clip(line: string, width: number): string {
  if (cells(line) <= width) return line;
  if (width <= 0) return '';
  const [head] = splitAt(line, width - 1);
  const cut = `${head}…${head.includes('\x1b') ? reset : ''}`;
  return cut + ' '.repeat(Math.max(0, width - cells(cut)));
}

/**
 * Splits a line after `width` cells.
 * @returns the two halves; the second one does not repeat styles opened in the first
 */
export function splitAt(line: string, width: number): [string, string] {
  let filled = 0;
  let index = 0;
  while (index < line.length) {
    if (line.charCodeAt(index) === 0x1b) {
      const end = sgrEnd(line, index);
      if (end !== -1) {
        index = end + 1;
        continue;
      }
    }
    const character = String.fromCodePoint(line.codePointAt(index) ?? 0);
    const step = measure(character);
    if (filled + step > width) break;
    filled += step;
    index += character.length;
  }
  return [line.slice(0, index), line.slice(index)];
}

/** A row with `left` and `right` at its ends; `left` is cut if both do not fit. */
export function ends(left: string, right: string, width: number): string {
  const room = width - cells(right);
  return room < 1 ? toWidth(left, width) : toWidth(left, room) + right;
}

/** @returns the first of `length` rows to show in `height` rows, so that the marked one is in the middle if possible */
export function firstAround(marked: number, length: number, height: number): number {
  return Math.max(0, Math.min(marked - Math.floor(height / 2), length - height));
}

/** Joins two blocks of lines side by side; the lines of each must be equally wide. */
export function beside(left: readonly string[], right: readonly string[]): string[] {
  const height = Math.max(left.length, right.length);
  return Array.from({ length: height }, (_, row) => (left[row] ?? '') + (right[row] ?? ''));
}

/** Puts `lead` before the first line, and indents the others to match. */
export function withLead(lead: string, lines: readonly string[]): string[] {
  const indent = ' '.repeat(cells(lead));
  return lines.map((line, row) => (row === 0 ? lead : indent) + line);
}

/** Cuts or fills a block to exactly `height` lines of `width` cells. */
export function block(lines: readonly string[], width: number, height: number): string[] {
  return Array.from({ length: Math.max(0, height) }, (_, row) => toWidth(lines[row] ?? '', width));
}

/**
 * Breaks plain text into lines of at most `width` cells, between words where it can.
 * @returns at least one line
 */
export function wrap(text: string, width: number): string[] {
  const lines: string[] = [];
  let line = '';
  for (const word of text.split(' ')) {
    const candidate = line === '' ? word : `${line} ${word}`;
    if (cells(candidate) <= width) {
      line = candidate;
      continue;
    }
    if (line !== '') lines.push(line);
    let rest = word;
    while (cells(rest) > width && width > 0) {
      const [head, tail] = splitAt(rest, width);
      lines.push(head === '' ? tail : head);
      rest = head === '' ? '' : tail;
    }
    line = rest;
  }
  lines.push(line);
  return lines;
}

/**
 * Replaces control characters except newlines with visible symbols, so that untrusted text cannot control the terminal.
 * @param keepColours  true for output of our own shell, whose SGR colours are safe
 * @param column       cell at which `text` begins, to expand tabs
 */
export function neutralise(text: string, keepColours = false, column = 0): string {
  if (isPlain(text)) return text;
  const safe = text.replace(/\x1b\[[0-9;]*m|\0+|[\x01-\x08\x0b-\x1f\x7f-\x9f]/g, (found) => {
    // A device or a sparse file gives millions of zeros, so a whole run is replaced at once.
    if (found.startsWith('\0')) return '\u2400'.repeat(found.length);
    if (found.length > 1) return keepColours ? found : `\u241b${found.slice(1)}`;
    const code = found.charCodeAt(0);
    return code < 0x20 ? String.fromCharCode(0x2400 + code) : '\u2421';
  });
  if (!safe.includes('\t')) return safe;
  return safe
    .split('\n')
    .map((line, row) => withoutTabs(line, row === 0 ? column : 0))
    .join('\n');
}

/** Neutralises text that must stay on one line: each line break becomes a space, and so does a character that would reverse the rest of the row. */
export function neutraliseLine(text: string): string {
  return neutralise(text).replace(/[\n\u2028-\u202e\u2066-\u2069]/g, ' ');
}

function withoutTabs(line: string, column: number): string {
  let spaced = '';
  let filled = column;
  for (const [index, part] of line.split('\t').entries()) {
    const gap = index === 0 ? 0 : tabWidth - (filled % tabWidth);
    spaced += ' '.repeat(gap) + part;
    filled += gap + cells(part);
  }
  return spaced;
}

function isPlain(text: string): boolean {
  for (let index = 0; index < text.length; index++) if (!isNarrowCode(text.charCodeAt(index))) return false;
  return true;
}

/** @returns the text without colours and control characters */
export function withoutColours(text: string): string {
  return text.replace(/\x1b\[[0-9;]*m|[\x00-\x08\x0b-\x1f\x7f-\x9f]/g, '');
}

/** @returns the columns of a table row without colours, which at least two spaces separate */
export function columnsOf(plain: string): readonly string[] {
  return plain.trim().split(/ {2,}/);
}
