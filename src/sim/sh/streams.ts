/** Open files of a process: console, files, pipes, devices. */

import { pieceOf, textOf } from '../lib/bytes.ts';
import {
  absolute,
  allows,
  descriptorOf,
  otherStreamAt,
  readText,
  realPath,
  stat,
  streamAt,
  writeFile,
} from './files.ts';
import type { Host } from './host.ts';
import { endOf, hasEnd } from './interpreter/pipes.ts';
import { checkAllocation, noteMemory } from './memory.ts';
import type { Pipe, ShellMemory, Stream, Task, TaskContext, Wait } from './task.ts';

/** Capacity of a pipe, as in Linux. */
export const PIPE_SIZE = 65_536;

/** Only this much of a file's content is kept. The rest counts as disk usage and reads as zeros. */
export const MAX_BUFFERED = 128 * 1_048_576;

export function openFile(run: TaskContext, given: string, how: 'read' | 'write' | 'append' | 'both'): Stream | string {
  // A link can lead to an open file: `ln -s /proc/self/fd/1 access.log`.
  const path = given === '' ? '' : (realPath(run, given) ?? absolute(run, given));
  const known = special(run.task, path) ?? otherStreamAt(run, path, how === 'read');
  if (known !== undefined) return known;
  const info = stat(run, path);
  if (info?.kind === 'fifo')
    return allows(run, info, how === 'read' ? 4 : 2) ? openFifo(run, path, how) : 'Permission denied';
  if (how === 'read') {
    if (info === undefined) return 'no such file';
    if (!allows(run, info, 4) || run.io.fileProblem(run, path, 'r') !== undefined) return 'Permission denied';
    return { k: 'file', path, at: 0, appends: false };
  }
  if (info?.kind === 'directory') return 'Is a directory';
  if (info === undefined || how === 'write') {
    const problem = writeFile(run, path, '');
    if (problem !== undefined) return problem === 'No such file or directory' ? 'nonexistent directory' : problem;
  }
  return { k: 'file', path, at: 0, appends: how === 'append' };
}

function openFifo(run: TaskContext, path: string, how: 'read' | 'write' | 'append' | 'both'): Stream {
  let pipe = run.me.fifos.get(path);
  if (pipe === undefined) {
    if (how !== 'both') run.io.meetLimit(`not simulated: a FIFO between two shells, in case another one opens ${path}`);
    pipe = { text: '', opened: { read: 0, write: 0 } };
    run.me.fifos.set(path, pipe);
  }
  const { opened } = pipe;
  if (opened !== undefined && how !== 'write' && how !== 'append') opened.read++;
  if (opened !== undefined && how !== 'read') opened.write++;
  return { k: 'pipe', pipe, end: how === 'append' ? 'write' : how };
}

/** Opening a FIFO blocks until the other end is open. @returns what to wait for */
export function partnerOf({ me }: TaskContext, stream: Stream): Wait | undefined {
  if (stream.k !== 'pipe' || stream.pipe.opened === undefined || stream.end === 'both') return undefined;
  const { pipe, end } = stream;
  const other = end === 'read' ? 'write' : 'read';
  return hasEnd(me, pipe, other) ? undefined : { k: 'partner', pipe, end, seen: stream.pipe.opened[other] };
}

/** Opens a stream under a free file descriptor, until the command ends. */
export function keepOpen({ task }: TaskContext, stream: Stream): number {
  const frame = task.frames.at(-1);
  if (frame !== undefined && 'saved' in frame) frame.saved ??= task.files;
  let fd = 10;
  while (task.files[fd] !== undefined) fd++;
  const files = [...task.files];
  files[fd] = stream;
  task.files = files;
  return fd;
}

export function close({ task }: TaskContext, fd: number): void {
  const files = [...task.files];
  files[fd] = undefined;
  task.files = files;
}

function special(task: Task, path: string): Stream | undefined {
  const open = streamAt({ task }, path);
  if (open !== undefined) return open;
  switch (path) {
    case '/dev/null':
    case '/dev/zero':
    case '/dev/full':
      return { k: 'device', name: path.slice(5) as 'null' };
    case '/dev/random':
    case '/dev/urandom':
      return { k: 'device', name: 'random' };
    case '/dev/stdin':
      return task.files[0] ?? { k: 'device', name: 'null' };
    case '/dev/stdout':
      return task.files[1] ?? { k: 'device', name: 'null' };
    case '/dev/stderr':
      return task.files[2] ?? { k: 'device', name: 'null' };
    case '/dev/tty':
    case '/dev/console':
      return { k: 'console', to: 'stdout' };
  }
  return undefined;
}

