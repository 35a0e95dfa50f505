/** Adapts a `ShellCommand` to just-bash's command interface. */

import type { Command, ExecResult, OutputSink, ResolvedCommandContext } from 'just-bash';
import { LimitError } from '../sim/api/limit.ts';
import { Interrupted } from '../sim/kubectl/errors.ts';
import { type CommandIo, fail, INTERRUPTED, type ShellCommand } from './command.ts';
import { decodeContent } from './file-content.ts';
import { Run, runOf } from './run.ts';

export type CommandPlace = Pick<CommandIo, 'host' | 'user' | 'memory'>;

const NOT_FOUND = Object.freeze({ stdout: '', stderr: '', exitCode: 127 });

export function toBashCommand(command: ShellCommand, place: CommandPlace, textOf: (stdin: Stdin) => string): Command {
  return {
    name: command.name,
    async execute(args, context) {
      // Output to a pipe, a file or a variable is collected and returned when the command exits.
      const held = { stdout: '', stderr: '' };
      const sinkOf = (name: keyof typeof held): OutputSink =>
        context[name] ?? {
          isTerminal: false,
          write: (text) => {
            held[name] += text;
          },
        };
      const run = runOf(context.caller);
      const isPiped = context.input !== undefined;
      const readStdin = async (): Promise<string> => {
        if (context.input === undefined) return '';
        let text = '';
        for (;;) {
          const piece = textOf(await context.input.readLines());
          if (piece === '') return text;
          text += piece;
        }
      };
      const stdin = command.readsStdin?.(args) === true ? await readStdin() : '';
      const seen = { context, stdin, isPiped, readStdin, stdout: sinkOf('stdout'), stderr: sinkOf('stderr') };
      const exitCode = run.signal.aborted ? INTERRUPTED : await runWithinLimits(command, args, ioOf(run, place, seen));
      return { ...held, exitCode: run.signal.aborted ? INTERRUPTED : exitCode, stdoutKind: 'text' };
    },
  };
}

async function runWithinLimits(command: ShellCommand, args: readonly string[], io: CommandIo): Promise<number> {
  try {
    return await command.run(args, io);
  } catch (error) {
    if (error instanceof Interrupted) return INTERRUPTED;
    if (error instanceof LimitError) return fail(io, error.message, 64);
    throw error;
  }
}

/** Some of just-bash's commands return bytes, one in each character. */
function decoded(result: ExecResult): ExecResult {
  const isText = result.stdoutKind !== 'bytes' && result.stdoutEncoding !== 'binary';
  return isText ? result : { ...result, stdout: decodeContent(result.stdout, 'binary') };
}

type Stdin = ResolvedCommandContext['stdin'];

interface Seen {
  readonly context: ResolvedCommandContext;
  readonly stdin: string;
  readonly isPiped: boolean;
  readStdin(): Promise<string>;
  readonly stdout: OutputSink;
  readonly stderr: OutputSink;
}

function ioOf(run: Run, place: CommandPlace, seen: Seen): CommandIo {
  const { context, stdin, isPiped, stdout, stderr } = seen;
  const { gateway, signal, isInteractive } = run;
  const { cwd, fs, exportedEnv = {} } = context;
  return {
    ...place,
    gateway,
    fs,
    cwd,
    env: new Map(Object.entries(exportedEnv)),
    stdin,
    isPiped,
    readStdin: () => seen.readStdin(),
    isTerminal: stdout.isTerminal,
    sink: context.stdout,
    isInteractive,
    signal,
    stdout: (text) => stdout.write(text),
    stderr: (text) => stderr.write(text),
    follow: () => stdout.follow?.(),
    original: async (args) => decoded((await context.origCommand?.([...args])) ?? NOT_FOUND),
    run: async (line) => (await context.exec?.(line, { cwd, signal, caller: run })) ?? NOT_FOUND,
    async runInPlace(line, ms) {
      const stopping = new AbortController();
      const stop = () => stopping.abort();
      let timedOut = false;
      signal.addEventListener('abort', stop, { once: true });
      const disarm = gateway.alarm(ms === undefined ? Number.MAX_SAFE_INTEGER : gateway.world.now + ms * 1_000, () => {
        timedOut = true;
        stop();
      });
      const caller = new Run(gateway, stopping.signal, isInteractive);
      try {
        const result = await context.execWithInheritedStdin?.(line, {
          cwd,
          signal: stopping.signal,
          stdout,
          stderr,
          caller,
        });
        return { exitCode: result?.exitCode ?? NOT_FOUND.exitCode, timedOut };
      } finally {
        disarm();
        signal.removeEventListener('abort', stop);
      }
    },
    runConcurrently: (work) =>
      gateway.runConcurrently((own) => work(ioOf(new Run(own, signal, isInteractive), place, seen)), true),
  };
}
