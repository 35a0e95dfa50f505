/** Handles keys in the shell pane: editing, running, completing and interrupting commands. Output is added to the scrollback as it arrives. */

import {
  isAtShell,
  isInPod,
  isOutermost,
  isSameLogin,
  isSamePlace,
  type ShellPlace,
} from '../../../../shell/laptop/terminals/place.ts';
import { CLEAR_SCREEN } from '../../../../shell/laptop/text/clean-text.ts';
import type { KubectlFailure } from '../../../../sim/k8s/kubectl/client.ts';
import type { Language } from '../../../../sim/lib/language.ts';
import type { PagedPiece } from '../../../../sim/lib/linux/paged-output.ts';
import type { TutorShell } from '../../../cluster/tutor-shell.ts';
import { withoutColours } from '../../../words/line.ts';
import { commandsOfLine, type WordCommand } from '../../core/tutor-words.ts';
import type { Pager } from '../pager/pager.ts';
import { type CompletionMenu, withCandidates, withNextCandidate } from './completion.ts';
import { type Choices, choicesAfter } from './composing.ts';
import { createEditor, type Editor, insert, pressKey, remember, rememberMore } from './line-editor.ts';
import { withContinuedPrompts } from './long-commands.ts';
import {
  addNote,
  clear,
  createScrollback,
  freshLine,
  markEntered,
  type Note,
  print,
  printCommand,
  redraw,
  removeNote,
  type Scrollback,
} from './scrollback.ts';
import { shellWords } from './words.ts';

/** Most bytes that can be copied: as base64 they make the 74,994 that xterm accepts. Other terminals accept at least that. */
export const copyLimit = 56_244;
/** Maximum length of a command line in characters. */
export const lineLimit = 64 * 1024;
const completionLimitMs = 1_500;
/** After this time, show how to stop the command. */
const longMs = 1_500;

export interface TerminalState {
  readonly scrollback: Scrollback;
  editor: Editor;
  /** While a command runs, the prompt and the place are those at which it was typed. */
  prompt: string;
  place: ShellPlace;
  /** True while a command runs; then no prompt is shown. */
  isBusy: boolean;
  /** The command has been running for a while: show how to stop it. */
  isWaiting?: boolean;
  /** Output of the last command, without colours; undefined before the first. */
  lastOutput?: string;
  /** The lines of the last command. At the prompt `>`, it is not finished yet. */
  unfinished?: string;
  menu?: CompletionMenu | undefined;
  /** Set from the first choices for a line until that line is entered or discarded. */
  choices?: Choices | undefined;
  /** The pager fills the screen while the overlay `pager` is open. */
  pager?: Pager | undefined;
}

export interface EndedLine {
  readonly line: string;
  /** Where it was typed. */
  readonly place: ShellPlace;
  /** Without colours. */
  readonly output: string;
  readonly exitCode: number;
  readonly kubectlFailure?: KubectlFailure | undefined;
  /** A control of the picture has run it. */
  readonly isTouched?: boolean;
}

/** What a pane needs from the tutor. */
export interface ShellHost {
  readonly language: () => Language;
  /** Printed before the first prompt. */
  readonly firstLine?: string | undefined;
  /** Called when the pane may look different. */
  readonly onChange: () => void;
  /** Offers a line to the tutor first. @returns false if it is for the shell */
  readonly obey: (line: string) => boolean;
  /** @returns the tutor's words that work now */
  readonly available?: () => readonly WordCommand[];
  /** Offers Esc and Ctrl-C to the tutor first. @returns whether they have ended something there */
  readonly onCancel?: () => boolean;
  /** Called on Ctrl-D in an empty line. */
  readonly onLeave: () => void;
  /** @returns the tutor's words that begin like this, for completion */
  readonly words: (start: string) => readonly string[];
  /** Called when the shell starts a line, and when it has ended. @param isTouched  a control of the picture runs it */
  readonly onRun: (line: string, isTouched: boolean) => void;
  readonly onEnd: (ended: EndedLine) => void;
  /** Offers what `less` or `more` has printed to the pager. @returns false if it is to be printed like other output */
  readonly page?: (piece: PagedPiece) => boolean;
  /** Offers a key that was typed ahead to the pager, which may have opened since. @returns whether it was taken */
  readonly pressInPager?: (name: string, typed: string) => boolean;
  /** Receives output and notes as they arrive, for a view that only appends. */
  readonly echo?: ((output: Note | string) => void) | undefined;
}