/** @returns what can be read now: undefined at the end of input, null if there is nothing yet */
export function read(run: TaskContext, fd = 0, most = PIPE_SIZE): string | null | undefined {
  const stream = endOf(run.task.files[fd], 'read');
  if (stream === undefined) return undefined;
  switch (stream.k) {
    case 'text':
    case 'file': {
      const whole = stream.k === 'text' ? stream.text : (readText(run, stream.path) ?? '');
      const text = pieceOf(whole.slice(stream.at, stream.at + most + 1), most);
      const left = stream.k === 'file' && text === '' ? run.io.fileSize(stream.path) - stream.at : 0;
      const piece = left > 0 ? '\0'.repeat(Math.min(left, most)) : text;
      stream.at += piece.length;
      return piece === '' ? undefined : piece;
    }
    case 'pipe': {
      const { pipe } = stream;
      if (pipe.text === '') return hasEnd(run.me, pipe, 'write') ? null : undefined;
      const text = pieceOf(pipe.text, most);
      pipe.text = pipe.text.slice(text.length);
      return text;
    }
    case 'terminal': {
      if (stream.text === '') return stream.hasEnded ? undefined : null;
      if (isEndTyped(run, stream)) return undefined;
      const end = run.io.hasTerminal(run.me) ? stream.text.indexOf(END) : -1;
      const text = pieceOf(stream.text, end < 0 ? most : Math.min(most, end));
      stream.text = stream.text.slice(text.length);
      return text;
    }
    case 'device':
      return deviceText(run.io, stream.name, most);
    default:
      return undefined;
  }
}

/** Reads one line and leaves the rest to the next reader. */
export function readLine(run: TaskContext, fd = 0): string | null | undefined {
  const stream = endOf(run.task.files[fd], 'read');
  if (stream === undefined) return undefined;
  if (stream.k === 'text' || stream.k === 'file') {
    const text = stream.k === 'text' ? stream.text : (readText(run, stream.path) ?? '');
    if (stream.at >= text.length) return undefined;
    const end = text.indexOf('\n', stream.at);
    const line = text.slice(stream.at, end < 0 ? text.length : end + 1);
    stream.at += line.length;
    return line;
  }
  if (stream.k === 'pipe' || stream.k === 'terminal') {
    const from = stream.k === 'pipe' ? stream.pipe : stream;
    if (stream.k === 'terminal' && isEndTyped(run, stream)) return undefined;
    const end = from.text.indexOf('\n');
    const isOver = stream.k === 'pipe' ? !hasEnd(run.me, stream.pipe, 'write') : stream.hasEnded;
    if (end < 0 && !isOver) return null;
    if (from.text === '') return undefined;
    const line = end < 0 ? from.text : from.text.slice(0, end + 1);
    from.text = from.text.slice(line.length);
    return line;
  }
  return undefined;
}

/** Ctrl-D at a terminal ends the input of one program; the next program can continue to read. */
export const END = '\x04';

function isEndTyped({ me, io }: TaskContext, stream: Extract<Stream, { k: 'terminal' }>): boolean {
  if (!io.hasTerminal(me) || !stream.text.startsWith(END)) return false;
  stream.text = stream.text.slice(END.length);
  return true;
}

export function hasInput(me: ShellMemory, given: Stream | undefined): boolean {
  const stream = endOf(given, 'read');
  if (stream?.k === 'pipe') return stream.pipe.text !== '' || !hasEnd(me, stream.pipe, 'write');
  return stream?.k !== 'terminal' || stream.text !== '' || stream.hasEnded;
}

/** Whether the next write blocks. */
export function isFull({ me, io }: Pick<TaskContext, 'me' | 'io'>, given: Stream | undefined): boolean {
  const stream = endOf(given, 'write');
  if (stream?.k === 'console') return io.isOutputFull(me);
  if (stream?.k !== 'pipe' || stream.pipe.text.length < PIPE_SIZE || stream.pipe.isGathered === true) return false;
  return hasEnd(me, stream.pipe, 'read');
}

export function write(run: TaskContext, text: string, fd = 1): void {
  const { io, task } = run;
  const stream = endOf(task.files[fd], 'write');
  if (text === '') return;
  // Only tools and the shell write to 2, wherever it leads. A user's `echo >&2` writes to 1.
  if (fd === 2) io.meetLimit(text);
  if (stream !== undefined) writeTo(run, stream, text);
  else if (fd === 1) task.writeError = 'Bad file descriptor';
}

