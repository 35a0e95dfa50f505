/** The session of an interactive shell. */

import type { LineEditor } from './interactive/line-editor.ts';
import { popFrame } from './interpreter/frames.ts';
import type { ShellRun, TaskContext } from './task.ts';

export interface Session {
  readonly history: string[];
  /** Lines of an unfinished command. */
  text: string;
  /** Undefined while a command runs. */
  editing: LineEditor | undefined;
}

export function newSession(): Session {
  return { history: [], text: '', editing: undefined };
}

export function sessionOf({ task }: Pick<TaskContext, 'task'>): Session | undefined {
  const frame = task.isInteractive
    ? task.frames.find((one) => one.k === 'command' && one.tool === 'sh-inside')
    : undefined;
  return frame?.k === 'command' ? (frame.state as Session | undefined) : undefined;
}

/** After Ctrl-C, or an error that would end a script: drops the running commands and shows the prompt again. */
export function returnToPrompt(run: ShellRun, status: number): void {
  const { task, io } = run;
  if (task.wait?.k === 'process') io.kill(task.wait.process, 'SIGTERM');
  while (task.frames.length > 1) popFrame(run);
  const session = sessionOf(run);
  if (session !== undefined) {
    session.text = '';
    session.editing = undefined;
  }
  task.wait = undefined;
  task.status = status;
}
