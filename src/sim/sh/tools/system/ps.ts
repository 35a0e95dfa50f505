/** `ps` of procps and of busybox. */

import { NAMESPACE_KINDS } from '../../../lib/linux/namespaces.ts';
import { formatDate } from '../../../lib/time/strftime.ts';
import { SECOND } from '../../../lib/units.ts';
import { nameOfProcess, type ProcessRow } from '../../interpreter/process-list.ts';
import { write } from '../../streams.ts';
import type { ShellRun } from '../../task.ts';
import type { SimpleTool } from '../../tool.ts';
import { hasCoreutils } from '../coreutils.ts';
import { fail, notSimulated, readOptions, type ToolOptions, usage } from '../options.ts';
import { userId, userName } from './accounts.ts';
import { rootsOf, treeOf } from './process-tree.ts';
import { type MeasuredRow, measuredProcesses, shortSize, stateOf } from './usage.ts';

/** `twig` stands before the command, and shows its place in the tree. */
type ShownRow = MeasuredRow & { readonly twig?: string };

type Cell = (row: ShownRow, run: ShellRun) => string | number;

/** A negative width aligns to the left. `sortsBy` is for a cell whose text is rounded or has units. */
type Column = readonly [title: string, width: number, cell: Cell, sortsBy?: Cell | undefined];

const pid: Cell = (row) => row.pid;
const parent: Cell = (row) => row.parent;
const user: Cell = (row, run) => userName(run, row.uid) ?? row.uid;
const args: Cell = (row) => (row.twig ?? '') + row.command;
const comm: Cell = (row) => (row.twig ?? '') + nameOfProcess(row);
export const secondsOf = (row: ProcessRow, { io }: ShellRun) => Math.floor((io.now - row.startedAt) / SECOND);
const twoDigits = (count: number) => String(Math.floor(count)).padStart(2, '0');
const started =
  (format: string): Cell =>
  (row, run) =>
    formatDate(run.io.wallMs() - secondsOf(row, run) * 1_000, format);
const terminal: Cell = (row, { io, me }) => (row.process === undefined && io.hasTerminal(me) ? 'pts/0' : '?');

const cpuSeconds = (row: MeasuredRow) => Math.floor(row.cpuUs / SECOND);
const shortTime: Cell = (row) => `${Math.floor(cpuSeconds(row) / 60)}:${twoDigits(cpuSeconds(row) % 60)}`;
const longTime: Cell = (row) =>
  [cpuSeconds(row) / 3_600, (cpuSeconds(row) / 60) % 60, cpuSeconds(row) % 60].map(twoDigits).join(':');
/** The average over the life of the process, of one core. */
const cpuPercent = (row: MeasuredRow, run: ShellRun) =>
  secondsOf(row, run) > 0 ? (100 * row.cpuUs) / (run.io.now - row.startedAt) : 0;
const percentText = (percent: number) =>
  percent >= 100 ? Math.floor(percent) : (Math.floor(percent * 10) / 10).toFixed(1);
const cpuUs: Cell = (row) => row.cpuUs;
const resident: Cell = (row) => row.residentKb;
const startedAt: Cell = (row) => row.startedAt;

/** `[[DD-]hh:]mm:ss` */
const elapsed: Cell = (row, run) => {
  const all = secondsOf(row, run);
  const days = all >= 86_400 ? `${Math.floor(all / 86_400)}-` : '';
  return `${days}${all >= 3_600 ? `${twoDigits((all / 3_600) % 24)}:` : ''}${twoDigits((all / 60) % 60)}:${twoDigits(all % 60)}`;
};

