/** `swapon` and `swapoff`. */

import { isSwapOn, SWAPS, SWAPS_HEADER, swapLine, swapsOf } from '../../../../sim/kernel/files/swap.ts';
import type { GivenFlags } from '../../../../sim/lib/flags/read-flags.ts';
import type { Support } from '../../../../sim/lib/flags/support.ts';
import { resolvePath } from '../../../../sim/lib/paths.ts';
import { type CommandIo, fail, type ShellCommand } from '../../context/command.ts';
import { machineOf } from '../../context/machine-state.ts';
import { commandFlags } from '../shared/command-flags.ts';

function read(io: CommandIo): string {
  return machineOf(io).files.get(SWAPS)?.content ?? SWAPS_HEADER;
}

function write(io: CommandIo, content: string): number {
  if (content !== read(io)) io.gateway.inject({ type: 'write-file', host: io.host, path: SWAPS, content });
  return 0;
}

export const SWAPON_FLAGS: Support = {
  works: '-a|--all -s|--summary --show:? --noheadings --raw --bytes -p|--priority: -T|--fstab: -V|--version -h|--help',
  ignored: '-d|--discard:? -e|--ifexists -f|--fixpgsz -o|--options: -v|--verbose',
  notSimulated: '-L -U',
};

export const SWAPOFF_FLAGS: Support = { works: '-a|--all -v|--verbose -V|--version -h|--help', notSimulated: '-L -U' };

function printVersion(io: CommandIo, tool: string): number {
  io.stdout(`${tool} from util-linux 2.41\n`);
  return 0;
}

function printTable(swaps: string, flags: GivenFlags, io: CommandIo): number {
  const names = (flags.get('--show') || 'NAME,TYPE,SIZE,USED,PRIO').toUpperCase().split(',');
  const unknown = names.find((name) => !/^(NAME|TYPE|SIZE|USED|PRIO|UUID|LABEL)$/.test(name));
  if (unknown !== undefined) return fail(io, `swapon: unknown column: ${unknown}`);
  const rows = swaps
    .trim()
    .split('\n')
    .slice(1)
    .map((line) => {
      const [NAME = '', TYPE = '', kibibytes, , PRIO = ''] = line.split(/\s+/);
      const [SIZE, USED] = flags.has('--bytes') ? [String(Number(kibibytes) * 1_024), '0'] : ['2G', '0B'];
      const cells: Readonly<Record<string, string>> = { NAME, TYPE, SIZE, USED, PRIO };
      return names.map((name) => cells[name] ?? '');
    });
  const shown = flags.has('--noheadings') ? rows : [names, ...rows];
  const padded = (cell: string, at: number) => {
    const width = flags.has('--raw') ? 0 : Math.max(...[names, ...rows].map((row) => row[at]?.length ?? 0));
    return /^(SIZE|USED|PRIO)$/.test(names[at] ?? '') ? cell.padStart(width) : cell.padEnd(width);
  };
  io.stdout(shown.map((row) => `${row.map(padded).join(' ').trimEnd()}\n`).join(''));
  return 0;
}

const devicesIn = (swaps: string) => swaps.match(/^\S+/gm)?.slice(1) ?? [];

const swapon: ShellCommand = {
  name: 'swapon',
  on: 'cluster',
  run(args, io) {
    const flags = commandFlags(io, 'swapon', SWAPON_FLAGS, args);
    if (typeof flags === 'number') return flags;
    if (flags.has('--version')) return printVersion(io, 'swapon');
    const table = resolvePath(io.cwd, flags.get('--fstab') ?? '/etc/fstab');
    if (flags.has('--all')) return write(io, swapsOf(machineOf(io).files.get(table)?.content ?? ''));
    const priority = flags.get('--priority') ?? '-2';
    if (!/^-?\d{1,5}$/.test(priority)) return fail(io, `swapon: failed to parse priority: '${priority}'`);
    const swaps = read(io);
    const busy = flags.operands.find((device) => devicesIn(swaps).includes(device));
    if (busy !== undefined) return fail(io, `swapon: ${busy}: swapon failed: Device or resource busy`, 255);
    if (flags.operands.length > 0)
      return write(io, swaps + flags.operands.map((each) => swapLine(each, Number(priority))).join(''));
    if (!isSwapOn(swaps)) return 0;
    if (!flags.has('--summary')) return printTable(swaps, flags, io);
    io.stdout(swaps);
    return 0;
  },
};

const swapoff: ShellCommand = {
  name: 'swapoff',
  on: 'cluster',
  run(args, io) {
    const flags = commandFlags(io, 'swapoff', SWAPOFF_FLAGS, args, { status: 16 });
    if (typeof flags === 'number') return flags;
    if (flags.has('--version')) return printVersion(io, 'swapoff');
    if (flags.operands.length === 0 && !flags.has('--all'))
      return fail(io, "swapoff: bad usage\nTry 'swapoff --help' for more information.", 16);
    let status = 0;
    for (const device of flags.has('--all') ? devicesIn(read(io)) : flags.operands) {
      if (flags.has('--verbose')) io.stdout(`swapoff ${device}\n`);
      const lines = read(io).split('\n');
      const left = lines.filter((line) => !line.startsWith(`${device} `));
      if (left.length < lines.length) write(io, left.join('\n'));
      else status = fail(io, `swapoff: ${device}: swapoff failed: Invalid argument`, 4);
    }
    return status;
  },
};

export const swapCommands: readonly ShellCommand[] = [swapon, swapoff];
