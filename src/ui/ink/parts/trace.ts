/** Draws the trace: messages between components, newest at the bottom. */

import type { TraceRow } from '../../../sim/cluster/observe/trace.ts';
import { describeRow, type RowText } from '../../cluster/describe/describe-trace.ts';
import { cells, wrap } from '../../words/line.ts';
import { paintCell } from '../blocks/terminal-lines.ts';
import type { PaneSize } from '../pane.ts';
import type { TerminalModel } from '../terminal-model.ts';

/** From this width on, the messages stand in a column. */
const columnsFrom = 110;
const widestWho = 44;
const maxLines = 3;

/** @param isFromTop  whether to keep the first rows or the last, if not all fit */
export function composeTrace(
  rows: readonly TraceRow[],
  { width, height }: PaneSize,
  model: TerminalModel,
  isFromTop = false,
): string[] {
  if (rows.length === 0) return [model.theme.paint('dim', model.text.trace.none)];
  const lines = traceLines(rows, width, model).flat();
  return isFromTop ? lines.slice(0, height) : lines.slice(-height);
}

/** @returns the lines of each row: `0:04.200 kubelet@node-1 → apiserver@cp-1: PUT /api/v1/…`, wrapped where one line would cut it */
export function traceLines(rows: readonly TraceRow[], width: number, { text, theme }: TerminalModel): string[][] {
  const said = rows.map((row) => describeRow(row, text.language));
  const whoWidth = width < columnsFrom ? 0 : Math.min(widestWho, Math.max(...said.map((row) => cells(who(row)))));
  return said.map((row) => {
    const { message, time } = row;
    const names = `${who(row)}:`.padEnd(whoWidth + 1);
    const paint = (words: string) => paintCell([{ ...message, text: words }], theme);
    const [first = '', ...rest] = wrap(`${names} ${message.text}`, width - time.length - 1).slice(0, maxLines);
    const head = theme.paint('bold', first.slice(0, names.length)) + paint(first.slice(names.length));
    return [
      `${theme.paint('dim', time)} ${head}`,
      ...rest.map((line) => `${' '.repeat(time.length + 1)}${paint(line)}`),
    ];
  });
}

function who({ receiver, sender }: RowText): string {
  return `${sender} ${receiver}`.trimEnd();
}
