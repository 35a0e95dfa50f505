/** Finds where the author of a Markdown file presses Ctrl-C: at a `^C` in a block, and before Killercoda's `{{exec interrupt}}`. */
import { CTRL_C } from '../../../shell/laptop/terminals/ctrl-c.ts';
import { blocksIn } from './code-blocks.ts';
import type { Piece } from './pieces.ts';

const INTERRUPTS = /`\s*\{\{exec(?:ute)?\b[^{}]*\binterrupt\b[^{}]*\}\}/;
/** A terminal prints it before or after the last output. */
const PRESSED = /^\s*(?:\$ )?\^C|\^C%?\s*$/;

/** @returns the pieces with a command `^C` before the first command after each such place */
export function withInterrupts(pieces: readonly Piece[], file: readonly string[]): Piece[] {
  const places = placesIn(file);
  let lastLine = 0;
  return pieces.flatMap((piece): Piece[] => {
    if (piece.kind !== 'command') return [piece];
    const line = lastLine > 0 ? places.findLast((each) => each > lastLine && each <= piece.line) : undefined;
    lastLine = piece.line;
    if (line === undefined || piece.text === CTRL_C) return [piece];
    return [{ kind: 'command', text: CTRL_C, line, ...(piece.isOffstage && { isOffstage: true }) }, piece];
  });
}

/** @returns their lines, from 1 */
function placesIn(file: readonly string[]): number[] {
  const blocks = blocksIn(file);
  const inBlocks = blocks.flatMap(({ end, lines, mayBeOutput, start }) => [
    ...(INTERRUPTS.test(file[end] ?? '') ? [start + 1] : []),
    ...lines.flatMap((text, at) => (mayBeOutput && PRESSED.test(text) ? start + at + 2 : [])),
  ]);
  const isInline = (text: string, at: number) => INTERRUPTS.test(text) && !blocks.some(({ end }) => end === at);
  return [...inBlocks, ...file.flatMap((text, at) => (isInline(text, at) ? at + 1 : []))];
}
