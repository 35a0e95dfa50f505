/** Programs of an image that are not busybox tools, such as nginx started by a script. Each has its own process on the host. */

import type { ContainerUser } from '../../../k8s/api/protocols/cri.ts';
import { drainPipe } from '../../../kernel/pipe.ts';
import type { NamespaceKind } from '../../../lib/linux/namespaces.ts';
import { environmentOf } from '../../../sh/expansion/variables.ts';
import { isReplaced } from '../../../sh/interpreter/frames.ts';
import { hasTerminal, read, write } from '../../../sh/streams.ts';
import { INPUT } from '../../../sh/tool.ts';
import { fail } from '../../../sh/tools/options.ts';
import { resolveCommand } from '../../containerd/command.ts';
import type { ContainerRun, ContainerTool } from '../container-run.ts';
import { takesScript } from '../takes-script.ts';
import { imageOf } from './container-image.ts';

/** The program of the image with this name, unless busybox provides it. */
export function nonBusyboxProgram(run: ContainerRun, name: string): ContainerTool | undefined {
  const image = imageOf(run);
  const resolved = resolveCommand(image, [name]);
  if (!resolved.ok || resolved.program === 'busybox') return undefined;
  return ownProcess(name, (own, args) => {
    // Standard input that can stay open is only read for programs that take a script from it.
    const mayReadInput =
      own.task.files[0]?.k !== 'terminal' || (!hasTerminal(own) && takesScript(resolved.program, args));
    const command = resolveCommand(image, [name, ...args]);
    return command.ok ? { ...command, readsInput: mayReadInput } : 127;
  });
}

/** A program to start as a process of its own on the host. */
export interface Launch {
  readonly program: string;
  readonly args: readonly string[];
  /** Reads all standard input before the program starts. */
  readonly readsInput: boolean;
  /** Takes over a client's input: what is unread, and what follows. */
  readonly sharesInput?: boolean;
  /** Another root directory, and the image whose programs it has. */
  readonly root?: string;
  readonly image?: string;
  /** Another user than that of the caller. */
  readonly user?: ContainerUser;
  /** Another host name, and the node's network. */
  readonly hostname?: string;
  readonly hasHostNetwork?: true;
  readonly entered?: readonly NamespaceKind[];
}

/** @param launch  returns what to start, or an exit status */
export function ownProcess(
  name: string,
  launch: (run: ContainerRun, args: readonly string[]) => Launch | number,
): ContainerTool {
  const tool: ContainerTool<ProcessState> = {
    start(own, args) {
      const started = launch(own, args);
      return typeof started === 'number' ? started : { launch: started, input: '', process: '', pipe: pipeFor(own) };
    },
    go(own, state) {
      const { me, task } = own;
      if (state.process === '') {
        const kind = task.files[0]?.k;
        const passesInput =
          state.launch.readsInput && (kind === 'terminal' || kind === 'text' || kind === 'file' || kind === 'pipe');
        for (let text = passesInput ? read(own) : undefined; text !== undefined; text = read(own)) {
          if (text === null) return INPUT;
          state.input += text;
        }
        const error = spawnProcess(own, state, passesInput);
        if (error !== undefined) return fail(own, `sh: ${name}: ${error}`, 126);
      }
      forwardOutput(own, state.pipe);
      const status = me.exited.get(state.process);
      // A shell handles Ctrl-C itself.
      if (status === undefined)
        return {
          k: 'process',
          process: state.process,
          ...(state.launch.program === 'busybox' && { isShell: true }),
          ...(state.launch.sharesInput === true && { sharesInput: true }),
        };
      me.exited.delete(state.process);
      if (state.pipe !== '') own.io.unwatchFiles(state.pipe);
      return status;
    },
  };
  return tool as ContainerTool;
}

interface ProcessState {
  readonly launch: Launch;
  input: string;
  process: string;
  /** Pipe for the output, if that does not go to the container's own. */
  readonly pipe: string;
}

function pipeFor({ me, io, task }: ContainerRun): string {
  const [, out, err] = task.files;
  const isPlain = out?.k === 'console' && out.to === 'stdout' && err?.k === 'console' && err.to === 'stderr';
  return isPlain ? '' : `/run/sh/${io.self}/${me.nextPid++}`;
}

function spawnProcess(run: ContainerRun, state: ProcessState, hasInput: boolean): string | undefined {
  const { me, io, task } = run;
  const { pipe, input, launch } = state;
  const { program, args, root, image, user, hostname, hasHostNetwork, entered } = launch;
  const number = me.nextPid++;
  const started = io.spawn({
    name: `${io.self.slice(io.host.length + 1)}/${task.pid}-${number}`,
    program,
    args,
    env: { ...Object.fromEntries(environmentOf(task)), ...(hostname && { HOSTNAME: hostname }) },
    log: pipe,
    isInside: true,
    ...(hasHostNetwork && { hasHostNetwork }),
    root,
    config: {
      ...me.config,
      pid: isReplaced(task) ? task.pid : number,
      keepsStdin: hasTerminal(run),
      ...(image === undefined ? {} : { image }),
      ...(user && { user }),
      ...(entered && { entered }),
      ...(hasInput ? { stdin: input } : {}),
      ...(launch.sharesInput === true && takeUnread(run)),
      ...(pipe === '' ? {} : { output: { name: pipe, reader: io.self } }),
    },
  });
  if (!started.ok) return started.error;
  state.process = started.process;
  if (pipe !== '') io.watchFiles(pipe);
  return undefined;
}

function takeUnread({ task }: ContainerRun) {
  const [input] = task.files;
  if (input?.k !== 'terminal') return undefined;
  const stdin = input.text;
  input.text = '';
  return { stdin, keepsStdin: !input.hasEnded };
}

/** Passes on the program's output, and its log if it has no other output. */
function forwardOutput(run: ContainerRun, pipe: string): void {
  if (pipe === '') return;
  const { io } = run;
  for (const { stream, text } of drainPipe(io, pipe)) write(run, text, stream === 'stdout' ? 1 : 2);
  const lines = io.readLog(pipe);
  if (lines.length === 0) return;
  write(run, lines.map(({ text }) => `${text}\n`).join('')); // biome-ignore format: one expression
  io.removeLog(pipe);
}