const PROCPS: ReadonlyMap<string, Column> = new Map(Object.entries<Column>({
  pid: ['PID', 7, pid], ppid: ['PPID', 7, parent], pgid: ['PGID', 7, pid], sid: ['SID', 7, pid], tid: ['TID', 7, pid],
  user: ['USER', -8, user], group: ['GROUP', -8, user], uid: ['UID', 5, (row) => row.uid], gid: ['GID', 5, (row) => row.uid],
  comm: ['COMMAND', -15, comm], ucmd: ['CMD', -15, comm], args: ['COMMAND', -27, args], cmd: ['CMD', -27, args],
  stat: ['STAT', -4, (row) => stateOf(row) + ((row.parent <= 1 || row.pauseOf !== undefined) && row.isStopped !== true ? 's' : '')], s: ['S', -1, stateOf],
  tty: ['TT', -8, terminal], tname: ['TTY', -8, terminal], etime: ['ELAPSED', 11, elapsed, secondsOf], etimes: ['ELAPSED', 7, secondsOf],
  start: ['STARTED', 8, started('%T'), startedAt], lstart: ['STARTED', 24, started('%a %b %e %T %Y'), startedAt],
  stime: ['STIME', -5, started('%H:%M'), startedAt], start_time: ['START', -5, started('%H:%M'), startedAt],
  time: ['TIME', 8, longTime, cpuUs], bsdtime: ['TIME', 6, shortTime, cpuUs], c: ['C', 2, (row, run) => Math.min(99, Math.floor(cpuPercent(row, run)))],
  times: ['TIME', 8, cpuSeconds], pcpu: ['%CPU', 4, (row, run) => percentText(cpuPercent(row, run)), cpuPercent],
  pmem: ['%MEM', 4, (row) => percentText(row.memoryPercent), resident], vsz: ['VSZ', 6, (row) => row.virtualKb], rss: ['RSS', 5, resident],
  nice: ['NI', 3, () => 0], nlwp: ['NLWP', 4, () => 1],
  f: ['F', 1, () => 4], pri: ['PRI', 3, () => 19], opri: ['PRI', 3, () => 80], addr: ['ADDR', 4, () => '-'], sz: ['SZ', 5, (row) => row.virtualKb / 4],
  wchan: ['WCHAN', -6, () => '-'], psr: ['PSR', 3, () => 0], lwp: ['LWP', 7, pid],
  ...Object.fromEntries(NAMESPACE_KINDS.map((kind): [string, Column] => [`${kind}ns`, [`${kind.toUpperCase()}NS`, 10, (row, run) => run.io.namespacesOf(run, row)?.[kind] ?? '-']])),
})); // biome-ignore format: a table reads best as running text

/** busybox aligns every title to the left. */
const BUSYBOX: ReadonlyMap<string, Column> = new Map(Object.entries<Column>({
  pid: ['PID', 5, pid], ppid: ['PPID', 5, parent], pgid: ['PGID', 5, pid], user: ['USER', -8, user], group: ['GROUP', -8, user],
  comm: ['COMMAND', -16, nameOfProcess], args: ['COMMAND', 0, args], time: ['TIME', 5, shortTime],
  etime: ['ELAPSED', 7, (row, run) => `${Math.floor(secondsOf(row, run) / 60)}:${twoDigits(secondsOf(row, run) % 60)}`],
  tty: ['TT', -6, () => '?'], stat: ['STAT', -4, stateOf], vsz: ['VSZ', 4, (row) => shortSize(row.virtualKb, 4)], rss: ['RSS', 4, (row) => shortSize(row.residentKb, 4)],
  nice: ['NI', -5, () => 0], tid: ['TID', 5, pid],
})); // biome-ignore format: a table reads best as running text

const OTHER_NAMES: ReadonlyMap<string, string> = new Map(Object.entries({
  command: 'args', cmd: 'args', ucomm: 'comm', tt: 'tty', tname: 'tty', ni: 'nice', euser: 'user', ruser: 'user', uname: 'user', euid: 'uid',
  uid: 'user', state: 's', s: 'stat', '%cpu': 'pcpu', '%mem': 'pmem', cputime: 'time', cputimes: 'times', rsz: 'rss', rssize: 'rss', vsize: 'vsz', thcount: 'nlwp',
})); // biome-ignore format: a table reads best as running text

const USAGE = `
Usage:
 ps [options]

 Try 'ps --help <simple|list|output|threads|misc|all>'
  or 'ps --help <s|l|o|t|m|a>'
 for additional help text.

For more details see ps(1).`;

