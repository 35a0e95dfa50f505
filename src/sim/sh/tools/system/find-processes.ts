/** `pgrep`, `pkill`, `pidof` and `killall`: find processes by name, and signal them. */

import { kill } from '../../builtins/jobs.ts';
import { readText } from '../../files.ts';
import { nameOfProcess, type ProcessRow, processes, programOf } from '../../interpreter/process-list.ts';
import { signalName } from '../../interpreter/signals.ts';
import { write } from '../../streams.ts';
import type { ShellRun } from '../../task.ts';
import type { SimpleTool } from '../../tool.ts';
import { hasCoreutils, isOnMachine } from '../coreutils.ts';
import { fail, notSimulated, readOptions, type ToolOptions, usage } from '../options.ts';
import { RegexError, regexOf } from '../search/regex.ts';
import { userId } from './accounts.ts';
import { secondsOf } from './ps.ts';
import { stateOf } from './usage.ts';

/** All processes but the caller and the tools that wait for it, such as `sudo`, whose command lines contain the pattern too. */
function candidates(run: ShellRun): ProcessRow[] {
  const { me, task } = run;
  const callers = new Set<number>();
  for (let one = me.tasks.get(task.pid); one !== undefined && !callers.has(one.pid); one = me.tasks.get(one.parent))
    callers.add(one.pid);
  return processes(run).filter(
    ({ pid, owner, isTool, process }) =>
      process !== undefined || (pid !== task.pid && (isTool === '' || !callers.has(owner))),
  );
}

/** Takes `-9` or `-HUP` out of the arguments. */
function splitSignal(args: readonly string[]): { readonly signal: string; readonly rest: readonly string[] } {
  const at = args.findIndex((arg) => /^-(\d+|\w{2,})$/.test(arg) && signalName(arg.slice(1)) !== undefined);
  return { signal: args[at]?.slice(1) ?? 'TERM', rest: args.filter((_, index) => index !== at) };
}

function send(run: ShellRun, signal: string, rows: readonly ProcessRow[]): number {
  // A program in a container passes its own signal on to its workers.
  const signalled = new Set(rows.flatMap(({ isChild, process }) => (isChild ? [] : process)));
  const targets = rows.filter(({ isChild, process }) => !isChild || !signalled.has(process));
  return kill(run, ['-s', signal, ...new Set(targets.map(({ owner }) => String(owner)))], 'kill');
}

const LONG = {
  full: 'f', exact: 'x', newest: 'n', oldest: 'o', parent: 'P', euid: 'u', uid: 'U', count: 'c', 'ignore-case': 'i', inverse: 'v',
  pidfile: 'F', older: 'O', runstates: 'r', group: 'G', pgroup: 'g', session: 's',
}; // biome-ignore format: a table reads best as running text

const PROCPS_FILTERS = 'F:O:r:G:g:s:';

export const pgrep: SimpleTool = (run, args) => {
  const options = readOptions(run, 'pgrep', args, {
    letters: `fxnovlaP:u:U:cid:${hasCoreutils(run) ? PROCPS_FILTERS : ''}`,
    long: { ...LONG, 'list-name': 'l', 'list-full': 'a', delimiter: 'd' },
    status: 2,
  });
  if (typeof options === 'number') return options;
  const found = matching(run, 'pgrep', options);
  if (typeof found === 'number') return found;
  const lines = found.map(
    (row) => `${row.pid}${options.has('a') ? ` ${row.command}` : options.has('l') ? ` ${nameOfProcess(row)}` : ''}`,
  );
  if (options.has('c')) write(run, `${found.length}\n`);
  else if (found.length > 0) write(run, `${lines.join(options.get('d') ?? '\n')}\n`);
  return found.length > 0 ? 0 : 1;
};

export const pkill: SimpleTool = (run, args) => {
  const { signal, rest } = splitSignal(args);
  const options = readOptions(run, 'pkill', rest, {
    letters: `fxnovP:u:U:cie${hasCoreutils(run) ? PROCPS_FILTERS : ''}`,
    long: { ...LONG, echo: 'e', signal: '=' },
    status: 2,
  });
  if (typeof options === 'number') return options;
  const found = matching(run, 'pkill', options);
  if (typeof found === 'number') return found;
  if (options.has('e')) for (const row of found) write(run, `${nameOfProcess(row)} killed (pid ${row.pid})\n`);
  if (options.has('c')) write(run, `${found.length}\n`);
  return found.length === 0 ? 1 : send(run, options.get('signal') ?? signal, found);
};

