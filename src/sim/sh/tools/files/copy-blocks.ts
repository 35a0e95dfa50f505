/** `dd` */
import { USUAL_FSYNC_US } from '../../../kernel/files/disks.ts';
import { byteLength, sliceBytes } from '../../../lib/bytes.ts';
import { readText, stat } from '../../files.ts';
import { isThrottled } from '../../interpreter/scheduler.ts';
import { awaitsMemory, holdBuffer } from '../../memory.ts';
import { growFile, isFull, openFile, read, write } from '../../streams.ts';
import type { ShellRun, Stream, Wait } from '../../task.ts';
import { INPUT, type Tool, TURN } from '../../tool.ts';
import { hasCoreutils } from '../coreutils.ts';
import { notSimulated, readOptions, usage } from '../options.ts';
import { localeQuoted, NO_FILE, report } from './file-messages.ts';
import { resize } from './make-files.ts';
import { busyboxSize, MAX_STORED_ZEROS, readSize, scaled } from './sizes.ts';

const ZEROS_AT_ONCE = 64 * 1_048_576;
/** Write speed of a typical disk. */
const DISK_BYTES_PER_US = 500;
const SIZES = ['bs', 'count', 'skip', 'seek'];
/** The values of each operand that takes a list. Those about errors and caches have no effect here, except that a sync waits for a slow disk. */
const LISTS: Readonly<Record<string, readonly string[]>> = {
  conv: ['notrunc', 'ucase', 'lcase', 'fsync', 'fdatasync', 'noerror', 'sync', 'sparse'],
  iflag: ['fullblock', 'direct', 'dsync', 'sync', 'nocache', 'count_bytes', 'skip_bytes'],
  oflag: ['append', 'direct', 'dsync', 'sync', 'nocache', 'seek_bytes'],
  status: ['none', 'noxfer', 'progress'],
};
const NOTHING: Stream = { k: 'device', name: 'null' };

interface DdState {
  readonly input: Stream;
  readonly output: Stream;
  /** The output as the user named it. */
  readonly name?: string | undefined;
  readonly block: number;
  left: number;
  done: number;
  /** Bytes of a pipe that are still to be skipped. */
  skips: number;
  readonly letters: 'upper' | 'lower' | undefined;
  /** It reads from a pipe until a block is full. */
  readonly fillsBlocks?: true;
  readonly isQuiet: boolean;
  readonly hidesSpeed?: boolean;
  startedAt: number;
  /** When it waits for the disk; undefined once it has. */
  syncs?: 'each block' | 'at the end' | undefined;
}

export const dd: Tool<DdState> = {
  start(run, args) {
    const values = readOperands(run, args);
    if (typeof values === 'number') return values;
    const has = (list: string, item: string) => values.get(list)?.split(',').includes(item) === true;
    const block = numberOf(values.get('bs') ?? '512') ?? 0;
    const bytesOf = (name: string, list: string) =>
      (numberOf(values.get(name) ?? '0') ?? 0) * (has(list, `${name}_bytes`) ? 1 : block);
    const [from, to] = [values.get('if'), values.get('of')];
    const refuse = (path = '', why = '') => {
      const text = /^no(nexistent| such)/.test(why) ? NO_FILE : why;
      return report(run, 'dd', `failed to open '${path}': ${text}`, `can't open '${path}': ${text}`);
    };
    const input = from === undefined ? (run.task.files[0] ?? NOTHING) : openFile(run, from, 'read');
    if (typeof input === 'string') return refuse(from, input);
    const [skipped, seekBytes, keeps] = [bytesOf('skip', 'iflag'), bytesOf('seek', 'oflag'), has('conv', 'notrunc')];
    const how = keeps && has('oflag', 'append') ? 'append' : keeps || seekBytes > 0 ? 'both' : 'write';
    const output = to === undefined ? (run.task.files[1] ?? NOTHING) : openFile(run, to, how);
    if (typeof output === 'string') return refuse(to, output);
    if (input.k === 'file')
      input.at +=
        skipped > run.io.fileSize(input.path)
          ? skipped
          : sliceBytes(readText(run, input.path) ?? '', 0, skipped).length;
    if (output.k === 'file' && !keeps && seekBytes > 0) resize(run, output.path, seekBytes);
    if (output.k === 'file') output.at += output.appends ? run.io.fileSize(output.path) - output.at : seekBytes;
    return {
      input,
      output,
      name: to,
      block,
      left: Math.min(
        Number.MAX_SAFE_INTEGER,
        values.has('count') ? bytesOf('count', 'iflag') : Number.MAX_SAFE_INTEGER,
      ),
      done: 0,
      skips: input.k === 'file' || input.k === 'device' ? 0 : skipped,
      letters: has('conv', 'ucase') ? 'upper' : has('conv', 'lcase') ? 'lower' : undefined,
      isQuiet: has('status', 'none'),
      hidesSpeed: has('status', 'noxfer'),
      startedAt: run.io.now,
      ...(has('iflag', 'fullblock') && { fillsBlocks: true }),
      ...((has('conv', 'fsync') || has('conv', 'fdatasync')) && { syncs: 'at the end' }),
      ...((has('oflag', 'dsync') || has('oflag', 'sync')) && { syncs: 'each block' }),
    };
  },
  go(run, state) {
    holdBuffer(run, usedBuffer(run, state));
    if (awaitsMemory(run.me)) return TURN;
    if (state.done === 0 && state.input.k === 'device') state.startedAt = run.io.now;
    const outcome = copy(run, state) ?? sync(run, state);
    if (typeof outcome === 'object') return outcome;
    if (outcome !== undefined) report(run, 'dd', `error writing '${state.name ?? 'standard output'}': ${outcome}`);
    if (!state.isQuiet) write(run, summary(run, state, outcome !== undefined), 2);
    return outcome === undefined ? 0 : 1;
  },
};