export const ps: SimpleTool = (run, given) => {
  const isProcps = hasCoreutils(run);
  const options = readOptions(run, 'ps', withDashes(given), {
    letters: isProcps ? 'AaefwlFHLo:p:q:C:u:U:dNs:G:g:' : 'AaefwlTo:',
    others: 'dHFlLjmMNTyZgGOst',
    long: {
      ...Object.fromEntries(
        ['no-headers', 'no-heading', 'forest', ...[...BSD_FLAGS].map((letter) => `bsd-${letter}`)].map((name) => [
          name,
          '',
        ]),
      ),
      ...{
        deselect: 'N',
        'quick-pid': 'q',
        sid: 's',
        group: 'G',
        format: 'o',
        pid: 'p',
        user: 'u',
        ppid: '=',
        sort: '=',
        cols: '=',
        width: '=',
      },
    },
    refuse: (own, option, lacksValue) =>
      lacksValue
        ? usage(own, 'ps', `option requires an argument -- '${option.replace(/^-+/, '')}'`)
        : notSimulated(own, `ps ${option.replace('--bsd-', '')}`),
  });
  if (typeof options === 'number') return options;
  const columns = columnsOf(
    run,
    options.has('o') ? options.all('o') : [isProcps ? defaultFormat(options) : 'pid,user,time,args'],
  );
  if (typeof columns === 'number') return columns;
  const rows = isProcps ? selectProcesses(run, options) : measuredProcesses(run);
  if (typeof rows === 'number') return rows;
  const hasTitles = !['no-headers', 'no-heading', 'bsd-h'].some(options.has) && columns.some(([title]) => title !== '');
  if (hasTitles) write(run, lineOf(columns.map(([title, width]) => [title, isProcps ? width : -Math.abs(width)])));
  for (const row of isProcps ? arranged(rows, options) : rows)
    write(run, lineOf(columns.map(([, width, cell]) => [String(cell(row, run)), width])));
  return rows.length > 0 ? 0 : 1;
};

/** `f` and `--forest` draw the tree of processes, and `-H` indents it. @source procps src/ps/display.c show_forest */
function arranged(rows: readonly MeasuredRow[], options: ToolOptions): readonly ShownRow[] {
  const isDrawn = options.has('forest') || options.has('bsd-f');
  if (!isDrawn && !options.has('H')) return rows;
  const roots = rootsOf(rows)
    .sort((a, b) => a.parent - b.parent)
    .reverse();
  let isBelowInit = false;
  return treeOf(rows, roots).map(({ row, hasSibling }) => {
    if (!isDrawn) return { ...row, twig: '  '.repeat(hasSibling.length) };
    if (hasSibling.length === 0) isBelowInit = row.pid === 1;
    // Process 1 adopts all orphans, so its children are drawn as roots.
    const levels = hasSibling.slice(isBelowInit ? 1 : 0);
    const twig = levels.map((has, level) => (level === levels.length - 1 ? ' \\_ ' : has ? ' |  ' : '    '));
    return { ...row, twig: twig.join('') };
  });
}

const BSD_FLAGS = 'auxwfh';

/** Rewrites options in the style of BSD, such as `aux` or `axo pid`, for `readOptions`. */
function withDashes(words: readonly string[]): string[] {
  return words.flatMap((word, at) => {
    if (
      /^(-?[a-zA-Z]*[opqCU]|-[a-zA-Z]*[usGgO]|--(format|(p|quick-)?pid|sid|group|user|sort|cols|columns|lines|rows|width))$/.test(
        words[at - 1] ?? '',
      ) &&
      !/^-?aux/.test(words[at - 1] ?? '')
    )
      return [word];
    if (/^\d[\d,]*$/.test(word)) return ['-p', word];
    if (word.startsWith('-') && !/^-[auwf]*x[auwf]*$/.test(word)) return [word];
    return [...word.replace('-', '')].map((letter) => ('opUjcm'.includes(letter) ? `-${letter}` : `--bsd-${letter}`));
  });
}

function defaultFormat(options: ToolOptions): string {
  if (options.has('bsd-u')) return 'user,pid,pcpu,pmem,vsz,rss,tname,stat,start_time,bsdtime,args';
  const isFull = options.has('f') || options.has('F');
  if (isFull || options.has('l')) {
    const only = (letter: string, columns: string) => (options.has(letter) ? `${columns},` : '');
    const ids = `${only('l', 'f,s')}${isFull ? 'user=UID' : 'uid'},pid,ppid,${only('L', 'lwp')}c,${isFull ? only('L', 'nlwp') : ''}`;
    const sizes = only('l', 'opri,nice,addr,sz,wchan') + only('F', options.has('l') ? 'rss,psr' : 'sz,rss,psr');
    return ids + sizes + (isFull ? 'stime,tname,time,cmd' : 'tname,time,ucmd');
  }
  if (options.has('L')) return 'pid,lwp,tname,time,ucmd';
  return options.inOrder.some(([name]) => name.startsWith('bsd-'))
    ? 'pid,tname,stat,bsdtime,args'
    : 'pid,tname,time,ucmd';
}

