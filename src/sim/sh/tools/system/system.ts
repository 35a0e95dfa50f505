import { hasCapability } from '../../../lib/linux/capabilities.ts';
import { kernelLevel, LOG_LEVELS } from '../../../lib/linux/log-levels.ts';
import { formatDate } from '../../../lib/time/strftime.ts';
import { readText } from '../../files.ts';
import { hasTerminal, write } from '../../streams.ts';
import type { ShellRun } from '../../task.ts';
import type { SimpleTool, Tool } from '../../tool.ts';
import { hasCoreutils } from '../coreutils.ts';
import { fileSystems } from '../files/file-systems.ts';
import { fail, notSimulated, readOptions, withoutOptions } from '../options.ts';
import { less, more } from '../text/pagers.ts';
import { date } from '../time/date.ts';
import { apt } from './apt.ts';
import { aptCache, aptMark, dpkg } from './apt-queries.ts';
import { killall, pgrep, pidof, pkill } from './find-processes.ts';
import { id, whoami } from './identity.ts';
import { free, uptime } from './load.ts';
import { lsns } from './lsns.ts';
import { ps } from './ps.ts';
import { top } from './top.ts';

const RELEASE = '6.12.48+deb13-amd64';

const uname: SimpleTool = (run, args) => {
  const options = readOptions(run, 'uname', args, {
    letters: 'asnrvmpio',
    long: {
      all: 'a',
      'kernel-name': 's',
      nodename: 'n',
      'kernel-release': 'r',
      'kernel-version': 'v',
      machine: 'm',
      processor: 'p',
      'hardware-platform': 'i',
      'operating-system': 'o',
    },
  });
  if (typeof options === 'number') return options;
  const parts = Object.entries({
    s: 'Linux', n: hostName(run), r: run.io.readFile('/proc/sys/kernel/osrelease')?.trim() ?? RELEASE,
    v: '#1 SMP PREEMPT_DYNAMIC Debian 6.12.48-1 (2025-09-20)', m: 'x86_64', p: 'unknown', i: 'unknown', o: 'GNU/Linux',
  }); // biome-ignore format: a table reads best as running text
  const shown = parts.filter(([letter, value]) => (options.has('a') ? value !== 'unknown' : options.has(letter)));
  write(run, `${shown.map(([, value]) => value).join(' ') || 'Linux'}\n`);
  return 0;
};

/** A container's runtime passes the name in a variable. */
function hostName({ io, me, task }: ShellRun): string {
  return me.config === undefined ? io.hostname : (task.vars.get('HOSTNAME') ?? io.host);
}

const fullName = (run: ShellRun) => namesOfHost(run)[0] ?? '';

/** The names in the machine's line of /etc/hosts. */
function namesOfHost(run: ShellRun): readonly string[] {
  const name = hostName(run);
  const lines = (readText(run, '/etc/hosts') ?? '').split('\n').map((line) => line.trim().split(/\s+/).slice(1));
  return lines.find((names) => names.includes(name)) ?? [name];
}

const hostname: SimpleTool = (run, args) => {
  const { config } = run.me;
  const options = readOptions(run, 'hostname', args, {
    letters: hasCoreutils(run) ? 'ifsdIAay' : 'ifsd',
    others: 'FIA',
    long: {
      'ip-address': 'i',
      'all-ip-addresses': 'I',
      fqdn: 'f',
      long: 'f',
      short: 's',
      domain: 'd',
      'all-fqdns': 'A',
      alias: 'a',
      nis: 'y',
      yp: 'y',
    },
  });
  if (typeof options === 'number') return options;
  if (options.rest.length > 0)
    return config === undefined || hasCapability(config, 'SYS_ADMIN')
      ? notSimulated(run, 'hostname NAME; on a machine, use hostnamectl set-hostname')
      : fail(run, 'hostname: sethostname: Operation not permitted');
  if (options.has('y')) return fail(run, 'hostname: Local domain name not set');
  if (options.has('a')) write(run, `${namesOfHost(run).slice(1).join(' ')}\n`);
  else if (options.has('i') || options.has('I')) write(run, `${run.io.ip}\n`);
  else if (options.has('d')) write(run, `${fullName(run).split('.').slice(1).join('.')}\n`);
  else if (options.has('s')) write(run, `${hostName(run).split('.')[0]}\n`);
  else write(run, `${options.has('f') || options.has('A') ? fullName(run) : hostName(run)}\n`);
  return 0;
};

