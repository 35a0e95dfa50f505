/** Handles keys in the shell pane: editing, running, completing and interrupting commands. Output is added to the scrollback as it arrives. */
import { CLEAR_SCREEN } from '../../../shell/laptop/clean-text.ts';
import { continuedPrompt as continued, shellPrompt } from '../coach/place.ts';
import { withoutColours } from '../line.ts';
import type { Text } from '../text/en.ts';
import type { TutorShell } from '../view.ts';
import { commandsOfLine } from '../words.ts';
import {
  createEditor,
  type Editor,
  type Effect,
  insert,
  pressKey,
  remember,
  rememberMore,
  replaceWord,
} from './line-editor.ts';
import {
  addNote,
  clear,
  createScrollback,
  freshLine,
  type Note,
  print,
  removeNote,
  type Scrollback,
} from './scrollback.ts';

/** Most bytes that can be copied: as base64 they make the 74,994 that xterm accepts. Other terminals accept at least that. */
export const copyLimit = 56_244;
/** Maximum length of a command line in characters. */
export const lineLimit = 64 * 1024;
const completionLimitMs = 1_500;
/** After this time, show how to stop the command. */
const longMs = 1_500;

export interface CompletionMenu {
  /** Index in the line at which the completed word starts. */
  readonly from: number;
  readonly candidates: readonly string[];
  /** Index of the selected candidate, which is inserted in the line; -1 for none. */
  readonly marked: number;
}

export interface TerminalState {
  readonly scrollback: Scrollback;
  editor: Editor;
  /** It changes with directory and host. */
  prompt: string;
  /** True while a command runs; then no prompt is shown. */
  isBusy: boolean;
  /** The command has been running for a while: show how to stop it. */
  isWaiting?: boolean;
  /** Output of the last command, without colours; undefined before the first. */
  lastOutput?: string;
  /** The lines of the last command. At the prompt `>`, it is not finished yet. */
  unfinished?: string;
  menu?: CompletionMenu | undefined;
}

export interface EndedLine {
  readonly line: string;
  /** The prompt at which it was typed. */
  readonly prompt: string;
  /** Without colours. */
  readonly output: string;
  readonly exitCode: number;
}

export interface ShellPane {
  readonly terminal: TerminalState;
  /** True while a search or menu is open, which Esc and Shift-Tab then control. */
  readonly isSearching: boolean;
  /** True while keys wait for a command or a completion to end. */
  readonly hasWaitingKeys: boolean;
  /** True from Ctrl-C until the command has ended. One that waits for an editor does not end by itself. */
  readonly isInterrupted: boolean;
  /** @returns false if the shell does not use the key */
  press(name: string, text: string): boolean;
  paste(text: string): void;
  /** Replaces the command line with this command as soon as no command is running; does not run it. */
  suggest(command: string, cursor?: number): void;
  /** Like `suggest`, followed by Enter. */
  submit(line: string): void;
  complete(line: string, cursor: number): ReturnType<TutorShell['complete']>;
  tell(note: Note): void;
  takeBack(key: string): void;
  /** @param offset  rows above the end. @param column  cells to the right */
  scrollTo(offset: number, column: number): void;
  interrupt(): void;
  /** Discards an unfinished command, or interrupts a program that reads input. Resolves when the prompt is up to date. */
  cancelInput(): Promise<void>;
}

/** What a pane needs from the tutor. */
export interface ShellHost {
  readonly text: () => Text;
  /** Called when the pane may look different. */
  readonly onChange: () => void;
  /** Offers a line to the tutor first. @returns false if it is for the shell */
  readonly obey: (line: string) => boolean;
  /** Offers Esc and Ctrl-C to the tutor first. @returns whether they have ended something there */
  readonly onCancel?: () => boolean;
  /** Called on Ctrl-D in an empty line. */
  readonly onLeave: () => void;
  /** @returns the tutor's words that begin like this, for completion */
  readonly words: (start: string) => readonly string[];
  /** Called when the shell starts a line, and when it has ended. */
  readonly onRun: (line: string) => void;
  readonly onEnd: (ended: EndedLine) => void;
  /** Receives output and notes as they arrive, for a view that only appends. */
  readonly echo?: ((output: Note | string) => void) | undefined;
}

