/**
 * Takes over the terminal and restores it. Screen, cursor and line mode are restored however the process ends (normally, by a signal other than
 * SIGKILL, or by a bug), and while it is stopped by Ctrl-Z.
 */
import { writeSync } from 'node:fs';
import { constants } from 'node:os';
import { type Device, type DeviceOptions, restoreModes } from '../../platform/terminal.ts';
import { createRecorder } from './recorder.ts';

const enterAlternate = '\x1b[?1049h';
const leaveAlternate = '\x1b[?1049l';
const hideCursor = '\x1b[?25l';
const showCursor = '\x1b[?25h';
const bracketedPasteOn = '\x1b[?2004h';
const bracketedPasteOff = '\x1b[?2004l';
const mouseOn = '\x1b[?1000h\x1b[?1006h';
const mouseOff = '\x1b[?1006l\x1b[?1000l';
const autowrapOff = '\x1b[?7l';
/** The signals of this system that end a process and can be caught. */
export const endingSignals = (
  ['SIGINT', 'SIGTERM', 'SIGHUP', 'SIGQUIT', 'SIGABRT', 'SIGALRM', 'SIGUSR2', 'SIGXCPU', 'SIGBREAK'] as const
).filter((signal) => signal in constants.signals);

/**
 * Takes over the terminal.
 * @param first  returns the first frame, written together with the switch so that the screen is never empty
 */
export function openDevice(options: DeviceOptions, first: (width: number, height: number) => string): Device {
  const { stdin, stdout } = process;
  const onOutput = options.recording === undefined ? undefined : createRecorder(options.recording, stdout);
  const early: string[] = [];
  let onTyped = (text: string): void => void early.push(text);
  let onResize: () => void = () => {};
  let onResume: () => void = () => {};
  let isEntered = false;
  let hasMouse = false;
  let isHandedOver = false;
  let isExiting = false;

  const enter = (then: string) => {
    isEntered = true;
    const screen = options.hasAlternateScreen ? enterAlternate : '\n'.repeat(Math.max(0, terminalSize().rows - 1));
    const output = screen + hideCursor + bracketedPasteOn + (hasMouse ? mouseOn : '') + autowrapOff + then;
    stdout.write(output);
    onOutput?.(output);
  };
  const leave = () => {
    setRaw(false);
    if (!isEntered) return;
    isEntered = false;
    const screen = options.hasAlternateScreen ? leaveAlternate : '\r\n';
    const output = `${restoreModes}${hasMouse ? mouseOff : ''}${bracketedPasteOff}${screen}${showCursor}`;
    writeNow(output);
    onOutput?.(output);
  };
  /** Restoring a closed terminal is another error. A second exit would skip the later exit listeners, which save the learner's work. */
  const hangUp = () => isExiting || options.onSignal(129);
  const suspend = () => {
    // Windows cannot suspend a process.
    if (process.platform === 'win32') return;
    leave();
    // Stop the whole foreground process group, including npm and the shell that started us.
    process.kill(0, 'SIGTSTP');
  };
  const stopHere = () => {
    leave();
    process.kill(process.pid, 'SIGSTOP');
  };

  // Register all cleanup handlers before taking the terminal.
  setRaw(true);
  stdin.setEncoding('utf8');
  stdin.on('data', (text: string) => onTyped(text));
  // stdin is paused after a question on the command line.
  stdin.resume();
  stdin.on('end', hangUp);
  stdin.on('error', hangUp);
  stdout.on('error', hangUp);
  stdout.on('resize', () => onResize());
  process.on('exit', () => {
    isExiting = true;
    leave();
  });
  for (const signal of endingSignals) {
    process.on(signal, () => {
      leave();
      options.onSignal(128 + constants.signals[signal]);
    });
  }
  if (process.platform !== 'win32') {
    process.on('SIGTSTP', stopHere);
    process.on('SIGCONT', () => {
      if (isEntered || isHandedOver) return;
      enter('');
      setRaw(true);
      onResume();
    });
  }
  const { columns, rows } = terminalSize();
  enter(first(columns, rows));

  return {
    get width() {
      return terminalSize().columns;
    },
    get height() {
      return terminalSize().rows;
    },
    write: (text) => {
      if (!isEntered) return;
      stdout.write(text);
      onOutput?.(text);
    },
    onTyped: (listener) => {
      onTyped = listener;
      if (early.length > 0) listener(early.splice(0).join(''));
    },
    onResize: (listener) => {
      onResize = listener;
    },
    onResume: (listener) => {
      onResume = listener;
    },
    listenToMouse(isOn) {
      if (isEntered && isOn !== hasMouse) stdout.write(isOn ? mouseOn : mouseOff);
      hasMouse = isOn;
    },
    suspend,
    async handOver(action) {
      leave();
      isHandedOver = true;
      try {
        await lendKeyboard(action);
      } finally {
        isHandedOver = false;
        enter('');
        setRaw(true);
        onResume();
      }
    },
    leave,
  };
}

/** Set while another program has the terminal. */
let heldOutput: (() => void)[] | undefined;

/** Prints now, or when the other program has given the terminal back. */
export function whenTerminalIsFree(print: () => void): void {
  if (heldOutput) heldOutput.push(print);
  else print();
}

/** Stops reading keys while another program runs. Ctrl-C is meant for that program, although we receive the signal too. */
export async function lendKeyboard(action: () => Promise<void>): Promise<void> {
  const { stdin } = process;
  const { isRaw, readableFlowing } = stdin;
  const restores = endingSignals.filter((signal) => signal === 'SIGINT' || signal === 'SIGQUIT').map(ignoreSignal);
  const held: (() => void)[] = [];
  heldOutput = held;
  stdin.pause();
  setRaw(false);
  try {
    await action();
  } finally {
    // The signal can arrive after the exit that it has caused.
    await new Promise((resolve) => setImmediate(resolve));
    for (const restore of restores) restore();
    setRaw(isRaw);
    if (readableFlowing) stdin.resume();
    heldOutput = undefined;
    for (const print of held) print();
  }
}

/** @returns a function that gives the signal its listeners back */
function ignoreSignal(signal: NodeJS.Signals): () => void {
  const listeners = process.listeners(signal);
  const ignore = () => {};
  process.on(signal, ignore);
  for (const listener of listeners) process.off(signal, listener);
  return () => {
    for (const listener of listeners) process.on(signal, listener);
    process.off(signal, ignore);
  };
}

/** Falls back to 80×24 for terminals that do not report their size, such as serial lines. */
export function terminalSize(): { readonly columns: number; readonly rows: number } {
  return { columns: process.stdout.columns || 80, rows: process.stdout.rows || 24 };
}

/** Writes synchronously, because a process that is exiting would not flush the stream. */
function writeNow(text: string): void {
  try {
    writeSync(1, text);
  } catch {
    // The terminal is gone; there is nothing left to restore.
  }
}

function setRaw(isRaw: boolean): void {
  try {
    if (process.stdin.isTTY) process.stdin.setRawMode(isRaw);
  } catch {
    // The terminal is gone.
  }
}
