/** The load of a machine: `free` and `uptime`. */

import { formatDate } from '../../../lib/time/strftime.ts';
import { SECOND } from '../../../lib/units.ts';
import { write } from '../../streams.ts';
import type { ShellRun } from '../../task.ts';
import type { SimpleTool } from '../../tool.ts';
import { hasCoreutils } from '../coreutils.ts';
import { readOptions } from '../options.ts';
import { memoryOf } from './usage.ts';

function humanSize(kb: number, isProcps: boolean): string {
  const power = kb >= 1_048_576 ? 2 : kb >= 1_024 ? 1 : 0;
  const count = kb / 1_024 ** power;
  if (kb === 0) return isProcps ? '0B' : '0';
  return isProcps
    ? `${count < 10 ? count.toFixed(1) : Math.floor(count)}${'KMG'[power]}i`
    : `${count.toFixed(1)}${'KMG'[power]}`;
}

export const free: SimpleTool = (run, args) => {
  const isProcps = hasCoreutils(run);
  const options = readOptions(run, 'free', args, {
    letters: isProcps ? 'bkmght' : 'bkmgh',
    long: { bytes: 'b', kibi: 'k', mebi: 'm', gibi: 'g', human: 'h', total: 't' },
  });
  if (typeof options === 'number') return options;
  const { total, free: unused, shared, cached, available, swap } = memoryOf(run);
  // Since procps 4.0.1, shared memory counts as used too.
  const used = isProcps ? total - available : total - unused - cached;
  const unit = 1_024 ** (options.has('g') ? 2 : options.has('m') ? 1 : options.has('b') ? -1 : 0);
  const row = (name: string, cells: readonly (string | number)[]) => {
    const shown = cells.map((cell) =>
      typeof cell === 'string' ? cell : options.has('h') ? humanSize(cell, isProcps) : String(Math.floor(cell / unit)),
    );
    write(run, `${name.padEnd(isProcps ? 8 : 7)}${shown.map((cell) => cell.padStart(12)).join('')}\n`);
  };
  row('', ['total', 'used', 'free', 'shared', 'buff/cache', 'available']);
  row('Mem:', [total, used, unused, shared, cached, available]);
  row('Swap:', [swap, 0, swap]);
  if (options.has('t')) row('Total:', [total + swap, used, unused + swap]);
  return 0;
};

const plural = (count: number, unit: string) => `${count} ${unit}${count === 1 ? '' : 's'}`;

function timeUp({ io }: ShellRun): readonly [days: number, hours: number, minutes: number] {
  const minutes = Math.floor((io.now - io.bootedAt()) / (60 * SECOND));
  return [Math.floor(minutes / 1_440), Math.floor(minutes / 60) % 24, minutes % 60];
}

export function loadSummary(run: ShellRun): string {
  const { io, me } = run;
  const [days, hours, minutes] = timeUp(run);
  const clock = hours > 0 ? `${String(hours).padStart(2)}:${String(minutes).padStart(2, '0')}` : `${minutes} min`;
  // Nobody logs in to a container.
  const users = plural(me.config === undefined ? 1 : 0, 'user');
  const up = `${days > 0 ? `${plural(days, 'day')}, ` : ''}${clock}`;
  return `${formatDate(io.wallMs(), '%T')} up ${up},  ${users},  load average: ${io.loadAverages().join(', ')}`;
}

export const uptime: SimpleTool = (run, args) => {
  const { io } = run;
  const options = readOptions(run, 'uptime', args, {
    letters: hasCoreutils(run) ? 'ps' : 's',
    long: { pretty: 'p', since: 's' },
  });
  if (typeof options === 'number') return options;
  const parts = timeUp(run).flatMap((count, at) => (count > 0 ? [plural(count, ['day', 'hour'][at] ?? 'minute')] : []));
  if (options.has('s'))
    write(run, `${formatDate(io.wallMs() - Math.round((io.now - io.bootedAt()) / 1_000), '%F %T')}\n`);
  else write(run, options.has('p') ? `up ${parts.join(', ') || '0 minutes'}\n` : ` ${loadSummary(run)}\n`);
  return 0;
};
