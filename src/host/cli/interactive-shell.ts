/** The interactive `shell`, with Node's readline for line editing. */

import { createInterface, type Interface } from 'node:readline';
import { enter } from '../../lessons/start/prepare.ts';
import type { Edit } from '../../platform/edit.ts';
import type { Gateway, Pace } from '../../shell/laptop/gateway/gateway.ts';
import type { Shell, ShellOptions } from '../../shell/laptop/prompt/shell.ts';
import { isOutermost } from '../../shell/laptop/terminals/place.ts';
import { cleanText, type Write } from '../../shell/laptop/text/clean-text.ts';
import type { World } from '../../sim/cluster/world.ts';
import { textFor } from '../../ui/tutor/app/text/text.ts';
import { Editors } from '../../ui/tutor/prompt/text-editor/editors.ts';
import { decideLanguage } from '../../ui/words/decide-language.ts';
import { createOutsideEditor } from '../nodejs/outside-editor.ts';
import { progressDirectory } from '../nodejs/state-folder.ts';
import type { CommandContext } from './command.ts';

const CLEAR_SCREEN = '\x1b[H\x1b[2J';
/** How often output of an endless command, such as `kubectl get --watch`, is updated. */
const TURN_MS = 15;
/** How often the host's clock is read while an editor is open. */
const CLOCK_EVERY_MS = 200;
/** Simulated seconds per real second, as in the tutor's sandbox, so that stopping a pod does not take 30 real seconds. */
const SPEED = 10;
/** Simulated time that every command gets at once; ordinary commands finish within it. */
const FREE_US = 2_000_000;

/** Commands that finish run instantly, as in a script; commands that watch or wait for the cluster run at SPEED. */
function watchingPace(gateway: Gateway): Pace {
  let reached = 0;
  return {
    limit: (from, until) => (until < Number.MAX_SAFE_INTEGER ? until : Math.max(from + FREE_US, reached)),
    async turn() {
      const startedAt = performance.now();
      await new Promise((resolve) => setTimeout(resolve, TURN_MS));
      reached = gateway.world.now + Math.round((performance.now() - startedAt) * 1_000 * SPEED);
    },
  };
}

/** Adds a space after a completed word, except after a directory or `--flag=`. */
const finished = (word: string) => (/[/=]$/.test(word) ? word : `${word} `);

/** Handles lines that are meant for the program around the shell. */
export interface ShellHost extends Pick<ShellOptions, 'language' | 'replacements'> {
  /** The aliases, variables and functions of a cluster's shell. */
  settingsOf(world: World): ShellOptions['shared'];
  /** @returns undefined if the line is for the shell; otherwise the cluster to continue with, or `leave` */
  take(line: string, isOutermost: boolean): Promise<World | 'leave'> | undefined;
  /** Opens the shell of a cluster. */
  readonly enter?: typeof enter;
  /** Also called when an editor has saved a file. */
  afterCommand?(): void;
  /** Real time until an open editor is closed. */
  leftMs(): number;
  /** Stream for the prompt, when stdout is for something else. */
  readonly output: NodeJS.WritableStream;
}

