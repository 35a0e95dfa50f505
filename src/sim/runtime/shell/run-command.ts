/** Runs a simple command: its words, redirections and assignments, then a function or a tool. */

import { fileProblem } from '../confinement.ts';
import { assignItems } from './array-literals.ts';
import { itemsOf } from './arrays.ts';
import { makeLocal } from './builtin-variables.ts';
import { isBuiltin } from './command-names.ts';
import { complain, complainAsTool } from './complain.ts';
import { expandFields, expandText } from './expand.ts';
import { findCommand, whereIs } from './find-command.ts';
import { popFrame, setLine } from './frames.ts';
import { redirect } from './redirect.ts';
import { pushCommand } from './statements.ts';
import { read, write } from './streams.ts';
import type {
  AssignmentNode,
  FunctionDefNode,
  GroupNode,
  SimpleCommandNode,
  StatementNode,
  WordNode,
  WordPart,
} from './syntax/tree.ts';
import { type CommandFrame, type Run, ShellError, type Words, withName } from './task.ts';
import type { Tool } from './tool.ts';
import { trace } from './trace.ts';
import { checkFailure, hideTraps } from './traps.ts';
import { changeItem, setVariable } from './values.ts';
import { getVariable, remember } from './variables.ts';

export function runCommand(run: Run, frame: CommandFrame): void {
  if (frame.node !== undefined && !prepare(run, frame, frame.node)) return;
  const { task } = run;
  if (frame.stage === 'called') {
    finishCommand(run, frame, task.status);
    return;
  }
  const outcome = frame.stage === 'tool' ? findCommand(run, frame.tool)!.go!(run, frame.state!) : start(run, frame);
  if (outcome === undefined) return;
  if (typeof outcome === 'number') finishCommand(run, frame, outcome);
  else task.wait = outcome;
}

/** Expands the words, opens the files and sets the variables of a command. @returns false if it waits, has failed or consists only of these */
function prepare(run: Run, frame: CommandFrame, node: SimpleCommandNode): boolean {
  const { task } = run;
  const { words } = frame;
  if (frame.stage === 'words') {
    expandArguments(run, words, node);
    words.at = 0;
    frame.stage = 'redirections';
  }
  if (frame.stage === 'redirections') {
    const isOpen = node.redirections.length === 0 || redirect(run, frame, node.redirections);
    if (isOpen === false) finishCommand(run, frame, 1);
    if (isOpen !== true) return false;
    words.at = 0;
    frame.stage = 'assignments';
  }
  if (frame.stage !== 'assignments') return true;
  // Without a command, bash expands assignments with the files of the shell.
  if (task.isBash && words.fields.length === 0 && node.assignments.length > 0) task.files = frame.saved ?? task.files;
  assign(run, frame);
  frame.stage = 'run';
  if (task.options.includes('x')) trace(run, frame);
  if (words.fields.length > 0) return true;
  // In bash, `$(< FILE)` prints the file.
  if (
    task.isBash &&
    task.pid !== task.shellPid &&
    task.frames.length === 1 &&
    node.redirections[0]?.operator === '<' &&
    task.files[1]?.k === 'capture'
  ) {
    for (let text = read(run); text !== undefined && text !== null; text = read(run)) write(run, text);
  }
  // Without a command, the exit status is that of the last command substitution.
  finishCommand(run, frame, words.child === 0 ? 0 : task.status);
  return false;
}

function expandArguments(run: Run, words: Words, { name, args, line }: SimpleCommandNode): void {
  const { task } = run;
  if (words.at === 0) setLine(task, line);
  if (name === null) return;
  if (words.at === 0) {
    expandFields(run, words, name);
    words.at = 1;
    if (words.memo.length > 0) words.memo = [];
  }
  while (words.at <= args.length) {
    const arg = args[words.at - 1]!;
    if (!isDeclaration(words.fields[0])) expandFields(run, words, arg);
    else if (task.isBash && isArray(arg)) words.fields.push(declareArray(run, words, arg));
    else if (isAssignment(arg.parts[0]) && !(task.isBash && hasBraces(arg)))
      words.fields.push(expandText(run, words, arg));
    else expandFields(run, words, arg);
    words.at++;
    if (words.memo.length > 0) words.memo = [];
  }
}

