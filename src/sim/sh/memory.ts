/**
 * The memory of a shell: its variables, the output of its command substitutions, and the buffers of its tools.
 * The shell notes how much has changed, and a container then measures it and charges its cgroup.
 */

import { ShellError, type ShellMemory, type Task, type TaskContext } from './task.ts';

/** A shell that holds less fits into the idle memory of its image. It also runs on while less has changed. */
export const NOTABLE_BYTES = 2 ** 20;
/** What bash keeps beside the text of an item of an array. */
export const ITEM_BYTES = 96;

/** Notes that this many bytes were taken or freed. No limit applies on a machine. */
export function noteMemory({ me }: Pick<TaskContext, 'me'>, bytes: number): void {
  if (me.config !== undefined) me.changedBytes = (me.changedBytes ?? 0) + bytes;
}

/** A shell builds a text and then copies it into the variable, so it needs twice its size for a moment. */
export function noteAssignment(run: TaskContext, { length }: string): void {
  noteMemory(run, length);
  if (run.me.config !== undefined && length >= NOTABLE_BYTES) run.me.copiedBytes = length;
}

/** Sets the size of the running tool's buffer, which is freed when the tool ends. */
export function holdBuffer(run: TaskContext, bytes: number): void {
  const frame = run.task.frames.at(-1);
  if (frame?.k !== 'command' || bytes === (frame.bufferBytes ?? 0)) return;
  noteMemory(run, Math.abs(bytes - (frame.bufferBytes ?? 0)));
  frame.bufferBytes = bytes;
}

/** The files that a real machine keeps in memory are on its disk here, so they have to stay small. */
const MAX_UNCOUNTED_BYTES = 16 * 2 ** 20;

/** Notes the new size of a file, if it is on a tmpfs. @throws ShellError if the machine's own tmpfs would take much memory */
export function noteFileInMemory(run: TaskContext, path: string, bytes: number): void {
  const { io } = run;
  if (bytes < NOTABLE_BYTES) return;
  if (io.tmpfsOf?.(path) !== undefined) noteMemory(run, Math.abs(bytes - io.fileSize(path)));
  else if (bytes > MAX_UNCOUNTED_BYTES && /^\/(dev\/shm|run)\//.test(io.sourceOf?.(path) ?? path))
    throw new ShellError(
      "not simulated: a file of more than 16 MiB in a machine's /dev/shm or /run, which takes its memory",
      64,
    );
}

/** Whether the shell has to stop until the kernel has granted its memory. */
export function awaitsMemory({ changedBytes = 0 }: ShellMemory): boolean {
  return changedBytes >= NOTABLE_BYTES;
}

export function heldBytes({ tasks }: ShellMemory): number {
  let bytes = 0;
  for (const task of tasks.values()) bytes += variableBytes(task, tasks.get(task.parent)) + bufferBytes(task);
  return bytes < NOTABLE_BYTES ? 0 : bytes;
}

/** A child shares the values that it has inherited with its parent. */
function variableBytes({ vars, arrays }: Task, parent: Task | undefined): number {
  let bytes = 0;
  for (const [name, { length }] of vars) if (length !== parent?.vars.get(name)?.length) bytes += length;
  for (const [name, { values }] of arrays)
    if (values !== parent?.arrays.get(name)?.values)
      for (const { length } of values.values()) bytes += ITEM_BYTES + length;
  return bytes;
}

function bufferBytes({ frames }: Task): number {
  let bytes = 0;
  for (const frame of frames) {
    if (frame.k === 'command') bytes += frame.bufferBytes ?? 0;
    if ('words' in frame) bytes += frame.words.capture?.text.length ?? 0;
  }
  return bytes;
}

/** The simulator keeps no more in one variable, the output of one command substitution, or a text of awk or sed. */
const MAX_TEXT_BYTES = 64 * 2 ** 20;
/** The words of one command, or the items of one array. */
export const MAX_ITEMS = 1_000_000;
/** All variables of one shell. */
export const MAX_VARIABLE_BYTES = 256 * 2 ** 20;

/** A script grows without end, or beyond these sizes. The kernel kills a container for it; a machine refuses the command. */
export class OutOfMemory extends Error {
  /** The least that a real shell would need. */
  readonly neededBytes: number;
  constructor(neededBytes: number) {
    super();
    this.neededBytes = neededBytes;
  }
}

/** @returns the text @throws OutOfMemory */
export function checkAllocation(text: string): string {
  if (text.length > MAX_TEXT_BYTES) throw new OutOfMemory(text.length);
  return text;
}

/** @throws OutOfMemory */
export function checkItems(count: number): void {
  if (count > MAX_ITEMS) throw new OutOfMemory(count * ITEM_BYTES);
}
