/** `ps`, `kill`, `pkill`, `killall`, `pidof`, `pgrep`, `ss`, `netstat`, `top`: processes and their ports. */

import { validSteadyRegex } from '../../sim/api/regex/steady-regex.ts';
import type { Signal } from '../../sim/inputs.ts';
import type { Process } from '../../sim/kernel/state.ts';
import { type CommandIo, fail, notSimulated, type ShellCommand } from '../command.ts';
import { formatDate } from '../date-format.ts';
import { binaryOf, columns, commandLineOf, openPorts, pidOf, processesOf } from '../machine-state.ts';

/** Signals by name. Signal 0 only checks whether the process exists. */
const SIGNALS: Readonly<Record<string, Signal | 0>> = {
  0: 0,
  1: 'SIGHUP',
  2: 'SIGTERM',
  9: 'SIGKILL',
  15: 'SIGTERM',
  18: 'SIGCONT',
  19: 'SIGSTOP',
  HUP: 'SIGHUP',
  INT: 'SIGTERM',
  KILL: 'SIGKILL',
  TERM: 'SIGTERM',
  CONT: 'SIGCONT',
  STOP: 'SIGSTOP',
};

/** The kernel truncates a process's name to 15 characters. */
const nameLength = 15;

function nameOf(_io: CommandIo, { program }: Process): string {
  return binaryOf(program).slice(0, nameLength);
}

type Column = readonly [header: string, cell: (process: Process, io: CommandIo) => string | number];

const started: Column[1] = (process, io) =>
  formatDate(Math.round(io.gateway.now(io.host) - (io.gateway.world.now - process.startedAt) / 1_000), '%H:%M');

/** Columns of `ps`, by their names in `-o`. */
const psColumns: Readonly<Record<string, Column>> = {
  user: ['USER', () => 'root'],
  uid: ['UID', () => 'root'],
  pid: ['PID', (process, io) => pidOf(io, process)],
  ppid: ['PPID', (process, io) => parentPid(io, process)],
  c: ['C', () => 0],
  pcpu: ['%CPU', () => '0.0'],
  pmem: ['%MEM', () => '0.1'],
  vsz: ['VSZ', () => 0],
  rss: ['RSS', () => 0],
  tty: ['TTY', () => '?'],
  stat: ['STAT', ({ paused }) => (paused ? 'T' : 'Ss')],
  start: ['START', started],
  stime: ['STIME', started],
  bsdtime: ['TIME', () => '0:00'],
  time: ['TIME', () => '00:00:00'],
  comm: ['COMMAND', (process, io) => nameOf(io, process)],
  args: ['COMMAND', commandLineOf],
  cmd: ['CMD', commandLineOf],
  ucmd: ['CMD', (process, io) => nameOf(io, process)],
};

const ps: ShellCommand = {
  name: 'ps',
  run(args, io) {
    const words = [...args];
    let format = 'pid,tty,time,ucmd';
    let isWanted: ((process: Process) => boolean) | undefined;
    for (let word = words.shift(); word !== undefined; word = words.shift()) {
      if (word.startsWith('--')) continue;
      if (/[eAax]/.test(word)) isWanted = () => true;
      if (word.includes('f')) format = 'uid,pid,ppid,c,stime,tty,time,cmd';
      if (word.includes('u')) format = 'user,pid,pcpu,pmem,vsz,rss,tty,stat,start,bsdtime,args';
      if (word.endsWith('o')) format = words.shift() ?? '';
      const isBy = word.endsWith('p') ? pidOf : word.endsWith('C') ? nameOf : undefined;
      const list = isBy && (words.shift() ?? '').split(',');
      if (list) isWanted = (process) => list.includes(String(isBy(io, process)));
    }
    if (isWanted === undefined) {
      io.stdout('    PID TTY          TIME CMD\n   1042 pts/0    00:00:00 bash\n   1043 pts/0    00:00:00 ps\n');
      return 0;
    }
    const shown = format.split(',').map((name) => psColumns[name.replace(/=.*/, '')]);
    const unknown = shown.indexOf(undefined);
    if (unknown !== -1) return notSimulated(io, `ps -o ${format.split(',')[unknown]}`);
    const found = processesOf(io).filter(isWanted);
    const rows = found.map((process) => shown.map((column) => String(column?.[1](process, io))));
    io.stdout(columns(format.includes('=') ? rows : [shown.map((column) => column?.[0] ?? ''), ...rows], 1));
    return found.length === 0 ? 1 : 0;
  },
};

function parentPid(io: CommandIo, process: Process): number {
  const parent = processesOf(io).find(({ id }) => id === process.parent);
  return parent === undefined ? (process.name === 'systemd' ? 0 : 1) : pidOf(io, parent);
}

async function send(io: CommandIo, processes: readonly Process[], signal: Signal | 0): Promise<void> {
  for (const { id } of processes) if (signal !== 0) io.gateway.inject({ type: 'signal', process: id, signal });
  await io.gateway.sleep(5, io.signal);
}

