/** Draws the sentences that lead from a symptom to its cause. */

import type { WhyLineView } from '../../cluster/why-view.ts';
import { formatTime } from '../../words/format-time.ts';
import { toWidth, withLead, wrap } from '../../words/line.ts';
import type { TerminalModel } from '../terminal-model.ts';

/** @returns the lines of each sentence */
export function whyLines(model: TerminalModel, width: number): string[][] {
  const { lines, row } = model.state.why;
  return lines.map((line, index) => sentenceLines(line, index === row, width, model));
}

function sentenceLines(line: WhyLineView, isMarked: boolean, width: number, { theme, text }: TerminalModel): string[] {
  const { depth, atUs, isRoot, hop, command } = line;
  const mark = hop === undefined ? '← ' : hop.isOk ? '✓ ' : '✗ ';
  const before = `${isMarked ? '❯' : ' '} ${'  '.repeat(depth)}${depth === 0 ? '' : mark}`;
  const time = atUs === undefined ? '' : `${formatTime(atUs, false)} `;
  const end = isRoot ? `  (${text.why.root})` : '';
  const room = Math.max(20, width - before.length);
  const rows = wrap(`${time}${line.text}${end}`, room);
  const shown = command === undefined ? [] : wrap(`$ ${command}`, room).map((row) => theme.paint('dim', row));
  const style = isRoot ? 'accent' : depth === 0 ? 'bold' : undefined;
  const painted = rows.map((row) => (style === undefined ? row : theme.paint(style, row)));
  return withLead(before, [...painted, ...shown]).map((row) => toWidth(row, width));
}
