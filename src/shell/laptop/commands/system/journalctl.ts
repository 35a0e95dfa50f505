/** `journalctl`: the log of a machine's services. */

import { kernelLines, ringBuffer } from '../../../../sim/kernel/kernel-log.ts';
import type { GivenFlags } from '../../../../sim/lib/flags/read-flags.ts';
import type { Support } from '../../../../sim/lib/flags/support.ts';
import { kernelLevel } from '../../../../sim/lib/linux/log-levels.ts';
import { matchesGlob } from '../../../../sim/lib/regex/glob.ts';
import { validSteadyRegex } from '../../../../sim/lib/regex/steady-regex.ts';
import { formatDate } from '../../../../sim/lib/time/strftime.ts';
import { parseTime } from '../../../../sim/lib/time/time.ts';
import { absentUnit } from '../../../../sim/linux/systemd/other-units.ts';
import { type JournalLine, journal, loadedUnits, unitStatus } from '../../../../sim/linux/systemd/systemd-units.ts';
import { type CommandIo, fail, notSimulated, type ShellCommand } from '../../context/command.ts';
import { machineOf, processesOf } from '../../context/machine-state.ts';
import { syslogTime } from '../../text/syslog.ts';
import { durationMs } from '../clock.ts';
import { commandFlags } from '../shared/command-flags.ts';

export const JOURNALCTL_FLAGS: Support = {
  works: `-u|--unit: -t|--identifier: -k|--dmesg -b|--boot:? -S|--since: -U|--until: -p|--priority: -g|--grep: -n|--lines: -e|--pager-end --no-tail -f|--follow
    -r|--reverse -o|--output: --no-hostname -q|--quiet -h|--help`,
  harmless: {
    'there is one journal, in UTC, without a pager, cut lines or a catalog of explanations':
      '--system -m|--merge --utc --no-pager -l|--full -a|--all -x|--catalog',
  },
  notSimulated: `--user -M|--machine -D|--directory -i|--file --root --image --image-policy --namespace -c|--cursor --after-cursor --cursor-file --user-unit
    --invocation -I -T|--exclude-identifier --facility --case-sensitive --output-fields --show-cursor --no-full --truncate-newline --interval --verify-key --force
    --version -N|--fields -F|--field --list-boots --list-invocations --list-namespaces --disk-usage --vacuum-size --vacuum-files --vacuum-time --verify --sync
    --relinquish-var --smart-relinquish-var --flush --rotate --header --list-catalog --dump-catalog --update-catalog --setup-keys`,
};

interface Query {
  readonly units: readonly string[];
  readonly identifiers: readonly string[];
  readonly follow: boolean;
  readonly lines: number;
  readonly since: number;
  readonly until: number;
  readonly output: string;
  readonly kernel: boolean;
  readonly grep: Pick<RegExp, 'test'> | undefined;
  /** The range of priorities to show, from 0 (emerg) to 7 (debug). */
  readonly priorities: readonly number[];
}

const OUTPUTS = [
  'short',
  'cat',
  'short-iso',
  'short-precise',
  'short-iso-precise',
  'short-full',
  'short-unix',
  'json',
  'json-pretty',
  'verbose',
  'export',
];
const OTHER_OUTPUTS = /^(short-(monotonic|delta)|json-(sse|seq)|with-unit)$/;
const PRIORITIES = ['emerg', 'alert', 'crit', 'err', 'warning', 'notice', 'info', 'debug'];

/** Services' output has priority 6 (info). systemd logs a failed unit as 4 (warning) and an exited main process as 5 (notice). */
function priorityOf({ identifier, text }: JournalLine): number {
  if (identifier === 'kernel') return kernelLevel(text);
  if (text.includes(': Failed with result')) return 4;
  return text.includes(': Main process exited') ? 5 : 6;
}

