/** The builtin `wait`. */

import { printError } from '../errors.ts';
import { setVariable } from '../expansion/values.ts';
import { isAssignable, isReadonly, unsetVariable } from '../expansion/variables.ts';
import { collectJob, jobOf } from '../interpreter/job-table.ts';
import { ShellError, type ShellRun, type Wait } from '../task.ts';
import type { Tool } from '../tool.ts';
import { builtinError, builtinOptions } from './builtin-usage.ts';

export interface WaitState {
  readonly pids: readonly number[];
  /** `any`: the first job that ends. `all`: every job, always with exit status 0. */
  readonly kind: 'given' | 'any' | 'all';
  /** `-p`: gets the pid of the job whose status is returned. */
  readonly variable?: string;
  /** The exit status, if the last operand was wrong. */
  readonly failure?: number;
}

const NO_CHILD = 127;

export const waitForJobs: Tool<WaitState> = {
  start(run, args) {
    const { task } = run;
    const options = builtinOptions(run, 'wait', args, task.isBash ? 'fnp:' : 'n');
    if (typeof options === 'number') return options;
    const variable = options.get('p');
    if (variable !== undefined) {
      if (!isAssignable(variable)) return builtinError(run, `${variable}: bad variable name`);
      if (isReadonly(task, variable)) return builtinError(run, `${variable}: cannot unset: readonly variable`);
      unsetVariable(run, variable);
    }
    const [words, isForAny] = [options.rest, options.has('n')];
    if (words.length === 0 && !isForAny) return { pids: [...task.jobs], kind: 'all' };
    const failures = words.map((word) => checkOperand(run, word, isForAny));
    const given = words.filter((_, index) => failures[index] === undefined).map((word) => jobOf(run, word));
    const state = { pids: words.length > 0 ? given : [...task.jobs], ...(variable !== undefined && { variable }) };
    if (isForAny) return state.pids.length === 0 ? NO_CHILD : { ...state, kind: 'any' };
    const failure = failures.at(-1);
    return { ...state, kind: 'given', ...(failure !== undefined && { failure }) };
  },
  go(run, { pids, kind, variable, failure }): number | Wait {
    const { me, task } = run;
    const ended = pids.filter((pid) => !me.tasks.has(pid));
    if (kind === 'any' && ended.length === 0) return { k: 'children', pids, isForAny: true };
    if (kind !== 'any' && ended.length < pids.length) return { k: 'children', pids };
    const collected = kind === 'any' ? ended.slice(0, 1) : ended;
    const how = kind === 'given' && !task.isBash ? 'report-signal' : 'quiet';
    const statuses = collected.map((pid) => collectJob(run, pid, how));
    if (kind === 'all') {
      task.jobStatuses?.clear();
      return 0;
    }
    if (variable !== undefined && failure === undefined) setVariable(run, variable, String(collected.at(-1)));
    return failure ?? statuses.at(-1) ?? 0;
  },
};

/** @returns an exit status, after bash's error message, if the shell cannot wait for this operand */
function checkOperand(run: ShellRun, word: string, isForAny: boolean): number | undefined {
  const { me, task } = run;
  const pid = jobOf(run, word);
  if (!task.isBash && pid === -1) throw new ShellError(`${word}: no such job`, 2, 'wait');
  if (!task.isBash && Number.isNaN(pid)) throw new ShellError(`Illegal number: ${word}`, 2, 'wait');
  if (pid === -1 || (task.isBash && isForAny && !task.jobs.includes(pid)))
    return builtinError(run, `${word}: no such job`, NO_CHILD);
  if (Number.isNaN(pid)) return builtinError(run, `\`${word}': not a pid or valid job spec`);
  const isOthersJob = me.jobs?.has(pid) === true && !task.jobs.includes(pid);
  const isChild = me.tasks.get(pid)?.parent === task.pid || (me.ended.has(pid) && !isOthersJob);
  if (isChild || task.jobStatuses?.has(pid)) return undefined;
  if (task.isBash) printError(run, `pid ${pid} is not a child of this shell`);
  return NO_CHILD;
}
