/** The table of builtins, and the small ones. */

import { builtin, command, enable, hash, type } from '../command-names.ts';
import { printError, printToolError } from '../errors.ts';
import { ArithmeticError } from '../expansion/arithmetic.ts';
import { calculate } from '../expansion/values.ts';
import { caller, evaluate, exec, exit, leaveFunction, leaveLoop, source } from '../interpreter/control-flow.ts';
import { ulimit, umask } from '../limits.ts';
import { write } from '../streams.ts';
import { ShellError } from '../task.ts';
import type { SimpleTool, Tool } from '../tool.ts';
import { notSimulated } from '../tools/options.ts';
import { alias, unalias } from './builtin-aliases.ts';
import { getopts, set, shopt } from './builtin-options.ts';
import { help } from './builtin-usage.ts';
import { exportNames, shift, unset } from './builtin-variables.ts';
import { compgen, complete, compopt } from './completion-rules.ts';
import { declare, local } from './declare.ts';
import { cd, dirs, popd, pushd, pwd } from './directories.ts';
import { disown, foreground, jobs, kill } from './jobs.ts';
import { mapfile } from './mapfile.ts';
import { read } from './read-line.ts';
import { evaluateTest } from './test-expression.ts';
import { trap } from './traps.ts';
import { waitForJobs } from './wait.ts';

const test: SimpleTool = (run, given, name) => {
  if (name !== 'test' && given.at(-1) !== (name === '[' ? ']' : ']]')) {
    printToolError(run, `missing ${name === '[' ? ']' : ']]'}`);
    return 2;
  }
  try {
    return evaluateTest(run, name === 'test' ? given : given.slice(0, -1)) ? 0 : 1;
  } catch (error) {
    if (!(error instanceof ShellError)) throw error;
    printToolError(run, error.message);
    return 2;
  }
};

const let_: SimpleTool = (run, args) => {
  const { isBash } = run.task;
  try {
    if (args.length > 0) return args.map((arg) => calculate(run, arg)).at(-1) === 0n ? 1 : 0;
    printError(run, 'expression expected', 'let');
  } catch (error) {
    if (!(error instanceof ArithmeticError)) throw error;
    printError(run, error.message, 'let');
  }
  return isBash ? 1 : 2;
};

function simple(start: SimpleTool): Tool {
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
  unalias: simple(unalias),
  break: simple(leaveLoop),
  continue: simple(leaveLoop),
  cd: simple(cd),
  chdir: simple(cd),
  command: simple(command),
  eval: simple(evaluate),
  exec: simple(exec),
  exit: simple(exit),
  export: simple(exportNames),
  readonly: simple(exportNames),
  getopts: simple(getopts),
  hash: simple(hash),
  jobs: simple(jobs),
  kill: simple(kill),
  let: simple(let_),
  local: simple(local),
  pwd: simple(pwd),
  read,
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
  wait: waitForJobs,
};

/** Builtins that only bash has. */
export const BASH_BUILTINS: Readonly<Record<string, Tool>> = {
  bg: simple((run) => notSimulated(run, 'bg')),
  builtin: simple(builtin),
  caller: simple(caller),
  compgen,
  complete: simple(complete),
  compopt: simple(compopt),
  declare: simple(declare),
  dirs: simple(dirs),
  fg: foreground,
  disown: simple(disown),
  enable: simple(enable),
  help: simple(help),
  mapfile,
  popd: simple(popd),
  pushd: simple(pushd),
  readarray: mapfile,
  shopt: simple(shopt),
  typeset: simple(declare),
};
