/** `dd` */

import { byteLength, sliceBytes } from '../../api/bytes.ts';
import { readText } from '../shell/files.ts';
import { mustRest } from '../shell/scheduler.ts';
import { growFile, MOST_KEPT, openFile, read, write } from '../shell/streams.ts';
import type { Run, Stream } from '../shell/task.ts';
import { INPUT, type Tool, TURN } from '../shell/tool.ts';
import { countOf } from './counts.ts';
import { humanSize } from './disk-usage.ts';
import { fail, notSimulated } from './options.ts';

const ZEROS_AT_ONCE = 64 * 1_048_576;
/** Write speed of a typical disk. */
const DISK_BYTES_PER_US = 500;

interface Copying {
  readonly input: Stream;
  readonly output: Stream;
  readonly block: number;
  readonly count: number;
  left: number;
  done: number;
  /** Bytes of a pipe that are still to be skipped. */
  skips: number;
  readonly letters: 'upper' | 'lower' | undefined;
  readonly isQuiet: boolean;
  readonly startedAt: number;
}

export const dd: Tool<Copying> = {
  start(run, args) {
    const values = new Map(args.map((arg) => [arg.slice(0, arg.indexOf('=')), arg.slice(arg.indexOf('=') + 1)]));
    for (const name of values.keys())
      if (!['if', 'of', 'bs', 'count', 'skip', 'seek', 'status', 'conv', 'iflag', 'oflag'].includes(name))
        return notSimulated(run, `dd ${name}=`);
    const block = countOf(run, 'dd', values.get('bs') ?? '512');
    const count = countOf(run, 'dd', values.get('count') ?? String(Number.MAX_SAFE_INTEGER));
    if (block === undefined || count === undefined) return 1;
    const from = values.get('if');
    const to = values.get('of');
    const input = from === undefined ? run.task.files[0] : openFile(run, from, 'read');
    if (typeof input === 'string') return fail(run, `dd: can't open '${from}': No such file or directory`);
    const conversions = (values.get('conv') ?? '').split(',').filter((one) => one !== '');
    const unknown = conversions.find((one) => !['notrunc', 'ucase', 'lcase', 'fsync', 'noerror', 'sync'].includes(one));
    if (unknown !== undefined) return notSimulated(run, `dd conv=${unknown}`);
    const keeps = conversions.includes('notrunc') || values.has('seek');
    const output = to === undefined ? run.task.files[1] : openFile(run, to, keeps ? 'both' : 'write');
    if (typeof output === 'string')
      return fail(
        run,
        `dd: can't open '${to}': ${output === 'nonexistent directory' ? 'No such file or directory' : output}`,
      );
    const skipped = block * Number(values.get('skip') ?? 0);
    if (input?.k === 'file') input.at = sliceBytes(readText(run, input.path) ?? '', 0, skipped).length;
    if (output?.k === 'file') output.at = block * Number(values.get('seek') ?? 0);
    const letters = conversions.includes('ucase') ? 'upper' : conversions.includes('lcase') ? 'lower' : undefined;
    const nothing: Stream = { k: 'device', name: 'null' };
    const left = Math.min(Number.MAX_SAFE_INTEGER, block * count);
    return {
      input: input ?? nothing,
      output: output ?? nothing,
      block,
      count,
      left,
      done: 0,
      skips: input?.k === 'file' || input?.k === 'device' ? 0 : skipped,
      letters,
      isQuiet: values.get('status') === 'none',
      startedAt: run.io.now,
    };
  },
  go(run, state) {
    const { input, output, block, letters, isQuiet, startedAt } = state;
    const isEndless = input.k === 'device' && input.name !== 'null';
    // Copying from an endless device to another device has no result, but keeps the CPU busy.
    if (isEndless && output.k === 'device' && state.left > 1e12) return { k: 'forever', spins: true };
    const copy: Run = { ...run, task: { ...run.task, files: [input, output, run.task.files[2]] } };
    while (state.left > 0) {
      if (input.k === 'device' && input.name === 'zero' && output.k === 'file' && output.at >= MOST_KEPT) {
        const size = Math.min(state.left, ZEROS_AT_ONCE);
        const problem = growFile(run, output, size);
        if (problem !== undefined) return fail(run, `dd: error writing '${output.path}': ${problem}`);
        state.done += size;
        state.left -= size;
        return { k: 'sleep', until: run.io.now + Math.ceil(size / DISK_BYTES_PER_US) };
      }
      const given =
        output.k === 'device' && isEndless ? undefined : read(copy, 0, Math.min(state.left + state.skips, 1_048_576));
      if (given === null) return INPUT;
      if (given === undefined) {
        if (isEndless) state.done += state.left;
        break;
      }
      const passed = Math.min(state.skips, byteLength(given));
      state.skips -= passed;
      const text = sliceBytes(given, passed, passed + state.left);
      const size = byteLength(text);
      write(copy, letters === undefined ? text : letters === 'upper' ? text.toUpperCase() : text.toLowerCase());
      state.done += size;
      state.left -= size;
      run.me.burst += 1 + (size >> 16);
      if (copy.task.writeError !== '') return fail(run, `dd: writing: ${copy.task.writeError}`);
      if (mustRest(run.me)) return TURN;
    }
    if (isQuiet) return 0;
    const blocks = `${Math.floor(state.done / block)}+${state.done % block > 0 ? 1 : 0}`;
    const seconds = Math.max(0.000_1, (run.io.now - startedAt) / 1_000_000 + state.done / 1e9);
    const human = (bytes: number) => humanSize(bytes).replace(/([KMGTP]?)$/, '$1B');
    const speed = ` (${human(state.done)}) copied, ${seconds.toFixed(6)} seconds, ${human(state.done / seconds)}/s`;
    write(run, `${blocks} records in\n${blocks} records out\n${state.done} bytes${speed}\n`, 2);
    return 0;
  },
};