function writeTo(run: TaskContext, stream: Stream, text: string): void {
  const { me, io, task } = run;
  switch (stream.k) {
    case 'console':
      io.print(me, text, stream.to, stream);
      return;
    case 'log':
      io.printAs?.(me, text, stream);
      return;
    case 'capture':
      stream.text = checkAllocation(stream.text + (stream.dropsZeros ? text.replaceAll('\0', '') : text));
      noteMemory(run, text.length);
      return;
    case 'pipe':
      writeToPipe(run, stream.pipe, text);
      return;
    case 'file': {
      const before = readText(run, stream.path) ?? '';
      const size = Math.max(before.length, io.fileSize(stream.path));
      const at = stream.appends ? size : stream.at;
      const end = at + text.length;
      const isAdded = at === before.length && at === size && end <= MAX_BUFFERED;
      const after =
        end > MAX_BUFFERED
          ? before
          : at === before.length
            ? before + text
            : `${before.slice(0, at).padEnd(at, '\0')}${text}${before.slice(end)}`;
      const problem = writeFile(run, stream.path, after, Math.max(size, end), isAdded ? text : undefined);
      if (problem === undefined) stream.at = end;
      else task.writeError = problem;
      return;
    }
    case 'device':
      if (stream.name === 'full') task.writeError = 'No space left on device';
  }
}

/** Real programs write to a pipe in blocks of this size. */
const BLOCK_SIZE = 4_096;

/**
 * A real `grep` with little output writes it all at once, before its reader has seen anything and could end. So a command that has begun to
 * write gets no SIGPIPE within its first block, which matters for `set -o pipefail; … | grep x | head -1`.
 */
function writeToPipe({ me, task }: TaskContext, pipe: Pipe, text: string): void {
  const top = task.frames.at(-1);
  const frame = top?.k === 'command' ? top : undefined;
  const before = frame?.piped ?? 0;
  if (frame !== undefined) frame.piped = before + text.length;
  if (hasEnd(me, pipe, 'read')) pipe.text = checkAllocation(pipe.text + text);
  else if (before === 0 || before + text.length > BLOCK_SIZE || pipe.isFollowed === true) breakPipe(task);
}

export function breakPipe({ signals }: Task): void {
  if (!signals.includes('PIPE')) signals.push('PIPE');
}

/** Replaces the content of a file, or writes to the open file behind a path such as `/dev/fd/63`. @returns an error message, or undefined */
export function writeText(run: TaskContext, path: string, text: string, size?: number): string | undefined {
  const real = realPath(run, path) ?? '';
  const fd = real === '/dev/stdout' ? 1 : real === '/dev/stderr' ? 2 : descriptorOf(real);
  if (fd !== undefined && run.task.files[fd] !== undefined) {
    write(run, text, fd);
    return undefined;
  }
  const other = otherStreamAt(run, real, false);
  if (typeof other !== 'object') return other ?? writeFile(run, path, text, size);
  writeTo(run, other, text);
  return undefined;
}

/** Appends zeros to a file that is larger than `MAX_BUFFERED`, by changing only its size. */
export function growFile(run: TaskContext, file: Extract<Stream, { k: 'file' }>, bytes: number): string | undefined {
  const problem = writeFile(run, file.path, readText(run, file.path) ?? '', file.at + bytes);
  if (problem === undefined) file.at += bytes;
  return problem;
}

/** @returns undefined at the end of input */
export function deviceText(io: Host, name: string, most: number): string | undefined {
  if (name === 'zero' || name === 'full') return '\0'.repeat(most);
  if (name !== 'random') return undefined;
  const length = Math.min(most, 4_096);
  return textOf(Uint8Array.from({ length }, () => Math.floor(io.random() * 256)));
}

export function hasTerminal({ me, io, task }: TaskContext, fd = 0): boolean {
  const stream = task.files[fd];
  if (!io.hasTerminal(me)) return false;
  return stream?.k === 'terminal' || (stream?.k === 'console' && fd > 0);
}

/** Whether the output goes to a terminal that interprets escape sequences. That of a machine prints them as text. */
export function showsColors(run: TaskContext): boolean {
  return hasTerminal(run, 1) && run.io.terminal(run.me) !== undefined;
}
