/**
 * The bridge between the synchronous interpreter and the asynchronous commands, such as kubectl and helm. The task that starts one waits for its
 * host. The command writes to the task's streams directly, which is safe because the interpreter never stops in the middle of a step.
 */

import { Interrupted } from '../../../sim/k8s/kubectl/errors.ts';
import { LimitError } from '../../../sim/lib/limit.ts';
import { withoutPaging } from '../../../sim/lib/linux/paged-output.ts';
import { environmentOf } from '../../../sim/sh/expansion/variables.ts';
import { hasEnd } from '../../../sim/sh/interpreter/pipes.ts';
import { exportedFunctions, familyOf, reap, spawn } from '../../../sim/sh/interpreter/processes.ts';
import { checkAllocation, OutOfMemory } from '../../../sim/sh/memory.ts';
import { breakPipe, hasInput, hasTerminal, isFull, read, write } from '../../../sim/sh/streams.ts';
import { type OpenFiles, ShellError, type ShellRun, type Stream, type Task, type Wait } from '../../../sim/sh/task.ts';
import type { Tool } from '../../../sim/sh/tool.ts';
import { type CommandIo, fail, notSimulated, type ShellCommand } from '../context/command.ts';
import type { Gateway } from '../gateway/gateway.ts';
import { INTERRUPTED } from '../terminals/ctrl-c.ts';
import { quote } from '../text/bash-text.ts';
import type { Driver } from './driver.ts';
import { machineFiles } from './files.ts';
import { beginCommand, beginStep, commandOf, endCommand } from './typed-commands.ts';

export interface Bridge extends Pick<CommandIo, 'host' | 'user' | 'podIp' | 'memory'> {
  driver(): Driver;
  /** Whether the task's line has moved to the second terminal. */
  isAside(task: Task): boolean;
}

interface Call {
  status: number | undefined;
}

/** A loop may call a command without end. */
const MAX_ENDED = 100;
const FOR_HOST: Wait = Object.freeze({ k: 'host' });
const NOTHING: Stream = { k: 'device', name: 'null' };

export function bridged(command: ShellCommand, bridge: Bridge): Tool {
  const tool: Tool<Call> = {
    start(run, args) {
      const call: Call = { status: undefined };
      const isTyped = bridge.driver().isForeground(run.task);
      bridge.driver().call(run.task, async (gateway, signal) => {
        const typed = beginCommand(run, bridge.host, [command.name, ...args]);
        const io = commandIo(run, bridge, gateway.forCommand(typed, isTyped), signal);
        const [firstInput, earlierFailure] = [gateway.world.inputCount, bridge.memory.kubectlFailure];
        const status = await runCommand(command, args, io);
        endCommand(run);
        call.status = signal.aborted ? INTERRUPTED : status;
        const { ended, kubectlFailure } = bridge.memory;
        // The steps of a command and the jobs in the background are no part of the typed line.
        if (commandOf(run) !== undefined || !isTyped || bridge.isAside(run.task) || ended.length >= MAX_ENDED) return;
        const isMistyped = kubectlFailure !== earlierFailure && kubectlFailure?.source === 'line';
        const [text, endInput] = [[command.name, ...args].map(quote).join(' '), gateway.world.inputCount];
        bridge.memory.ended = [...ended, { text, exitCode: call.status, isMistyped, firstInput, endInput }];
      });
      return call;
    },
    go: (_run, { status }) => status ?? FOR_HOST,
  };
  return tool;
}

async function runCommand(command: ShellCommand, args: readonly string[], io: CommandIo): Promise<number> {
  if (io.podIp !== undefined && command.runsInPodNetwork !== true)
    return notSimulated(io, `the node's ${command.name} in a pod's network`);
  try {
    const stdin = command.readsStdin?.(args) === true ? await io.readStdin() : '';
    return io.signal.aborted ? INTERRUPTED : await command.run(args, { ...io, stdin });
  } catch (error) {
    if (error instanceof Interrupted) return INTERRUPTED;
    if (error instanceof LimitError || (error instanceof ShellError && error.status === 64))
      return fail(io, error.message, 64);
    if (error instanceof OutOfMemory) return fail(io, `not simulated: ${command.name} with this much text`, 64);
    if (error instanceof ShellError || (error instanceof Error && 'code' in error))
      return fail(io, `${command.name}: ${error.message}`);
    throw error;
  }
}