export function createShellPane(shell: TutorShell, history: readonly string[], host: ShellHost): ShellPane {
  const { text, onChange } = host;
  const terminal: TerminalState = {
    scrollback: createScrollback(),
    editor: createEditor(history),
    prompt: shell.prompt(),
    isBusy: false,
  };
  let running: AbortController | undefined;
  const home = terminal.prompt;
  const write = (output: string) => {
    print(terminal.scrollback, output);
    host.echo?.(output);
  };
  const tell = (note: Note) => {
    addNote(terminal.scrollback, note);
    host.echo?.(note);
    onChange();
  };
  if (shell.lost?.length) write(`${text().save.notCarriedOver(shell.lost)}\n`);
  const isAtShell = () => terminal.prompt === home || shellPrompt.test(terminal.prompt);

  /** Keys typed while a command or completion runs; handled afterwards, in order. */
  const typedAhead: (() => void)[] = [];
  let isCompleting = false;
  let stopCompleting = () => {};
  const catchUp = () => {
    while (typedAhead.length > 0 && !terminal.isBusy && !isCompleting) typedAhead.shift()?.();
    onChange();
  };

  const whenFree = (act: () => void) => {
    if (terminal.isBusy || isCompleting) typedAhead.push(act);
    else act();
  };

  const run = async (line: string) => {
    running = new AbortController();
    terminal.isBusy = true;
    terminal.lastOutput = '';
    const { prompt } = terminal;
    terminal.unfinished = prompt === continued ? `${terminal.unfinished}\n${line}` : line;
    let exitCode = 0;
    const { signal } = running;
    const longer = setTimeout(() => {
      terminal.isWaiting = true;
      onChange();
    }, longMs);
    const onOutput = (output: string) => {
      if (output === CLEAR_SCREEN) {
        clear(terminal.scrollback);
        return;
      }
      write(output);
      const kept = terminal.lastOutput ?? '';
      // One character over the limit is enough to detect that the output is too long to copy.
      if (kept.length <= copyLimit) terminal.lastOutput = (kept + withoutColours(output)).slice(0, copyLimit + 1);
      onChange();
    };
    host.onRun(line);
    try {
      const commands = isAtShell() ? commandsOfLine(line) : [line];
      for (const command of commands) {
        if (commands.length === 1 || !host.obey(command)) exitCode = await shell.run(command, onOutput, signal);
        if (signal.aborted) break;
      }
    } catch (error) {
      write(`${text().shell.crashed(error instanceof Error ? error.message : String(error))}\n`);
    }
    freshLine(terminal.scrollback);
    clearTimeout(longer);
    terminal.isWaiting = false;
    terminal.isBusy = false;
    running = undefined;
    terminal.prompt = shell.prompt();
    host.onEnd({ line, prompt, output: terminal.lastOutput, exitCode });
    catchUp();
  };

  const candidatesFor: ShellPane['complete'] = async (line, cursor) => {
    const found = await shell.complete(line, cursor);
    const typed = line.slice(0, cursor).trimStart();
    const words = isAtShell() && /^\S+$/.test(typed) ? host.words(typed) : [];
    if (words.length === 0) return found;
    return { from: cursor - typed.length, candidates: [...new Set([...words, ...found.candidates])] };
  };
  /** Completion may query the cluster, so give up after a timeout instead of blocking the input. */
  const complete = async () => {
    isCompleting = true;
    const { line, cursor } = terminal.editor;
    const tooLate = new Promise<undefined>((resolve) => {
      stopCompleting = () => resolve(undefined);
    });
    const timer = setTimeout(stopCompleting, completionLimitMs);
    const found = await Promise.race([candidatesFor(line, cursor).catch(() => undefined), tooLate]);
    clearTimeout(timer);
    isCompleting = false;
    if (found) offer(found.from, found.candidates);
    catchUp();
  };
  const offer = (from: number, candidates: readonly string[]) => {
    const { editor } = terminal;
    const common = commonStart(candidates);
    if (candidates.length === 1)
      terminal.editor = replaceWord(editor, from, /[/=]$/.test(common) ? common : `${common} `);
    else if (candidates.length > 1) {
      if (common.length > editor.cursor - from) terminal.editor = replaceWord(editor, from, common);
      terminal.menu = { from, candidates, marked: -1 };
    }
  };
  const takeCandidate = (menu: CompletionMenu, step: -1 | 1) => {
    const count = menu.candidates.length;
    terminal.menu = { ...menu, marked: (Math.max(menu.marked, step < 0 ? 0 : -1) + step + count) % count };
    terminal.editor = replaceWord(terminal.editor, menu.from, menu.candidates[terminal.menu.marked] ?? '');
  };

  const giveUp = async () => {
    if (terminal.prompt !== home) await shell.run('', () => {}, AbortSignal.abort()).then(showPrompt);
  };
  const showPrompt = () => {
    terminal.prompt = shell.prompt();
    onChange();
  };
  void shell.returning?.then(showPrompt);

  const effects: Readonly<Record<Exclude<Effect, 'interrupt'>, () => void>> = {
    submit: () => {
      const { line } = terminal.editor;
      const { prompt } = terminal;
      // A digit or a word of the tutor leaves no line in the output; an answer is not worth recalling either.
      terminal.editor =
        prompt === continued
          ? rememberMore(terminal.editor, line)
          : remember(terminal.editor, /^\s*\d\s*$/.test(line) ? '' : line);
      if (isAtShell() && host.obey(line)) return;
      print(terminal.scrollback, `${prompt}${line}\n`);
      if (line.trim() !== '' || userAndHostOf(prompt) !== userAndHostOf(home)) void run(line);
    },
    complete: () => void complete(),
    clear: () => clear(terminal.scrollback),
    end: () => {
      // As in bash, Ctrl-D ends the innermost level: a here-document, a nested shell or an ssh session.
      if (terminal.prompt === continued) void giveUp();
      else if (shell.isNested?.() || userAndHostOf(terminal.prompt) !== userAndHostOf(home)) void run('exit');
      else host.onLeave();
    },
  };

  const pressNow = (name: string, typed: string): boolean => {
    const typedLine = terminal.editor.line;
    const { menu } = terminal;
    if (menu && (name === 'tab' || name === 'shift+tab')) {
      takeCandidate(menu, name === 'tab' ? 1 : -1);
      return true;
    }
    terminal.menu = undefined;
    if (menu && name === 'esc') return true;
    if ((name === 'esc' || name === 'ctrl+c') && host.onCancel?.() && typedLine === '') return true;
    const pressed = pressKey(terminal.editor, name, typed);
    if (!pressed) return false;
    terminal.scrollback.offset = 0;
    terminal.scrollback.column = 0;
    if (pressed.editor.line.length <= lineLimit) terminal.editor = pressed.editor;
    if (pressed.effect === 'interrupt') {
      print(terminal.scrollback, `${terminal.prompt}${typedLine}${text().shell.interrupted}\n`);
      if (typedLine === '' && terminal.prompt === home) tell({ tone: 'info', markdown: text().shell.howToQuit });
      void giveUp();
    } else if (pressed.effect) {
      effects[pressed.effect]();
    }
    return true;
  };

  const suggest = (line: string, cursor = line.length) => {
    terminal.menu = undefined;
    terminal.editor = { ...terminal.editor, line, cursor, search: undefined };
  };

  return {
    terminal,
    get isSearching() {
      return terminal.editor.search !== undefined || terminal.menu !== undefined;
    },
    get hasWaitingKeys() {
      return typedAhead.length > 0;
    },
    get isInterrupted() {
      return running?.signal.aborted === true;
    },
    press(name, typed) {
      if (terminal.isBusy || isCompleting) {
        if (name !== 'ctrl+c') typedAhead.push(() => pressNow(name, typed));
        else {
          typedAhead.length = 0;
          stopCompleting();
          running?.abort();
        }
        return true;
      }
      return pressNow(name, typed);
    },
    paste(pasted) {
      whenFree(() => {
        terminal.menu = undefined;
        terminal.editor = insert(
          { ...terminal.editor, search: undefined },
          pasted.slice(0, lineLimit - terminal.editor.line.length),
        );
      });
    },
    suggest: (command, cursor) => whenFree(() => suggest(command, cursor)),
    submit(line) {
      whenFree(() => {
        suggest(line);
        pressNow('enter', '');
      });
    },
    complete: candidatesFor,
    cancelInput: giveUp,
    tell,
    takeBack: (key) => removeNote(terminal.scrollback, key),
    scrollTo(offset, column) {
      Object.assign(terminal.scrollback, { offset, column });
    },
    interrupt() {
      running?.abort();
    },
  };
}

function commonStart(words: readonly string[]): string {
  const [first = ''] = words;
  let length = first.length;
  for (const word of words) {
    while (!word.startsWith(first.slice(0, length))) length--;
  }
  return first.slice(0, length);
}

/** @returns the `user@host` part of a prompt */
function userAndHostOf(prompt: string): string {
  return prompt.split(':', 1)[0] ?? '';
}
