/** Commands that start others, or wait: env, xargs, timeout, nohup, time, watch, sleep. */

import { SECOND } from '../../kernel/units.ts';
import { whereIs } from '../shell/find-command.ts';
import { reap, spawn } from '../shell/processes.ts';
import { signalName } from '../shell/signals.ts';
import { read, write } from '../shell/streams.ts';
import type { Run, Stream, Wait } from '../shell/task.ts';
import { INPUT, type Tool } from '../shell/tool.ts';
import { environmentOf } from '../shell/variables.ts';
import { hasCoreutils } from './coreutils.ts';
import { formatDate } from './dates.ts';
import { fail, readOptions, usage } from './options.ts';

/** A tool that waits for one child and returns its exit status. */
interface Child {
  readonly pid: number;
}

const child: NonNullable<Tool<Child>['go']> = (run, { pid }) =>
  run.me.tasks.has(pid) ? { k: 'children', pids: [pid] } : reap(run, pid, 'aloud');

/** Whether the command exists. If not, prints the error message of the tool that was to start it. */
function canStart(run: Run, tool: string, argv: readonly string[]): boolean {
  const [name = ''] = argv;
  if (whereIs(run, name) !== undefined) return true;
  write(
    run,
    `${tool}: ${tool === 'xargs' ? '' : "can't execute "}${tool === 'xargs' ? name : `'${name}'`}: No such file or directory\n`,
    2,
  );
  return false;
}

/** A tool that starts a command, after options of its own. */
function launcher(tool: string, letters: string, long: Readonly<Record<string, string>> = {}): Tool<Child> {
  return {
    start(run, args) {
      const options = readOptions(run, tool, args, { letters, long, stops: true });
      if (typeof options === 'number') return options;
      if (options.rest.length === 0) return usage(run, tool);
      return canStart(run, tool, options.rest) ? { pid: spawn(run, options.rest) } : 127;
    },
    go: child,
  };
}

const env: Tool<Child> = {
  start(run, args) {
    const options = readOptions(run, 'env', args, {
      letters: 'iu:0',
      stops: true,
      long: { 'ignore-environment': 'i', unset: 'u' },
    });
    if (typeof options === 'number') return options;
    const values = options.has('i') || args[0] === '-' ? new Map<string, string>() : environmentOf(run.task);
    for (const name of options.all('u')) values.delete(name);
    const rest = options.rest.filter((word, index) => word !== '-' || index > 0);
    while (/^[^=]+=/.test(rest[0] ?? '')) {
      const [pair = ''] = rest.splice(0, 1);
      values.set(pair.slice(0, pair.indexOf('=')), pair.slice(pair.indexOf('=') + 1));
    }
    if (rest.length > 0) return canStart(run, 'env', rest) ? { pid: spawn(run, rest, { env: values }) } : 127;
    write(run, [...values].map(([name, value]) => `${name}=${value}\n`).join('')); // biome-ignore format: one step after the other
    return 0;
  },
  go: child,
};

interface Timeout extends Child {
  readonly until: number;
  readonly signal: string;
  readonly killAfter: number;
  /** GNU's `timeout` returns 124 when the time is up, unless it had to kill the command. */
  readonly tellsTime: boolean;
  hasAsked: boolean;
}

function secondsOf(text: string): number | undefined {
  const match = /^(\d+(?:\.\d*)?|\.\d+)([smhd]?)$/.exec(text);
  if (match === null) return undefined;
  return Math.round(Number(match[1]) * SECOND * ({ s: 1, m: 60, h: 3_600, d: 86_400 }[match[2] ?? ''] ?? 1));
}

