/**
 * The chart that a command line names, and the values from its files and flags.
 * @source helm pkg/action/install.go (LocateChart), pkg/cli/values/options.go
 */

import { resolvePath } from '../../../../../sim/k8s/kubectl/paths.ts';
import { errorMessage } from '../../../../../sim/lib/engine/error-message.ts';
import { text } from '../../../../../sim/lib/fields.ts';
import { isRecord } from '../../../../../sim/lib/is-record.ts';
import { perform } from '../../../gateway/perform.ts';
import { type Chart, loadChart, packedChart, readValues } from '../chart.ts';
import { HelmError } from '../errors.ts';
import { mergeMaps, type Values } from '../merge-maps.ts';
import type { HelmRun } from '../run.ts';
import { setValues, type ValueType } from '../set-values.ts';
import { checkDependencies } from './dependencies.ts';
import { downloadChart } from './download.ts';

/** The chart in a directory, a file, a repository or a registry. @throws HelmError if it does not exist */
export async function readChart(run: HelmRun, name: string): Promise<Chart> {
  const { context, flags } = run;
  if (flags.text('repo') === '') {
    if (await perform(context.fs.exists(resolvePath(context, name)))) return loadChart(context, name);
    if (/^[./]/.test(name)) throw new HelmError(`path "${name}" not found`);
  }
  const { file, content } = await downloadChart(run, name);
  return packedChart(content, file);
}

/** Loads a chart and checks that it can be installed and has all its dependencies. */
export async function installableChart(run: HelmRun, name: string): Promise<Chart> {
  const chart = await readChart(run, name);
  const type = text(chart.metadata, 'type');
  if (type === 'library') throw new HelmError(`${type} charts are not installable`);
  if (chart.metadata['deprecated'] === true) run.log('WARN', 'this chart is deprecated');
  checkDependencies(chart);
  return chart;
}

const SETTERS: readonly (readonly [flag: string, reading: ValueType])[] = [
  ['set-json', 'json'],
  ['set', 'typed'],
  ['set-string', 'string'],
  ['set-file', 'file'],
  ['set-literal', 'literal'],
];

/** Values from `-f`, then from the `--set` flags by type; later ones override earlier ones. */
export async function givenValues({ context, flags }: HelmRun): Promise<Values> {
  const read = async (path: string): Promise<string> => {
    if (path.trim() === '-') return perform(context.readStdin());
    if (/^https?:/.test(path)) return context.fetch(path);
    const file = resolvePath(context, path);
    if (await perform(context.fs.exists(file))) return perform(context.fs.readFile(file));
    throw new HelmError(`open ${path}: no such file or directory`);
  };
  let values: Values = {};
  for (const path of flags.list('values')) {
    const content = await read(path);
    try {
      values = mergeMaps(values, readValues(content));
    } catch (error) {
      throw new HelmError(`failed to parse ${path}: ${errorMessage(error)}`);
    }
  }
  for (const [flag, reading] of SETTERS) {
    for (const line of flags.given(flag)) {
      const files = new Map<string, string>();
      // `setValues` is synchronous, so the files are read beforehand.
      if (reading === 'file') for (const [, path = ''] of line.matchAll(/=([^,]*)/g)) files.set(path, await read(path));
      try {
        const whole: unknown = reading === 'json' && line.trim().startsWith('{') ? JSON.parse(line) : undefined;
        if (isRecord(whole)) values = mergeMaps(values, whole);
        else setValues(line, values, reading, (path) => files.get(path) ?? '');
      } catch (error) {
        const isWhole = line.trim().startsWith('{');
        if (reading === 'json') throw new HelmError(`failed parsing --set-json data ${isWhole ? 'JSON: ' : ''}${line}`);
        throw new HelmError(`failed parsing --${flag} data: ${errorMessage(error)}`);
      }
    }
  }
  return values;
}
