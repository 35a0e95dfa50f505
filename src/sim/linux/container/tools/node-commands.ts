/**
 * The node's own programs, such as `crictl`, after `chroot` or `nsenter`. They are commands of the machine's shell, which is outside the
 * simulation. So each is a call that leaves it, and its output returns as logged inputs.
 */

import type { ReplyEvent, StreamEvent } from '../../../kernel/events.ts';
import type { CallId } from '../../../kernel/io.ts';
import { SHELL_ADDRESS } from '../../../kernel/outside-calls.ts';
import { isRecord } from '../../../lib/is-record.ts';
import { environmentOf } from '../../../sh/expansion/variables.ts';
import { read, write } from '../../../sh/streams.ts';
import { INPUT } from '../../../sh/tool.ts';
import { notSimulated } from '../../../sh/tools/options.ts';
import type { ContainerRun, ContainerShell, ContainerTool } from '../container-run.ts';
import { type NodeCall, type NodeCommand, nodeCallOf } from '../node-call.ts';
import { containerOf } from './container-image.ts';
import { readsInput, refuseOnNode } from './node-programs.ts';

export function nodeCommand(name: string): ContainerTool<NodeCall> {
  return {
    start: (run, args) =>
      refuseOnNode(run, name, args) ?? { nodeWords: [name, ...args], stdin: '', output: [], follows: false },
    go(run, state) {
      if (state.call === undefined) {
        for (let text = readsInput(state.nodeWords) ? read(run) : undefined; text !== undefined; text = read(run)) {
          if (text === null) return INPUT;
          state.stdin += text;
        }
        state.call = send(run, state);
      }
      for (const { fd, text } of state.output.splice(0)) write(run, text, fd);
      if (state.status === 'unattended')
        return notSimulated(
          run,
          `the node's ${name} while no kubectl is attached to the pod: use kubectl exec, or -it`,
        );
      return state.status ?? { k: state.follows ? 'file' : 'forever' };
    },
  };
}

function send(run: ContainerRun, { nodeWords, stdin }: NodeCall): CallId {
  const { io, task } = run;
  const labels = containerOf(run)?.config.labels ?? {};
  const command: NodeCommand = {
    pod: `${labels['io.kubernetes.pod.namespace']}/${labels['io.kubernetes.pod.name']}`,
    words: nodeWords,
    cwd: task.cwd,
    env: [...environmentOf(task)],
    stdin,
  };
  return io.request(SHELL_ADDRESS, command, { tag: task.pid, timeoutMs: 0, mayLeave: true });
}

/** Gives output or the exit status to the task that runs the command. The event may come from a session's file, so its shape is checked. */
export function continueNodeCommand(me: ContainerShell, event: ReplyEvent | StreamEvent): void {
  const task = me.tasks.get(Number(event.tag));
  const state = nodeCallOf(task);
  if (task === undefined || state?.call !== event.call) return;
  if (event.type === 'REPLY') state.status = event.ok ? Number(event.body) || 0 : 'unattended';
  else if (isRecord(event.item)) state.output.push({ fd: Number(event.item['fd']), text: String(event.item['text']) });
  else state.follows = true;
  task.wait = undefined;
}
