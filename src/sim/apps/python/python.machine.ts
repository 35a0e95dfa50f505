/** python: runs short scripts (`-c` or a file) and `-m http.server`. */

import type { SystemEvent } from '../../kernel/events.ts';
import type { Io } from '../../kernel/io.ts';
import type { ProcessStart, Program } from '../../kernel/kernel.ts';
import { plainServer } from '../../kernel/statechart.ts';
import { isFirstProcess } from '../../lib/linux/process-config.ts';
import { SECOND } from '../../lib/units.ts';
import {
  type ContainerProcessConfig,
  containerConfigOf,
  runOutOfMemory,
} from '../../linux/container/container-process.ts';
import { containerFiles } from '../shared/container-files.ts';
import { end, print } from '../shared/script-output.ts';
import { answerRequest, startHttpServer } from './http-server.ts';
import { parsePython } from './parse.ts';
import { runPython, type Script } from './run.ts';

interface PythonMemory {
  readonly args: readonly string[];
  readonly version: string;
  readonly config: ContainerProcessConfig | undefined;
  readonly script: Script;
  /** The unfinished last line of output. */
  partial: string;
  /** Output that Python has not written yet. It is lost if the process is killed. */
  buffered: string;
  /** Directory that the web server serves. */
  root: string;
}

type PythonEvent = SystemEvent | { readonly type: 'GO_ON' } | { readonly type: 'STDIN_EOF' };

const pythonMachine = plainServer<PythonMemory, PythonEvent>({
  id: 'python',
  description: 'Python runs a script to its end, or serves a directory with `http.server`.',
  start: ({ context: { me, io } }) => begin(me, io),
  on: {
    GO_ON: ({ context: { me, io } }) => run(me, io),
    REQUEST: ({ context: { me, io }, event }) => answerRequest(me, io, event),
    STDIN_EOF: ({ context: { io } }) => io.exit(0),
    // Python does not handle SIGTERM, and Linux ignores it for process 1.
    SIGTERM: ({ context: { me, io } }) => {
      if (!isFirstProcess(me.config)) io.exit(143);
    },
  },
});

export const pythonProgram: Program = {
  name: 'python',
  machine: pythonMachine,
  saving: { version: 1, holdsData: true },
  init: ({ args, env, host, config }: ProcessStart): PythonMemory => ({
    args,
    version: env['PYTHON_VERSION'] ?? '3.14.2',
    config: containerConfigOf(config),
    script: {
      frames: [],
      variables: new Map([['__name__', '__main__']]),
      env,
      hostname: env['HOSTNAME'] ?? host,
      args: args.slice(args.indexOf('-c') < 0 ? 0 : args.indexOf('-c')),
    },
    partial: '',
    buffered: '',
    root: '/',
  }),
};

const SWITCHES = /^-[uBEsSOI]+$/;

function begin(me: PythonMemory, io: Io): void {
  const { args, config } = me;
  const [first = '', ...rest] = args.filter((arg) => !SWITCHES.test(arg));
  if (first === '--version' || first === '-V') end(me, io, 0, `Python ${me.version}\n`, false);
  else if (first === '-c') start(me, io, rest[0] ?? '');
  else if (first === '-m' && rest[0] === 'http.server') startHttpServer(me, io, rest.slice(1));
  else if (first === '-m') end(me, io, 64, `not simulated: python -m ${rest[0]}\n`);
  else if (first !== '' && first !== '-') {
    const text = containerFiles({ me: { config, env: me.script.env }, io }).read(first);
    if (text !== undefined) start(me, io, text);
    else end(me, io, 2, `python: can't open file '${first}': [Errno 2] No such file or directory\n`);
  } else if (config?.stdin !== undefined) start(me, io, config.stdin);
  // Without a terminal, standard input is empty, so it exits.
  else if (config?.keepsStdin !== true) io.exit(0);
}

function start(me: PythonMemory, io: Io, text: string): void {
  const parsed = parsePython(text);
  if (!parsed.ok) {
    end(me, io, 64, missing(parsed));
    return;
  }
  me.script.frames.push({ block: parsed.block, at: 0 });
  run(me, io);
}

function missing({ what, line }: { readonly what: string; readonly line: number }): string {
  return `not simulated: ${what}, in line ${line} of this script\n`;
}

const BUFFER_BYTES = 8_192;

/** Unless its output is a terminal, Python collects it. That is why a script that goes on running may have an empty log. */
function write(me: PythonMemory, io: Io, text: string): void {
  const { args, config, script } = me;
  const isUnbuffered =
    args.some((arg) => SWITCHES.test(arg) && arg.includes('u')) || Boolean(script.env['PYTHONUNBUFFERED']);
  me.buffered += text;
  if (isUnbuffered || config?.terminal !== undefined || me.buffered.length >= BUFFER_BYTES) flush(me, io);
}

function flush(me: PythonMemory, io: Io): void {
  if (me.buffered !== '') print(me, io, me.buffered, false);
  me.buffered = '';
}

function run(me: PythonMemory, io: Io): void {
  const outcome = runPython(me.script, {
    print: (text, isError) => (isError ? print(me, io, text, true) : write(me, io, text)),
    flush: () => flush(me, io),
    random: () => io.random(),
    wallMs: () => io.wallMs(),
  });
  if (outcome.kind === 'ends' || outcome.kind === 'not simulated') flush(me, io);
  io.spin(outcome.kind === 'goes on' ? 1 : 0);
  switch (outcome.kind) {
    case 'sleeps':
      io.setTimer('go on', Math.min(outcome.seconds, 1e9) * SECOND, { type: 'GO_ON' });
      return;
    case 'goes on':
      // A busy loop uses a full CPU: it continues after a second.
      io.setTimer('go on', SECOND, { type: 'GO_ON' });
      return;
    case 'fills memory':
      runOutOfMemory(io, me.config);
      return;
    case 'ends':
      end(me, io, outcome.status, outcome.error === '' ? '' : `${outcome.error}\n`);
      return;
    case 'not simulated':
      end(me, io, 64, missing(outcome));
  }
}
