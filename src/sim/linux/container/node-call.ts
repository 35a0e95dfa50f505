/** What a container and the shell of its node exchange to run one of the node's commands. The reply is the exit status. */

import type { CallId } from '../../kernel/io.ts';
import type { Task } from '../../sh/task.ts';

export interface NodeCommand {
  /** `namespace/name` */
  readonly pod: string;
  readonly words: readonly string[];
  readonly cwd: string;
  readonly env: readonly (readonly [name: string, value: string])[];
  readonly stdin: string;
}

interface NodeOutput {
  readonly fd: number;
  readonly text: string;
}

/** `follows`: from now on the command only waits for more output, like `journalctl -f`. */
export type NodeItem = NodeOutput | 'follows';

/** State of the container's tool that waits for the command. */
export interface NodeCall {
  readonly nodeWords: readonly string[];
  stdin: string;
  call?: CallId;
  /** Received, and not yet written. */
  readonly output: NodeOutput[];
  follows: boolean;
  status?: number | 'unattended';
}

export function nodeCallOf(task: Task | undefined): NodeCall | undefined {
  const frame = task?.frames.at(-1);
  return frame?.k === 'command' && isNodeCall(frame.state) ? frame.state : undefined;
}

function isNodeCall(state: object | undefined): state is NodeCall {
  return state !== undefined && 'nodeWords' in state;
}

export function isNodeCommand(body: unknown): body is NodeCommand {
  return typeof body === 'object' && body !== null && 'pod' in body && 'words' in body;
}
