/** Draws the shell pane: output, prompt, command line and cursor. */

import { neutralise } from '../../tutor/line.ts';
import { type Editor, searchResult } from '../../tutor/shell/editor.ts';
import { type Scrollback, visibleRows } from '../../tutor/shell/scrollback.ts';
import type { Text } from '../../tutor/text/en.ts';
import type { Theme } from '../theme.ts';
import { type CompletionMenu, menuRows } from './completion-menu.ts';

export interface TerminalState {
  readonly scrollback: Scrollback;
  editor: Editor;
  /** The prompt; it changes with directory and host. */
  prompt: string;
  /** True while a command runs; then no prompt is shown. */
  isBusy: boolean;
  /** The command has been running for a while: show how to stop it. */
  isWaiting?: boolean;
  /** Longest output of a command in this step, in lines; the pane grows to fit it. */
  longestOutput: number;
  /** Output of the last command, without colours. */
  lastOutput?: string;
  /** The open completion menu. */
  menu?: CompletionMenu | undefined;
}

/** Who receives typed text: the shell; the tutor, as shortcuts; or the shell from an automatic presentation. */
export type Keyboard = 'shell' | 'tutor' | 'presenter';

/** @returns at most `height` rows, newest at the bottom */
export function composeTerminal(
  terminal: TerminalState,
  keyboard: Keyboard,
  width: number,
  height: number,
  theme: Theme,
  text: Text,
  filter = '',
): string[] {
  const isFocused = keyboard === 'shell';
  const prompt = terminal.isBusy
    ? isFocused
      ? [cursorCell(theme, ' ') + (terminal.isWaiting ? theme.paint('dim', ` ${text.shell.toStop}`) : '')]
      : []
    : keyboard === 'tutor'
      ? [closedPrompt(terminal, theme, text)]
      : promptRows(terminal, isFocused, theme, text);
  const menu = terminal.menu && isFocused ? menuRows(terminal.menu, width, Math.ceil(height / 2), theme) : [];
  const rows = visibleRows(terminal.scrollback, [...prompt, ...menu], width, height, filter);
  if (terminal.scrollback.offset > 0)
    rows[rows.length - 1] = theme.paint('warn', text.shell.scrolled(terminal.scrollback.offset));
  return rows;
}

/** Without keyboard focus, no prompt is shown, because it would suggest that one can type. */
function closedPrompt({ editor }: TerminalState, theme: Theme, text: Text): string {
  const [line = ''] = editor.line.split('\n', 1);
  return `${theme.paint('key', '⏎')} ${theme.paint('dim', line === '' ? text.shell.toType : line)}`;
}

function promptRows(terminal: TerminalState, isFocused: boolean, theme: Theme, text: Text): string[] {
  const { editor } = terminal;
  if (editor.search) {
    const found = searchResult(editor);
    const what = found === undefined ? theme.paint('dim', editor.search.query === '' ? '' : text.shell.noMatch) : found;
    return `${theme.paint('accent', `(${text.shell.search}) '${editor.search.query}'`)}: ${what}`.split('\n');
  }
  const prompt = theme.paint('good', neutralise(terminal.prompt));
  return `${prompt}${isFocused ? withCursor(editor, theme) : editor.line}`
    .split('\n')
    .map((row, index) => (index === 0 ? row : `${theme.paint('dim', '> ')}${row}`));
}

/** @returns the line with a visible cursor */
export function withCursor({ line, cursor }: Editor, theme: Theme): string {
  const under = line.slice(cursor, cursor + ((line.codePointAt(cursor) ?? 0) > 0xffff ? 2 : 1));
  const rest = line.slice(cursor + under.length);
  return under === '' || under === '\n'
    ? `${line.slice(0, cursor)}${cursorCell(theme, ' ')}${under}${rest}`
    : `${line.slice(0, cursor)}${cursorCell(theme, under)}${rest}`;
}

function cursorCell(theme: Theme, character: string): string {
  return theme.paint('selected', character);
}
