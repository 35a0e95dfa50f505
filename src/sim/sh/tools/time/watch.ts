/** `watch`. In a container it clears the screen for each result. On a machine it marks the result, so that the terminal can replace the one before. */

import { REDRAW } from '../../../lib/linux/redraw.ts';
import { formatDate } from '../../../lib/time/strftime.ts';
import { SECOND } from '../../../lib/units.ts';
import { reap, spawn } from '../../interpreter/processes.ts';
import { write } from '../../streams.ts';
import type { ShellRun, Stream, Wait } from '../../task.ts';
import type { Tool } from '../../tool.ts';
import { hasCoreutils, isOnMachine } from '../coreutils.ts';
import { fail, readOptions, usage } from '../options.ts';

interface WatchState {
  readonly seconds: number;
  readonly command: string;
  /** `-x`: the command runs without a shell. */
  readonly argv?: readonly string[] | undefined;
  readonly isBare: boolean;
  readonly endsAtChange?: boolean;
  readonly endsAtError?: boolean;
  pid: number;
  /** procps shows the output only when the command has ended. */
  output?: Extract<Stream, { k: 'capture' }>;
  before?: string;
}

const PROCPS = {
  letters: 'n:txged::cbpw',
  long: { interval: 'n', 'no-title': 't', exec: 'x', chgexit: 'g', errexit: 'e', differences: 'd', color: 'c', beep: 'b', precise: 'p', 'no-wrap': 'w' },
}; // biome-ignore format: a table reads best as running text

const CLEAR = '\x1b[H\x1b[J';

export const watch: Tool<WatchState> = {
  start(run, args) {
    const options = readOptions(run, 'watch', args, {
      ...(hasCoreutils(run) ? PROCPS : { letters: 'n:t' }),
      stops: true,
    });
    if (typeof options === 'number') return options;
    const { rest } = options;
    if (rest.length === 0)
      return hasCoreutils(run) ? fail(run, 'Usage:\n watch [options] command') : usage(run, 'watch');
    const seconds = Number(options.get('n') ?? 2);
    if (!Number.isFinite(seconds)) return fail(run, `watch: failed to parse argument: '${options.get('n')}'`);
    return {
      seconds: Math.max(0.1, seconds),
      command: rest.join(' '),
      argv: options.has('x') ? rest : undefined,
      isBare: options.has('t'),
      endsAtChange: options.has('g'),
      endsAtError: options.has('e'),
      pid: 0,
    };
  },
  go(run, state) {
    if (state.pid === 0) startCommand(run, state);
    return run.me.tasks.has(state.pid) ? { k: 'children', pids: [state.pid] } : showResult(run, state);
  },
};

function startCommand(run: ShellRun, state: WatchState): void {
  const argv = state.argv ?? [isOnMachine(run) ? 'bash' : 'sh', '-c', state.command];
  if (hasCoreutils(run)) {
    state.output = { k: 'capture', text: '' };
    state.pid = spawn(run, argv, { files: [{ k: 'device', name: 'null' }, state.output, state.output] });
    return;
  }
  const title = `Every ${state.seconds.toFixed(1)}s: ${state.command}`.padEnd(52);
  write(run, `${CLEAR}${state.isBare ? '' : `${title}${formatDate(run.io.wallMs(), '%F %T')}\n\n`}`);
  state.pid = spawn(run, argv);
}

function showResult(run: ShellRun, state: WatchState): Wait | number {
  const { io, task } = run;
  const { output, before, seconds } = state;
  const status = reap(run, state.pid);
  state.pid = 0;
  if (output !== undefined) {
    const title = `Every ${seconds.toFixed(1)}s: ${state.command}    ${io.hostname}: ${formatDate(io.wallMs(), '%c')}\n\n`;
    const text = (state.isBare ? '' : title) + output.text;
    if (!isOnMachine(run)) write(run, CLEAR + text);
    else write(run, task.files[1]?.k === 'console' ? REDRAW + text : `${text}\n`);
    state.before = output.text;
  }
  if (state.endsAtError === true && status !== 0) return 8;
  if (state.endsAtChange === true && before !== undefined && before !== state.before) return 0;
  // Output to a file or a variable is not read while `watch` runs.
  const isSeen = task.files[1]?.k === 'console' || task.files[1]?.k === 'pipe';
  const caller = run.me.tasks.get(task.parent)?.frames.at(-1);
  const hasEnd =
    state.endsAtChange === true || state.endsAtError === true || (caller?.k === 'command' && caller.tool === 'timeout');
  if (isOnMachine(run) && !isSeen && !hasEnd) return 0;
  return { k: 'sleep', until: io.now + Math.round(seconds * SECOND), isEndless: true };
}