export const journalctl: ShellCommand = {
  name: 'journalctl',
  async run(args, io) {
    // The number of a boot may be a word of its own, even with a minus sign.
    const words = args.flatMap((word, at) => {
      if (isBootNumber(args, at)) return [];
      return isBootNumber(args, at + 1) ? [word, `--boot=${args[at + 1]}`] : [word];
    });
    const flags = commandFlags(io, 'journalctl', JOURNALCTL_FLAGS, words);
    if (typeof flags === 'number') return flags;
    const absent = absentIn(flags, io);
    if (absent !== undefined) return notSimulated(io, absent);
    const query = queryOf(flags, io);
    if (typeof query === 'string') return fail(io, query);
    const host = flags.has('--no-hostname') ? '' : io.host;
    let lines = select(query, io);
    const shown = lines.slice(Math.max(0, lines.length - query.lines));
    if (shown.length === 0 && !query.follow && !flags.has('--quiet')) io.stdout('-- No entries --\n');
    for (const line of flags.has('--reverse') ? shown.reverse() : shown)
      io.stdout(journalText(line, query.output, host));
    if (query.follow) io.follow();
    let last = lines.at(-1);
    const from = io.gateway.world.now;
    while (query.follow && !io.signal.aborted) {
      let fresh: JournalLine[] = [];
      const steps = { seen: io.gateway.world.kernel.state.steps };
      const isMore = () => {
        const { state } = io.gateway.world.kernel;
        if (state.steps - steps.seen < 16) return false;
        steps.seen = state.steps;
        lines = select(query, io);
        fresh = after(lines, last);
        return fresh.length > 0;
      };
      if (!(await io.gateway.wait(isMore, io.signal, from))) return 0;
      for (const line of fresh) io.stdout(journalText(line, query.output, host));
      last = lines.at(-1);
    }
    return 0;
  },
  complete(words, io) {
    const word = words.at(-1) ?? '';
    const before = words.at(-2) ?? '';
    const names =
      before === '-u' || before === '--unit'
        ? loadedUnits(io.gateway.world.kernel, io.host)
        : ['-u', '-f', '-n', '--since', '--until', '-o', '-r', '-k', '--no-pager'];
    return names.filter((name) => name.startsWith(word));
  },
};

/** Log lines of these units (all units if empty), oldest first. */
export function journalLines(io: CommandIo, units: readonly string[]): JournalLine[] {
  const { kernel } = io.gateway.world;
  if (units.length === 0) return journal(kernel, io.host);
  if (units.length === 1) return journal(kernel, io.host, units[0]);
  return units.flatMap((unit) => journal(kernel, io.host, unit)).sort((a, b) => a.wallMs - b.wallMs);
}

/** `-k` shows only the current boot. Without a unit, the journal has the kernel's lines too. */
function linesOf({ kernel, units }: Query, io: CommandIo): JournalLine[] {
  if (!kernel && units.length > 0) return journalLines(io, units);
  const logged = (kernel ? ringBuffer : kernelLines)((name) => machineOf(io).logs.get(name));
  const lines = logged.map(({ wallMs, text }) => ({ wallMs, identifier: 'kernel', text }));
  if (kernel) return lines;
  const services = journalLines(io, units);
  return lines.length === 0 ? services : [...services, ...lines].sort((a, b) => a.wallMs - b.wallMs);
}

function select(query: Query, io: CommandIo): JournalLine[] {
  return linesOf(query, io).filter(
    (line) =>
      line.wallMs >= query.since &&
      line.wallMs <= query.until &&
      priorityOf(line) >= Math.min(...query.priorities) &&
      priorityOf(line) <= Math.max(...query.priorities) &&
      (query.identifiers.length === 0 || query.identifiers.includes(line.identifier.split('[')[0] ?? '')) &&
      (query.grep?.test(line.text) ?? true),
  );
}

function after(lines: readonly JournalLine[], last: JournalLine | undefined): JournalLine[] {
  if (last === undefined) return [...lines];
  const at = lines.findLastIndex(
    (line) => line.wallMs === last.wallMs && line.text === last.text && line.identifier === last.identifier,
  );
  return lines.slice(at + 1);
}