export class ShellPane {
  readonly terminal: TerminalState;
  readonly #shell: TutorShell;
  readonly #host: ShellHost;
  /** Where the shell was when the pane was opened. */
  readonly #home: ShellPlace;
  #running: AbortController | undefined;
  /** Set while a completion is under way. */
  #stopCompleting: (() => void) | undefined;
  /** The running command came from `runForUser`, and so many more of them wait. */
  #isForUser = false;
  #waitingForUser = 0;
  /** Keys typed while a command or completion runs; handled afterwards, in order. */
  readonly #typedAhead: ((pane: ShellPane) => void)[] = [];

  constructor(shell: TutorShell, history: readonly string[], host: ShellHost) {
    this.#shell = shell;
    this.#host = host;
    this.#home = shell.place();
    this.terminal = {
      scrollback: createScrollback(),
      editor: createEditor(history),
      prompt: shell.prompt(),
      place: this.#home,
      isBusy: false,
    };
    if (host.firstLine) this.#write(`${host.firstLine}\n`);
    void shell.returning?.then(() => this.showPrompt());
  }

  /** True while a search or menu is open, which Esc and Shift-Tab then control. */
  get isSearching(): boolean {
    return this.terminal.editor.search !== undefined || this.terminal.menu !== undefined;
  }

  /** True while keys wait for a command or a completion to end. */
  get hasWaitingKeys(): boolean {
    return this.#typedAhead.length > 0;
  }

  /** True from Ctrl-C until the command has ended. A command that waits for an editor does not end by itself. */
  get isInterrupted(): boolean {
    return this.#running?.signal.aborted === true;
  }

  /** False on another machine, in a container or a program, and within an unfinished command. */
  get isAtHome(): boolean {
    return isSameLogin(this.terminal.place, this.#home);
  }

  /** @returns false if the shell does not use the key */
  press(name: string, typed: string): boolean {
    if (this.#isFree) return this.#pressNow(name, typed);
    if (name === 'enter' && this.leaveRunning() && !this.hasWaitingKeys) return true;
    if (name === 'ctrl+c') {
      this.#typedAhead.length = 0;
      this.#waitingForUser = 0;
      this.#stopCompleting?.();
      this.interrupt();
    } else this.#typedAhead.push((pane) => pane.#host.pressInPager?.(name, typed) || pane.#pressNow(name, typed));
    return true;
  }

  paste(pasted: string): void {
    this.#whenFree(({ terminal }) => {
      const room = lineLimit - terminal.editor.line.length;
      terminal.menu = undefined;
      terminal.editor = insert({ ...terminal.editor, search: undefined }, pasted.slice(0, room));
    });
  }

  /** Replaces the command line with this command as soon as no command is running; does not run it. */
  suggest(command: string, cursor?: number): void {
    this.#whenFree((pane) => pane.#replaceLine(command, cursor));
  }