const DECLARATIONS: ReadonlySet<string> = new Set(['export', 'local', 'readonly', 'declare', 'typeset']);

function isDeclaration(name: string | undefined): boolean {
  return name !== undefined && DECLARATIONS.has(name);
}

function isAssignment(part: WordPart | undefined): boolean {
  return part?.type === 'Literal' && /^[A-Za-z_]\w*\+?=/.test(part.value);
}

/** bash expands `export a={1,2}` to two assignments. */
function hasBraces({ parts }: WordNode): boolean {
  return parts.some(({ type }) => type === 'BraceExpansion');
}

/** `local -a names=(a b)`: the parser reads the array as part of the word. */
function isArray({ parts }: WordNode): boolean {
  const [first] = parts;
  const last = parts.at(-1);
  return (
    first?.type === 'Literal' &&
    /^[A-Za-z_]\w*\+?=\(/.test(first.value) &&
    last?.type === 'Literal' &&
    last.value.endsWith(')')
  );
}

/** Assigns the array as the options before it say. @returns its name */
function declareArray(run: Run, words: Words, { parts }: WordNode): string {
  const [first] = parts;
  if (first?.type !== 'Literal') return '';
  const { 1: name = '', 2: sign } = /^(\w+)(\+?)=\(/.exec(first.value)!;
  const inside: WordPart[] = [
    { type: 'Literal', value: first.value.slice(first.value.indexOf('(') + 1) },
    ...parts.slice(1),
  ];
  const last = inside.at(-1)!;
  if (last.type === 'Literal') inside[inside.length - 1] = { type: 'Literal', value: last.value.slice(0, -1) };
  const letters = words.fields.filter((field) => /^-\w/.test(field)).join('');
  if (words.fields[0] !== 'export' && words.fields[0] !== 'readonly' && !letters.includes('g')) makeLocal(run, name);
  const isNamed = letters.includes('A') || itemsOf(run.task, name).isNamed;
  assignItems(run, words, name, splitWords(inside), sign === '+', isNamed);
  return name;
}

function splitWords(parts: readonly WordPart[]): WordNode[] {
  const found: WordPart[][] = [[]];
  for (const part of parts) {
    if (part.type !== 'Literal') {
      found.at(-1)!.push(part);
      continue;
    }
    for (const [index, value] of part.value.split(/\s+/).entries()) {
      if (index > 0) found.push([]);
      if (value !== '') found.at(-1)!.push({ type: 'Literal', value });
    }
  }
  return found.filter((word) => word.length > 0).map((word) => ({ type: 'Word', parts: word }));
}

/** Looks for a function, then a builtin, then a program in $PATH. @returns undefined if the stack has changed */
function start(run: Run, frame: CommandFrame): ReturnType<NonNullable<Tool['go']>> | undefined {
  const { task } = run;
  const [name = '', ...args] = frame.words.fields;
  const body = frame.node === undefined ? undefined : task.functions.get(name);
  if (body !== undefined) {
    frame.stage = 'called';
    const { origin, line } = task;
    task.frames.push({
      k: 'call',
      name,
      args: task.args,
      locals: new Map(),
      origin,
      line,
      hiddenTraps: hideTraps(task),
    });
    task.args = args;
    task.origin = body.origin ?? origin;
    pushCommand(run, body.redirections.length === 0 ? body.body : groupOf(body));
    return undefined;
  }
  if (task.disabled?.has(name) !== true) return startTool(run, frame, name, args);
  const program = whereIs(run, name);
  if (program !== undefined) return startTool(run, frame, program, args);
  complain(run, `${name}: not found`);
  return 127;
}

function startTool(
  run: Run,
  frame: CommandFrame,
  name: string,
  args: readonly string[],
): ReturnType<NonNullable<Tool['go']>> | undefined {
  const tool = findCommand(run, name);
  if (tool === undefined) return 127;
  if (isForbidden(run, name)) {
    complain(run, `${name}: Permission denied`);
    return 126;
  }
  if (isTooLong(run, name, args)) {
    complain(run, `${name}: Argument list too long`);
    return 126;
  }
  frame.stage = 'called';
  const { frames } = run.task;
  const { length } = frames;
  const begun = tool.start(run, args, name);
  if (typeof begun === 'number') {
    // `exit`, `break`, `eval` and similar builtins change the stack; execution continues at its new top.
    if (frames.length !== length || frames.at(-1) !== frame || run.task.wait !== undefined) return undefined;
    return begun;
  }
  frame.stage = 'tool';
  frame.tool = name;
  frame.state = begun;
  return tool.go!(run, begun);
}

/** Whether AppArmor keeps the shell from running a program. */
function isForbidden(run: Run, name: string): boolean {
  if (run.me.config?.confinement?.appArmor === undefined || run.commands.builtins.has(name)) return false;
  return fileProblem(run, whereIs(run, name) ?? name, 'x') !== undefined;
}

/** Redirections of a function definition apply to each call. */
function groupOf({ body, redirections }: FunctionDefNode): GroupNode {
  const statement: StatementNode = {
    type: 'Statement',
    pipelines: [{ type: 'Pipeline', commands: [body], negated: false }],
    operators: [],
    background: false,
  };
  return { type: 'Group', body: [statement], redirections };
}

/** Linux accepts 2 MB of arguments, and 128 KB for a single one. Builtins start no process, so they have no limit. */
function isTooLong(run: Run, name: string, args: readonly string[]): boolean {
  let total = 0;
  for (const { length } of args) total += length > 131_071 ? 2_097_152 : length + 9;
  return total >= 2_097_152 && !isBuiltin(run, name) && name !== 'sh-inside';
}

function assign(run: Run, frame: CommandFrame): void {
  const { task } = run;
  const { node, words } = frame;
  const assignments = node?.assignments ?? [];
  if (assignments.length === 0) return;
  const isTemporary = words.fields.length > (words.fields[0] === 'exec' ? 1 : 0);
  while (words.at < assignments.length) {
    const { name, value, array, append } = assignments[words.at]!;
    if (array !== null || name.endsWith(']')) {
      assignArray(run, words, assignments[words.at]!);
      words.memo = [];
      words.at++;
      continue;
    }
    const text = value === null ? '' : expandText(run, words, value);
    if (words.memo.length > 0) words.memo = [];
    words.at++;
    if (isTemporary) {
      frame.env ??= new Map();
      if (!frame.env.has(name)) frame.env.set(name, remember(task, name));
      task.exported = withName(task.exported, name);
    }
    if (append && task.kinds.get(name)?.includes('i') === true)
      setVariable(run, name, `(${getVariable(run, name) || 0})+(${text})`);
    else setVariable(run, name, append ? (getVariable(run, name) ?? '') + text : text);
  }
}

/** `a=(x y)`, `a+=(z)`, `a[1]=x` */
function assignArray(run: Run, words: Words, { name, value, array, append }: AssignmentNode): void {
  if (!run.task.isBash) throw new ShellError('syntax error: unexpected "("');
  if (array !== null) assignItems(run, words, name, array, append);
  else changeItem(run, name, value === null ? '' : expandText(run, words, value), append);
}

export function finishCommand(run: Run, frame: CommandFrame, status: number): void {
  const { task } = run;
  if (task.frames.at(-1) !== frame) return;
  task.status = status;
  task.pipeStatus = undefined;
  if (task.writeError !== '') {
    complainAsTool(run, `write error: ${task.writeError}`);
    task.writeError = '';
    task.status = 1;
  }
  popFrame(run);
  checkFailure(run);
}