export function journalText({ wallMs, identifier, text }: JournalLine, output: string, host: string): string {
  const message = `${host === '' ? '' : `${host} `}${identifier}: ${text}\n`;
  const [name = '', pid] = identifier.replace(']', '').split('[');
  const fields = {
    __REALTIME_TIMESTAMP: String(wallMs * 1_000),
    _HOSTNAME: host,
    SYSLOG_IDENTIFIER: name,
    ...(pid === undefined ? {} : { _PID: pid }),
    MESSAGE: text,
  };
  const pairs = () => Object.entries(fields).map((pair) => pair.join('='));
  switch (output) {
    case 'cat':
      return `${text}\n`;
    case 'short-iso':
      return `${formatDate(wallMs, '%Y-%m-%dT%H:%M:%S+00:00')} ${message}`;
    case 'short-precise':
      return `${formatDate(wallMs, '%b %d %H:%M:%S.%3N')}000 ${message}`;
    case 'short-iso-precise':
      return `${formatDate(wallMs, '%Y-%m-%dT%H:%M:%S.%3N')}000+00:00 ${message}`;
    case 'short-full':
      return `${formatDate(wallMs, '%a %Y-%m-%d %H:%M:%S UTC')} ${message}`;
    case 'short-unix':
      return `${(wallMs / 1_000).toFixed(3)}000 ${message}`;
    case 'json':
    case 'json-pretty':
      return `${JSON.stringify(fields, null, output === 'json' ? undefined : '\t')}\n`;
    case 'export':
      return `${pairs().join('\n')}\n\n`;
    case 'verbose':
      return `${[formatDate(wallMs, '%a %Y-%m-%d %H:%M:%S.%3N000 UTC'), ...pairs().slice(1)].join('\n    ')}\n`;
    default:
      return `${syslogTime(wallMs)} ${message}`;
  }
}

function isBootNumber(args: readonly string[], at: number): boolean {
  return /^(-[xefkr]*b|--boot)$/.test(args[at - 1] ?? '') && /^[+-]?\d+$/.test(args[at] ?? '');
}

/** @returns what is not simulated, if one of these units has no file here and a real machine has it */
export function absentAmong(units: readonly string[], io: CommandIo): string | undefined {
  const missing = units.filter((unit) => unitStatus(io.gateway.world.kernel, io.host, unit) === undefined);
  return missing.map(absentUnit).find((what) => what !== undefined);
}

function unitsIn(flags: GivenFlags, io: CommandIo): string[] {
  return flags.all('--unit').flatMap((name) => {
    const unit = /[.*]/.test(name) ? name : `${name}.service`;
    const matching = loadedUnits(io.gateway.world.kernel, io.host).filter((each) => matchesGlob(unit, each));
    return matching.length > 0 ? matching : [unit];
  });
}

function absentIn(flags: GivenFlags, io: CommandIo): string | undefined {
  const [boot = '', output = ''] = [flags.get('--boot'), flags.get('--output')];
  if (!/^[+-]?0?$/.test(boot)) return 'the journal of one earlier boot; without -b, journalctl shows all boots';
  if (OTHER_OUTPUTS.test(output)) return `journalctl -o ${output}`;
  if (flags.operands.some((word) => /^\/|^[A-Z_\d]+=/.test(word)))
    return 'matches of fields in journalctl; use -u or -t';
  return absentAmong(unitsIn(flags, io), io);
}