/** @param formats  such as `pid,user:12,comm=NAME` */
function columnsOf(run: ShellRun, formats: readonly string[]): Column[] | number {
  const table = hasCoreutils(run) ? PROCPS : BUSYBOX;
  const columns: Column[] = [];
  for (const word of formats.flatMap((format) => format.split(/[,\s]+/))) {
    const [, name = '', given, title] = /^(.*?)(?::(\d{1,3}))?(?:=(.*))?$/s.exec(word) ?? [];
    const column = table.get(name) ?? table.get(OTHER_NAMES.get(name) ?? '');
    if (column === undefined)
      return table === PROCPS
        ? notSimulated(run, `ps -o ${name}`)
        : fail(run, `ps: bad -o argument '${word}', supported arguments: ${[...table.keys()].join()}`);
    const width = Math.max(Number(given ?? Math.abs(column[1])), title?.length ?? 0);
    columns.push([title ?? column[0], column[1] > 0 ? width : -width, column[2], column[3]]);
  }
  return columns;
}

function lineOf(cells: readonly (readonly [text: string, width: number])[]): string {
  const padded = cells.map(([text, width], at) => {
    if (width > 0) return text.padStart(width);
    const isCut = at < cells.length - 1 && width < -1 && text.length > -width;
    return isCut ? text.slice(0, -width) : text.padEnd(-width);
  });
  return `${padded.join(' ').trimEnd()}\n`;
}

/** A process is shown if any option selects it. */
function selectProcesses(run: ShellRun, options: ToolOptions): MeasuredRow[] | number {
  const list = (...names: string[]) => names.flatMap(options.all).flatMap((text) => text.trim().split(/[,\s]+/));
  // Every process leads its own session and has its user's group. -g takes the numbers of sessions, or the names of groups.
  const isNumber = (text: string) => /^\d+$/.test(text);
  const [pids, parents, names] = [[...list('p', 'q', 's'), ...list('g').filter(isNumber)], list('ppid'), list('C')];
  const users = [...list('u', 'U', 'G'), ...list('g').filter((text) => !isNumber(text))].map((name) =>
    userId(run, name),
  );
  if ([...pids, ...parents].some((text) => !isNumber(text)))
    return fail(run, `error: process ID list syntax error\n${USAGE}`);
  if (users.includes(undefined)) return fail(run, `error: user name does not exist\n${USAGE}`);
  const hasLists = pids.length + parents.length + names.length + users.length > 0;
  const isOfAnyUser = options.has('a') || options.has('bsd-a');
  const { uid } = run.io.account(run);
  const isShownByDefault = (row: MeasuredRow) =>
    (isOfAnyUser || row.uid === uid) &&
    (options.has('bsd-x') || row.process === undefined || !run.io.hasTerminal(run.me));
  const isSelected = (row: MeasuredRow) =>
    options.has('d') ||
    options.has('e') ||
    options.has('A') ||
    ((!hasLists || isOfAnyUser) && isShownByDefault(row)) ||
    pids.includes(String(row.pid)) ||
    parents.includes(String(row.parent)) ||
    names.some((name) => name.slice(0, 15) === nameOfProcess(row)) ||
    users.includes(row.uid);
  const rows = measuredProcesses(run).filter((row) => isSelected(row) !== options.has('N'));
  for (const key of list('sort').reverse()) {
    const columns = columnsOf(run, [key.replace(/^[-+]/, '')]);
    if (typeof columns === 'number') return columns;
    const value = (row: MeasuredRow) => (columns[0]?.[3] ?? columns[0]?.[2])?.(row, run) ?? 0;
    rows.sort((a, b) => (Number(value(a) > value(b)) - Number(value(a) < value(b))) * (key.startsWith('-') ? -1 : 1));
  }
  return rows;
}
