/** Tools about the machine, its processes, users and the time: date, id, ps, free, uptime, uname and others. */
import type { ContainerUser } from '../../api/cri.ts';
import { hasCapability } from '../capabilities.ts';
import { readText } from '../shell/files.ts';
import { whereIs } from '../shell/find-command.ts';
import { kill } from '../shell/jobs.ts';
import { processes, programOf } from '../shell/process-list.ts';
import { signalName } from '../shell/signals.ts';
import { hasTerminal, write } from '../shell/streams.ts';
import type { Run, TaskContext } from '../shell/task.ts';
import type { Simple, Tool } from '../shell/tool.ts';
import { date } from './date.ts';
import { formatDate } from './dates.ts';
import { nameOf } from './listing.ts';
import { fail, notSimulated, readOptions } from './options.ts';
import { regexOf } from './regex.ts';

/** The current user, with the groups that /etc/group gives to root. */
function userOf(run: Run): ContainerUser {
  const rows = (readText(run, '/etc/group') ?? '').split('\n').map((row) => row.split(':'));
  const others = rows.filter((row) => row[3]?.split(',').includes('root') === true).map((row) => Number(row[2]));
  return run.me.config?.user ?? { uid: 0, gid: 0, groups: [0, ...others] };
}

/** Home directory from /etc/passwd, as the runtime sets it. */
export function homeDirectory(run: TaskContext): string {
  const { uid = 0 } = run.me.config?.user ?? {};
  if (uid === 0) return '/root';
  const row = (readText(run, '/etc/passwd') ?? '')
    .split('\n')
    .map((line) => line.split(':'))
    .find((fields) => fields[2] === String(uid));
  return row?.[5] ?? '/';
}

function accountOf(run: Run, name: string): ContainerUser | undefined {
  const row = (readText(run, '/etc/passwd') ?? '')
    .split('\n')
    .map((line) => line.split(':'))
    .find(([user]) => user === name);
  return row === undefined ? undefined : { uid: Number(row[2]), gid: Number(row[3]), groups: [Number(row[3])] };
}

const id: Simple = (run, args) => {
  const options = readOptions(run, 'id', args, { letters: 'ugGnr' });
  if (typeof options === 'number') return options;
  const [named] = options.rest;
  const row = named === undefined ? undefined : accountOf(run, named);
  if (named !== undefined && row === undefined) return fail(run, `id: unknown user ${named}`);
  const { uid, gid, groups } = row ?? userOf(run);
  const user = (one: number) => nameOf(run, one, '/etc/passwd');
  const group = (one: number) => nameOf(run, one, '/etc/group');
  const show = (one: number, name: string | undefined) => (options.has('n') ? (name ?? String(one)) : String(one));
  const withName = (one: number, name: string | undefined) => `${one}${name === undefined ? '' : `(${name})`}`;
  const all = groups.length === 0 ? [gid] : groups;
  if (options.has('u')) write(run, `${show(uid, user(uid))}\n`);
  else if (options.has('g')) write(run, `${show(gid, group(gid))}\n`);
  else if (options.has('G')) write(run, `${all.map((one) => show(one, group(one))).join(' ')}\n`);
  else if (row === undefined && run.me.config?.user === undefined && all.length < 2)
    write(run, `uid=${withName(uid, user(uid))} gid=${withName(gid, group(gid))}\n`);
  else
    write(
      run,
      `uid=${withName(uid, user(uid))} gid=${withName(gid, group(gid))} groups=${all.map((one) => withName(one, group(one))).join(',')}\n`,
    );
  return 0;
};

const whoami: Simple = (run) => {
  const { uid } = userOf(run);
  const name = nameOf(run, uid, '/etc/passwd');
  if (name === undefined) return fail(run, `whoami: unknown uid ${uid}`);
  write(run, `${name}\n`);
  return 0;
};

const RELEASE = '6.12.48+deb13-amd64';

const uname: Simple = (run, args) => {
  const options = readOptions(run, 'uname', args, { letters: 'asnrvmpio' });
  if (typeof options === 'number') return options;
  const parts: Readonly<Record<string, string>> = {
    s: 'Linux', n: hostName(run), r: RELEASE, v: '#1 SMP PREEMPT_DYNAMIC Debian 6.12.48-1 (2025-09-20)', m: 'x86_64', o: 'GNU/Linux',
  }; // biome-ignore format: a table reads best as running text
  const shown = options.has('a') ? 'snrvmo' : [...'snrvmo'].filter((letter) => options.has(letter)).join('') || 's';
  write(run, `${[...shown].map((letter) => parts[letter]).join(' ')}\n`);
  return 0;
};