function numberOf(text: string): number | undefined {
  const [, digits, unit = ''] = /^(\d+)([cwb])$/.exec(text) ?? [];
  return digits === undefined ? readSize(text) : Number(digits) * ({ w: 2, b: 512 }[unit] ?? 1);
}

/** @returns the exit status if they are invalid */
function readOperands(run: ShellRun, args: readonly string[]): ReadonlyMap<string, string> | number {
  const options = readOptions(run, 'dd', args, { letters: '' });
  if (typeof options === 'number') return options;
  const values = new Map<string, string>();
  for (const arg of options.rest) {
    const [, name = '', value = ''] = /^(\w+)=(.*)$/s.exec(arg) ?? [];
    if (/^([ioc]bs|[io]seek)$/.test(name)) return notSimulated(run, `dd ${name}=`);
    if (!['if', 'of', ...SIZES, ...Object.keys(LISTS)].includes(name))
      return usage(run, 'dd', hasCoreutils(run) ? `unrecognized operand ${localeQuoted(run, arg)}` : '');
    const unknown = value.split(',').find((item) => LISTS[name]?.includes(item) === false);
    if (unknown !== undefined) return notSimulated(run, `dd ${name}=${unknown}`);
    if (SIZES.includes(name) && (numberOf(value) ?? -1) < (name === 'bs' ? 1 : 0))
      return report(run, 'dd', `invalid number: ${localeQuoted(run, value)}`, `invalid number '${value}'`);
    values.set(name, value);
  }
  return values;
}

/** A block takes memory as far as it is filled, which is a common way to provoke an OOM kill. */
function usedBuffer(run: ShellRun, { input, block, left, done, fillsBlocks }: DdState): number {
  if (input.k === 'device') return input.name === 'null' ? 0 : Math.min(block, left + done);
  return Math.min(block, input.k === 'file' ? run.io.fileSize(input.path) : fillsBlocks ? done : 0);
}

