/** Builtins that change the shell itself or its stack. */

import { notSimulated } from '../tools/options.ts';
import { changedMode } from '../tools/permissions.ts';
import { CalculationError } from './arithmetic.ts';
import { getopts, set, shopt } from './builtin-options.ts';
import { declare, exportNames, local, shift, unset } from './builtin-variables.ts';
import { command, type } from './command-names.ts';
import { complain, complainAsTool } from './complain.ts';
import { cd, dirs, popd, pushd, pwd } from './directories.ts';
import { readText, stat } from './files.ts';
import { whereIs } from './find-command.ts';
import { popFrame, pushArgv } from './frames.ts';
import { disown, jobs, kill, waitForJobs } from './jobs.ts';
import { mapfile } from './mapfile.ts';
import { exitShell, exportedFunctions, ignoredOnly } from './processes.ts';
import { listed } from './quoting.ts';
import { read } from './read-line.ts';
import { runScript } from './statements.ts';
import { write } from './streams.ts';
import { type Run, ShellError, withEntry, withoutEntry } from './task.ts';
import { evaluateTest } from './test-expression.ts';
import type { Simple, Tool } from './tool.ts';
import { trap } from './traps.ts';
import { calculate } from './values.ts';

const exit: Simple = (run, [status]) => {
  if (status !== undefined && !/^\d+$/.test(status)) {
    if (!run.task.isBash) throw new ShellError(`Illegal number: ${status}`, 2, 'exit');
    complain(run, `Illegal number: ${status}`);
    exitShell(run, 2);
    return 2;
  }
  if (run.task.isInteractive && run.task.isBash) write(run, 'exit\n', 2);
  exitShell(run, status === undefined ? run.task.status : Number(status) & 255);
  return run.task.status;
};

const leaveFunction: Simple = (run, [given]) => {
  const status = given === undefined ? run.task.status : Number(given) & 255;
  const at = run.task.frames.findLastIndex(({ k }) => k === 'call' || k === 'source');
  if (at < 0 && run.task.isBash) {
    complain(run, "can only `return' from a function or sourced script");
    return 2;
  }
  if (at < 0) exitShell(run, status);
  else unwind(run, at);
  run.task.status = status;
  return status;
};

function unwind(run: Run, length: number): void {
  while (run.task.frames.length > length) popFrame(run);
}

const LOOPS: ReadonlySet<string> = new Set(['loop', 'for', 'select', 'count']);

const leaveLoop: Simple = (run, [given = '1'], name) => {
  const { frames } = run.task;
  let count = Math.max(1, Number(given) || 1);
  let nearest = -1;
  for (let at = frames.length - 1; at >= 0 && frames[at]!.k !== 'call' && count > 0; at--) {
    if (!LOOPS.has(frames[at]!.k)) continue;
    nearest = at;
    count--;
  }
  if (nearest < 0) {
    if (run.task.isBash) complain(run, "only meaningful in a `for', `while', or `until' loop");
    return 0;
  }
  unwind(run, name === 'continue' ? nearest + 1 : nearest);
  run.task.status = 0;
  return 0;
};

const evaluate: Simple = (run, args) => {
  const { task } = run;
  task.frames.push({ k: 'eval', origin: task.origin });
  task.origin = { name: task.isBash ? task.origin.name : 'eval', linesBefore: Math.max(0, task.line - 1) };
  runScript(run, args.join(' '));
  return run.task.status;
};

const source: Simple = (run, [path, ...args], name) => {
  const { task } = run;
  if (path === undefined) {
    if (task.isBash) write(run, `${name}: usage: ${name} filename [arguments]\n`, 2);
    return task.isBash ? 2 : 0;
  }
  const isThere = path.includes('/') || stat(run, path) !== undefined;
  const file = isThere ? path : (whereIs(run, path) ?? path);
  const text = stat(run, file)?.kind === 'directory' ? undefined : readText(run, file);
  if (text === undefined) {
    if (!task.isBash) throw new ShellError(`can't open '${path}': No such file or directory`, 2, '.');
    complain(run, `${path}: No such file or directory`, ' ');
    return 1;
  }
  task.frames.push({ k: 'source', args: task.args, origin: task.origin });
  task.origin = { name: file, linesBefore: 0 };
  if (args.length > 0) task.args = args;
  runScript(run, text);
  return 0;
};

const exec: Simple = (run, given) => {
  const { task } = run;
  if (given[0] === '-a' && task.isBash) return notSimulated(run, 'exec -a');
  const args = given[0] === '-a' ? given.slice(2) : given;
  const frame = task.frames.at(-1);
  if (frame?.k === 'command') frame.saved = undefined;
  if (args.length === 0) return 0;
  if (whereIs(run, args[0]!) === undefined && !task.functions.has(args[0]!)) {
    complain(run, `${args[0]}: not found`, 'exec');
    exitShell(run, 127);
    return 127;
  }
  task.frames.length = 0;
  task.isInteractive = false;
  task.functions = exportedFunctions(task);
  task.traps = ignoredOnly(task.traps);
  task.title = args.join(' ');
  pushArgv(task, args);
  return 0;
};

