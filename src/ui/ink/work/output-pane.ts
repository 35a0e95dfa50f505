/** The output of the working screen, below a rule that says what is out of sight. */

import { memoizeLast } from '../../../sim/lib/memoize-last.ts';
import { hidesOldOutput } from '../../tutor/app/views/new-output.ts';
import { createScrollback, type Note, type Scrollback } from '../../tutor/prompt/shell/scrollback.ts';
import { cells } from '../../words/line.ts';
import { menuRows } from '../parts/completion-menu.ts';
import { moveBelowRule, sceneLabel } from '../parts/scene-label.ts';
import { button, joined, type Row, rowsFrom, toHeight } from '../rows.ts';
import type { TerminalModel } from '../terminal-model.ts';
import { type Layout, wideBand } from './layout.ts';
import { type Output, outputOf } from './output.ts';
import { freeWidth, labelMargin, ruleRow } from './rule.ts';
import { wordButton } from './words.ts';

/** The menu of completions takes half of the output, and up to this many rows of a small one. */
const menuRowsInSmallOutput = 6;
const noScrollback = createScrollback();
const lastOutput = memoizeLast<Output>();

/** What the rule shows of the band above it. */
export type BandEdge = Partial<Pick<Layout, 'isDivided' | 'isTextCut'>> & { readonly hasWholeScene?: boolean };

export function edgeOf({ isDivided, isTextCut, scene }: Layout): BandEdge {
  return { isDivided, isTextCut, hasWholeScene: scene.rows > 1 };
}

/** @param height  with the rule. @returns exactly `height` rows */
export function outputPaneRows(model: TerminalModel, height: number, edge: BandEdge = {}): Row[] {
  const { hasWholeScene, isDivided, isTextCut } = edge;
  const { state, terminal, theme } = model;
  const width = state.width - 2;
  const room = Math.max(0, height - 1);
  const menuRoom = Math.max(Math.ceil(room / 2), Math.min(room, menuRowsInSmallOutput));
  const menu = terminal?.menu ? rowsFrom(menuRows(terminal.menu, width, menuRoom, theme)).slice(0, room) : [];
  const output = outputIn(model, room - menu.length);
  const right = labelOf(output, model);
  const free = freeWidth(width, right);
  const left = isTextCut ? wayToText(model, free) : undefined;
  const from = Math.max(isDivided ? wideBand.divider + 1 : 0, left ? cells(left.text) + labelMargin : 0);
  const ofScene = hasWholeScene ? sceneLabel(model, free - from) : undefined;
  const middle = ofScene && { from, label: ofScene };
  const labels = { left, middle, right, joint: isDivided ? wideBand.divider : undefined };
  const move = hasWholeScene && room - menu.length > 2 ? moveBelowRule(model, free - from) : undefined;
  const indent = ' '.repeat(Math.min(from + labelMargin - 1, width - cells(move?.text ?? '')));
  const rows = move ? [joined(indent, move), ...output.rows.slice(1 + menu.length - room)] : output.rows;
  return [ruleRow(labels, width, theme), ...toHeight(rows, room - menu.length), ...menu].slice(0, height);
}

/** A typed letter does not change the output, so it is not drawn again. */
export function outputIn(model: TerminalModel, rows: number): Output {
  const { state, terminal, theme } = model;
  const scrollback = terminal && !hidesOldOutput(model) ? terminal.scrollback : noScrollback;
  const filter = state.find.filters.shell;
  return lastOutput([scrollback, scrollback.revision, scrollback.offset, state.width, rows, theme, filter], () =>
    outputOf(scrollback, state.width - 2, rows, theme, filter, 'spaced'),
  );
}

/** @returns the rows of these lines and notes, up to the screen's height */
export function rowsOfOutput(lines: readonly (Note | string)[], { state, theme }: TerminalModel): number {
  const alone: Scrollback = { ...createScrollback(), lines: [...lines] };
  return outputOf(alone, state.width - 2, state.height, theme).rows.length;
}

/** @returns what to type for the text that is folded away; undefined if it does not fit */
function wayToText(model: TerminalModel, width: number): Row | undefined {
  const { exam, policy, text, theme } = model;
  const line = exam?.openTask ? 'exam task' : policy.words.includes('goal') ? undefined : 'clear';
  const word = line ? button(theme.paint('code', line), { kind: 'line', line }) : wordButton('goal', model);
  return [joined(theme.paint('dim', `${text.lesson.wholeText} `), word), word].find((row) => cells(row.text) <= width);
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
