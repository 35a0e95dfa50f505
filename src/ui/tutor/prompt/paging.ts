/** Opens and closes the pager, for `less`, `more` and PgUp. The shell does not wait for it: a command ends when it has printed its text. */
import type { PagedPiece } from '../../../sim/lib/linux/paged-output.ts';
import type { Channel } from '../core/channel.ts';
import type { EventOf } from '../core/common-events.ts';
import type { CommonModel, CommonState } from '../core/common-state.ts';
import { type PagerKey, pressPagerKey } from './pager/keys.ts';
import { addText, createPagedText, endInput, finishedLines } from './pager/paged-text.ts';
import {
  createPager,
  fitsOnOnePage,
  goTo,
  layoutOf,
  type Pager,
  rowsInView,
  scrollColumns,
  searchNewLines,
} from './pager/pager.ts';
import { rowsFrom, type Size } from './pager/rows.ts';
import type { PromptEvents, PromptState } from './prompt-state.ts';
import { scrollbackText } from './shell/scrollback-text.ts';
import type { ShellPane, TerminalState } from './shell/shell-pane.ts';

interface PromptModel extends CommonModel {
  readonly state: CommonState & PromptState;
  readonly terminal?: TerminalState | undefined;
}

type PromptChannel = Channel<PromptModel, EventOf<PromptEvents>>;

export function pagerCommands(tutor: PromptChannel, openShell: () => ShellPane | undefined) {
  return {
    /** Shows the scrollback from the last command on. */
    pageOutput(key: string) {
      const { state } = tutor;
      const shell = openShell();
      if (!shell || hasInput(shell.terminal.pager)) return;
      const { commandAt, text } = scrollbackText(
        shell.terminal.scrollback,
        state.width,
        state.find.filters.shell ?? '',
      );
      if (text.lines.length === 0) return;
      const pager = createPager(text, sizeOf(tutor));
      goTo(pager, { line: commandAt, row: 0 });
      // After a short output, the reader is looking for the earlier outputs.
      pager.mayPassEnd = rowsFrom(layoutOf(pager), { line: commandAt, row: 0 }, state.height).length > state.height / 2;
      if (key === 'shift+right') scrollColumns(pager, Math.floor(state.width / 2));
      shell.terminal.pager = pager;
      shell.scrollTo(0);
      open(tutor);
    },
    fitPager: () =>
      changePager(tutor, (pager) => {
        pager.size = sizeOf(tutor);
      }),
    endPaging() {
      const shell = openShell();
      const pager = shell?.terminal.pager;
      if (!shell || !pager || isOpen(tutor)) return;
      // A real command would die of its broken pipe.
      if (hasInput(pager)) shell.interrupt();
      leaveLines(shell, pager);
      shell.terminal.pager = undefined;
    },
  };
}

/** Takes what `less` or `more` has printed in the open shell. */
export function takePaged(tutor: PromptChannel, shell: ShellPane, piece: PagedPiece): void {
  const { terminal } = shell;
  if (piece.order === 'first') beginText(tutor, terminal, piece);
  const { pager } = terminal;
  const text = pager?.texts.at(-1);
  if (!pager || text?.input !== 'growing') return;
  addText(text, piece.text);
  if (piece.order === 'last') endInput(text);
  showArrived(tutor, shell, pager);
  if (pager.texts.at(-1)?.input === 'cut') shell.interrupt();
}

/** Call it when a command line has ended. */
export function endPagedInput(tutor: PromptChannel, shell: ShellPane): void {
  const { pager } = shell.terminal;
  if (!pager || !hasInput(pager)) return;
  for (const text of pager.texts) endInput(text);
  if (tutor.model().terminal === shell.terminal) showArrived(tutor, shell, pager);
}

/** Does nothing unless the pager has the screen. */
export function changePager(tutor: PromptChannel, change: (pager: Pager) => void): void {
  const pager = openPagerOf(tutor);
  if (pager) change(pager);
}

/** @returns false if the pager is not open */
export function pressInPager(tutor: PromptChannel, shell: ShellPane | undefined, key: PagerKey): boolean {
  const pager = openPagerOf(tutor);
  if (!pager) return false;
  if (pager.typed === '' && key.move === 'help') tutor.give('help', key.name);
  else if (pager.typed === '' && key.name === 'ctrl+c' && hasInput(pager)) shell?.interrupt();
  else if (!pressPagerKey(pager, key)) tutor.send({ type: 'overlay.closed' });
  return true;
}

/** The last row of the screen is the pager's own. The page corrects this size once it has measured its dialog. */
function sizeOf({ state }: PromptChannel): Size {
  return { columns: state.width, rows: state.height - 1 };
}

function openPagerOf(tutor: PromptChannel): Pager | undefined {
  return tutor.state.overlays.at(-1) === 'pager' ? tutor.model().terminal?.pager : undefined;
}

function isOpen(tutor: PromptChannel): boolean {
  return tutor.state.overlays.includes('pager');
}

function hasInput(pager: Pager | undefined): boolean {
  return pager?.texts.at(-1)?.input === 'growing';
}

function open(tutor: PromptChannel): void {
  tutor.send({ type: 'window.closed' });
  tutor.send({ type: 'inputLine.closed' });
  tutor.send({ type: 'overlay.opened', overlay: 'pager' });
}

/** The files of one command line share a pager. */
function beginText(tutor: PromptChannel, terminal: TerminalState, { file, options, program, start }: PagedPiece): void {
  const text = createPagedText({ options, program, start }, file);
  const { pager } = terminal;
  for (const earlier of pager?.texts ?? []) endInput(earlier);
  if (pager?.text.call && isOpen(tutor)) pager.texts.push(text);
  else terminal.pager = createPager(text, sizeOf(tutor));
}

/** `more` and `less -F` print like any command, until their text is longer than the screen. */
function showArrived(tutor: PromptChannel, shell: ShellPane, pager: Pager): void {
  const { options, text } = pager;
  searchNewLines(pager);
  const isEmpty = pager.texts.every(({ input, lines }) => input === 'complete' && lines.length === 0);
  // An empty page would only hide the error message of the command before the pipe.
  if (isEmpty && shell.terminal.lastOutput) {
    if (openPagerOf(tutor)) tutor.send({ type: 'overlay.closed' });
    return;
  }
  if (isOpen(tutor)) return;
  const printsShortText = text.call?.program === 'more' || options.includes('F');
  if (printsShortText && fitsOnOnePage(pager)) printLines(shell, pager, 0, finishedLines(text));
  else open(tutor);
}

/** `more` leaves what was read on the screen, and `less -X` its last page. */
function leaveLines(shell: ShellPane, pager: Pager): void {
  const rows = rowsInView(pager);
  const [first = 0, last = -1] = [rows[0]?.line, rows.at(-1)?.line];
  if (pager.text.call?.program === 'more') printLines(shell, pager, 0, last + 1);
  else if (pager.options.includes('X')) printLines(shell, pager, first, last + 1);
}

function printLines(shell: ShellPane, pager: Pager, from: number, to: number): void {
  const lines = pager.text.lines.slice(Math.max(from, pager.printedLines), to);
  if (lines.length > 0) shell.addOutput(`${lines.join('\n')}\n`);
  pager.printedLines = Math.max(pager.printedLines, to);
}
