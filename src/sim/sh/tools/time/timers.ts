/** Tools that wait or measure time: `sleep`, `usleep`, `timeout` and `time`. */

import { parseDuration } from '../../../lib/time/time.ts';
import { SECOND } from '../../../lib/units.ts';
import { awaitChild, familyOf, reap, spawn } from '../../interpreter/processes.ts';
import { signalName } from '../../interpreter/signals.ts';
import { keepOpen, openFile, write } from '../../streams.ts';
import type { ShellRun, Stream } from '../../task.ts';
import type { Tool } from '../../tool.ts';
import { hasCoreutils, isOnMachine } from '../coreutils.ts';
import { fail, readOptions, usage } from '../options.ts';
import { type Child, canStart, ownFailure } from '../system/launchers.ts';
import { unescaped } from '../text/escapes.ts';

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

/** In microseconds. The machines also take the durations of `advance`, such as `1m30s` and `500ms`. */
function durationOf(run: ShellRun, text: string): number | undefined {
  const match = /^((?:\d+(?:\.\d*)?|\.\d+)(?:e[-+]?\d+)?)([smhd]?)$/.exec(text);
  if (match === null) {
    const us = isOnMachine(run) ? parseDuration(text) : undefined;
    if (us !== undefined && text !== '')
      run.io.meetLimit(`not simulated: the error of a real node for the duration ${text}; write ${us / SECOND}`);
    return us;
  }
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
    const us = durationOf(run, given);
    if (argv.length === 0) return usage(run, 'timeout', '', ownFailure(run));
    if (us === undefined) return fail(run, `timeout: invalid number '${given}'`, ownFailure(run));
    if (!canStart(run, 'timeout', argv)) return 127;
    const signal = signalName(options.get('s') ?? 'TERM');
    if (signal === undefined) return fail(run, `timeout: invalid signal '${options.get('s')}'`, ownFailure(run));
    return {
      pid: spawn(run, argv),
      until: us === 0 && hasCoreutils(run) ? Number.MAX_SAFE_INTEGER : run.io.now + us,
      signal,
      killAfter: durationOf(run, options.get('k') ?? '') ?? 0,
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
      const status = reap(run, pid, hasCoreutils(run) ? 'quiet' : 'report-signal');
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
      const given = arg === 'infinity' || arg === 'inf' ? Number.POSITIVE_INFINITY : durationOf(run, arg);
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

interface TimeState extends Child {
  readonly startedAt: number;
  readonly isPosix: boolean;
  readonly format?: string | undefined;
  readonly command?: string;
  readonly output?: Stream | undefined;
}

const GNU_TIME =
  '%Uuser %Ssystem %Eelapsed %PCPU (0avgtext+0avgdata %Mmaxresident)k\n0inputs+0outputs (0major+0minor)pagefaults 0swaps';

/** The program, not the keyword of the shell. Commands use no CPU time here. */
const time: Tool<TimeState> = {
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
    const status = awaitChild(run, state);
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

export const TIMERS: Readonly<Record<string, Tool>> = {
  sleep,
  time,
  timeout,
  usleep: {
    ...sleep,
    start: (run, [us = '']) =>
      /^\d+$/.test(us)
        ? { until: run.io.now + Math.max(1_000, Number(us)) }
        : fail(run, `usleep: invalid number '${us}'`),
  },
};
