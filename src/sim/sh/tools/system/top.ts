/** `top` of procps and of busybox. Each screen shows the CPU time that was used since the one before. */

import { cpuMillisOf } from '../../../kernel/cpu.ts';
import { SECOND, type Us } from '../../../lib/units.ts';
import { nameOfProcess } from '../../interpreter/process-list.ts';
import { hasTerminal, write } from '../../streams.ts';
import type { ShellRun } from '../../task.ts';
import type { Tool } from '../../tool.ts';
import { hasCoreutils } from '../coreutils.ts';
import { fail, notSimulated, readOptions } from '../options.ts';
import { userName } from './accounts.ts';
import { loadSummary } from './load.ts';
import { loadText, type MeasuredRow, measuredProcesses, memoryOf, shortSize, stateOf } from './usage.ts';

interface Sample {
  readonly at: Us;
  readonly machineUs: number;
  readonly usByPid: ReadonlyMap<number, number>;
}

interface TopState {
  left: number;
  readonly seconds: number;
  until: Us;
  last?: Sample;
  /** As given to `-o`. */
  readonly order?: string;
  readonly pids?: readonly number[];
  readonly showsArguments?: boolean;
}

/** `cpuPercent` is of one core. */
type TopRow = MeasuredRow & { readonly cpuPercent: number };

const SORT_FIELDS = new Map(Object.entries({
  '%CPU': 'cpuPercent', '%MEM': 'residentKb', RES: 'residentKb', VIRT: 'virtualKb', 'TIME+': 'cpuUs', TIME: 'cpuUs', PID: 'pid',
} as const)); // biome-ignore format: a table reads best as running text

const sortField = (order: string) => SORT_FIELDS.get(order.replace(/^[-+]/, ''));

export const top: Tool<TopState> = {
  start(run, args) {
    const isProcps = hasCoreutils(run);
    const options = readOptions(run, 'top', args, {
      letters: isProcps ? 'bcn:d:o:p:' : 'bn:d:',
      others: isProcps ? 'EeHiOSsUuw1' : 'mH',
    });
    if (typeof options === 'number') return options;
    if (isProcps && !options.has('b') && !hasTerminal(run)) return fail(run, 'top: failed tty get');
    const order = options.get('o') ?? '%CPU';
    if (sortField(order) === undefined) return notSimulated(run, `top -o ${order}`);
    const pids = options.all('p').flatMap((list) => list.split(','));
    const wrong = pids.find((pid) => !/^\d+$/.test(pid));
    if (wrong !== undefined) return fail(run, `top: bad pid '${wrong}'`);
    const seconds = Math.max(0.1, Number(options.get('d')) || (isProcps ? 3 : 5));
    const left = Number(options.get('n')) || Number.MAX_SAFE_INTEGER;
    return { left, seconds, until: 0, order, pids: pids.map(Number), showsArguments: options.has('c') };
  },
  go(run, state) {
    const { now } = run.io;
    if (now < state.until) return { k: 'sleep', until: state.until };
    const { last } = state;
    const rows = measuredProcesses(run);
    if (last !== undefined) {
      write(run, `${screen(run, state, rows, last).join('\n')}\n`);
      if (--state.left <= 0) return 0;
    }
    state.last = {
      at: now,
      machineUs: run.io.machineCpuTime(),
      usByPid: new Map(rows.map((row) => [row.pid, row.cpuUs])),
    };
    // The real first sample is shorter, but simulated load arrives in bursts.
    state.until = now + (last === undefined ? SECOND : Math.round(state.seconds * SECOND));
    return { k: 'sleep', until: state.until };
  },
};

function screen(run: ShellRun, state: TopState, measured: readonly MeasuredRow[], last: Sample): string[] {
  const { order = '%CPU', pids = [], showsArguments = false } = state;
  const percent = (us: number) => (100 * Math.max(0, us)) / (run.io.now - last.at);
  const field = sortField(order) ?? 'cpuPercent';
  const rows = measured
    .filter(({ pid }) => pids.length === 0 || pids.includes(pid))
    .map((row) => ({ ...row, cpuPercent: percent(row.cpuUs - (last.usByPid.get(row.pid) ?? row.cpuUs)) }))
    .sort((a, b) => (b[field] - a[field]) * (order.startsWith('-') ? -1 : 1));
  const cores = cpuMillisOf(run.io.readFile) / 1_000;
  const busyPercent = Math.min(100, percent(run.io.machineCpuTime() - last.machineUs) / cores);
  return hasCoreutils(run)
    ? procpsScreen(run, rows, busyPercent, showsArguments)
    : busyboxScreen(run, rows, busyPercent, cores);
}

