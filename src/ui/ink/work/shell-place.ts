/** The shell's place: a rule that says what is out of sight, the commands with their output, and at the bottom the tutor's one remark. */

import { memoizeLast } from '../../../sim/lib/memoize-last.ts';
import { hidesOldOutput } from '../../tutor/app/views/new-output.ts';
import { evidenceAt } from '../../tutor/modes/lesson/evidence.ts';
import { remarksInSight } from '../../tutor/prompt/shell/remarks.ts';
import { createScrollback } from '../../tutor/prompt/shell/scrollback.ts';
import type { PaneSize } from '../pane.ts';
import { menuRows } from '../parts/completion-menu.ts';
import { button, type Row, rowsFrom, toHeight } from '../rows.ts';
import type { TerminalModel } from '../terminal-model.ts';
import { noteRows, type Output, outputOf } from './output.ts';
import { remarkRows } from './remark.ts';
import { ruleRow } from './rule.ts';

/** The menu of completions takes half of the output, and up to this many rows of a small one. */
const menuRowsInSmallOutput = 6;
const noScrollback = createScrollback();
const lastOutput = memoizeLast<Output>();

/** @returns exactly `height` rows, the first of which is the rule */
export function shellRows(model: TerminalModel, { height, width }: PaneSize): Row[] {
  const { below, cut, output, room } = contentOf(model, { height, width });
  const label = labelOf(output, cut, model);
  const rule = hidesOldOutput(model) && !label ? { text: '' } : ruleRow({ right: label }, width, model.theme);
  return [rule, ...toHeight(output.rows, room), ...below].slice(0, height);
}

/** @returns the rows below the rule, and the output's scroll position */
export function scrollOf(model: TerminalModel, size: PaneSize): Record<'height' | 'offset', number> {
  return { height: Math.max(0, size.height - 1), offset: contentOf(model, size).output.offset };
}

/** The remark or the menu of completions takes its rows from the output. `cut` counts those of its rows that do not fit. */
function contentOf(model: TerminalModel, { height, width }: PaneSize) {
  const { state, terminal, theme } = model;
  const all = Math.max(0, height - 1);
  const menuRoom = Math.max(Math.ceil(all / 2), Math.min(all, menuRowsInSmallOutput));
  const wanted = terminal?.menu ? rowsFrom(menuRows(terminal.menu, width, menuRoom, theme)) : remarkRows(model, width);
  const cut = Math.max(0, wanted.length - all);
  const room = all - wanted.length + cut;
  const scrollback = terminal && !hidesOldOutput(model) ? terminal.scrollback : noScrollback;
  const filter = state.find.filters.shell;
  // A typed letter does not change the output, so it is not drawn again.
  const output = lastOutput([scrollback, scrollback.revision, scrollback.offset, width, room, theme, filter], () =>
    outputOf(scrollback, width, room, theme, filter, 'spaced'),
  );
  return { below: wanted.slice(cut), cut, output, room };
}

/**
 * The answer to a line is its output with the tutor's remark. While a question is open, the output of the step's earlier commands belongs to it.
 * @returns its rows, without the first command's own
 */
export function answerRowsOf(model: TerminalModel, width: number): number {
  const { state, terminal, theme } = model;
  const scrollback = terminal?.scrollback ?? noScrollback;
  const { commandAt, enteredAt, lines } = scrollback;
  const from = Math.max(evidenceAt(model) ?? enteredAt, lines.length - 2 * state.height);
  const printed = commandAt < enteredAt ? [] : lines.slice(from).filter((line) => typeof line === 'string');
  const output = outputOf({ ...noScrollback, lines: printed.slice(1) }, width, state.height, theme, '', 'spaced');
  const remarks = remarksInSight(scrollback);
  const spoken = remarks.flatMap((note) => noteRows(note, width, theme)).length;
  return remarks.some(({ mayCover }) => mayCover) ? spoken : output.rows.length + spoken;
}

function labelOf({ firstLine, hiddenColumns, offset, ...output }: Output, cut: number, model: TerminalModel) {
  const { state, text, theme } = model;
  const filter = state.find.filters.shell;
  if (filter) {
    const label = `${theme.paint('bold', `/ ${text.find.filters.shell}: ${filter}`)}  Esc ${text.find.clear}`;
    return button(label, { kind: 'key', name: 'esc' });
  }
  if (offset > 0) return { text: theme.paint('warn', text.shell.scrolled(offset)) };
  const above = cut + Math.max(output.above, firstLine - 1 - (evidenceAt(model) ?? firstLine));
  const label = above > 0 ? text.shell.above(above) : hiddenColumns > 0 ? text.shell.wider(hiddenColumns) : undefined;
  return label === undefined ? undefined : button(theme.paint('dim', label), { kind: 'key', name: 'pageup' });
}
