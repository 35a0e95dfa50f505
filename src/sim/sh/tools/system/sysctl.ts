/** `sysctl`: reads and sets kernel parameters. */

import { isRealParameter, parameterPath, TUNABLE_PARAMETERS } from '../../../lib/linux/kernel-parameters.ts';
import { sysctlFiles, sysctlSettings } from '../../../lib/linux/sysctl-files.ts';
import { readText } from '../../files.ts';
import { write } from '../../streams.ts';
import { ShellError, type ShellRun } from '../../task.ts';
import type { SimpleTool } from '../../tool.ts';
import { NO_FILE, report } from '../files/file-messages.ts';
import { pathsIn } from '../operands.ts';
import { inDialect, notSimulated, readOptions, type ToolOptions } from '../options.ts';
import { regexOf } from '../search/regex.ts';

const LONG = {
  all: 'a',
  ignore: 'e',
  load: '?',
  names: 'N',
  quiet: 'q',
  system: '',
  values: 'n',
  write: 'w',
  binary: 'b',
  pattern: 'r',
  'dry-run': '',
};

const worst = (statuses: readonly number[]) => statuses.reduce((a, b) => Math.max(a, b), 0);

export const sysctl: SimpleTool = (run, args) => {
  const known = inDialect(run, { letters: 'neqwap::' }, { letters: 'NAXbf::r:', long: LONG });
  const options = readOptions(run, 'sysctl', args, known);
  if (typeof options === 'number') return options;
  const load = (files: readonly string[]) => worst(files.map((file) => loadFile(run, options, file)));
  if (options.has('system')) return load(sysctlFiles([...pathsIn(run, '/etc/sysctl.d'), ...pathsIn(run, '/etc')]));
  const file = options.get('p') ?? options.get('f') ?? options.get('load');
  const files = [...(file ? [file] : []), ...options.rest];
  if (file !== undefined) return load(files.length === 0 ? ['/etc/sysctl.conf'] : files);
  const words = [...'aAX'].some(options.has) ? run.io.sysctlNames() : options.rest;
  return worst(words.map((word) => runWord(run, options, word)));
};

/** A word is `name=value`, a name, or a directory of names. */
function runWord(run: ShellRun, options: ToolOptions, word: string): number {
  const [given = '', ...values] = word.split('=').map((part) => part.trim());
  const name = given.replaceAll('/', '.');
  if (values.length > 0) return showOrSet(run, options, name, values.join('='));
  if (options.has('w'))
    return report(run, 'sysctl', `"${word}" must be of the form name=value`, `error: malformed setting '${word}'`);
  const below = run.io.sysctlNames().filter((each) => each.startsWith(`${name}.`));
  return worst((below.length > 0 ? below : [name]).map((each) => showOrSet(run, options, each, undefined)));
}

function loadFile(run: ShellRun, options: ToolOptions, file: string): number {
  const text = readText(run, file);
  if (text === undefined)
    return report(run, 'sysctl', `cannot open "${file}": ${NO_FILE}`, `can't open '${file}': ${NO_FILE}`);
  if (options.has('system') && !options.has('q')) write(run, `* Applying ${file} ...\n`);
  return worst(sysctlSettings(text).map(([name, value]) => showOrSet(run, options, name, value)));
}

function showOrSet(run: ShellRun, options: ToolOptions, name: string, newValue: string | undefined): number {
  if (!regexOf(options.get('r') ?? '', true).test(name)) return 0;
  const value = run.io.sysctl(run, name);
  if (value === undefined) {
    if (isRealParameter(name)) return notSimulated(run, `the kernel parameter ${name}`);
    if (options.has('e')) return 0;
    return report(
      run,
      'sysctl',
      `cannot stat ${parameterPath(name)}: ${NO_FILE}`,
      `error: '${name}' is an unknown key`,
    );
  }
  if (newValue !== undefined) {
    const status = options.has('dry-run') ? 0 : set(run, name, newValue);
    if (status !== 0 || options.has('q')) return status;
  }
  if (options.has('b')) write(run, newValue ?? value);
  else write(run, options.has('N') ? `${name}\n` : `${options.has('n') ? '' : `${name} = `}${newValue ?? value}\n`);
  return 0;
}

/** Limits that a small value would make felt. */
const COUNTS = /^(fs\.(file-max|nr_open|aio-max-nr|inotify\.\w+)|kernel\.(pid_max|threads-max)|vm\.max_map_count)$/;
const FEW = 10_000;

function noteIfWithoutEffect(run: ShellRun, name: string, value: string): void {
  const isLow = Number(value) < Math.min(FEW, Number(TUNABLE_PARAMETERS.get(name)));
  if (COUNTS.test(name) && isLow) run.io.meetLimit(`not simulated: the effect of so low a ${name}`);
}

/** A value that is refused does not keep the others of its file from being set. */
function set(run: ShellRun, name: string, value: string): number {
  try {
    const problem = run.io.setSysctl(run, name, value)?.replace(/^./, (first) => first.toUpperCase());
    if (problem === undefined) {
      noteIfWithoutEffect(run, name, value);
      return 0;
    }
    return report(run, 'sysctl', `setting key "${name}": ${problem}`, `error setting key '${name}': ${problem}`);
  } catch (error) {
    if (!(error instanceof ShellError)) throw error;
    write(run, `${error.message}\n`, 2);
    return error.status;
  }
}