/** Runs until the user leaves the shell. @returns the exit status of the last command */
export async function runInteractiveShell(
  world: World,
  { environment, platform, stdout, stderr }: CommandContext,
  host?: ShellHost,
): Promise<number> {
  const outside = createOutsideEditor(progressDirectory(environment), environment);
  const language = host?.language?.() ?? decideLanguage(undefined, environment) ?? 'en';
  const { outsideEditor } = textFor(language);
  outside.tell = (problem, command) => stderr.write(`${outsideEditor[problem](command)}\n`);
  outside.aboutVi = () => outsideEditor.aboutVi;
  const editors = new Editors(undefined, outside);
  editors.onSave = () => host?.afterCommand?.();
  let isEditorClosed = false;
  const closeIfLate = () => {
    isEditorClosed = host?.leftMs() === 0;
    if (isEditorClosed) outside.close();
  };
  const edit: Edit = async (...request) => {
    if (host?.leftMs() === 0) return undefined;
    const timer = setInterval(closeIfLate, CLOCK_EVERY_MS);
    return editors.edit(...request).finally(() => clearInterval(timer));
  };
  /** Each cluster keeps its shell, with its machine and directory. */
  const shells = new Map<World, Shell>();
  const openShell = (opened: World): Shell => {
    const entered = (host?.enter ?? enter)(opened, {
      brotli: platform.brotli,
      examples: platform.examples,
      sharedFolder: platform.sharedFolder,
      edit,
      language: () => language,
      replacements: host?.replacements,
      shared: host?.settingsOf(opened),
    });
    entered.gateway.pace = watchingPace(entered.gateway);
    shells.set(opened, entered.shell);
    return entered.shell;
  };
  let shell = openShell(world);
  // `watch` redraws the whole screen each time.
  const write: Write = (text, how) => {
    stdout.write(how === 'redraw' ? CLEAR_SCREEN : text);
    if (text !== '') endsLine = text.endsWith('\n');
  };

  let status = 0;
  let history: string[] = [];
  let lines: Interface;
  let running: AbortController | undefined;
  /** Input is read while a command runs, for Ctrl-C; lines typed or pasted meanwhile are queued here. */
  let work = Promise.resolve();
  let waiting = 0;
  let isLeft = false;
  let endsLine = true;

  /** A pipe can end while its last lines still wait for their turn. */
  let hasInputEnded = false;
  const ask = () => {
    // readline would overwrite output that does not end with a newline.
    if (!endsLine) write('\n');
    if (hasInputEnded) return write(cleanText(shell.prompt()));
    lines.setPrompt(cleanText(shell.prompt()));
    lines.prompt();
  };
  const run = async (line: string) => {
    running = new AbortController();
    status = await shell.run(line, write, running.signal);
    running = undefined;
    host?.afterCommand?.();
  };
  const take = async (line: string, hasWaited: boolean): Promise<void> => {
    if (isLeft) return;
    if (hasWaited) write(`${line}\n`);
    const next = await host?.take(line, isOutermost(shell.place()));
    if (next === 'leave') {
      isLeft = true;
      lines.close();
      return;
    }
    if (next !== undefined) {
      const before = shell;
      shell = shells.get(next) ?? openShell(next);
      // The arrow keys recall only the lines of this shell. readline uses this very array.
      if (shell !== before) history.splice(0, history.length, ...shell.history().toReversed());
      return ask();
    }
    if (/^\s*(exit|logout)\s*$/.test(line) && isOutermost(shell.place())) {
      isLeft = true;
      lines.close();
      return;
    }
    if (/^\s*(clear|reset)\s*$/.test(line)) stdout.write(CLEAR_SCREEN);
    else await run(line);
    // The host says at once why it has closed an editor.
    if (isEditorClosed) return take('', false);
    ask();
  };
  const interrupt = () => {
    write('^C\n');
    if (running) return running.abort();
    lines.write(null, { ctrl: true, name: 'e' });
    lines.write(null, { ctrl: true, name: 'u' });
    void shell.run('', write, AbortSignal.abort()).then(ask);
  };

  return new Promise((resolve) => {
    const startReading = () => {
      lines = createInterface({
        input: process.stdin,
        output: host?.output ?? process.stdout,
        history,
        historySize: 1_000,
        completer: (line: string, done: (error: null, result: [string[], string]) => void) => {
          void shell
            .complete(line, line.length)
            .then(({ from, candidates }) =>
              done(null, [candidates.length === 1 ? candidates.map(finished) : [...candidates], line.slice(from)]),
            );
        },
      });
      lines.on('history', (typed) => {
        history = typed;
      });
      lines.on('SIGINT', interrupt);
      lines.on('line', (line) => {
        const hasWaited = waiting++ > 0;
        work = work.then(() => take(line, hasWaited)).finally(() => waiting--);
      });
      hasInputEnded = false;
      lines.on('close', () => {
        hasInputEnded = true;
        work = work.then(endOfInput);
      });
      ask();
    };
    /** Ctrl-D leaves the innermost shell, as `exit` does; an unfinished command is discarded. */
    const endOfInput = async () => {
      if (isLeft || (isOutermost(shell.place()) && host === undefined) || !process.stdin.readable)
        return resolve(status);
      write('\n');
      if (shell.place().kind === 'unfinished') await shell.run('', write, AbortSignal.abort());
      else if ((await host?.take('exit', isOutermost(shell.place()))) === 'leave') return resolve(status);
      else if (!isOutermost(shell.place())) await run('exit');
      startReading();
    };
    startReading();
    // End the shell when its stdout is closed.
    process.stdout.once('error', () => {
      isLeft = true;
      running?.abort();
      lines.close();
    });
  });
}