const timeout: Tool<Timeout> = {
  start(run, args) {
    const options = readOptions(run, 'timeout', args, {
      letters: `s:k:${hasCoreutils(run) ? 'pfv' : ''}`,
      stops: true,
      long: { signal: 's', 'kill-after': 'k', 'preserve-status': 'p', foreground: 'f', verbose: 'v' },
    });
    if (typeof options === 'number') return options;
    const [given = '', ...argv] = options.rest;
    const us = secondsOf(given);
    if (argv.length === 0) return usage(run, 'timeout');
    if (us === undefined) return fail(run, `timeout: invalid number '${given}'`);
    if (!canStart(run, 'timeout', argv)) return 127;
    const signal = signalName(options.get('s') ?? 'TERM');
    if (signal === undefined) return fail(run, `timeout: invalid signal '${options.get('s')}'`);
    return {
      pid: spawn(run, argv),
      until: run.io.now + us,
      signal,
      killAfter: secondsOf(options.get('k') ?? '') ?? 0,
      hasAsked: false,
      tellsTime: hasCoreutils(run) && !options.has('p'),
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
    if (io.now < end) return { k: 'children', pids: [pid], until: end };
    if (state.hasAsked && killAfter === 0) return { k: 'children', pids: [pid] };
    task.signals.push(state.hasAsked ? 'KILL' : signal);
    state.hasAsked = true;
    return killAfter > 0 ? { k: 'children', pids: [pid], until: until + killAfter } : { k: 'children', pids: [pid] };
  },
};

interface Arguments {
  readonly argv: readonly string[];
  readonly count: number;
  readonly replaced: string | undefined;
  readonly delimiter: string | undefined;
  readonly skipsEmpty: boolean;
  readonly shows: boolean;
  text: string;
  words: string[] | undefined;
  pid: number;
  status: number;
}

const xargs: Tool<Arguments> = {
  start(run, args) {
    const options = readOptions(run, 'xargs', args, {
      letters: `0prtn:s:I:L:P:E:x${hasCoreutils(run) ? 'd:' : ''}`,
      stops: true,
      long: { 'no-run-if-empty': 'r', null: '0', 'max-args': 'n' },
    });
    if (typeof options === 'number') return options;
    if (options.rest.length > 0 && !canStart(run, 'xargs', options.rest)) return 127;
    const count = options.has('L') ? options.get('L') : options.get('n');
    return {
      argv: options.rest.length === 0 ? ['echo'] : options.rest,
      count: count === undefined ? 5_000 : Math.max(1, Number(count)),
      replaced: options.get('I'),
      delimiter: options.has('0') ? '\0' : options.get('d')?.replace('\\n', '\n'),
      skipsEmpty: options.has('r'),
      shows: options.has('t'),
      text: '',
      words: undefined,
      pid: 0,
      status: 0,
    };
  },
  go(run, state) {
    if (state.words === undefined) {
      for (let text = read(run); text !== undefined; text = read(run)) {
        if (text === null) return INPUT;
        state.text += text;
      }
      state.words = argumentsIn(state);
      if (state.words.length === 0 && (state.skipsEmpty || state.replaced !== undefined)) return 0;
      if (state.words.length === 0) return launch(run, state, state.argv);
    }
    if (state.pid > 0) {
      if (run.me.tasks.has(state.pid)) return { k: 'children', pids: [state.pid] };
      const status = reap(run, state.pid);
      if (status === 255) return 124;
      if (status === 126 || status === 127) return status;
      if (status !== 0) state.status = 123;
    }
    if (state.words.length === 0) return state.status;
    const { replaced, argv } = state;
    if (replaced === undefined) return launch(run, state, [...argv, ...state.words.splice(0, state.count)]);
    const [word = ''] = state.words.splice(0, 1);
    return launch(run, state, argv.map((arg) => arg.replaceAll(replaced, word))); // biome-ignore format: one step after the other
  },
};

function launch(run: Run, state: Arguments, argv: readonly string[]): Wait {
  if (state.shows) write(run, `${argv.join(' ')}\n`, 2);
  const nothing: Stream = { k: 'device', name: 'null' };
  state.pid = spawn(run, argv, { files: [nothing, ...run.task.files.slice(1)] });
  return { k: 'children', pids: [state.pid] };
}

function argumentsIn({ text, delimiter, replaced }: Arguments): string[] {
  if (delimiter !== undefined)
    return text.split(delimiter).filter((word, index, all) => word !== '' || index < all.length - 1);
  if (replaced !== undefined) return text.split('\n').flatMap((line) => (line.trim() === '' ? [] : [line.trimStart()]));
  const words: string[] = [];
  for (const [word] of text.matchAll(/(?:'[^'\n]*'|"[^"\n]*"|\\[\s\S]|[^\s'"\\])+/g))
    words.push(word.replace(/'([^'\n]*)'|"([^"\n]*)"|\\([\s\S])/g, (_all, one, two, three) => one ?? two ?? three));
  return words;
}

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

const time: Tool<Child & { readonly startedAt: number; readonly isPosix: boolean }> = {
  start(run, args) {
    const isPosix = args[0] === '-p';
    const argv = isPosix ? args.slice(1) : args;
    return argv.length === 0 ? 0 : { pid: spawn(run, argv), startedAt: run.io.now, isPosix };
  },
  go(run, state) {
    const status = child(run, state);
    if (typeof status !== 'number') return status;
    const seconds = (run.io.now - state.startedAt) / SECOND;
    const shown = state.isPosix
      ? `real ${seconds.toFixed(2)}\nuser 0.00\nsys 0.00\n`
      : `real\t${Math.floor(seconds / 60)}m ${(seconds % 60).toFixed(2)}s\nuser\t0m 0.00s\nsys\t0m 0.00s\n`;
    write(run, shown, 2);
    return status;
  },
};

interface Watching {
  readonly seconds: number;
  readonly command: string;
  readonly isBare: boolean;
  pid: number;
}

const watch: Tool<Watching> = {
  start(run, args) {
    const options = readOptions(run, 'watch', args, { letters: 'n:t', stops: true });
    if (typeof options === 'number') return options;
    if (options.rest.length === 0) return usage(run, 'watch');
    return {
      seconds: Number(options.get('n') ?? 2) || 2,
      command: options.rest.join(' '),
      isBare: options.has('t'),
      pid: 0,
    };
  },
  go(run, state) {
    if (state.pid > 0 && run.me.tasks.has(state.pid)) return { k: 'children', pids: [state.pid] };
    if (state.pid > 0) {
      reap(run, state.pid);
      state.pid = 0;
      return { k: 'sleep', until: run.io.now + state.seconds * SECOND };
    }
    const title = `Every ${state.seconds.toFixed(1)}s: ${state.command}`.padEnd(52);
    write(run, `\x1b[H\x1b[J${state.isBare ? '' : `${title}${formatDate(run.io.wallMs(), '%Y-%m-%d %H:%M:%S')}\n\n`}`);
    state.pid = spawn(run, ['sh', '-c', state.command]);
    return { k: 'children', pids: [state.pid] };
  },
};

export const LAUNCHERS: Readonly<Record<string, Tool>> = {
  env: env as Tool,
  ionice: launcher('ionice', 'c:n:p:') as Tool,
  nice: launcher('nice', 'n:') as Tool,
  nohup: launcher('nohup', '') as Tool,
  setsid: launcher('setsid', 'c') as Tool,
  sleep: sleep as Tool,
  // Output is never buffered here.
  stdbuf: launcher('stdbuf', 'i:o:e:', { input: 'i', output: 'o', error: 'e' }) as Tool,
  time: time as Tool,
  timeout: timeout as Tool,
  usleep: {
    start: (run, [us = '0']) => ({ until: run.io.now + Math.max(1_000, Number(us) || 0) }),
    go: sleep.go as NonNullable<Tool['go']>,
  },
  watch: watch as Tool,
  xargs: xargs as Tool,
};