function hostName({ io, task }: Run): string {
  return task.vars.get('HOSTNAME') ?? io.host;
}

const hostname: Simple = (run, args) => {
  const options = readOptions(run, 'hostname', args, { letters: 'ifsd', others: 'FIA' });
  if (typeof options === 'number') return options;
  if (options.rest.length > 0)
    return hasCapability(run.me.config, 'SYS_ADMIN')
      ? notSimulated(run, 'hostname NAME')
      : fail(run, 'hostname: sethostname: Operation not permitted');
  write(run, `${options.has('i') ? run.io.ip : options.has('d') ? '' : hostName(run)}\n`);
  return 0;
};

/** Columns of `ps -o`, with busybox's widths. */
const COLUMNS: Readonly<Record<string, readonly [title: string, width: number]>> = {
  pid: ['PID', 5], ppid: ['PPID', 5], pgid: ['PGID', 5], user: ['USER', 8], group: ['GROUP', 8], comm: ['COMMAND', 16], args: ['COMMAND', 0],
  time: ['TIME', 6], etime: ['ELAPSED', 7], tty: ['TT', 6], stat: ['STAT', 4], vsz: ['VSZ', 4], rss: ['RSS', 4], nice: ['NI', 5], tid: ['TID', 5],
}; // biome-ignore format: a table reads best as running text

/** Other names for the columns, from procps. */
const SAME: Readonly<Record<string, string>> = {
  cmd: 'args',
  command: 'args',
  tname: 'tty',
  ni: 'nice',
  uid: 'user',
  state: 'stat',
  s: 'stat',
};

function userName(run: Run, uid: number): string {
  return nameOf(run, uid, '/etc/passwd') ?? String(uid);
}