/** @returns the exit status, after an error message, if the criteria are invalid */
function matching(run: ShellRun, tool: string, options: ToolOptions): ProcessRow[] | number {
  const [pattern, extra] = options.rest;
  const parents = options.get('P')?.split(',');
  const user = options.get('u') ?? options.get('U');
  const users = user?.split(',').map((name) => userId(run, name));
  if (extra !== undefined && hasCoreutils(run)) return usageError(run, tool, 'only one pattern can be provided');
  const pidFile = options.get('F');
  const filed = pidFile === undefined ? undefined : Number.parseInt(readText(run, pidFile) ?? '', 10);
  if (Number.isNaN(filed)) return fail(run, `${tool}: pidfile not valid\nTry \`${tool} --help' for more information.`);
  if ((pattern ?? parents ?? users) === undefined && ![...'FOrGgs'].some(options.has))
    return usageError(run, tool, 'no matching criteria specified');
  if (users?.includes(undefined)) return fail(run, `${tool}: invalid user name: ${user}`, 2);
  let regex: RegExp;
  try {
    regex = regexOf(options.has('x') ? `^(${pattern ?? '.*'})$` : (pattern ?? ''), true, options.has('i') ? 'i' : '');
  } catch (error) {
    if (!(error instanceof RegexError)) throw error;
    return fail(run, `${tool}: regex error: ${error.problem}`, 2);
  }
  const isFull = options.has('f');
  // busybox also tries the program in the command line, which is not cut to 15 characters.
  const name = (row: ProcessRow) => (hasCoreutils(run) ? nameOfProcess(row) : programOf(row.command));
  const fits = (row: ProcessRow) =>
    regex.test(isFull ? row.command : name(row)) &&
    parents?.includes(String(row.parent)) !== false &&
    users?.includes(row.uid) !== false &&
    (filed ?? row.pid) === row.pid &&
    secondsOf(row, run) >= Number(options.get('O') ?? 0) &&
    options.get('r')?.includes(stateOf(row)) !== false &&
    // As in `ps`, every process leads its own group and session, and has its user's group.
    ['g', 's'].every((letter) => options.get(letter)?.split(',').includes(String(row.pid)) !== false) &&
    options
      .get('G')
      ?.split(',')
      .some((group) => userId(run, group) === row.uid) !== false;
  const found = candidates(run).filter((row) => fits(row) !== options.has('v'));
  if (found.length === 0 && pattern !== undefined && namesAbsentDaemon(run, pattern))
    return notSimulated(run, ABSENT_DAEMONS);
  if (found.length === 0 && !isFull && hasCoreutils(run) && /^[^[|]{16}/.test(pattern ?? ''))
    write(
      run,
      `${tool}: pattern that searches for process name longer than 15 characters will result in zero matches\nTry \`${tool} -f' option to match against the complete command line.\n`,
      2,
    );
  return options.has('n') ? found.slice(-1) : options.has('o') ? found.slice(0, 1) : found;
}

const ABSENT_DAEMONS = 'the processes of sshd and getty; ssh works without them';

function namesAbsentDaemon(run: ShellRun, pattern: string): boolean {
  return isOnMachine(run) && /\b(sshd|a?getty)\b/.test(pattern);
}

function usageError(run: ShellRun, tool: string, problem: string): number {
  return hasCoreutils(run)
    ? fail(run, `${tool}: ${problem}\nTry \`${tool} --help' for more information.`, 2)
    : usage(run, tool);
}

function named(run: ShellRun, names: readonly string[]): ProcessRow[] {
  const wanted = names.map(programOf);
  return candidates(run).filter(
    (row) => wanted.includes(programOf(row.command)) || wanted.includes(nameOfProcess(row)),
  );
}

export const pidof: SimpleTool = (run, args) => {
  const options = readOptions(run, 'pidof', args, { letters: 'sqxo:d:S:' });
  if (typeof options === 'number') return options;
  if (options.rest.some((name) => namesAbsentDaemon(run, name))) return notSimulated(run, ABSENT_DAEMONS);
  const omitted = options.all('o').flatMap((list) => list.replace('%PPID', String(run.task.pid)).split(','));
  const pids = named(run, options.rest)
    .map(({ pid }) => String(pid))
    .filter((pid) => !omitted.includes(pid))
    .reverse();
  if (pids.length > 0 && !options.has('q'))
    write(run, `${options.has('s') ? pids[0] : pids.join(options.get('d') ?? options.get('S') ?? ' ')}\n`);
  return pids.length > 0 ? 0 : 1;
};

export const killall: SimpleTool = (run, args) => {
  const { signal: given, rest } = splitSignal(args);
  const unknown = rest.find((arg) => /^-[A-Z]{2}/.test(arg))?.slice(1);
  if (unknown !== undefined)
    return fail(
      run,
      hasCoreutils(run)
        ? `${unknown}: unknown signal; killall -l lists signals.`
        : `killall: bad signal name '${unknown}'`,
    );
  const options = readOptions(run, 'killall', rest, {
    letters: 'qes:lIru:',
    others: 'ginovwyZ',
    long: { quiet: 'q', exact: 'e', signal: 's', list: 'l', 'ignore-case': 'I', regexp: 'r', user: 'u' },
  });
  if (typeof options === 'number') return options;
  if (options.has('l')) return kill(run, ['-l'], 'kill');
  if (options.rest.length === 0) return usage(run, 'killall');
  if (options.rest.some((name) => namesAbsentDaemon(run, name))) return notSimulated(run, ABSENT_DAEMONS);
  const user = options.get('u');
  let status = 0;
  for (const name of options.rest) {
    const fits = (row: ProcessRow) =>
      options.has('r')
        ? regexOf(name, true, options.has('I') ? 'i' : '').test(nameOfProcess(row))
        : nameOfProcess(row).toLowerCase() === name.toLowerCase();
    const all = options.has('r') || options.has('I') ? candidates(run).filter(fits) : named(run, [name]);
    const found = all.filter(({ uid }) => user === undefined || uid === userId(run, user));
    if (found.length === 0 && !options.has('q'))
      write(run, hasCoreutils(run) ? `${name}: no process found\n` : `killall: ${name}: no process killed\n`, 2);
    if (found.length === 0 || send(run, options.get('s') ?? given, found) !== 0) status = 1;
  }
  return status;
};