export function commandIo(run: ShellRun, bridge: Bridge, gateway: Gateway, signal: AbortSignal): CommandIo {
  const { me, task } = run;
  const driver = bridge.driver();
  const { files: own } = task;
  const [input, output] = own;
  const until = (isOver: () => boolean) => driver.until(gateway, signal, isOver);
  const print = (text: string, fd: number) => {
    // A job that ssh has left on another machine prints after the task has gone on to other files.
    write(task.files === own ? run : { ...run, task: { ...task, files: own, signals: [] } }, text, fd);
    driver.changed();
  };
  const isPiped = input !== undefined && input.k !== 'terminal' && input.k !== 'device';

  async function readStdin(): Promise<string> {
    let text = '';
    for (let piece = isPiped ? read(run) : undefined; piece !== undefined; piece = read(run)) {
      if (piece !== null) text = checkAllocation(text + piece);
      else if (!(await until(() => hasInput(me, input)))) break;
    }
    return text;
  }

  /** @param isStep  false for a line of the user's, which a command such as sudo only passes on */
  async function runLine(line: string, files: OpenFiles, isStep: boolean): Promise<number> {
    if (signal.aborted) return INTERRUPTED;
    const pid = spawn(run, ['bash', '-c', line], { files });
    if (isStep) beginStep(run, pid);
    if (await until(() => !me.tasks.has(pid))) return reap(run, pid);
    for (const { signals } of familyOf(me, pid)) signals.push('TERM');
    return INTERRUPTED;
  }

  return {
    host: bridge.host,
    user: bridge.user,
    podIp: bridge.podIp,
    memory: bridge.memory,
    gateway,
    signal,
    fs: machineFiles(run, {
      changed: () => driver.flush(commandOf(run)),
      readStdin,
      awaitWhole: ({ pipe }) => until(() => !hasEnd(me, pipe, 'write')),
    }),
    cwd: task.cwd,
    env: environmentOf(task),
    functions: exportedFunctions(task),
    stdin: '',
    isPiped,
    readStdin,
    isTerminal: hasTerminal(run, 1),
    isInteractive: driver.isForeground(task) && run.io.hasTerminal(me) && input?.k !== 'device',
    isStreamed: output?.k === 'console' || output?.k === 'pipe',
    isOutputFull: () => isFull(run, output),
    isOutputClosed: () => output?.k === 'pipe' && !hasEnd(me, output.pipe, 'read'),
    stdout: (text) => print(output?.k === 'console' ? text : withoutPaging(text), 1),
    stderr: (text) => print(text, 2),
    expect: (outlook) => driver.expect(task, outlook),
    follow() {
      if (driver.outlookOfCall(task) === undefined) driver.expect(task, () => 'endless');
      if (output?.k === 'console') driver.follow();
      if (output?.k !== 'pipe') return;
      output.pipe.isFollowed = true;
      if (!hasEnd(me, output.pipe, 'read')) breakPipe(task);
      driver.changed();
    },
    async run(line) {
      const stdout = { k: 'capture', text: '' } satisfies Stream;
      const stderr = { k: 'capture', text: '' } satisfies Stream;
      const exitCode = await runLine(line, [NOTHING, stdout, stderr], true);
      return { stdout: stdout.text, stderr: stderr.text, exitCode };
    },
    runInPlace: (line) => runLine(line, task.files, false),
    runConcurrently: (work) => gateway.runConcurrently((own) => work(commandIo(run, bridge, own, signal)), true),
  };
}
