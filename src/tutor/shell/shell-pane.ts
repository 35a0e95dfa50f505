/** Handles keys in the shell pane: editing, running, completing and interrupting commands. Output is added to the scrollback as it arrives. */

import { type CompletionMenu, nextCandidate } from '../../ui/parts/completion-menu.ts';
import type { TerminalState } from '../../ui/parts/terminal.ts';
import { withoutColours } from '../line.ts';
import type { Text } from '../text/en.ts';
import type { ShellSession } from '../view.ts';
import { copyLimit } from './clipboard.ts';
import { createEditor, type Effect, insert, pressKey, remember, rememberMore, replaceWord } from './editor.ts';
import { clear, createScrollback, freshLine, print } from './scrollback.ts';

/** Maximum length of a command line in characters. */
const lineLimit = 64 * 1024;
const completionLimitMs = 1_500;
/** bash's prompt for the rest of an unfinished command (PS2). */
const continued = '> ';
/** After this time, show how to stop the command. */
const longMs = 1_500;

export interface ShellPane {
  readonly terminal: TerminalState;
  /** True while a search or menu is open, which Esc and Shift-Tab then control. */
  readonly isSearching: boolean;
  /** @returns false if the shell does not use the key */
  press(name: string, text: string): boolean;
  paste(text: string): void;
  /** Replaces the command line with this command as soon as no command is running; does not run it. */
  suggest(command: string): void;
  scroll(rows: number): void;
  interrupt(): void;
}

/**
 * @param onChange  called when the pane may look different
 * @param onLeave   called on Ctrl-D in an empty line
 */
export function createShellPane(
  session: ShellSession,
  history: readonly string[],
  text: () => Text,
  onChange: () => void,
  onLeave: () => void,
): ShellPane {
  const terminal: TerminalState = {
    scrollback: createScrollback(),
    editor: createEditor(history),
    prompt: session.prompt(),
    isBusy: false,
    longestOutput: 0,
  };
  let running: AbortController | undefined;
  const home = terminal.prompt;
  if (session.lost?.length) print(terminal.scrollback, `${text().save.notCarriedOver(session.lost)}\n`);
  print(terminal.scrollback, `${text().shell.welcome(session.firstCommand ?? 'kubectl get nodes')}\n`);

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
    let printed = 0;
    const { signal } = running;
    const longer = setTimeout(() => {
      terminal.isWaiting = true;
      onChange();
    }, longMs);
    try {
      await session.run(
        line,
        (output) => {
          print(terminal.scrollback, output);
          printed += output.split('\n').length - 1;
          terminal.longestOutput = Math.max(terminal.longestOutput, printed);
          const kept = terminal.lastOutput ?? '';
          // One character over the limit is enough to detect that the output is too long to copy.
          if (kept.length <= copyLimit) terminal.lastOutput = (kept + withoutColours(output)).slice(0, copyLimit + 1);
          onChange();
        },
        signal,
      );
    } catch (error) {
      print(terminal.scrollback, `${text().shell.crashed(error instanceof Error ? error.message : String(error))}\n`);
    }
    freshLine(terminal.scrollback);
    clearTimeout(longer);
    terminal.isWaiting = false;
    terminal.isBusy = false;
    running = undefined;
    terminal.prompt = session.prompt();
    catchUp();
  };

  /** Completion may query the cluster, so give up after a timeout instead of blocking the input. */
  const complete = async () => {
    isCompleting = true;
    const { line, cursor } = terminal.editor;
    const tooLate = new Promise<undefined>((resolve) => {
      stopCompleting = () => resolve(undefined);
    });
    const timer = setTimeout(stopCompleting, completionLimitMs);
    const found = await Promise.race([session.complete(line, cursor).catch(() => undefined), tooLate]);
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
    terminal.menu = nextCandidate(menu, step);
    terminal.editor = replaceWord(terminal.editor, menu.from, menu.candidates[terminal.menu.marked] ?? '');
  };

  /** Discards an unfinished command, and interrupts a program that reads input in a pod. */
  const giveUp = () => {
    if (terminal.prompt !== home) void session.run('', () => {}, AbortSignal.abort()).then(showPrompt);
  };
  const showPrompt = () => {
    terminal.prompt = session.prompt();
    onChange();
  };

  const effects: Readonly<Record<Exclude<Effect, 'interrupt'>, () => void>> = {
    submit: () => {
      const { line } = terminal.editor;
      print(terminal.scrollback, `${terminal.prompt}${line}\n`);
      terminal.editor =
        terminal.prompt === continued ? rememberMore(terminal.editor, line) : remember(terminal.editor, line);
      if (line.trim() === 'clear' || line.trim() === 'reset') clear(terminal.scrollback);
      else if (line.trim() !== '' || placeOf(terminal.prompt) !== placeOf(home)) void run(line);
    },
    complete: () => void complete(),
    clear: () => clear(terminal.scrollback),
    end: () => {
      // As in bash, Ctrl-D ends the innermost level: here-document, ssh session, then the shell.
      if (terminal.prompt === continued) giveUp();
      else if (placeOf(terminal.prompt) !== placeOf(home)) void run('exit');
      else onLeave();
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
    const pressed = pressKey(terminal.editor, name, typed);
    if (!pressed) return false;
    terminal.scrollback.offset = 0;
    terminal.scrollback.column = 0;
    if (pressed.editor.line.length <= lineLimit) terminal.editor = pressed.editor;
    if (pressed.effect === 'interrupt') {
      print(terminal.scrollback, `${terminal.prompt}${typedLine}${text().shell.interrupted}\n`);
      giveUp();
    } else if (pressed.effect) {
      effects[pressed.effect]();
    }
    return true;
  };

  return {
    terminal,
    get isSearching() {
      return terminal.editor.search !== undefined || terminal.menu !== undefined;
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
    suggest(command) {
      whenFree(() => {
        terminal.editor = { ...terminal.editor, line: command, cursor: command.length, search: undefined };
      });
    },
    scroll(rows) {
      terminal.scrollback.offset = Math.max(0, terminal.scrollback.offset + rows);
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
function placeOf(prompt: string): string {
  return prompt.split(':', 1)[0] ?? '';
}