const ps: Simple = (run, args) => {
  const names = args.flatMap((arg, index) =>
    arg === '-o' || /^-[a-zA-Z]*o$/.test(arg)
      ? (args[index + 1] ?? '').split(',')
      : arg.startsWith('-o')
        ? arg.slice(2).split(',')
        : [],
  );
  if (names.length === 0) {
    const given = args.join('').replace(/^-/, '');
    if (!/^[aeuxfwlTA]*$/.test(given)) return notSimulated(run, `ps ${args.join(' ')}`);
    write(run, 'PID   USER     TIME  COMMAND\n');
    for (const { pid, uid, command } of processes(run))
      write(run, `${String(pid).padStart(5)} ${userName(run, uid).padEnd(8)}  0:00 ${command}\n`);
    return 0;
  }
  const columns = names.map((name) => {
    const [plain = '', title] = name.split('=');
    const column = COLUMNS[SAME[plain] ?? plain];
    return column === undefined ? undefined : ([SAME[plain] ?? plain, title ?? column[0], column[1]] as const);
  });
  const unknown = columns.indexOf(undefined);
  if (unknown >= 0)
    return fail(run, `ps: bad -o argument '${names[unknown]}', supported arguments: ${Object.keys(COLUMNS).join()}`);
  const line = (cells: readonly string[]) =>
    cells
      .map((cell, index) => (index === cells.length - 1 ? cell : cell.padEnd(columns[index]![2])))
      .join(' ')
      .trimEnd();
  if (columns.some((column) => column![1] !== '')) write(run, `${line(columns.map((column) => column![1]))}\n`);
  for (const row of processes(run)) {
    const seconds = Math.floor((run.io.now - row.startedAt) / 1_000_000);
    const elapsed = `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
    const values: Readonly<Record<string, string>> = {
      pid: String(row.pid).padStart(5), ppid: String(row.parent).padStart(5), pgid: String(row.pid).padStart(5), tid: String(row.pid).padStart(5), user: userName(run, row.uid), group: userName(run, row.uid), comm: programOf(row.command),
      args: row.command, time: '0:00', etime: elapsed.padStart(7), tty: '?', stat: 'S', vsz: '4400', rss: '1500', nice: '0',
    }; // biome-ignore format: a table reads best as running text
    write(run, `${line(columns.map((column) => values[column![0]]!))}\n`);
  }
  return 0;
};

/** `pidof`, `pgrep`, `pkill` and `killall`. */
const pidof: Simple = (run, args, tool) => {
  const isPattern = tool === 'pgrep' || tool === 'pkill';
  const signal = args.flatMap((arg) => (/^-[A-Z\d]/.test(arg) ? [signalName(arg.slice(1))] : [])).at(-1);
  const names = args.filter((arg) => !arg.startsWith('-'));
  const has = (letter: string) => args.some((arg) => /^-[a-z]+$/.test(arg) && arg.includes(letter));
  const found = processes(run).filter(({ command, pid, isTool }) => {
    const name = programOf(command);
    if (pid === run.task.pid || isTool === 'itself') return false;
    if (!isPattern) return names.includes(name);
    const text = has('f') ? command : name;
    const isSo = names.some((wanted) => regexOf(has('x') ? `^(${wanted})$` : wanted, true).test(text));
    return isSo !== has('v');
  });
  if (tool === 'pkill' || tool === 'killall') {
    if (found.length === 0)
      return tool === 'killall' && !has('q') ? fail(run, `killall: ${names[0] ?? ''}: no process killed`) : 1;
    const pids = found.map(({ owner }) => String(owner));
    return kill(run, [`-${signal ?? 'TERM'}`, ...pids], 'kill');
  }
  const shown = has('n') ? found.slice(-1) : has('o') && isPattern ? found.slice(0, 1) : found;
  const lines = shown.map(({ pid, command }) =>
    has('l') || has('a') ? `${pid} ${has('a') ? command : programOf(command)}` : String(pid),
  );
  if (lines.length > 0)
    write(
      run,
      tool === 'pidof'
        ? `${lines
            .reverse()
            .slice(0, has('s') ? 1 : undefined)
            .join(' ')}\n`
        : `${lines.join('\n')}\n`,
    );
  return lines.length > 0 ? 0 : 1;
};

/** Values of `/proc/meminfo` in kB. */
function memory(run: Run): { readonly total: number; readonly used: number; readonly cached: number } {
  const text = readText(run, '/proc/meminfo') ?? '';
  const total = Number(/MemTotal:\s+(\d+)/.exec(text)?.[1] ?? 4_030_000);
  const available = Number(/MemAvailable:\s+(\d+)/.exec(text)?.[1] ?? Math.round(total * 0.7));
  return { total, used: total - available, cached: Math.round(available / 3) };
}

const free: Simple = (run, args) => {
  const options = readOptions(run, 'free', args, { letters: 'bkmgh' });
  if (typeof options === 'number') return options;
  const { total, used, cached } = memory(run);
  const shift = options.has('g') ? 20 : options.has('m') ? 10 : 0;
  const show = (kb: number) => {
    if (options.has('h'))
      return `${(kb / (kb >= 1_048_576 ? 1_048_576 : 1_024)).toFixed(1)}${kb >= 1_048_576 ? 'G' : 'M'}`.padStart(12);
    return String(options.has('b') ? kb * 1_024 : Math.floor(kb / 2 ** shift)).padStart(12);
  };
  const row = (name: string, values: readonly number[]) =>
    write(run, `${name.padEnd(7)}${values.map(show).join('')}\n`);
  write(run, '              total        used        free      shared  buff/cache   available\n');
  row('Mem:', [total, used, total - used - cached, 1_200, cached, total - used]);
  row('Swap:', [0, 0, 0]);
  return 0;
};

function upTime({ io }: Run): string {
  const minutes = Math.floor(io.now / 60_000_000);
  const [days, hours, rest] = [Math.floor(minutes / 1_440), Math.floor(minutes / 60) % 24, minutes % 60];
  const clock = hours > 0 ? `${String(hours).padStart(2)}:${String(rest).padStart(2, '0')}` : `${rest} min`;
  return `${formatDate(io.wallMs(), '%T')} up ${days > 0 ? `${days} days, ` : ''}${clock}`;
}

const top: Tool<{ left: number; readonly seconds: number; until: number }> = {
  start(run, args) {
    const options = readOptions(run, 'top', args, { letters: 'bn:d:mH' });
    if (typeof options === 'number') return options;
    return {
      left: Number(options.get('n') ?? Number.MAX_SAFE_INTEGER),
      seconds: Number(options.get('d') ?? 5) || 5,
      until: 0,
    };
  },
  go(run, state) {
    if (run.io.now < state.until) return { k: 'sleep', until: state.until };
    if (state.left <= 0) return 0;
    const { total, used, cached } = memory(run);
    write(
      run,
      `Mem: ${used + cached}K used, ${total - used - cached}K free, 1200K shrd, 0K buff, ${cached}K cached\nCPU:   2% usr   1% sys   0% nic  96% idle   0% io   0% irq   0% sirq\nLoad average: 0.08 0.05 0.01 1/162 7\n  PID  PPID USER     STAT   VSZ %VSZ CPU %CPU COMMAND\n`,
    );
    for (const { pid, parent, uid, command } of processes(run))
      write(
        run,
        `${String(pid).padStart(5)} ${String(parent).padStart(5)} ${userName(run, uid).padEnd(8)} S     4400   0%   0   0% ${command}\n`,
      );
    if (--state.left <= 0) return 0;
    state.until = run.io.now + state.seconds * 1_000_000;
    return { k: 'sleep', until: state.until };
  },
};

const which: Simple = (run, names) => {
  let status = 0;
  for (const name of names) {
    const path = whereIs(run, name);
    if (path === undefined) status = 1;
    else write(run, `${path.startsWith('/') ? path : `/bin/${path}`}\n`);
  }
  return status;
};

/** The runtime's AppArmor profile forbids mounts even to those who have the capability. */
function mayMount(run: Run): boolean {
  const { config } = run.me;
  const profile = config?.confinement?.appArmor;
  const isAllowed = profile === 'unconfined' || profile?.allows.some((rule) => rule.startsWith('mount')) === true;
  return isAllowed && hasCapability(config, 'SYS_ADMIN') && run.io.callProblem(run, 'mount') === undefined;
}

const mount: Simple = (run, args) => {
  if (args.length > 0)
    return mayMount(run)
      ? notSimulated(run, 'mount in a container')
      : fail(run, 'mount: permission denied (are you root?)');
  write(run, (run.io.readFile('/proc/mounts') ?? '').replace(/^(\S+) (\S+) (\S+) (\S+).*$/gm, '$1 on $2 type $3 ($4)'));
  return 0;
};

const getent: Simple = (run, [table = '', ...keys]) => {
  const file = { passwd: '/etc/passwd', group: '/etc/group', hosts: '/etc/hosts' }[table];
  if (file === undefined) return notSimulated(run, `getent ${table}`);
  const rows = (readText(run, file) ?? '').split('\n').filter((row) => row !== '' && !row.startsWith('#'));
  const found = rows.filter(
    (row) =>
      keys.length === 0 ||
      row
        .split(table === 'hosts' ? /\s+/ : ':')
        .some((part, index) => keys.includes(part) && index !== 1 + Number(table === 'hosts') * 99),
  );
  if (found.length > 0) write(run, `${found.join('\n')}\n`);
  return found.length > 0 ? 0 : 2;
};

/** A tool that only prints a text. */
function prints(text: (run: Run) => string): Tool {
  return {
    start(run) {
      write(run, text(run));
      return 0;
    },
  };
}

const missing = (what: string): Tool => ({ start: (run) => notSimulated(run, what) });

const stty: Simple = (run, args) => {
  const terminal = hasTerminal(run) ? run.io.terminal(run.me) : undefined;
  if (terminal === undefined) return fail(run, 'stty: standard input: Not a tty');
  const { rows, columns } = terminal;
  if (args.length === 0 || args[0] === '-a')
    write(run, `speed 38400 baud;${args.length === 0 ? '' : ` rows ${rows}; columns ${columns};`} line = 0;\n`);
  for (const arg of args) {
    if (arg === 'size') write(run, `${rows} ${columns}\n`);
    else if (arg === 'echo' || arg === '-echo') terminal.echoes = arg === 'echo';
    else if (arg === 'raw' || arg === '-icanon' || arg === 'cbreak') terminal.mode = arg === 'raw' ? 'raw' : 'keys';
    else if (arg === 'sane' || arg === 'icanon' || arg === '-raw' || arg === 'cooked') terminal.mode = 'lines';
    else if (arg !== '-a') return notSimulated(run, `stty ${arg}`);
    if (arg === 'sane') terminal.echoes = true;
  }
  return 0;
};

export const SYSTEM_TOOLS: Readonly<Record<string, Tool>> = {
  arch: prints(() => 'x86_64\n'),
  clear: prints(() => '\x1b[H\x1b[J'),
  date: { start: date },
  free: { start: free },
  getent: { start: getent },
  groups: { start: (run) => id(run, ['-Gn'], 'id') },
  hostname: { start: hostname },
  id: { start: id },
  killall: { start: pidof },
  logger: { start: () => 0 },
  mount: { start: mount },
  nproc: prints((run) => `${readText(run, '/proc/cpuinfo')?.match(/^processor/gm)?.length ?? 1}\n`),
  pgrep: { start: pidof },
  pidof: { start: pidof },
  pkill: { start: pidof },
  ps: { start: ps },
  stty: { start: stty },
  top: top as Tool,
  umount: { start: (run, [path = '']) => fail(run, `umount: can't unmount ${path}: Operation not permitted`) },
  uname: { start: uname },
  uptime: prints((run) => ` ${upTime(run)},  0 users,  load average: ${run.io.loadAverages().join(', ')}\n`),
  vi: missing('vi: write a file with cat > FILE <<EOF'),
  which: { start: which },
  who: { start: () => 0 },
  whoami: { start: whoami },
};
