/** Tools that read files or standard input from start to end. */

import { checkLimit, LimitError } from '../../lib/limit.ts';
import { allows, readText, realPath, stat } from '../files.ts';
import { isThrottled } from '../interpreter/scheduler.ts';
import { awaitsMemory, holdBuffer, NOTABLE_BYTES, OutOfMemory } from '../memory.ts';
import { close, deviceText, isFull, keepOpen, MAX_BUFFERED, openFile, PIPE_SIZE, partnerOf, read } from '../streams.ts';
import type { ShellRun, Wait } from '../task.ts';
import { type Tool, TURN } from '../tool.ts';
import { hasCoreutils, isOnMachine } from './coreutils.ts';
import { whyUnreadable } from './input-file.ts';
import { fail } from './options.ts';

/** State of the input between two pieces. */
export interface InputState {
  readonly files: readonly string[];
  at: number;
  /** An unfinished line. */
  rest: string;
  status: number;
  hasBegun: boolean;
  /** Length of the text that has been collected. */
  gathered: number;
  /** File descriptor of a file that is read piece by piece, because it is large or a pipe; otherwise 0. */
  fd: number;
}

export interface Filter<State extends object> {
  /** Exit status if a file cannot be read. */
  readonly missing?: number;
  /** The tool needs its whole input before it prints anything. */
  readonly gathers?: true;
  /** How much of its input the real tool keeps in memory. By default, that is the unfinished line. */
  keeps?(state: State, reading: InputState): number;
  /** The tool prints its input. A terminal shows nothing for the zeros that fill a large file, so they are skipped. */
  readonly copies?: true;
  begin(run: ShellRun, args: readonly string[], name: string): number | (State & { readonly files: readonly string[] });
  /** Reports a file that cannot be read, in the tool's own words. @returns the exit status */
  unreadable?(run: ShellRun, state: State, file: string, why: string): number;
  fileBegins?(run: ShellRun, state: State, file: string): void;
  /** Receives each piece of text. @returns true to skip the rest of the file */
  piece?(run: ShellRun, state: State, text: string, file: string): boolean | undefined;
  /** Whether the tool needs lines (default: yes). */
  wantsLines?(state: State): boolean;
  /** What ends a line (default: a newline). */
  lineEnd?(state: State): string;
  /** Receives complete lines without their newlines; with `isOpen`, the last one had none. @returns true to skip the rest of the file */
  lines?(run: ShellRun, state: State, lines: readonly string[], file: string, isOpen: boolean): boolean | undefined;
  fileEnds?(run: ShellRun, state: State, file: string): void;
  /** @returns the exit status */
  end?(run: ShellRun, state: State): number;
}

type FilterState<State> = { readonly state: State; readonly reading: InputState; readonly name: string };

export function filter<State extends object>(kind: Filter<State>): Tool {
  const tool: Tool<FilterState<State>> = {
    start(run, args, name) {
      const state = kind.begin(run, args, name);
      if (typeof state === 'number') return state;
      const files = state.files.length === 0 ? ['-'] : state.files;
      return { state, reading: { files, at: 0, rest: '', status: 0, hasBegun: false, gathered: 0, fd: 0 }, name };
    },
    go(run, { state, reading, name }) {
      while (reading.at < reading.files.length) {
        const wait = readFile(run, kind, state, reading, name);
        if (wait !== undefined) return wait;
        reading.at++;
        reading.rest = '';
        reading.hasBegun = false;
        if (reading.fd > 0) close(run, reading.fd);
        reading.fd = 0;
      }
      return Math.max(kind.end?.(run, state) ?? 0, reading.status);
    },
  };
  return tool;
}

