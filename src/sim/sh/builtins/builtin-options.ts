/** The builtins `set`, `shopt` and `getopts`. */

import { quoteForListing } from '../expansion/quoting.ts';
import { setVariable } from '../expansion/values.ts';
import { assignmentLines } from '../expansion/variable-text.ts';
import { getVariable } from '../expansion/variables.ts';
import { write } from '../streams.ts';
import { PIPEFAIL, ShellError, type ShellRun, type Task } from '../task.ts';
import type { SimpleTool } from '../tool.ts';
import { builtinError, builtinOptions, usageError } from './builtin-usage.ts';
import { chooseOption, isOn, optionLetter, optionTable, SHOPT, setOption } from './shell-options.ts';

export const set: SimpleTool = (run, args) => {
  const { task } = run;
  if (args.length === 0) listVariables(run);
  for (let at = 0; at < args.length; at++) {
    const arg = args[at]!;
    if (arg === '-') for (const name of ['xtrace', 'verbose']) setOption(task, name, false);
    if (arg === '--' || arg === '-' || !/^[-+]/.test(arg)) {
      const rest = args.slice(arg.startsWith('-') ? at + 1 : at);
      if (arg !== '-' || rest.length > 0) task.args = rest;
      return 0;
    }
    const on = arg.startsWith('-');
    for (const letter of arg.slice(1)) {
      const name = letter === 'o' ? args[++at] : undefined;
      if (letter === 'o' && name === undefined) for (const one of longOptions(task)) showOption(run, one, true, !on);
      else if (!(name === undefined ? setShortOption(run, letter, on) : setLongOption(run, name, on))) {
        const option = `${arg.slice(0, 1)}${letter}`;
        if (!task.isBash)
          throw new ShellError(`illegal option ${option}${name === undefined ? '' : ` ${name}`}`, 2, 'set');
        return name === undefined
          ? usageError(run, 'set', `${option}: invalid option`)
          : builtinError(run, `${name}: invalid option name`, 2);
      }
    }
  }
  return 0;
};

function listVariables(run: ShellRun): void {
  const { task } = run;
  if (task.isBash) write(run, assignmentLines(run));
  else
    for (const name of [...new Set([...task.vars.keys(), 'IFS'])].sort())
      write(run, `${name}=${quoteForListing(task, task.vars.get(name) ?? ' \t\n')}\n`);
}

/** @returns false if the option does not exist */
export function setShortOption(run: ShellRun, letter: string, on: boolean): boolean {
  const { task } = run;
  const name = optionTable(task).find(([one]) => one === letter && one !== PIPEFAIL)?.[1];
  if (name === '') task.options = task.options.replaceAll(letter, '') + (on ? letter : '');
  else if (name !== undefined) chooseOption(run, name, on);
  return name !== undefined;
}

export function setLongOption(run: ShellRun, name: string, on: boolean): boolean {
  if (optionLetter(run.task, name) === undefined) return false;
  chooseOption(run, name, on);
  return true;
}

function longOptions(task: Task): string[] {
  return optionTable(task).flatMap(([, name]) => (name === '' ? [] : [name]));
}

/** Prints a row of a table, or the command that sets the option as it is. */
function showOption(run: ShellRun, name: string, isSetOption: boolean, asCommand: boolean): void {
  const on = isOn(run.task, name);
  if (!asCommand) write(run, `${name.padEnd(15)}${run.task.isBash ? '\t' : ' '}${on ? 'on' : 'off'}\n`);
  else write(run, isSetOption ? `set ${on ? '-' : '+'}o ${name}\n` : `shopt -${on ? 's' : 'u'} ${name}\n`);
}

export const shopt: SimpleTool = (run, args) => {
  const { task } = run;
  const options = builtinOptions(run, 'shopt', args, 'pqsuo');
  if (typeof options === 'number') return options;
  if (options.has('s') && options.has('u'))
    return builtinError(run, 'cannot set and unset shell options simultaneously');
  const changes = options.has('s') || options.has('u');
  const known = options.has('o') ? longOptions(task) : SHOPT;
  const show = (name: string) => options.has('q') || showOption(run, name, options.has('o'), options.has('p'));
  if (options.rest.length === 0)
    for (const name of known) if (!changes || isOn(task, name) === options.has('s')) show(name);
  let status = 0;
  for (const name of options.rest) {
    if (!known.includes(name))
      status = builtinError(run, `${name}: invalid ${options.has('o') ? '' : 'shell '}option name`);
    else if (changes) chooseOption(run, name, options.has('s'));
    else {
      show(name);
      if (!isOn(task, name)) status = 1;
    }
  }
  return status;
};

export const getopts: SimpleTool = (run, [letters, name, ...given]) => {
  const { task } = run;
  if (letters === undefined || name === undefined) {
    return usageError(run, 'getopts', task.isBash ? '' : 'usage: getopts optstring var [arg...]');
  }
  const args = given.length > 0 ? given : task.args;
  const isSilent = letters.startsWith(':');
  const say = (text: string) => getVariable(run, 'OPTERR') === '0' || write(run, text, 2);
  let index = Math.min(args.length + 1, Math.max(1, Number.parseInt(getVariable(run, 'OPTIND') ?? '', 10) || 1));
  if (task.optionAt >= (args[index - 1]?.length ?? 0)) task.optionAt = 0;
  const arg = args[index - 1];
  task.vars.delete('OPTARG');
  if (task.optionAt === 0) {
    if (arg === undefined || !/^-./.test(arg) || arg === '--') {
      setVariable(run, 'OPTIND', String(arg === '--' ? index + 1 : index));
      setVariable(run, name, '?');
      return 1;
    }
    task.optionAt = 1;
  }
  const letter = arg![task.optionAt++]!;
  const place = letter === ':' ? -1 : letters.indexOf(letter);
  const from = task.isBash ? `${task.name}: ` : '';
  let value = letter;
  if (place < 0) {
    value = '?';
    if (isSilent) setVariable(run, 'OPTARG', letter);
    else say(task.isBash ? `${from}illegal option -- ${letter}\n` : `Illegal option -${letter}\n`);
  } else if (letters[place + 1] === ':') {
    const attached = arg!.slice(task.optionAt);
    const argument = attached === '' ? args[index++] : attached;
    task.optionAt = 0;
    if (argument !== undefined) setVariable(run, 'OPTARG', argument);
    else {
      value = isSilent ? ':' : '?';
      if (isSilent) setVariable(run, 'OPTARG', letter);
      else say(task.isBash ? `${from}option requires an argument -- ${letter}\n` : `No arg for -${letter} option\n`);
    }
    if (argument !== undefined) index++;
  }
  if (task.optionAt >= arg!.length) {
    task.optionAt = 0;
    index++;
  }
  setVariable(run, 'OPTIND', String(index));
  if (!/^[A-Za-z_]\w*$/.test(name)) return builtinError(run, `${name}: bad variable name`);
  setVariable(run, name, value);
  return 0;
};
