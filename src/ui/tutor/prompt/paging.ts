/** Opens and closes the pager, for `less`, `more` and PgUp. The shell does not wait for it: a command ends when it has printed its text. */
import type { PagedPiece } from '../../../sim/lib/linux/paged-output.ts';
import type { Tutor } from '../app/tutor.ts';
import { bindingFor } from '../app/views/keymap.ts';
import { pressPagerKey } from './pager/keys.ts';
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
import { scrollbackText } from './shell/scrollback-text.ts';
import type { ShellPane, TerminalState } from './shell/shell-pane.ts';

export function pagerCommands(tutor: Tutor) {
  return {
    /** Shows the scrollback from the last command on. */
    pageOutput(key: string) {
      const { shell, state } = tutor;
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
      const { shell } = tutor;
      const pager = shell?.terminal.pager;
      if (!shell || !pager || isOpen(tutor)) return;
      // A real command would die of its broken pipe.
      if (hasInput(pager)) shell.interrupt();
      leaveLines(shell, pager);
      shell.terminal.pager = undefined;
    },
  };
}

/** Takes what `less` or `more` has printed. @returns false if nobody is there to turn the pages */
export function takePaged(tutor: Tutor, shell: ShellPane, piece: PagedPiece): boolean {
  const { isImprovising, policy } = tutor.model();
  if (!tutor.view.hasPager || tutor.options.isAuto || (policy.isScripted && !isImprovising)) return false;
  if (tutor.shell !== shell) return false;
  const { terminal } = shell;
  if (piece.order === 'first') beginText(tutor, terminal, piece);
  const { pager } = terminal;
  const text = pager?.texts.at(-1);
  if (!pager || text?.input !== 'growing') return true;
  addText(text, piece.text);
  if (piece.order === 'last') endInput(text);
  showArrived(tutor, shell, pager);
  if (pager.texts.at(-1)?.input === 'cut') shell.interrupt();
  return true;
}

/** Call it when a command line has ended. */
export function endPagedInput(tutor: Tutor, shell: ShellPane): void {
  const { pager } = shell.terminal;
  if (!pager || !hasInput(pager)) return;
  for (const text of pager.texts) endInput(text);
  if (tutor.shell === shell) showArrived(tutor, shell, pager);
}

/** Does nothing unless the pager has the screen. */
export function changePager(tutor: Tutor, change: (pager: Pager) => void): void {
  const pager = openPagerOf(tutor);
  if (pager) change(pager);
}

/** @param text  what the key types. @returns false if the pager is not open */
export function pressInPager(tutor: Tutor, key: string, text: string): boolean {
  const pager = openPagerOf(tutor);
  if (!pager) return false;
  const move = bindingFor(key, 'pager')?.label;
  if (pager.typed === '' && move === 'help') tutor.give('help', key);
  else if (pager.typed === '' && key === 'ctrl+c' && hasInput(pager)) tutor.shell?.interrupt();
  else if (!pressPagerKey(pager, move, key, text)) tutor.send({ type: 'overlay.closed' });
  return true;
}

/** The last row of the screen is the pager's own. The page corrects this size once it has measured its dialog. */
function sizeOf({ state }: Tutor): Size {
  return { columns: state.width, rows: state.height - 1 };
}

function openPagerOf(tutor: Tutor): Pager | undefined {
  return tutor.state.overlays.at(-1) === 'pager' ? tutor.shell?.terminal.pager : undefined;
}

function isOpen(tutor: Tutor): boolean {
  return tutor.state.overlays.includes('pager');
}

function hasInput(pager: Pager | undefined): boolean {
  return pager?.texts.at(-1)?.input === 'growing';
}

function open(tutor: Tutor): void {
  tutor.send({ type: 'window.closed' });
  tutor.send({ type: 'inputLine.closed' });
  tutor.send({ type: 'overlay.opened', overlay: 'pager' });
}

/** The files of one command line share a pager. */
function beginText(tutor: Tutor, terminal: TerminalState, { file, options, program, start }: PagedPiece): void {
  const text = createPagedText({ options, program, start }, file);
  const { pager } = terminal;
  for (const earlier of pager?.texts ?? []) endInput(earlier);
  if (pager?.text.call && isOpen(tutor)) pager.texts.push(text);
  else terminal.pager = createPager(text, sizeOf(tutor));
}

/** `more` and `less -F` print like any command, until their text is longer than the screen. */
function showArrived(tutor: Tutor, shell: ShellPane, pager: Pager): void {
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
