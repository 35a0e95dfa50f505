/** Commands that start others, or wait: env, timeout, nohup, time, sleep. */

import { SECOND } from '../../kernel/units.ts';
import { absolute, stat } from '../shell/files.ts';
import { whereIs } from '../shell/find-command.ts';
import { familyOf, reap, spawn } from '../shell/processes.ts';
import { signalName } from '../shell/signals.ts';
import { hasTerminal, keepOpen, openFile, write } from '../shell/streams.ts';
import { type Run, type Stream, withEntry } from '../shell/task.ts';
import type { Simple, Tool } from '../shell/tool.ts';
import { environmentOf } from '../shell/variables.ts';
import { hasCoreutils } from './coreutils.ts';
import { unescaped } from './escapes.ts';
import { textOfLines } from './filter.ts';
import { fail, type Options, readOptions, usage } from './options.ts';
import { watch } from './watch.ts';

/** A tool that waits for one child and returns its exit status. */
interface Child {
  readonly pid: number;
}

const child: NonNullable<Tool<Child>['go']> = (run, { pid }) =>
  run.me.tasks.has(pid) ? { k: 'children', pids: [pid] } : reap(run, pid, 'aloud');

/** Whether the command exists. If not, prints the error message of the tool that was to start it. */
export function canStart(run: Run, tool: string, [name = '']: readonly string[]): boolean {
  if (whereIs(run, name) !== undefined) return true;
  fail(run, `${tool}: ${tool === 'xargs' ? name : `can't execute '${name}'`}: No such file or directory`);
  return false;
}

/** GNU's tools that start a command keep the small statuses for that command. */
const ownFailure = (run: Run) => (hasCoreutils(run) ? 125 : 1);

/** A tool that starts a command, after options of its own. */
function launcher(
  tool: string,
  letters: string,
  long: Readonly<Record<string, string>> = {},
  begin = spawn,
): Tool<Child> {
  return {
    start(run, args) {
      const status = ownFailure(run);
      const options = readOptions(run, tool, args, { letters, long, stops: true, status });
      if (typeof options === 'number') return options;
      if (options.rest.length === 0) return usage(run, tool, '', status);
      return canStart(run, tool, options.rest) ? { pid: begin(run, options.rest) } : 127;
    },
    go: child,
  };
}

/** Starts a command that survives the terminal, and does not use it. */
function spawnDetached(run: Run, argv: readonly string[]): number {
  const files = [...run.task.files];
  const isAtTerminal = (fd: number) => hasTerminal(run, fd) && hasCoreutils(run);
  const log = isAtTerminal(1) ? openFile(run, 'nohup.out', 'append') : undefined;
  if (isAtTerminal(0)) files[0] = { k: 'device', name: 'null' };
  if (typeof log === 'object') {
    files[1] = log;
    fail(run, "nohup: ignoring input and appending output to 'nohup.out'");
  }
  if (isAtTerminal(2)) files[2] = files[1];
  const pid = spawn(run, argv, { files });
  const task = run.me.tasks.get(pid)!;
  task.traps = withEntry(task.traps, 'HUP', '');
  return pid;
}

function printVariables(run: Run, values: ReadonlyMap<string, string>, options: Options): number {
  const lines = [...values].map(([name, value]) => `${name}=${value}`);
  write(run, textOfLines(lines, options.has('0') ? '\0' : '\n'));
  return 0;
}

const env: Tool<Child> = {
  start(run, args) {
    const status = ownFailure(run);
    const long = { 'ignore-environment': 'i', unset: 'u', null: '0', ...(hasCoreutils(run) && { chdir: 'C' }) };
    const options = readOptions(run, 'env', args, {
      letters: hasCoreutils(run) ? 'iu:0C:' : 'iu:0',
      stops: true,
      long,
      status,
    });
    if (typeof options === 'number') return options;
    const rest = [...options.rest];
    const isEmptied = (rest[0] === '-' && rest.shift() !== undefined) || options.has('i');
    const values = isEmptied ? new Map<string, string>() : environmentOf(run.task);
    for (const name of options.all('u')) values.delete(name);
    while (/^[^=]+=/.test(rest[0] ?? '')) {
      const [pair = ''] = rest.splice(0, 1);
      values.set(pair.slice(0, pair.indexOf('=')), pair.slice(pair.indexOf('=') + 1));
    }
    if (rest.length === 0) return printVariables(run, values, options);
    const directory = options.get('C');
    if (directory !== undefined && stat(run, directory)?.kind !== 'directory')
      return fail(run, `env: cannot change directory to '${directory}': No such file or directory`, status);
    const inside = directory === undefined ? run : { ...run, task: { ...run.task, cwd: absolute(run, directory) } };
    return canStart(inside, 'env', rest) ? { pid: spawn(inside, rest, { env: values }) } : 127;
  },
  go: child,
};

const printenv: Simple = (run, args) => {
  const options = readOptions(run, 'printenv', args, { letters: '0', long: { null: '0' }, status: 2 });
  if (typeof options === 'number') return options;
  const values = environmentOf(run.task);
  if (options.rest.length === 0) return printVariables(run, values, options);
  const found = options.rest.flatMap((name) => values.get(name) ?? []);
  write(run, textOfLines(found, options.has('0') ? '\0' : '\n'));
  return found.length === options.rest.length ? 0 : 1;
};

const tty: Simple = (run, args) => {
  const options = readOptions(run, 'tty', args, { letters: 's', long: { silent: 's', quiet: 's' }, status: 2 });
  if (typeof options === 'number') return options;
  if (!options.has('s')) write(run, hasTerminal(run) ? '/dev/pts/0\n' : 'not a tty\n');
  return hasTerminal(run) ? 0 : 1;
};

interface Timeout extends Child {
  readonly until: number;
  readonly signal: string;
  readonly killAfter: number;
  /** GNU's `timeout` returns 124 when the time is up, unless it had to kill the command. */
  readonly tellsTime: boolean;
  /** It signals the command's children too. */
  readonly signalsGroup?: boolean;
  /** `-v`: name of the command, for a message about each signal. */
  readonly reported?: string | undefined;
  hasAsked: boolean;
}

function secondsOf(text: string): number | undefined {
  const match = /^((?:\d+(?:\.\d*)?|\.\d+)(?:e[-+]?\d+)?)([smhd]?)$/.exec(text);
  if (match === null) return undefined;
  return Math.round(Number(match[1]) * SECOND * ({ s: 1, m: 60, h: 3_600, d: 86_400 }[match[2] ?? ''] ?? 1));
}

const timeout: Tool<Timeout> = {
  start(run, args) {
    const options = readOptions(run, 'timeout', args, {
      letters: `s:k:${hasCoreutils(run) ? 'pfv' : ''}`,
      stops: true,
      status: ownFailure(run),
      long: { signal: 's', 'kill-after': 'k', 'preserve-status': 'p', foreground: 'f', verbose: 'v' },
    });
    if (typeof options === 'number') return options;
    const [given = '', ...argv] = options.rest;
    const us = secondsOf(given);
    if (argv.length === 0) return usage(run, 'timeout', '', ownFailure(run));
    if (us === undefined) return fail(run, `timeout: invalid number '${given}'`, ownFailure(run));
    if (!canStart(run, 'timeout', argv)) return 127;
    const signal = signalName(options.get('s') ?? 'TERM');
    if (signal === undefined) return fail(run, `timeout: invalid signal '${options.get('s')}'`, ownFailure(run));
    return {
      pid: spawn(run, argv),
      until: us === 0 && hasCoreutils(run) ? Number.MAX_SAFE_INTEGER : run.io.now + us,
      signal,
      killAfter: secondsOf(options.get('k') ?? '') ?? 0,
      hasAsked: false,
      tellsTime: hasCoreutils(run) && !options.has('p'),
      signalsGroup: hasCoreutils(run) && !options.has('f'),
      reported: options.has('v') ? argv[0] : undefined,
    };
  },
  go(run, state) {
    const { pid, until, signal, killAfter } = state;
    const { me, io } = run;
    const task = me.tasks.get(pid);
    if (task === undefined) {
      const status = reap(run, pid, hasCoreutils(run) ? 'silently' : 'aloud');
      return state.tellsTime && state.hasAsked && status !== 137 ? 124 : status;
    }
    const end = state.hasAsked ? until + killAfter : until;
    if (until >= Number.MAX_SAFE_INTEGER) return { k: 'children', pids: [pid] };
    if (io.now < end) return { k: 'children', pids: [pid], until: end };
    if (state.hasAsked && killAfter === 0) return { k: 'children', pids: [pid] };
    const sent = state.hasAsked ? 'KILL' : signal;
    if (state.reported !== undefined) fail(run, `timeout: sending signal ${sent} to command '${state.reported}'`);
    for (const each of state.signalsGroup === true ? familyOf(me, pid) : [task]) each.signals.push(sent);
    state.hasAsked = true;
    return killAfter > 0 ? { k: 'children', pids: [pid], until: until + killAfter } : { k: 'children', pids: [pid] };
  },
};

const sleep: Tool<{ readonly until: number }> = {
  start(run, args) {
    if (args.length === 0) return usage(run, 'sleep');
    let us = 0;
    for (const arg of args) {
      const given = arg === 'infinity' || arg === 'inf' ? Number.POSITIVE_INFINITY : secondsOf(arg);
      if (given === undefined) return fail(run, `sleep: invalid number '${arg}'`);
      us += given;
    }
    // Starting a process takes time too.
    return { until: run.io.now + Math.max(1_000, us) };
  },
  go(run, { until }) {
    if (until <= run.io.now) return 0;
    return until < Number.MAX_SAFE_INTEGER ? { k: 'sleep', until } : { k: 'forever' };
  },
};

interface Timing extends Child {
  readonly startedAt: number;
  readonly isPosix: boolean;
  readonly format?: string | undefined;
  readonly command?: string;
  readonly output?: Stream | undefined;
}

const GNU_TIME =
  '%Uuser %Ssystem %Eelapsed %PCPU (0avgtext+0avgdata %Mmaxresident)k\n0inputs+0outputs (0major+0minor)pagefaults 0swaps';

/** The program, not the keyword of the shell. Commands use no CPU time here. */
const time: Tool<Timing> = {
  start(run, args) {
    const long = { portability: 'p', format: 'f', output: 'o', append: 'a' };
    const options = readOptions(run, 'time', args, { letters: 'pf:o:a', long, others: 'vq', stops: true });
    if (typeof options === 'number') return options;
    const { rest } = options;
    if (rest.length === 0) return 0;
    const file = options.get('o');
    const output = file === undefined ? undefined : openFile(run, file, options.has('a') ? 'append' : 'write');
    if (typeof output === 'string') return fail(run, `time: ${file}: ${output}`, ownFailure(run));
    const format = options.get('f') ?? (hasCoreutils(run) ? GNU_TIME : undefined);
    return {
      pid: spawn(run, rest),
      startedAt: run.io.now,
      isPosix: options.has('p'),
      format,
      command: rest.join(' '),
      output,
    };
  },
  go(run, state) {
    const status = child(run, state);
    if (typeof status !== 'number') return status;
    const seconds = (run.io.now - state.startedAt) / SECOND;
    const [minutes, rest] = [Math.floor(seconds / 60), (seconds % 60).toFixed(2)];
    const values: Readonly<Record<string, string | number | undefined>> = {
      e: seconds.toFixed(2), E: `${minutes}:${rest.padStart(5, '0')}`, U: '0.00', S: '0.00', P: '0%', M: 0, x: status, C: state.command, '%': '%',
    }; // biome-ignore format: a table reads best as running text
    const format = state.isPosix
      ? 'real %e\nuser %U\nsys %S'
      : (state.format ?? `real\t${minutes}m ${rest}s\nuser\t0m 0.00s\nsys\t0m 0.00s`);
    const text = unescaped(format).replace(/%(.)/g, (_all, letter: string) => String(values[letter] ?? '?'));
    write(run, `${text}\n`, state.output === undefined ? 2 : keepOpen(run, state.output));
    return status;
  },
};

export const LAUNCHERS: Readonly<Record<string, Tool>> = {
  env: env as Tool,
  ionice: launcher('ionice', 'c:n:p:') as Tool,
  nice: launcher('nice', 'n:', { adjustment: 'n' }) as Tool,
  nohup: launcher('nohup', '', {}, spawnDetached) as Tool,
  printenv: { start: printenv },
  setsid: launcher('setsid', 'c') as Tool,
  sleep: sleep as Tool,
  // Output is never buffered here.
  stdbuf: launcher('stdbuf', 'i:o:e:', { input: 'i', output: 'o', error: 'e' }) as Tool,
  time: time as Tool,
  timeout: timeout as Tool,
  tty: { start: tty },
  usleep: {
    start: (run, [us = '0']) => ({ until: run.io.now + Math.max(1_000, Number(us) || 0) }),
    go: sleep.go as NonNullable<Tool['go']>,
  },
  watch: watch as Tool,
};
