/** Drives a program in a pseudo-terminal: types, presses keys and reads the screen. */

import pty from '@lydell/node-pty';
import xterm from '@xterm/headless';
import { onTestFinished } from 'vitest';
import { bin } from '../support/built-program.ts';
import { screenText } from '../ui/ink/golden.ts';

const keys: Readonly<Record<string, string>> = {
  enter: '\r',
  esc: '\x1b',
  tab: '\t',
  up: '\x1b[A',
  down: '\x1b[B',
  right: '\x1b[C',
  pageup: '\x1b[5~',
  end: '\x1b[F',
  'alt+4': '\x1b4',
  f1: '\x1bOP',
  f2: '\x1bOQ',
  f6: '\x1b[17~',
  f7: '\x1b[18~',
  f9: '\x1b[20~',
  'ctrl+c': '\x03',
  'ctrl+q': '\x11',
  'ctrl+r': '\x12',
  'ctrl+z': '\x1a',
};

export interface TerminalUser {
  readonly pid: number;
  type(text: string): void;
  press(...names: string[]): void;
  /** Types a line and presses Enter. */
  enters(line: string): void;
  /** Clicks on the first place where the screen has this text. */
  clicks(text: string): void;
  /** Whether the program gets the mouse, instead of the terminal. */
  readonly hasMouse: boolean;
  /** Presses Esc and waits until it can no longer be the start of an escape sequence. */
  escape(): Promise<void>;
  resize(width: number, height: number): Promise<void>;
  /** Waits until the screen contains this text; on a timeout, the error shows the screen. */
  sees(text: string | RegExp, withinMs?: number): Promise<string>;
  screen(): string;
  /** Bytes written so far. */
  readonly written: number;
  readonly hasEnded: boolean;
  /** Exit status or signal, and whether the terminal was restored. */
  ended(): Promise<{ status: number; restored: boolean; screen: string }>;
  /** Closes the terminal, as a window does. Only the system tells the program. */
  close(): void;
  stop(): Promise<void>;
}

/** Runs the built program in a new pseudo-terminal. @param home  directory for its files */
export function openProgram(home: string, size: { width: number; height: number }, ...args: string[]): TerminalUser {
  const env = { XDG_CACHE_HOME: home, XDG_STATE_HOME: home };
  const person = openTerminal(process.execPath, [bin, ...args], { ...size, env });
  onTestFinished(() => person.stop());
  return person;
}

/** @param option  a pattern for its beginning. @returns the digit of an option, because options are shuffled */
export function digitOf(screen: string, option: string): string {
  const digit = new RegExp(`(\\d)(?: {2}|\\. )${option}`).exec(screen)?.[1];
  if (digit === undefined) throw new Error(`no option ${option} in:\n${screen}`);
  return digit;
}

/** A frame arrives without longer pauses than this. */
const FRAME_PAUSE_MS = 30;

export function openTerminal(
  file: string,
  args: readonly string[],
  options: { width?: number; height?: number; env?: Record<string, string> } = {},
): TerminalUser {
  const { width = 80, height = 24, env = {} } = options;
  const terminal = new xterm.Terminal({ cols: width, rows: height, allowProposedApi: true });
  const { NO_COLOR: _noColour, FORCE_COLOR: _forced, CI: _ci, ...inherited } = process.env;
  const child = pty.spawn(file, [...args], {
    cols: width,
    rows: height,
    env: { ...inherited, TERM: 'xterm-256color', LANG: 'en_US.UTF-8', LC_ALL: '', K8SD_LANG: '', ...env },
  });
  let written = 0;
  let writtenAt = 0;
  let status: number | undefined;
  let cursorHidden = false;
  child.onData((data) => {
    written += data.length;
    writtenAt = Date.now();
    for (const [, sign] of data.matchAll(/\x1b\[\?25([hl])/g)) cursorHidden = sign === 'l';
    terminal.write(data);
  });
  child.onExit(({ exitCode, signal }) => {
    status = signal ? 128 + signal : exitCode;
  });
  const settled = () => new Promise<void>((resolve) => terminal.write('', resolve));
  const until = async (is: () => boolean, withinMs: number, what: () => string) => {
    const end = Date.now() + withinMs;
    for (;;) {
      await settled();
      if (is()) return;
      if (Date.now() > end) throw new Error(what());
      await new Promise((resolve) => setTimeout(resolve, 15));
    }
  };
  return {
    pid: child.pid,
    get written() {
      return written;
    },
    get hasEnded() {
      return status !== undefined;
    },
    get hasMouse() {
      return terminal.modes.mouseTrackingMode !== 'none';
    },
    type: (text) => child.write(text),
    enters: (line) => child.write(`${line}\r`),
    clicks(text) {
      const rows = screenText(terminal).split('\n');
      const row = rows.findIndex((each) => each.includes(text));
      const cell = `0;${(rows[row]?.indexOf(text) ?? 0) + 1};${row + 1}`;
      child.write(`\x1b[<${cell}M\x1b[<${cell}m`);
    },
    press: (...names) => {
      for (const name of names) child.write(keys[name] ?? name);
    },
    escape: async () => {
      child.write('\x1b');
      await new Promise((resolve) => setTimeout(resolve, 150));
    },
    resize: async (columns, rows) => {
      terminal.resize(columns, rows);
      child.resize(columns, rows);
      await new Promise((resolve) => setTimeout(resolve, 30));
    },
    screen: () => screenText(terminal),
    async sees(text, withinMs = 20_000) {
      let seen = '';
      const holds = () => {
        const now = screenText(terminal);
        const isThere = typeof text === 'string' ? now.includes(text) : text.test(now);
        if (isThere) seen = now;
        return isThere;
      };
      await until(holds, withinMs, () => `did not see ${String(text)} in:\n${screenText(terminal)}`);
      // The rest of the frame may still be on its way.
      await until(
        () => Date.now() - writtenAt > FRAME_PAUSE_MS,
        1_000,
        () => '',
      ).catch(() => undefined);
      // The program may just have cleared the screen for its next frame.
      holds();
      return seen;
    },
    async ended() {
      await until(
        () => status !== undefined,
        10_000,
        () => `still running:\n${screenText(terminal)}`,
      );
      const isRestored = () => {
        const { bracketedPasteMode, mouseTrackingMode, wraparoundMode } = terminal.modes;
        const hasUsualModes = !bracketedPasteMode && mouseTrackingMode === 'none' && wraparoundMode;
        return terminal.buffer.active.type === 'normal' && hasUsualModes && !cursorHidden;
      };
      // The exit event may arrive before the last output.
      await until(isRestored, 1_000, () => '').catch(() => undefined);
      return { status: status ?? -1, restored: isRestored(), screen: screenText(terminal) };
    },
    // node-pty's own `destroy` would also send the signal.
    close: () => (child as unknown as { _socket: { destroy(): void } })._socket.destroy(),
    stop: async () => {
      if (status === undefined) child.kill('SIGKILL');
      // Wait for the exit event: if it arrives after the test thread has ended, the whole test run crashes.
      await until(
        () => status !== undefined,
        10_000,
        () => 'cannot be stopped',
      );
    },
  };
}
