/** The measurements behind `ps`, `top`, `free` and their files in /proc. */

import { cpuMillisOf } from '../../../kernel/cpu.ts';
import { SECOND } from '../../../lib/units.ts';
import { nameOfProcess, type ProcessRow, processes } from '../../interpreter/process-list.ts';
import type { TaskContext } from '../../task.ts';

export interface MeasuredRow extends ProcessRow {
  readonly residentKb: number;
  readonly virtualKb: number;
  readonly memoryPercent: number;
  readonly cpuUs: number;
}

/** Of a process whose memory is not measured, such as a shell's tool. */
const SMALL_KB = 512;
/** Libraries and stack that are mapped, but not resident. */
const MAPPED_KB = 2_900;

/** A simulated process may have several rows. The first has its memory; the busy ones, or else the first, share its CPU time. */
export function measuredProcesses(run: TaskContext): MeasuredRow[] {
  const usages = run.io.processUsage();
  const { total } = memoryOf(run);
  const rows = processes(run);
  const idOf = ({ process, owner }: ProcessRow) => process ?? (run.me.tasks.has(owner) ? usages.self : undefined);
  return rows.map((row) => {
    const usage = usages.byId.get(idOf(row) ?? '');
    const family = usage === undefined ? [row] : rows.filter((each) => idOf(each) === idOf(row));
    const busy = family.filter(({ isBusy }) => isBusy);
    const workers = busy.length > 0 ? busy : family.slice(0, 1);
    const residentKb = (row === family[0] ? usage?.residentKb : undefined) ?? SMALL_KB;
    return {
      ...row,
      startedAt: Math.max(row.startedAt, usage?.startedAt ?? 0),
      isBusy: workers.includes(row) && usage?.isBusy === true,
      cpuUs: workers.includes(row) ? (usage?.cpuUs ?? 0) / workers.length : 0,
      residentKb,
      virtualKb: residentKb + MAPPED_KB,
      memoryPercent: (100 * residentKb) / total,
    };
  });
}

export function stateOf({ isStopped, isBusy, isTool }: ProcessRow): 'T' | 'R' | 'S' {
  if (isStopped === true) return 'T';
  return isBusy === true || isTool === 'itself' ? 'R' : 'S';
}

/** In kB. */
export function memoryOf({ io }: TaskContext) {
  const text = io.readFile('/proc/meminfo') ?? '';
  const fields = new Map(Array.from(text.matchAll(/^(\w+): +(\d+)/gm), ([, name, kb]) => [name, Number(kb)]));
  const field = (name: string) => fields.get(name) ?? 0;
  return {
    total: field('MemTotal'),
    free: field('MemFree'),
    available: field('MemAvailable'),
    cached: field('Cached'),
    shared: field('Shmem'),
    swap: field('SwapTotal'),
  };
}

/** A size in the few columns that busybox has for it. */
export function shortSize(kb: number, width: number): string {
  if (String(kb).length <= width) return String(kb);
  const megabytes = Math.floor(kb / 1_024);
  return String(megabytes).length < width ? `${megabytes}m` : `${(megabytes / 1_024).toFixed(1)}g`;
}

/** /proc/loadavg */
export function loadText({ io, me }: TaskContext): string {
  const averages = io.loadAverages();
  const running = Math.max(1, Math.round(Number(averages[0])));
  return `${averages.join(' ')} ${running}/${Math.max(running, io.processUsage().byId.size)} ${me.nextPid - 1}\n`;
}

/** /proc/uptime */
export function uptimeText({ io }: TaskContext): string {
  const upUs = io.now - io.bootedAt();
  const idleUs = Math.max(0, (upUs * cpuMillisOf(io.readFile)) / 1_000 - io.machineCpuTime());
  return `${(upUs / SECOND).toFixed(2)} ${(idleUs / SECOND).toFixed(2)}\n`;
}

/** The lines of /proc/PID/status that do not depend on a container's settings. */
export function statusText(row: MeasuredRow, gid: number, groups: readonly number[]): string {
  const four = (id: number) => `${id}\t${id}\t${id}\t${id}`;
  return `Name:\t${nameOfProcess(row)}
Umask:\t0022
State:\t${{ R: 'R (running)', S: 'S (sleeping)', T: 'T (stopped)' }[stateOf(row)]}
Tgid:\t${row.pid}
Ngid:\t0
Pid:\t${row.pid}
PPid:\t${row.parent}
TracerPid:\t0
Uid:\t${four(row.uid)}
Gid:\t${four(gid)}
FDSize:\t64
Groups:\t${groups.join(' ')} 
NSpid:\t${row.pid}${row.innerPid === undefined ? '' : `\t${row.innerPid}`}
VmSize:\t${String(row.virtualKb).padStart(8)} kB
VmRSS:\t${String(row.residentKb).padStart(8)} kB
Threads:\t1
`;
}