  /** Like `suggest`, and offers choices for the next word. @param commands  those of the lesson */
  compose(line: string, commands: readonly string[]): void {
    this.#whenFree(async (pane) => {
      const { terminal } = pane;
      const { candidates = [], from = 0 } = (await pane.#completeInTime(line, line.length)) ?? {};
      const completions = candidates.map((candidate) => candidate.slice(line.length - from));
      const { lastOutput = '', place } = terminal;
      const words = choicesAfter(line, { commands, completions, lastOutput, place });
      pane.#replaceLine(line);
      terminal.choices = { line, words };
      pane.#handleTypedAhead();
    });
  }

  /** Like `suggest`, followed by Enter. */
  submit(line: string): void {
    this.leaveRunning();
    this.#whenFree((pane) => {
      pane.#replaceLine(line);
      pane.#pressNow('enter', '');
    });
  }

  /**
   * Runs a line for the user, and keeps the line that they have half typed.
   * An earlier such line that has been waiting for a while is interrupted, because the next one may bring back what it waits for.
   * @param lineOf  is called when the shell is free, and returns undefined if there is nothing to run then
   */
  runForUser(lineOf: (pane: ShellPane) => string | undefined): void {
    this.#waitingForUser++;
    this.#makeWay();
    this.#whenFree((pane) => {
      pane.#waitingForUser = Math.max(0, pane.#waitingForUser - 1);
      const line = lineOf(pane);
      if (line === undefined) return;
      const { choices, editor: draft } = pane.terminal;
      pane.#isForUser = true;
      pane.submit(line);
      pane.#isForUser = pane.terminal.isBusy;
      pane.#replaceLine(draft.line, draft.cursor);
      pane.terminal.choices = choices;
    });
  }

  /** Offers the tutor's words before the shell's candidates. */
  async complete(line: string, cursor: number): ReturnType<TutorShell['complete']> {
    const found = await this.#shell.complete(line, cursor);
    const typed = line.slice(0, cursor).trimStart();
    const words = isAtShell(this.terminal.place) && /^\S+$/.test(typed) ? this.#host.words(typed) : [];
    if (words.length === 0) return found;
    return { from: cursor - typed.length, candidates: [...new Set([...words, ...found.candidates])] };
  }

  /** Adds to the output of the last command. */
  addOutput(output: string): void {
    const { terminal } = this;
    this.#write(output);
    const kept = terminal.lastOutput ?? '';
    // One character over the limit is enough to detect that the output is too long to copy.
    if (kept.length <= copyLimit) terminal.lastOutput = (kept + withoutColours(output)).slice(0, copyLimit + 1);
    this.#host.onChange();
  }

  /** Several notes are the parts of one remark. */
  tell(...notes: readonly Note[]): void {
    for (const [index, note] of notes.entries()) {
      addNote(this.terminal.scrollback, index === 0 ? note : { ...note, continues: true });
      this.#host.echo?.(note);
      this.#host.onChange();
    }
  }

  takeBack(key: string): void {
    removeNote(this.terminal.scrollback, key);
  }

  /** @param offset  rows above the end */
  scrollTo(offset: number): void {
    this.terminal.scrollback.offset = offset;
  }

  interrupt(): void {
    this.#running?.abort();
  }

  /** In a demo, lets a command that never ends go on in the second terminal. @returns whether it does */
  leaveRunning(): boolean {
    return this.terminal.isBusy && this.#shell.second?.()?.takeLine() === true;
  }

  /** Interrupts the command. The keys that were typed ahead go to the next pane, or are dropped if there is none. */
  leave(next?: ShellPane): void {
    const waiting = this.#typedAhead.splice(0);
    this.interrupt();
    if (!next) return;
    next.#typedAhead.push(...waiting);
    // The caller may be an effect of the tutor's machine, which takes no further event before it returns.
    queueMicrotask(() => next.#handleTypedAhead());
  }

  /** Discards an unfinished command, or interrupts a program that reads input. Resolves when the prompt is up to date. */
  async cancelInput(): Promise<void> {
    if (isSamePlace(this.terminal.place, this.#home)) return;
    await this.#shell.run('', () => {}, AbortSignal.abort());
    this.showPrompt();
  }

  /** Answers Ctrl-P Ctrl-Q, and drops the line that Ctrl-P has recalled. @returns false outside a pod */
  refuseDetaching(): boolean {
    if (!isInPod(this.terminal.place)) return false;
    this.#whenFree((pane) => pane.#pressNow('ctrl+n', ''));
    this.tell({ tone: 'info', markdown: shellWords[this.#host.language()].noDetaching });
    return true;
  }

  /** Call when the shell has moved to another place without a command. */
  showPrompt(): void {
    this.terminal.prompt = this.#shell.prompt();
    this.terminal.place = this.#shell.place();
    this.#host.onChange();
  }

  get #isFree(): boolean {
    return !this.terminal.isBusy && !this.#stopCompleting;
  }

  #makeWay(): void {
    if (this.#isForUser && this.#waitingForUser > 0 && this.terminal.isWaiting) this.interrupt();
  }

  #whenFree(action: (pane: ShellPane) => void): void {
    if (this.#isFree) action(this);
    else this.#typedAhead.push(action);
  }

  #handleTypedAhead(): void {
    while (this.#typedAhead.length > 0 && this.#isFree) this.#typedAhead.shift()?.(this);
    this.#host.onChange();
  }

  #write(output: string): void {
    print(this.terminal.scrollback, output);
    this.#host.echo?.(output);
  }

  #replaceLine(line: string, cursor = line.length): void {
    this.terminal.menu = undefined;
    this.terminal.editor = { ...this.terminal.editor, line, cursor, search: undefined };
  }

  #pressNow(name: string, typed: string): boolean {
    const { terminal } = this;
    const { editor, menu } = terminal;
    if (menu && (name === 'tab' || name === 'shift+tab')) {
      [terminal.editor, terminal.menu] = withNextCandidate(editor, menu, name === 'tab' ? 1 : -1);
      return true;
    }
    terminal.menu = undefined;
    if (menu && name === 'esc') return true;
    if (name === 'esc' && editor.line === '') terminal.choices = undefined;
    if ((name === 'esc' || name === 'ctrl+c') && this.#host.onCancel?.() && editor.line === '') return true;
    const pressed = pressKey(terminal.editor, name, typed);
    if (!pressed) return false;
    this.scrollTo(0);
    if (pressed.editor.line.length <= lineLimit) terminal.editor = pressed.editor;
    if (pressed.effect === 'interrupt') this.#discardLine(editor.line);
    else if (pressed.effect === 'submit') this.#submitLine();
    else if (pressed.effect === 'complete') void this.#completeWord();
    else if (pressed.effect === 'clear') clear(terminal.scrollback);
    else if (pressed.effect === 'end') this.#endInput();
    if (pressed.effect === 'interrupt' || pressed.effect === 'submit') terminal.choices = undefined;
    return true;
  }

  #discardLine(line: string): void {
    const { place, prompt, scrollback } = this.terminal;
    const { ended, howToQuit, interrupted } = shellWords[this.#host.language()];
    print(scrollback, `${prompt}${withContinuedPrompts(line)}${interrupted}\n`);
    const second = line === '' && place.kind === 'machine' ? this.#shell.second?.() : undefined;
    const newest = second?.commands().at(-1);
    if (newest !== undefined) {
      void second?.endNewest().then(() => this.addOutput(`${ended(newest)}\n`));
      return;
    }
    if (line === '' && isSamePlace(place, this.#home)) this.tell({ tone: 'info', markdown: howToQuit });
    void this.cancelInput();
  }

  #submitLine(): void {
    const { terminal } = this;
    const { editor, place, prompt } = terminal;
    const { line } = editor;
    // A digit or a word of the tutor leaves no line in the output; an answer is not worth recalling either.
    terminal.editor =
      place.kind === 'unfinished' ? rememberMore(editor, line) : remember(editor, /^\s*\d\s*$/.test(line) ? '' : line);
    // Enter alone only takes a command or turns a page, so the tutor's remark stays.
    if (line.trim() !== '') markEntered(terminal.scrollback);
    if (isAtShell(place) && this.#host.obey(line)) return;
    printCommand(terminal.scrollback, prompt + withContinuedPrompts(line));
    if (line.trim() !== '' || !this.isAtHome) void this.#run(line);
  }

  /** As in bash, Ctrl-D ends the innermost level: a here-document, a nested shell or an ssh login. */
  #endInput(): void {
    if (this.terminal.place.kind === 'unfinished') void this.cancelInput();
    else if (!isOutermost(this.terminal.place)) void this.#run('exit');
    else this.#host.onLeave();
  }

  async #completeWord(): Promise<void> {
    const { terminal } = this;
    const found = await this.#completeInTime(terminal.editor.line, terminal.editor.cursor);
    if (found) [terminal.editor, terminal.menu] = withCandidates(terminal.editor, found.from, found.candidates);
    this.#handleTypedAhead();
  }

  /** Completion may query the cluster, so it gives up after a timeout instead of blocking the input. */
  async #completeInTime(line: string, cursor: number) {
    const tooLate = new Promise<undefined>((resolve) => {
      this.#stopCompleting = () => resolve(undefined);
    });
    const timer = setTimeout(() => this.#stopCompleting?.(), completionLimitMs);
    const completing = this.complete(line, cursor).catch(() => undefined);
    const found = await Promise.race([completing, tooLate]);
    clearTimeout(timer);
    this.#stopCompleting = undefined;
    return found;
  }

  async #run(line: string): Promise<void> {
    const { terminal } = this;
    const { place } = terminal;
    const host = this.#host;
    this.#running = new AbortController();
    const { signal } = this.#running;
    terminal.isBusy = true;
    terminal.lastOutput = '';
    terminal.unfinished = place.kind === 'unfinished' ? `${terminal.unfinished}\n${line}` : line;
    const longer = setTimeout(() => {
      terminal.isWaiting = true;
      this.#makeWay();
      host.onChange();
    }, longMs);
    host.onRun(line, this.#isForUser);
    let exitCode = 0;
    try {
      const commands = isAtShell(place) ? commandsOfLine(line, host.available?.()) : [line];
      for (const command of commands) {
        if (commands.length === 1 || !host.obey(command))
          exitCode = await this.#shell.run(command, (output, how) => this.#takeOutput(output, how), signal);
        if (signal.aborted) break;
      }
    } catch (error) {
      this.#write(`${shellWords[host.language()].crashed(error instanceof Error ? error.message : String(error))}\n`);
    }
    freshLine(terminal.scrollback);
    clearTimeout(longer);
    terminal.isWaiting = false;
    terminal.isBusy = false;
    this.#running = undefined;
    const isTouched = this.#isForUser;
    this.#isForUser = false;
    terminal.prompt = this.#shell.prompt();
    terminal.place = this.#shell.place();
    host.onEnd({
      line,
      place,
      output: terminal.lastOutput,
      exitCode,
      kubectlFailure: this.#shell.kubectlFailure?.(),
      isTouched,
    });
    this.#handleTypedAhead();
  }

  #takeOutput(output: string, how: PagedPiece | 'redraw' | undefined): void {
    if (output === CLEAR_SCREEN) clear(this.terminal.scrollback);
    else if (how === 'redraw') {
      redraw(this.terminal.scrollback);
      this.terminal.lastOutput = '';
    } else if (how && this.#host.page?.(how)) this.#host.onChange();
    else if (output !== '') this.addOutput(output);
  }
}
