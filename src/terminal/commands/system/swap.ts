/** `swapon` and `swapoff`. */
import { isSwapOn, SWAPS, SWAPS_HEADER, swapLine, swapsOf } from '../../../kernel/files/swap.ts';
import { type CommandIo, fail, type ShellCommand } from '../../command.ts';
import { machineOf } from '../../machine-state.ts';

function read(io: CommandIo): string {
  return machineOf(io).files.get(SWAPS)?.content ?? SWAPS_HEADER;
}

function write(io: CommandIo, content: string): number {
  if (content !== read(io)) io.gateway.inject({ type: 'write-file', host: io.host, path: SWAPS, content });
  return 0;
}

const swapon: ShellCommand = {
  name: 'swapon',
  on: 'cluster',
  run([word = '--show'], io) {
    if (word === '-a' || word === '--all')
      return write(io, swapsOf(machineOf(io).files.get('/etc/fstab')?.content ?? ''));
    const swaps = read(io);
    if (!word.startsWith('-')) return write(io, swaps + swapLine(word, -2));
    if (isSwapOn(swaps)) {
      const rows = swaps.trim().split('\n').slice(1);
      const devices = rows.map(
        (row) => `${row.split(/\s+/)[0]} ${row.includes('partition') ? 'partition' : 'file'}   2G   0B   -2\n`,
      );
      io.stdout(`NAME      TYPE SIZE USED PRIO\n${devices.join('')}`);
    }
    return 0;
  },
};

const swapoff: ShellCommand = {
  name: 'swapoff',
  on: 'cluster',
  run([word], io) {
    if (word === undefined) return fail(io, "swapoff: bad usage\nTry 'swapoff --help' for more information.", 16);
    if (word === '-a' || word === '--all') return write(io, SWAPS_HEADER);
    const lines = read(io).split('\n');
    const left = lines.filter((line) => !line.startsWith(`${word} `));
    return left.length === lines.length
      ? fail(io, `swapoff: ${word}: swapoff failed: Invalid argument`, 4)
      : write(io, left.join('\n'));
  },
};

export const swapCommands: readonly ShellCommand[] = [swapon, swapoff];
