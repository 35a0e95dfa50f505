/** The output of the working screen, below a rule that says what is out of sight. */
import { createMemo } from '../../tutor/memo.ts';
import { createScrollback, type Note, type Scrollback } from '../../tutor/shell/scrollback.ts';
import { menuRows } from '../parts/completion-menu.ts';
import { button, type Row, rowsFrom, toHeight } from '../rows.ts';
import type { TerminalModel } from '../terminal-model.ts';
import { wideBand } from './layout.ts';
import { type Output, outputOf } from './output.ts';
import { ruleRow } from './rule.ts';

/** The menu of completions takes half of the output, and up to this many rows of a small one. */
const menuRowsInSmallOutput = 6;
const noScrollback = createScrollback();
const lastOutput = createMemo<Output>();

/**
 * @param height     with the rule
 * @param isDivided  the band's vertical line ends on the rule
 * @returns exactly `height` rows
 */
export function outputPaneRows(model: TerminalModel, height: number, isDivided = false): Row[] {
  const { state, terminal, theme } = model;
  const width = state.width - 2;
  const room = Math.max(0, height - 1);
  const menuRoom = Math.max(Math.ceil(room / 2), Math.min(room, menuRowsInSmallOutput));
  const menu = terminal?.menu ? rowsFrom(menuRows(terminal.menu, width, menuRoom, theme)).slice(0, room) : [];
  const output = outputIn(model, room - menu.length);
  const labels = { right: labelOf(output, model), joint: isDivided ? wideBand.divider : undefined };
  return [ruleRow(labels, width, theme), ...toHeight(output.rows, room - menu.length), ...menu].slice(0, height);
}

/** A typed letter does not change the output, so it is not drawn again. */
export function outputIn({ state, terminal, theme }: TerminalModel, rows: number): Output {
  const scrollback = terminal?.scrollback ?? noScrollback;
  const filter = state.find.filters.shell;
  return lastOutput([scrollback, scrollback.revision, scrollback.offset, state.width, rows, theme, filter], () =>
    outputOf(scrollback, state.width - 2, rows, theme, filter, true),
  );
}

/** Whether these lines and notes are whole in so many rows. */
export function fitsIn(lines: readonly (Note | string)[], rows: number, { state, theme }: TerminalModel): boolean {
  const alone: Scrollback = { ...createScrollback(), lines: [...lines] };
  return outputOf(alone, state.width - 2, rows + 1, theme).rows.length <= rows;
}

function labelOf({ above, hiddenColumns, offset }: Output, { state, text, theme }: TerminalModel): Row | undefined {
  const filter = state.find.filters.shell;
  if (filter) {
    const label = `${theme.paint('bold', `/ ${text.find.filters.shell}: ${filter}`)}  Esc ${text.find.clear}`;
    return button(label, { kind: 'key', name: 'esc' });
  }
  if (offset > 0) return { text: theme.paint('warn', text.shell.scrolled(offset)) };
  const label = above > 0 ? text.shell.above(above) : hiddenColumns > 0 ? text.shell.wider(hiddenColumns) : undefined;
  return label === undefined ? undefined : button(theme.paint('dim', label), { kind: 'key', name: 'pageup' });
}
