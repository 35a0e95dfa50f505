/** Frames on the stack of a task. */

import { restoreVariable } from '../expansion/variables.ts';
import { noteMemory } from '../memory.ts';
import { type CommandFrame, newExpansionState, type ShellRun, type Task, withEntry } from '../task.ts';

export function commandFrame(node: CommandFrame['node'], fields: string[] = []): CommandFrame {
  return {
    k: 'command',
    node,
    words: { ...newExpansionState(), fields },
    stage: node === undefined ? 'run' : 'words',
    saved: undefined,
    env: undefined,
    tool: '',
    state: undefined,
  };
}

/** Pushes a command whose arguments are already expanded. */
export function pushArgv(task: Task, argv: readonly string[]): void {
  task.frames.push(commandFrame(undefined, [...argv]));
}

/** Sets `$LINENO`. The first line of a trap or of `eval` has the number of the line that triggered it. */
export function setLine(task: Task, line: number | undefined): void {
  if (line !== undefined && line > 0) task.line = line + task.origin.linesBefore;
}

/** Removes the top frame and restores the variables, files and arguments that it changed. */
export function popFrame(run: ShellRun): void {
  const { task } = run;
  const frame = task.frames.pop();
  switch (frame?.k) {
    case 'command':
      if (frame.bufferBytes !== undefined) noteMemory(run, frame.bufferBytes);
      for (const [name, before] of frame.env ?? []) restoreVariable(task, name, before);
      if (frame.saved !== undefined) task.files = frame.saved;
      return;
    case 'redirected':
    case 'pipeline':
      if (frame.saved !== undefined) task.files = frame.saved;
      return;
    case 'call':
      for (const [name, before] of frame.locals) restoreVariable(task, name, before);
      for (const [name, action] of frame.hiddenTraps ?? [])
        if (!task.traps.has(name)) task.traps = withEntry(task.traps, name, action);
      task.args = frame.args;
      task.options = frame.options ?? task.options;
      task.origin = frame.origin ?? task.origin;
      task.line = frame.line ?? task.line;
      return;
    case 'source':
      if (frame.sharesArgs !== true) task.args = frame.args;
      task.origin = frame.origin;
      task.line = frame.line ?? task.line;
      return;
    case 'eval':
      task.origin = frame.origin;
      return;
    case 'trap':
      task.status = frame.status;
      task.pipeStatus = frame.pipeStatus;
      task.line = frame.line ?? task.line;
      task.origin = frame.origin;
  }
}

export function isTested(task: Task): boolean {
  return (
    task.isTested ||
    task.frames.some((frame) => {
      switch (frame.k) {
        case 'statement':
          return frame.at < frame.node.pipelines.length;
        case 'pipeline':
          return frame.node.negated;
        case 'loop':
          return frame.isTesting;
        case 'if':
          return true;
        case 'select':
          return frame.stage === 'answer';
        default:
          return false;
      }
    })
  );
}

/** Whether the running command has replaced its shell: ash does that (exec) for the last command of a script. */
export function isReplaced({ frames, traps }: Task): boolean {
  const below = frames.slice(0, -1);
  return traps.size === 0 && below.every((frame) => frame.k === 'statement' && frame.at >= frame.node.pipelines.length);
}
