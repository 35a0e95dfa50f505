/** Nmap's `ncat`: transfers data in one direction, from sender to receiver. @source https://nmap.org/ncat/guide/index.html */
import type { ContainerRun, ContainerTool } from '../../linux/container/container-run.ts';
import { reap, spawn } from '../../sh/interpreter/processes.ts';
import { read, write } from '../../sh/streams.ts';
import type { Stream, Wait } from '../../sh/task.ts';
import { INPUT } from '../../sh/tool.ts';
import { fail } from '../../sh/tools/options.ts';
import { hasOption, optionOf, readClientOptions } from '../shared/databases/client-options.ts';
import { type Question, startQuestion } from '../shared/databases/question.ts';

const NAMES = {
  l: 'listen', listen: 'listen', k: 'lasting', 'keep-open': 'lasting', c: 'command', 'sh-exec': 'command', 'send-only': 'ignored', 'recv-only': 'receives',
  m: 'most', 'max-conns': 'most', w: 'timeout', wait: 'timeout', v: 'ignored', verbose: 'ignored', n: 'ignored', p: 'port', 'source-port': 'port',
}; // biome-ignore format: a table

interface Listening {
  readonly port: number;
  /** Command whose output is sent to each client; empty: send standard input. */
  readonly command: string;
  readonly isLasting: boolean;
  call: number;
  output: Extract<Stream, { k: 'capture' }>;
  pid: number;
}

interface Sending {
  readonly host: string;
  readonly port: number;
  readonly isReader: boolean;
  readonly connectTimeoutMs?: number;
  text: string;
  question: Question | undefined;
}

const UNIT_MS: Readonly<Record<string, number>> = { ms: 1, s: 1_000, m: 60_000, h: 3_600_000 };

export const ncat: ContainerTool<Listening | Sending> = {
  start(run, args) {
    const words = {
      names: NAMES,
      valued: new Set(['command', 'most', 'timeout', 'port']),
      attached: new Set<string>(),
    };
    const options = readClientOptions(args, words);
    if (options.unknown !== undefined)
      return fail(run, `Ncat: unrecognized option '${options.unknown}'. See "ncat --help". QUITTING.`, 2);
    if (!hasOption(options, 'listen')) {
      const [host = '', port = '31337'] = options.rest;
      const wait = optionOf(options, 'timeout') ?? '10';
      const [, amount, unit = 's'] = /^(\d{1,9}(?:\.\d+)?)(ms|s|m|h)?$/.exec(wait) ?? [];
      const connectTimeoutMs = Math.ceil(Number(amount) * (UNIT_MS[unit] ?? 0));
      if (!(connectTimeoutMs > 0))
        return fail(run, `Ncat: Invalid -w timeout (must be greater than 0 and less than 2147483s). QUITTING.`, 2);
      return {
        host,
        port: Number(port),
        connectTimeoutMs,
        isReader: hasOption(options, 'receives'),
        text: '',
        question: undefined,
      };
    }
    const port = Number(optionOf(options, 'port') ?? options.rest.at(-1) ?? 31_337);
    if (!run.io.listen(port, { maySpeakFirst: true }))
      return fail(run, `Ncat: bind to 0.0.0.0:${port}: Address already in use. QUITTING.`, 2);
    const output = { k: 'capture', text: '' } as const;
    return {
      port,
      command: optionOf(options, 'command') ?? '',
      isLasting: hasOption(options, 'lasting'),
      call: 0,
      output,
      pid: 0,
    };
  },
  go: (run, state) => ('isLasting' in state ? serve(run, state) : send(run, state)),
};

function send(run: ContainerRun, state: Sending): number | Wait {
  const { host, port, isReader, connectTimeoutMs } = state;
  if (state.question === undefined) {
    for (let text = isReader ? undefined : read(run); text !== undefined; text = read(run)) {
      if (text === null) return INPUT;
      state.text += text;
    }
    const request = { text: state.text };
    state.question = startQuestion(run.io, {
      tag: run.task.pid,
      host,
      port,
      socket: '',
      timeoutMs: 600_000,
      connectTimeoutMs,
      request,
    });
  }
  const { question } = state;
  const { answer } = question;
  if (answer === undefined) return { k: 'question', question };
  if (answer.k === 'text') {
    write(run, answer.text);
    return 0;
  }
  const why = answer.k === 'failed' ? answer.why : 'refused';
  if (why === 'unknown host')
    return fail(run, `Ncat: Could not resolve hostname "${host}": Name or service not known. QUITTING.`, 2);
  return fail(run, why === 'timeout' ? 'Ncat: TIMEOUT.' : 'Ncat: Connection refused.');
}

function serve(run: ContainerRun, state: Listening): number | Wait {
  const { me, io, task } = run;
  const { port, command, isLasting } = state;
  for (;;) {
    if (state.call === 0) {
      const next = me.asked.findIndex((item) => item.port === port);
      if (next < 0) return { k: 'connection', port };
      const [incoming] = me.asked.splice(next, 1);
      state.call = incoming!.call;
      state.output = { k: 'capture', text: '' };
      const sent: Stream = { k: 'text', text: incoming!.request.body ?? '', at: 0 };
      if (command !== '') state.pid = spawn(run, ['sh', '-c', command], { files: [sent, state.output, task.files[2]] });
    }
    if (command === '') {
      for (let text = read(run); text !== undefined; text = read(run)) {
        if (text === null) return INPUT;
        state.output.text += text;
      }
    } else {
      if (me.tasks.has(state.pid)) return { k: 'children', pids: [state.pid] };
      reap(run, state.pid);
    }
    io.reply(state.call, { text: state.output.text });
    state.call = 0;
    if (isLasting) continue;
    io.unlisten(port);
    return 0;
  }
}