const umask: Simple = (run, args) => {
  const { task } = run;
  const given = args.find((arg) => arg !== '-S');
  if (given === undefined) {
    const letters = (shift: number) =>
      [...'rwx'].filter((_, bit) => ((task.umask >> shift) & (4 >> bit)) === 0).join('');
    const isNamed = args.includes('-S');
    write(
      run,
      isNamed ? `u=${letters(6)},g=${letters(3)},o=${letters(0)}\n` : `${task.umask.toString(8).padStart(4, '0')}\n`,
    );
    return 0;
  }
  const allowed = /^\d/.test(given) ? undefined : changedMode(0o777 & ~task.umask, given, true);
  if (allowed !== undefined) task.umask = 0o777 & ~allowed;
  else if (/^[0-7]+$/.test(given)) task.umask = Number.parseInt(given, 8) & 0o777;
  else {
    complain(run, task.isBash ? `${given}: octal number out of range` : `illegal mode: ${given}`, 'umask');
    return 1;
  }
  return 0;
};

const alias: Simple = (run, args) => {
  const { task } = run;
  let status = 0;
  for (const arg of args.length === 0 ? task.aliases.keys() : args) {
    const at = arg.indexOf('=');
    const known = task.aliases.get(arg);
    if (at > 0) task.aliases = withEntry(task.aliases, arg.slice(0, at), arg.slice(at + 1));
    else if (known !== undefined) write(run, `${task.isBash ? 'alias ' : ''}${arg}=${listed(task, known)}\n`);
    else {
      if (task.isBash) complain(run, `${arg}: not found`, 'alias');
      else write(run, `alias: ${arg} not found\n`, 2);
      status = 1;
    }
  }
  return status;
};

const test: Simple = (run, given, name) => {
  if (name !== 'test' && given.at(-1) !== (name === '[' ? ']' : ']]')) {
    complainAsTool(run, `missing ${name === '[' ? ']' : ']]'}`);
    return 2;
  }
  try {
    return evaluateTest(run, name === 'test' ? given : given.slice(0, -1)) ? 0 : 1;
  } catch (error) {
    if (!(error instanceof ShellError)) throw error;
    complainAsTool(run, error.message);
    return 2;
  }
};

const ulimit: Simple = (run, args) => {
  const known: Readonly<Record<string, string>> = {
    '-n': '1048576',
    '-u': 'unlimited',
    '-s': '8192',
    '-c': 'unlimited',
    '-f': 'unlimited',
  };
  const [flag = '-f'] = args;
  if (args.length > 1 || known[flag] === undefined) throw new ShellError(`not simulated: ulimit ${args.join(' ')}`, 64);
  write(run, `${known[flag]}\n`);
  return 0;
};

const let_: Simple = (run, args) => {
  const { isBash } = run.task;
  try {
    if (args.length > 0) return args.map((arg) => calculate(run, arg)).at(-1) === 0n ? 1 : 0;
    complain(run, 'expression expected', 'let');
  } catch (error) {
    if (!(error instanceof CalculationError)) throw error;
    complain(run, error.message, 'let');
  }
  return isBash ? 1 : 2;
};

function simple(start: Simple): Tool {
  return { start };
}

export const BUILTINS: Readonly<Record<string, Tool>> = {
  ':': simple(() => 0),
  '.': simple(source),
  source: simple(source),
  '[': simple(test),
  '[[': simple(test),
  test: simple(test),
  alias: simple(alias),
  unalias: simple((run, names) => {
    for (const name of names) run.task.aliases = withoutEntry(run.task.aliases, name);
    return 0;
  }),
  break: simple(leaveLoop),
  continue: simple(leaveLoop),
  cd: simple(cd),
  chdir: simple(cd),
  command,
  eval: simple(evaluate),
  exec: simple(exec),
  exit: simple(exit),
  export: simple(exportNames),
  readonly: simple(exportNames),
  getopts: simple(getopts),
  hash: simple(() => 0),
  jobs: simple(jobs),
  kill: simple(kill),
  let: simple(let_),
  local: simple(local),
  pwd: simple(pwd),
  read: read as Tool,
  return: simple(leaveFunction),
  set: simple(set),
  shift: simple(shift),
  times: simple((run) => {
    write(run, '0m0.000s 0m0.000s\n0m0.000s 0m0.000s\n');
    return 0;
  }),
  trap: simple(trap),
  type: simple(type),
  ulimit: simple(ulimit),
  umask: simple(umask),
  unset: simple(unset),
  wait: waitForJobs as Tool,
};

/** Builtins that only bash has. */
export const BASH_BUILTINS: Readonly<Record<string, Tool>> = {
  builtin: { ...command, start: (run, args) => command.start(run, args, 'command') },
  declare: simple(declare),
  dirs: simple(dirs),
  disown: simple(disown),
  mapfile: mapfile as Tool,
  popd: simple(popd),
  pushd: simple(pushd),
  readarray: mapfile as Tool,
  shopt: simple(shopt),
  typeset: simple(declare),
};