/** @returns what to wait for, why a write failed, or undefined at the end */
function copy(run: ShellRun, state: DdState): Wait | string | undefined {
  const { input, output, letters } = state;
  const isEndless = input.k === 'device' && input.name !== 'null';
  if (isEndless && output.k === 'device' && output.name !== 'full') {
    // Copying from an endless device to another device has no result, but keeps the CPU busy.
    if (state.left > 1e12) return { k: 'forever', spins: true };
    state.done += state.left;
    return undefined;
  }
  const own: ShellRun = { ...run, task: { ...run.task, files: [input, output, run.task.files[2]] } };
  while (state.left > 0) {
    if (output.k === 'file' && isFilling(run, state, output)) return fill(run, state, output);
    const given = read(own, 0, Math.min(state.left + state.skips, 1_048_576));
    if (given === null) return INPUT;
    if (given === undefined) break;
    const passed = Math.min(state.skips, byteLength(given));
    state.skips -= passed;
    const text = sliceBytes(given, passed, passed + state.left);
    write(own, letters === undefined ? text : letters === 'upper' ? text.toUpperCase() : text.toLowerCase());
    if (own.task.writeError !== '') return own.task.writeError;
    const size = byteLength(text);
    state.done += size;
    state.left -= size;
    run.me.burst += 1 + (size >> 16);
    holdBuffer(run, usedBuffer(run, state));
    if (isThrottled(run.me) || awaitsMemory(run.me) || isFull(run, output) || run.task.signals.length > 0) return TURN;
  }
  return undefined;
}

/** The usual speed of writing includes the syncs of a healthy disk. */
function sync(run: ShellRun, state: DdState): Wait | undefined {
  const { output, syncs, done, block } = state;
  if (syncs === undefined || output.k !== 'file') return undefined;
  state.syncs = undefined;
  const latencyUs = run.io.fsyncLatency(output.path);
  const count = syncs === 'each block' ? Math.ceil(done / block) : 1;
  return latencyUs > USUAL_FSYNC_US ? { k: 'sleep', until: run.io.now + count * latencyUs } : undefined;
}

type OpenFile = Extract<Stream, { k: 'file' }>;

/** Whether the output only has to grow: a large file from a device is stored without the rest of its content. */
function isFilling(run: ShellRun, { input, left, done }: DdState, output: OpenFile): boolean {
  if (input.k !== 'device' || input.name === 'null' || output.at < (stat(run, output.path)?.text.length ?? 0))
    return false;
  return (input.name === 'zero' ? left + done : done) > MAX_STORED_ZEROS;
}

/** Grows the output by a piece, or by as much as fits on the disk. */
function fill(run: ShellRun, state: DdState, output: OpenFile): Wait | string {
  if (state.input.k === 'device' && state.input.name === 'random')
    run.io.meetLimit('not simulated: more than 1 MiB of random bytes from dd; the rest of the file reads as zeros');
  // So far the position counted characters.
  output.at = Math.max(output.at, byteLength(readText(run, output.path) ?? ''));
  const { sizeBytes, usedBytes } = run.io.diskSpace(output.path);
  const size = Math.min(state.left, ZEROS_AT_ONCE, sizeBytes - usedBytes);
  const problem = size > 0 ? growFile(run, output, size) : 'No space left on device';
  if (problem !== undefined) return problem;
  state.done += size;
  state.left -= size;
  return { k: 'sleep', until: run.io.now + Math.ceil(size / DISK_BYTES_PER_US) };
}

function summary(run: ShellRun, { done, block, startedAt, hidesSpeed }: DdState, hasFailed: boolean): string {
  const whole = Math.floor(done / block);
  const written = `${whole}+${done % block > 0 ? 1 : 0}`;
  const records = `${hasFailed ? `${whole + 1}+0` : written} records in\n${written} records out\n`;
  if (hidesSpeed === true) return records;
  const seconds = Math.max(0.000_1, (run.io.now - startedAt) / 1_000_000, done / 1e9);
  if (!hasCoreutils(run)) {
    const [size, speed] = [busyboxSize(done), busyboxSize(Math.round(done / seconds))];
    return `${records}${done} bytes (${size}B) copied, ${seconds.toFixed(6)} seconds, ${speed}B/s\n`;
  }
  const also = [...(done < 1_000 ? [] : [rounded(done, 1_000)]), ...(done < 1_024 ? [] : [rounded(done, 1_024)])].join(
    ', ',
  );
  const speed = rounded(Math.max(1_000, done / seconds), 1_000);
  return `${records}${done} byte${done === 1 ? '' : 's'}${also && ` (${also})`} copied, ${Number(seconds.toPrecision(6))} s, ${speed}/s\n`;
}

function rounded(bytes: number, base: number): string {
  const [value, unit] = scaled(bytes, base);
  return `${value.toFixed(value < 9.95 ? 1 : 0)} ${base === 1_024 ? `${unit}i` : unit.replace('K', 'k')}B`;
}