/** @returns the error message, if a value is invalid */
function queryOf(flags: GivenFlags, io: CommandIo): Query | string {
  if (flags.operands.length > 0) return `Failed to add match '${flags.operands[0]}': Invalid argument`;
  const nowMs = io.gateway.now(io.host);
  const follow = flags.has('--follow');
  const count = flags.get('--lines') ?? (flags.has('--pager-end') ? '1000' : follow ? '10' : 'all');
  if (count !== 'all' && !/^\+?\d+$/.test(count)) return `Failed to parse lines '${count}'`;
  const output = flags.get('--output') ?? 'short';
  if (!OUTPUTS.includes(output)) return `Unknown output format '${output}'.`;
  const levels = flags.get('--priority') ?? 'debug';
  const priorities = (levels.includes('..') ? levels.split('..') : ['0', levels]).map((level) =>
    /^[0-7]$/.test(level) ? Number(level) : PRIORITIES.indexOf(level),
  );
  if (priorities.includes(-1)) return `Unknown log level ${levels}`;
  const pattern = flags.get('--grep');
  // A pattern in lower case matches either case.
  const grep = pattern === undefined ? undefined : validSteadyRegex(pattern, /[A-Z]/.test(pattern) ? '' : 'i');
  if (pattern !== undefined && grep === undefined) return `Bad pattern "${pattern}": invalid regular expression`;
  const [from, to] = [flags.get('--since'), flags.get('--until')];
  const since = from === undefined ? 0 : momentOf(from, nowMs);
  const until = to === undefined ? Number.POSITIVE_INFINITY : momentOf(to, nowMs);
  if (since === undefined || until === undefined)
    return `Failed to parse timestamp: ${since === undefined ? from : to}`;
  const bootedMs = Math.floor(nowMs - (io.gateway.world.now - (processesOf(io)[0]?.startedAt ?? 0)) / 1_000) - 1;
  return {
    units: unitsIn(flags, io),
    identifiers: flags.all('--identifier'),
    follow,
    lines: count === 'all' || flags.has('--no-tail') ? Number.POSITIVE_INFINITY : Number(count),
    since: flags.has('--boot') ? Math.max(since, bootedMs) : since,
    until,
    output,
    kernel: flags.has('--dmesg'),
    grep,
    priorities,
  };
}

/** Reads `5 min ago`, `-1h`, `10 minutes ago`, `today`, `2026-01-01 09:00` or `09:05`. */
function momentOf(text: string, nowMs: number): number | undefined {
  const day = nowMs - (nowMs % 86_400_000);
  if (text === 'now') return nowMs;
  if (text === 'today') return day;
  if (text === 'yesterday') return day - 86_400_000;
  const ago = /^-?(.+?)( ago)?$/.exec(text.trim());
  if (ago !== null && (text.startsWith('-') || ago[2] !== undefined)) {
    const short = (ago[1] ?? '')
      .replace(/\s+/g, '')
      .replace(/(\d)(seconds?|sec)/g, '$1s')
      .replace(/(\d)(minutes?|min)/g, '$1m')
      .replace(/(\d)(hours?|hr)/g, '$1h')
      .replace(/(\d)days?/g, '$1d');
    const ms = durationMs(short);
    return ms === undefined ? undefined : nowMs - ms;
  }
  const clock = /^(\d\d):(\d\d)(?::(\d\d))?$/.exec(text);
  if (clock !== null) return day + (Number(clock[1]) * 3_600 + Number(clock[2]) * 60 + Number(clock[3] ?? 0)) * 1_000;
  const [, year, month = '', dayOfMonth = '', hour = '0', minute = '0', second = '0', fraction = '', zone = 'Z'] =
    /^(\d{4}|\d\d)-(\d\d?)-(\d\d?)(?:[ T](\d\d?):(\d\d?)(?::(\d\d?)(\.\d+)?)?)?(?: UTC| ?(Z|[+-]\d\d:\d\d))?$/.exec(
      withNumericDate(text, nowMs),
    ) ?? [];
  if (year === undefined) return undefined;
  const two = (...parts: string[]) => parts.map((part) => part.padStart(2, '0'));
  const date = [year.padStart(4, year < '69' ? '20' : '19'), ...two(month, dayOfMonth)].join('-');
  return parseTime(`${date}T${two(hour, minute, second).join(':')}${fraction}${zone}`);
}

/** systemd also takes the time as the journal prints it, `Jan 02 10:00:00`, in the current year. */
function withNumericDate(text: string, nowMs: number): string {
  const [, name = '', rest = ''] = /^([A-Z][a-z]{2}) +(\d\d? \d\d:\d\d:\d\d)$/.exec(text) ?? [];
  const month = 'Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec'.split(' ').indexOf(name) + 1;
  return month === 0 ? text : `${formatDate(nowMs, '%Y')}-${month}-${rest}`;
}