/** Finds the signal among the arguments. @returns an error message if it is invalid */
function signalOf(
  words: readonly string[],
): { readonly signal: Signal | 0; readonly rest: readonly string[] } | string {
  const [first = '', second = '', ...others] = words;
  const name = first === '-s' ? second : /^-(\w+)$/.exec(first)?.[1];
  if (name === undefined) return { signal: 'SIGTERM', rest: words };
  const signal = SIGNALS[name.toUpperCase().replace(/^SIG/, '')];
  if (signal === undefined) return name;
  return { signal, rest: first === '-s' ? others : words.slice(1) };
}

/** Finds processes by pattern; undefined if it is invalid. @param args  with `-f`, the whole command line is matched */
function matching(tool: string, args: readonly string[], io: CommandIo): Process[] | undefined {
  const [word = ''] = args.filter((arg) => !arg.startsWith('-'));
  const isFull = args.some((arg) => /^-\w*f/.test(arg));
  const pattern = validSteadyRegex(args.some((arg) => /^-\w*x/.test(arg)) ? `^(${word})$` : word);
  if (pattern === undefined) {
    io.stderr(`${tool}: regex error: Invalid regular expression\n`);
    return undefined;
  }
  const found = processesOf(io).filter((process) =>
    pattern.test(isFull ? commandLineOf(process) : nameOf(io, process)),
  );
  if (found.length === 0 && !isFull && word.length > nameLength)
    io.stderr(
      `${tool}: pattern that searches for process name longer than 15 characters will result in zero matches\nTry \`${tool} -f' option to match against the complete command line.\n`,
    );
  return found;
}

const pkill: ShellCommand = {
  name: 'pkill',
  async run(args, io) {
    const read = signalOf(args);
    const { signal, rest } = typeof read === 'string' ? { signal: 'SIGTERM' as const, rest: args } : read;
    if (rest.every((word) => word.startsWith('-')))
      return fail(io, "pkill: no matching criteria specified\nTry `pkill --help' for more information.", 2);
    const found = matching('pkill', rest, io);
    if (found === undefined) return 2;
    await send(io, found, signal);
    return found.length === 0 ? 1 : 0;
  },
};

function named(io: CommandIo, names: readonly string[]): Process[] {
  return processesOf(io).filter(({ program }) => names.includes(binaryOf(program)));
}

const killall: ShellCommand = {
  name: 'killall',
  async run(args, io) {
    const read = signalOf(args);
    if (typeof read === 'string') return fail(io, `${read}: unknown signal; killall -l lists signals.`);
    const found = named(io, read.rest);
    if (found.length === 0) return fail(io, `${read.rest[0] ?? ''}: no process found`);
    await send(io, found, read.signal);
    return 0;
  },
};

const pidof: ShellCommand = {
  name: 'pidof',
  run(args, io) {
    const found = named(io, args);
    if (found.length === 0) return 1;
    io.stdout(
      `${found
        .map((process) => pidOf(io, process))
        .reverse()
        .join(' ')}\n`,
    );
    return 0;
  },
};

const pgrep: ShellCommand = {
  name: 'pgrep',
  run(args, io) {
    const found = matching('pgrep', args, io);
    if (found === undefined) return 2;
    const shown = args.some((word) => /^-\w*a/.test(word))
      ? commandLineOf
      : args.some((word) => /^-\w*l/.test(word)) && ((process: Process) => nameOf(io, process));
    io.stdout(found.map((process) => `${pidOf(io, process)}${shown ? ` ${shown(process)}` : ''}\n`).join(''));
    return found.length === 0 ? 1 : 0;
  },
};

const ss: ShellCommand = {
  name: 'ss',
  run(args, io) {
    const flags = args.join('');
    if (!flags.includes('l')) return notSimulated(io, 'ss without -l');
    const withProcess = flags.includes('p');
    const rows = openPorts(io).map(({ address, port, process }) => [
      'LISTEN',
      '0',
      '4096',
      `${address}:${port}`,
      `${address === '*' ? '*' : '0.0.0.0'}:*`,
      withProcess ? `users:(("${binaryOf(process.program).slice(0, 15)}",pid=${pidOf(io, process)},fd=7))` : '',
    ]);
    io.stdout(
      columns([['State', 'Recv-Q', 'Send-Q', 'Local Address:Port', 'Peer Address:Port', 'Process'], ...rows], 1),
    );
    return 0;
  },
};

const netstat: ShellCommand = {
  name: 'netstat',
  run(_args, io) {
    const rows = openPorts(io).map(({ address, port, process }) => [
      address === '*' ? 'tcp6' : 'tcp',
      '0',
      '0',
      `${address === '*' ? '::' : address}${address === '*' ? ':' : ':'}${port}`,
      address === '*' ? ':::*' : '0.0.0.0:*',
      'LISTEN',
      `${pidOf(io, process)}/${process.program}`,
    ]);
    io.stdout(
      `Active Internet connections (only servers)\n${columns([['Proto', 'Recv-Q', 'Send-Q', 'Local Address', 'Foreign Address', 'State', 'PID/Program name'], ...rows], 1)}`,
    );
    return 0;
  },
};

export const processCommands: readonly ShellCommand[] = [ps, pkill, killall, pidof, pgrep, ss, netstat];