function readFile<State extends object>(
  run: ShellRun,
  kind: Filter<State>,
  state: State,
  reading: InputState,
  name: string,
): Wait | undefined {
  const file = reading.files[reading.at]!;
  const isInput = file === '-' || file === '/dev/stdin';
  if (!reading.hasBegun) {
    const why = isInput || kind.unreadable === undefined ? undefined : whyUnreadable(run, file);
    if (why !== undefined) {
      reading.status = kind.unreadable?.(run, state, file, why) ?? 1;
      return undefined;
    }
    if (!isInput && !isReadable(run, kind, reading, name, file)) return undefined;
    reading.hasBegun = true;
    kind.fileBegins?.(run, state, file);
    const isPipe = !isInput && stat(run, file)?.kind === 'fifo';
    const skipsZeros = kind.copies === true && isOnMachine(run) && run.task.files[1]?.k === 'console';
    const fillsMemory = kind.keeps !== undefined && !isOnMachine(run) && sizeAt(run, file) >= NOTABLE_BYTES;
    if (isPipe || (!isInput && (fillsMemory || (!skipsZeros && isSparse(run, file))))) {
      const stream = openFile(run, file, 'read');
      if (typeof stream === 'string') return undefined;
      reading.fd = keepOpen(run, stream);
      const partner = partnerOf(run, stream);
      if (partner !== undefined) return partner;
    }
  }
  const endless = endlessDevice(run, isInput, file);
  const { fd } = reading;
  const source = isInput || fd > 0 ? run.task.files[fd] : undefined;
  const isLarge = source?.k === 'file' && isSparse(run, source.path);
  const isStream = isInput || fd > 0;
  for (;;) {
    const text = isStream
      ? read(run, fd, isLarge ? LARGE_PIECE : PIPE_SIZE)
      : endless === undefined
        ? readText(run, file)
        : deviceText(run.io, endless, endless === 'zero' ? LARGE_PIECE : PIPE_SIZE);
    if (text === null) return { k: 'input', fd };
    run.me.burst += (text?.length ?? 0) >> (isLarge || endless === 'zero' ? 16 : 10);
    if (run.task.writeError !== '') {
      // The output is closed, so reading more is pointless.
      reading.at = reading.files.length;
      return undefined;
    }
    const isLast = text === undefined || (!isStream && endless === undefined);
    const hasEnough = text !== undefined && kind.piece?.(run, state, text, file) === true;
    if (kind.lines !== undefined && !hasEnough && kind.wantsLines?.(state) !== false) {
      const lines = (reading.rest + (text ?? '')).split(kind.lineEnd?.(state) ?? '\n');
      reading.rest = lines.pop()!;
      const isOpen = isLast && reading.rest !== '';
      if (isOpen) lines.push(reading.rest);
      if (lines.length > 0 && kind.lines(run, state, lines, file, isOpen) === true) break;
    }
    if (hasEnough || isLast) break;
    if (endless !== undefined && (kind.gathers === true || reading.rest.length > MAX_LINE_LENGTH)) {
      // The tool waits for an end that never comes, and runs out of memory.
      throw new OutOfMemory(Number.POSITIVE_INFINITY);
    }
    // Nothing limits a process on a machine, so it must not read a device for ever.
    const countsSize = kind.gathers === true || (endless !== undefined && isOnMachine(run));
    reading.gathered = (countsSize ? reading.gathered : 0) + (text?.length ?? 0);
    if (Math.max(reading.rest.length, countsSize ? reading.gathered : 0) > MAX_BUFFERED)
      throw new LimitError(`${name} with more than 128 MB at once`);
    holdBuffer(run, kind.keeps?.(state, reading) ?? reading.rest.length);
    const mustPause = isThrottled(run.me) || awaitsMemory(run.me);
    const canContinue = run.task.signals.length === 0 && !isFull(run, run.task.files[1]) && !mustPause;
    if (endless === undefined && canContinue) continue;
    run.me.burst += isLarge || endless === 'zero' ? 5 : 50;
    return TURN;
  }
  kind.fileEnds?.(run, state, file);
  return undefined;
}

/** Tools whose error messages say "can't open". */
const OPENERS: ReadonlySet<string> = new Set(['cat', 'tail', 'uniq', 'md5sum', 'sha1sum', 'sha256sum', 'sha512sum']);

function isReadable<State extends object>(
  run: ShellRun,
  kind: Filter<State>,
  reading: InputState,
  name: string,
  file: string,
): boolean {
  const info = stat(run, file);
  const isForbidden = info !== undefined && !allows(run, info, 4);
  if (info !== undefined && info.kind !== 'directory' && !isForbidden) return true;
  const known = (info === undefined || isForbidden) && OPENERS.has(name) ? `can't open '${file}'` : file;
  const why = isForbidden
    ? 'Permission denied'
    : realPath(run, file) === undefined
      ? 'Too many levels of symbolic links'
      : 'No such file or directory';
  const unread = !hasCoreutils(run) ? 'read error' : /^(head|tail)$/.test(name) ? `error reading '${file}'` : file;
  const text = info === undefined || isForbidden ? `${known}: ${why}` : `${unread}: Is a directory`;
  reading.status = fail(run, `${name}: ${text}`, kind.missing ?? 1);
  return false;
}

/** Whether a file is sparse: larger than its stored content. The rest reads as zeros. */
function isSparse(run: ShellRun, file: string): boolean {
  const size = sizeAt(run, file);
  return size > 0 && size > (readText(run, file)?.length ?? 0);
}

function sizeAt(run: ShellRun, file: string): number {
  return run.io.fileSize(realPath(run, file) ?? '');
}

/** Large files are read in larger pieces, which cost less. */
const LARGE_PIECE = 1_048_576;
const MAX_LINE_LENGTH = 4_194_304;

/** The device that it reads, if that is endless. */
export function endlessDevice({ task }: ShellRun, isInput: boolean, file: string): string | undefined {
  const name = /^\/dev\/u?(zero|full|random)$/.exec(file)?.[1];
  if (!isInput) return name;
  const [input] = task.files;
  return input?.k === 'device' && input.name !== 'null' ? input.name : undefined;
}

/** A line takes much more memory than its text. */
const MAX_LINES = 2_000_000;

/** For tools that keep all their lines. @throws LimitError */
export function checkLines(count: number): void {
  checkLimit(count, MAX_LINES, 'lines at once');
}

/** Lines of a text, whose last newline may be missing. */
export function linesOf(text: string, end = '\n'): string[] {
  const lines = text.split(end, MAX_LINES + 2);
  if (lines.at(-1) === '') lines.pop();
  checkLines(lines.length);
  return lines;
}

export function textOfLines(lines: readonly string[], end = '\n'): string {
  return lines.length === 0 ? '' : lines.join(end) + end;
}