const padLeft = (value: string | number, width: number) => String(value).padStart(width);
const userCell = (run: ShellRun, uid: number) => (userName(run, uid) ?? String(uid)).slice(0, 8).padEnd(8);

/** Unlike procps, busybox shows a process's share of all cores. */
function busyboxScreen(run: ShellRun, rows: readonly TopRow[], busyPercent: number, cores: number): string[] {
  const { total, free, shared, cached } = memoryOf(run);
  const percent = (value: number) => `${padLeft(Math.round(value), 3)}%`;
  return [
    `Mem: ${total - free}K used, ${free}K free, ${shared}K shrd, 0K buff, ${cached}K cached`,
    `CPU: ${percent(busyPercent)} usr   0% sys   0% nic ${percent(100 - busyPercent)} idle   0% io   0% irq   0% sirq`,
    `Load average: ${loadText(run).trimEnd()}`,
    '  PID  PPID USER     STAT   VSZ %VSZ CPU %CPU COMMAND',
    ...rows.map((row) => {
      const owner = `${padLeft(row.pid, 5)} ${padLeft(row.parent, 5)} ${userCell(run, row.uid)}`;
      const memory = `${padLeft(shortSize(row.virtualKb, 5), 8)} ${percent((100 * row.virtualKb) / total)}`;
      return `${owner} ${stateOf(row)} ${memory}   0 ${percent(row.cpuPercent / cores)} ${row.command}`;
    }),
  ];
}

function procpsScreen(run: ShellRun, rows: readonly TopRow[], busyPercent: number, showsArguments: boolean): string[] {
  const { total, cached, free, available, swap } = memoryOf(run);
  const count = (state: string) => padLeft(rows.filter((row) => stateOf(row) === state).length, 3);
  const mib = (kb: number) => padLeft((kb / 1_024).toFixed(1), 8);
  const percent = (value: number) => padLeft(value.toFixed(1), 5);
  const size = (kb: number, width: number) =>
    padLeft(String(kb).length <= width ? kb : `${(kb / 1_048_576).toFixed(1)}g`, width);
  return [
    `top - ${loadSummary(run)}`,
    `Tasks: ${padLeft(rows.length, 3)} total, ${count('R')} running, ${count('S')} sleeping, ${count('T')} stopped,   0 zombie`,
    `%Cpu(s):${percent(busyPercent)} us,  0.0 sy,  0.0 ni,${percent(100 - busyPercent)} id,  0.0 wa,  0.0 hi,  0.0 si,  0.0 st`,
    `MiB Mem : ${mib(total)} total, ${mib(free)} free, ${mib(total - available)} used, ${mib(cached)} buff/cache`,
    `MiB Swap: ${mib(swap)} total, ${mib(swap)} free, ${mib(0)} used. ${mib(available)} avail Mem`,
    '',
    '    PID USER      PR  NI    VIRT    RES    SHR S  %CPU  %MEM     TIME+ COMMAND',
    ...rows.map((row) => {
      const hundredths = Math.floor(row.cpuUs / 10_000);
      const time = `${Math.floor(hundredths / 6_000)}:${((hundredths % 6_000) / 100).toFixed(2).padStart(5, '0')}`;
      const memory = `${size(row.virtualKb, 7)} ${size(row.residentKb, 6)}      0`;
      const use = `${percent(row.cpuPercent)} ${percent(row.memoryPercent)} ${padLeft(time, 9)}`;
      const command = showsArguments ? row.command : nameOfProcess(row);
      return `${padLeft(row.pid, 7)} ${userCell(run, row.uid)}  20   0 ${memory} ${stateOf(row)} ${use} ${command}`;
    }),
  ];
}
