/** Puts the statements and commands of a script on the stack. */

import { printError, printSyntaxError } from '../errors.ts';
import { TOO_DEEP } from '../parse/errors.ts';
import { parseScript } from '../parse/parse.ts';
import type { CommandNode, CoprocessNode, StatementNode } from '../parse/tree.ts';
import { returnToPrompt } from '../session.ts';
import { write } from '../streams.ts';
import { newExpansionState, type ShellRun, setCurrentCommand, withEntry } from '../task.ts';
import { startCoprocess } from './coprocess.ts';
import { commandFrame, setLine } from './frames.ts';
import { exitShell, fork } from './processes.ts';
import { dependsOnState } from './reparse.ts';

/** Parses a script and pushes it on the stack. Commands before a syntax error still run; then the shell exits with status 2. */
export function runScript(run: ShellRun, text: string): void {
  const { task } = run;
  const { statements, lines } = parseScript(text, task.isBash);
  if (statements.length > 1 || lines.some((line) => line !== null && dependsOnState(task, line)))
    task.frames.push({ k: 'list', items: Object.freeze(statements), at: 0, lines });
  else if (statements.length > 0) pushList(run, statements);
  else task.status = 0;
}

export function pushList(run: ShellRun, items: readonly StatementNode[]): void {
  const [only] = items;
  if (items.length === 1 && only !== undefined) pushStatement(run, only);
  else run.task.frames.push({ k: 'list', items: Object.freeze(items), at: 0 });
}

export function pushStatement(run: ShellRun, statement: StatementNode): void {
  const { task } = run;
  // `set -n` parses commands without running them.
  if (task.options.includes('n') && !task.isInteractive && statement.deferredError === undefined) return;
  const { pipelines, background, deferredError } = Object.freeze(statement);
  if (deferredError !== undefined) {
    setLine(task, statement.line);
    const status = deferredError.message === TOO_DEEP ? 64 : 2;
    if (status === 64) printError(run, TOO_DEEP);
    else printSyntaxError(run, deferredError.message, deferredError.token);
    if (deferredError.isWarning) return;
    // In bash, the error ends only the text of `eval`, `source` or a trap, whose last statement this is.
    if (task.isBash && /^(?:eval|source|trap)$/.test(task.frames.at(-1)?.k ?? '')) task.status = status;
    else if (task.isInteractive) returnToPrompt(run, status);
    else exitShell(run, status);
    return;
  }
  if (task.isBash) setCurrentCommand(task, statement.sourceText ?? '');
  if (background) {
    const child = fork(run, [{ ...statement, background: false }]);
    if (child === undefined) return;
    if (!task.isBash || !hasRedirectedInput(run)) child.files = [{ k: 'device', name: 'null' }, ...task.files.slice(1)];
    if (!task.isInteractive && !task.options.includes('m')) child.isInBackground = true;
    run.me.jobs ??= new Map();
    const number = (run.me.jobs.get(task.jobs.at(-1) ?? 0)?.number ?? task.jobs.length) + 1;
    run.me.jobs.set(child.pid, { number, text: (statement.sourceText ?? '').replace(/\s*&\s*$/, '') });
    if (task.isInteractive && task.isBash) write(run, `[${number}] ${child.pid}\n`, 2);
    task.lastJob = child.pid;
    task.jobs.push(child.pid);
    task.status = 0;
    return;
  }
  const [only] = pipelines;
  if (only?.timed === true) task.frames.push({ k: 'timed', startedAt: run.io.now, isPosix: only.timePosix === true });
  if (pipelines.length === 1 && only?.commands.length === 1 && !only.negated) pushCommand(run, only.commands[0]!);
  else task.frames.push({ k: 'statement', node: statement, at: 0 });
}

/** Frames point to nodes of the syntax tree. Frozen nodes, with everything below them, are shared by all copies of the world. */
export function pushCommand(run: ShellRun, node: CommandNode): void {
  Object.freeze(node);
  if (node.type === 'Coprocess') {
    startCoprocess(run, node);
    return;
  }
  if (node.type !== 'SimpleCommand' && node.type !== 'FunctionDef' && node.redirections.length > 0)
    run.task.frames.push({ k: 'redirected', node, words: newExpansionState(), saved: undefined, hasRun: false });
  else pushWithoutRedirections(run, node);
}

export function pushWithoutRedirections(run: ShellRun, node: Exclude<CommandNode, CoprocessNode>): void {
  const { task } = run;
  const { frames } = task;
  if (task.isBash && node.type !== 'FunctionDef') setCurrentCommand(task, node.sourceText);
  switch (node.type) {
    case 'SimpleCommand':
      frames.push(commandFrame(node));
      return;
    case 'If':
      frames.push({ k: 'if', node, at: 0 });
      return;
    case 'While':
    case 'Until':
      frames.push({ k: 'loop', node, isTesting: false, hasRun: false, status: 0 });
      return;
    case 'For':
      frames.push({ k: 'for', node, words: newExpansionState(), values: undefined, at: 0 });
      return;
    case 'Select':
      frames.push({ k: 'select', node, words: newExpansionState(), stage: 'words' });
      return;
    case 'Case':
      frames.push({ k: 'case', node, words: newExpansionState() });
      return;
    case 'Group':
      pushList(run, node.body);
      return;
    case 'Subshell': {
      const child = fork(run, node.body);
      if (child === undefined) return;
      frames.push({ k: 'subshell', pid: child.pid });
      task.wait = { k: 'children', pids: [child.pid] };
      return;
    }
    case 'FunctionDef':
      if (/[$`'"\\]/.test(node.name)) {
        setLine(task, node.line);
        printError(run, `${node.name}: bad variable name`);
        task.status = 1;
        return;
      }
      task.functions = withEntry(task.functions, node.name, { ...node, origin: task.origin });
      task.status = 0;
      return;
    case 'ConditionalCommand':
      frames.push({ k: 'condition', node, words: newExpansionState() });
      return;
    case 'ArithmeticCommand':
      frames.push({ k: 'calculation', node, words: newExpansionState() });
      return;
    case 'CStyleFor':
      frames.push({ k: 'count', node, words: newExpansionState(), stage: 'begin' });
  }
}

/** In bash, a job inherits the input of a pipe or a redirection around it, but not the input that the shell has started with. */
function hasRedirectedInput({ me, task }: ShellRun): boolean {
  const shell = me.tasks.get(task.shellPid) ?? task;
  const [original = shell.files] = shell.frames.flatMap((frame) =>
    'saved' in frame && frame.saved ? [frame.saved] : [],
  );
  return task.files[0] !== original[0];
}