const dmesg: SimpleTool = (run, args) => {
  const isUtilLinux = hasCoreutils(run);
  const options = readOptions(run, 'dmesg', args, {
    letters: isUtilLinux ? 'TtkPLHl:' : '',
    others: 'CcDdEeFfHlnrSsuWwx',
    long: { ctime: 'T', notime: 't', kernel: 'k', nopager: 'P', color: '?', human: 'H', level: 'l' },
  });
  if (typeof options === 'number') return options;
  const lines = run.io.kernelMessages(run);
  if (lines === undefined)
    return fail(run, `dmesg: ${isUtilLinux ? 'read kernel buffer failed' : 'klogctl'}: Operation not permitted`);
  const levels = options.get('l')?.split(',');
  for (const { at, wallMs, text } of lines) {
    if (levels?.includes(LOG_LEVELS[kernelLevel(text)] ?? '') === false) continue;
    const stamp =
      options.has('T') || options.has('H') ? formatDate(wallMs, '%a %b %e %T %Y') : (at / 1e6).toFixed(6).padStart(12);
    write(run, `${options.has('t') ? '' : `[${stamp}] `}${text}\n`);
  }
  return 0;
};

/** The runtime's AppArmor profile forbids mounts even to those who have the capability. */
function mayMount(run: ShellRun): boolean {
  const { config } = run.me;
  const profile = config?.confinement?.appArmor;
  const isAllowed = profile === 'unconfined' || profile?.allows.some((rule) => rule.startsWith('mount')) === true;
  return isAllowed && hasCapability(config, 'SYS_ADMIN') && run.io.callProblem(run, 'mount') === undefined;
}

const mount: SimpleTool = (run, args) => {
  const [, types] = /^(?:-[lv] ?)*(?:(?:-t ?|--types[= ])(\S+))?$/.exec(args.join(' ')) ?? [undefined, null];
  if (types === null)
    return mayMount(run)
      ? notSimulated(run, 'mount in a container')
      : fail(run, 'mount: permission denied (are you root?)');
  const isShown = (type: string) => types?.replace(/^no/, '').split(',').includes(type) !== types?.startsWith('no');
  for (const { device, path, type, options } of fileSystems(run))
    if (types === undefined || isShown(type)) write(run, `${device} on ${path} type ${type} (${options})\n`);
  return 0;
};

/** A tool that only prints a text. */
function prints(text: (run: ShellRun) => string): Tool {
  return {
    start: withoutOptions((run) => {
      write(run, text(run));
      return 0;
    }),
  };
}

const nproc: SimpleTool = (run, args) => {
  const options = readOptions(run, 'nproc', args, { letters: '', long: { all: '', ignore: '=' } });
  if (typeof options === 'number') return options;
  const spare = options.get('ignore') ?? '0';
  if (!/^\d+$/.test(spare)) return fail(run, `nproc: invalid number: '${spare}'`);
  const count = run.io.readFile('/proc/cpuinfo')?.match(/^processor/gm)?.length ?? 4;
  write(run, `${Math.max(1, count - Number(spare))}\n`);
  return 0;
};

const missing = (what: string): Tool => ({ start: (run) => notSimulated(run, what) });

const stty: SimpleTool = (run, args) => {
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
  apt,
  'apt-cache': aptCache,
  'apt-get': apt,
  'apt-mark': aptMark,
  arch: prints(() => 'x86_64\n'),
  clear: prints(() => '\x1b[H\x1b[J'),
  date: { start: date },
  dmesg: { start: dmesg },
  dpkg,
  free: { start: free },
  groups: { start: (run, names) => id(run, ['-Gn', ...names], 'id') },
  hostname: { start: hostname },
  id: { start: id },
  killall: { start: killall },
  less,
  logger: { start: () => 0 },
  lsns: { start: lsns },
  more,
  mount: { start: mount },
  nproc: { start: nproc },
  pager: less,
  pgrep: { start: pgrep },
  pidof: { start: pidof },
  pkill: { start: pkill },
  ps: { start: ps },
  stty: { start: stty },
  top,
  umount: { start: (run, [path = '']) => fail(run, `umount: can't unmount ${path}: Operation not permitted`) },
  uname: { start: uname },
  uptime: { start: uptime },
  vi: missing('vi: write a file with cat > FILE <<EOF'),
  who: prints(() => ''),
  whoami: { start: withoutOptions(whoami) },
};
