/** `sysctl`: reads and sets kernel parameters. */

import { sysctlFiles, sysctlSettings } from '../../../lib/linux/sysctl-files.ts';
import { readText } from '../../files.ts';
import { write } from '../../streams.ts';
import type { ShellRun } from '../../task.ts';
import type { SimpleTool } from '../../tool.ts';
import { NO_FILE, report } from '../files/file-messages.ts';
import { forEach, pathsIn } from '../operands.ts';
import { inDialect, readOptions, type ToolOptions } from '../options.ts';

const LONG = { all: 'a', ignore: 'e', load: '?', quiet: 'q', system: '', values: 'n', write: 'w' };

export const sysctl: SimpleTool = (run, args) => {
  const known = inDialect(run, { letters: 'neqwap::' }, { long: LONG, others: 'ANXbdfor' });
  const options = readOptions(run, 'sysctl', args, known);
  if (typeof options === 'number') return options;
  const load = (file: string) => loadFile(run, options, file);
  if (options.has('system'))
    return forEach(sysctlFiles([...pathsIn(run, '/etc/sysctl.d'), ...pathsIn(run, '/etc')]), load);
  const file = options.get('p') ?? options.get('load');
  if (file !== undefined) return load(file || options.rest[0] || '/etc/sysctl.conf');
  return forEach([...(options.has('a') ? run.io.sysctlNames() : []), ...options.rest], (word) => {
    const [name = '', ...values] = word.split('=').map((part) => part.trim());
    return showOrSet(run, options, name.replaceAll('/', '.'), values.length === 0 ? undefined : values.join('='));
  });
};

function loadFile(run: ShellRun, options: ToolOptions, file: string): number {
  const text = readText(run, file);
  if (text === undefined)
    return report(run, 'sysctl', `cannot open "${file}": ${NO_FILE}`, `can't open '${file}': ${NO_FILE}`);
  if (options.has('system') && !options.has('q')) write(run, `* Applying ${file} ...\n`);
  return sysctlSettings(text).reduce((status, [name, value]) => showOrSet(run, options, name, value) || status, 0);
}

function showOrSet(run: ShellRun, options: ToolOptions, name: string, newValue: string | undefined): number {
  const value = run.io.sysctl(run, name);
  if (value === undefined) {
    if (options.has('e')) return 0;
    const path = `/proc/sys/${name.replaceAll('.', '/')}`;
    return report(run, 'sysctl', `cannot stat ${path}: ${NO_FILE}`, `error: '${name}' is an unknown key`);
  }
  if (newValue !== undefined) {
    const problem = run.io.setSysctl(run, name, newValue);
    if (problem !== undefined) return report(run, 'sysctl', `error setting key '${name}': ${problem}`);
    if (options.has('q')) return 0;
  }
  write(run, `${options.has('n') ? '' : `${name} = `}${newValue ?? value}\n`);
  return 0;
}
