/**
 * Charts on the laptop's disk: a directory with Chart.yaml, values.yaml, templates/ and charts/.
 * @source helm pkg/chart/v2/chart.go, metadata.go, loader/load.go, loader/directory.go, pkg/ignore/rules.go
 */

import type { CommandContext } from '../../../../sim/k8s/kubectl/client.ts';
import { resolvePath } from '../../../../sim/k8s/kubectl/paths.ts';
import { errorMessage } from '../../../../sim/lib/engine/error-message.ts';
import { objects, text } from '../../../../sim/lib/fields.ts';
import { goQuote } from '../../../../sim/lib/go-quote.ts';
import { truth } from '../../../../sim/lib/go-template/values.ts';
import { isRecord, type JsonObject } from '../../../../sim/lib/is-record.ts';
import { matchesGlob } from '../../../../sim/lib/regex/glob.ts';
import { parseVersion, validVersion } from '../../../../sim/lib/versions/semver.ts';
import { parseRange } from '../../../../sim/lib/versions/semver-range.ts';
import { perform } from '../../gateway/perform.ts';
import { HelmError } from './errors.ts';
import { mergeMaps } from './merge-maps.ts';
import { unpackChart } from './repositories/archive.ts';
import { plainData, readYamlMap } from './templates/format-functions.ts';

export interface ChartFile {
  /** Path within the chart, such as `templates/web.yaml`. */
  readonly name: string;
  readonly data: string;
}

export interface Chart {
  metadata: JsonObject;
  readonly lock: JsonObject | null;
  readonly templates: readonly ChartFile[];
  values: JsonObject;
  /** values.yaml with its comments; absent in releases read from the cluster. */
  readonly valuesText?: string | undefined;
  readonly schema: string | undefined;
  /** All other files: a README, configuration for templates, CRDs in crds/. */
  readonly files: readonly ChartFile[];
  dependencies: Chart[];
}

export const chartName = (chart: Chart): string => text(chart.metadata, 'name');

/** Fields of Chart.yaml in the order in which releases store them; others are ignored. */
const FIELDS =
  'name home sources version description keywords maintainers icon apiVersion condition tags appVersion deprecated annotations ' +
  'kubeVersion dependencies type';
const DEPENDENCY = 'name version repository condition tags enabled import-values alias';

/** Replaces white space by spaces and removes characters that are not printable. */
const sanitized = (value: string): string => value.replace(/\s/g, ' ').replace(/[^\p{L}\p{M}\p{N}\p{P}\p{S} ]/gu, '');

/** Selects fields and converts numbers to strings, as in `appVersion: 1.0`. */
function pickFields(fields: string, object: JsonObject): JsonObject {
  const entries = fields.split(' ').flatMap((name) => {
    const value = object[name];
    if (name === 'repository') return [[name, text(object, name)] as const];
    if (value !== 0 && !truth(value)) return [];
    if (Array.isArray(value)) return [[name, value.map((each) => (typeof each === 'string' ? sanitized(each) : each))]];
    return [[name, ['number', 'string'].includes(typeof value) ? sanitized(String(value)) : value]];
  });
  return Object.fromEntries(entries);
}

export async function loadChart(context: CommandContext, name: string): Promise<Chart> {
  const directory = resolvePath(context, name);
  if (!(await perform(context.fs.isDirectory(directory))))
    return packedChart(await contentOf(context, directory), name);
  if (!(await perform(context.fs.exists(`${directory}/Chart.yaml`)))) {
    const path = `${directory}/Chart.yaml`;
    throw new HelmError(`unable to detect chart at ${path}: open ${path}: no such file or directory`);
  }
  return chartOf(await filesOf(context, directory));
}

/** Content of a text or binary file. */
export function contentOf({ fs }: CommandContext, path: string): Promise<string> {
  return perform(fs.readContent?.(path) ?? fs.readFile(path));
}

/** @param name  what error messages call the archive */
export function packedChart(content: string, name: string): Chart {
  const files = unpackChart(content);
  if (files === undefined)
    throw new HelmError(`file '${name}' does not appear to be a gzipped archive; got 'text/plain; charset=utf-8'`);
  return chartOf(files);
}

/** The files of a chart in a directory, without those that .helmignore excludes. */
export async function filesOf(context: CommandContext, directory: string): Promise<ChartFile[]> {
  const ignoreFile = `${directory}/.helmignore`;
  const rules = (await perform(context.fs.exists(ignoreFile))) ? await perform(context.fs.readFile(ignoreFile)) : '';
  const isIgnored = ignoring(rules);
  const found: ChartFile[] = [];
  const visit = async (prefix: string): Promise<void> => {
    for (const entry of await perform(context.fs.list(`${directory}/${prefix}`))) {
      const name = prefix + entry;
      const isDirectory = await perform(context.fs.isDirectory(`${directory}/${name}`));
      if (isIgnored(name, isDirectory)) continue;
      if (isDirectory) await visit(`${name}/`);
      else found.push({ name, data: (await contentOf(context, `${directory}/${name}`)).replace(/^\uFEFF/, '') });
    }
  };
  await visit('');
  return found;
}

function ignoring(text: string): (name: string, isDirectory: boolean) => boolean {
  const rules = [...text.split('\n'), 'templates/.?*']
    .map((line) => line.trim())
    .filter((line) => line !== '' && !line.startsWith('#'))
    .map((line) => {
      if (line.includes('**')) throw new HelmError('double-star (**) syntax is not supported');
      const isNegated = line.startsWith('!');
      const rule = line.replace(/^!/, '').replace(/\/$/, '');
      const isWhole = rule.includes('/');
      return {
        isNegated,
        isForDirectories: line.endsWith('/'),
        isWhole,
        pattern: rule.replace(/^\//, ''),
      };
    });
  return (name, isDirectory) => {
    for (const { isNegated, isForDirectories, isWhole, pattern } of rules) {
      const matches = matchesGlob(pattern, isWhole ? name : (name.split('/').at(-1) ?? ''));
      if (isNegated) {
        if ((isForDirectories && !isDirectory) || !matches) return true;
      } else if (matches && (isDirectory || !isForDirectories)) return true;
    }
    return false;
  };
}

/** Merges the values of all YAML documents in a file. */
export function readValues(data: string): JsonObject {
  return data.split(/^---.*$/m).reduce<JsonObject>((values, document) => {
    try {
      return mergeMaps(values, readYamlMap(document));
    } catch (error) {
      throw new HelmError(`cannot unmarshal yaml document: ${errorMessage(error)}`);
    }
  }, {});
}

function chartOf(files: readonly ChartFile[]): Chart {
  const file = (name: string) => files.find((each) => each.name === name)?.data;
  const about = file('Chart.yaml');
  if (about === undefined) throw new HelmError('Chart.yaml file is missing');
  const metadata = readMetadata(about);
  const values = file('values.yaml');
  const lock = file('Chart.lock');
  const own = ['Chart.yaml', 'Chart.lock', 'values.yaml', 'values.schema.json'];
  const chart: Chart = {
    metadata,
    lock: lock === undefined ? null : readYamlMap(lock),
    templates: files.filter(({ name }) => name.startsWith('templates/')),
    values: values === undefined ? {} : attempt('cannot load values.yaml', () => readValues(values)),
    valuesText: values,
    schema: file('values.schema.json'),
    files: files.filter(({ name }) => !own.includes(name) && !/^(templates|charts)\//.test(name)),
    dependencies: [],
  };
  const below = files.filter(({ name }) => /^charts\/[^_.]/.test(name));
  for (const name of new Set(below.map((each) => each.name.split('/')[1] ?? ''))) {
    const inner = below.filter((each) => each.name.startsWith(`charts/${name}/`));
    const packed = name.endsWith('.tgz') ? below.find((each) => each.name === `charts/${name}`)?.data : undefined;
    if (inner.length === 0 && packed === undefined) continue;
    const unpacked =
      packed === undefined
        ? inner.map((each) => ({ ...each, name: each.name.slice(name.length + 'charts//'.length) }))
        : (unpackChart(packed) ?? []);
    chart.dependencies.push(
      attempt(`error unpacking subchart ${name} in ${text(metadata, 'name')}`, () => chartOf(unpacked)),
    );
  }
  return chart;
}

function attempt<T>(what: string, make: () => T): T {
  try {
    return make();
  } catch (error) {
    throw new HelmError(`${what}: ${errorMessage(error)}`);
  }
}

/** @throws HelmError if Chart.yaml is invalid */
function readMetadata(data: string): JsonObject {
  const read = attempt('cannot load Chart.yaml', () => readYamlMap(data));
  const metadata = pickFields(FIELDS, { ...read, apiVersion: text(read, 'apiVersion') || 'v1' });
  if (isRecord(metadata['annotations'])) {
    const annotations = Object.entries(metadata['annotations']).map(([key, value]) => [key, String(value)]);
    metadata['annotations'] = plainData(Object.fromEntries(annotations));
  }
  const listed = (name: string, fields: string) => {
    if (metadata[name] !== undefined) metadata[name] = objects(metadata, name).map((each) => pickFields(fields, each));
  };
  listed('maintainers', 'name email url');
  listed('dependencies', DEPENDENCY);
  const problem = problemOf(metadata);
  if (problem !== undefined) throw new HelmError(`validation: ${problem}`);
  return metadata;
}

function problemOf(metadata: JsonObject): string | undefined {
  const [name, version] = [text(metadata, 'name'), text(metadata, 'version')];
  if (name === '') return 'chart.metadata.name is required';
  if (name.includes('/')) return `chart.metadata.name ${goQuote(name)} is invalid`;
  if (version === '') return 'chart.metadata.version is required';
  if (!isVersion(version)) return `chart.metadata.version ${goQuote(version)} is invalid`;
  if (!['', 'application', 'library'].includes(text(metadata, 'type')))
    return 'chart.metadata.type must be application or library';
  const names = objects(metadata, 'dependencies').map((each) => text(each, 'alias') || text(each, 'name'));
  const twice = names.find((each, i) => names.indexOf(each) !== i);
  return twice === undefined ? undefined : `more than one dependency with name or alias ${goQuote(twice)}`;
}

export function isVersion(version: string): boolean {
  return validVersion(version) !== undefined;
}

export function isInRange(range: string, version: string): boolean {
  try {
    return parseRange(range)(parseVersion(version));
  } catch {
    return false;
  }
}

/** CustomResourceDefinitions in crds/ of a chart and its subcharts, by their full paths. */
export function definitionsOf(chart: Chart, parent = ''): ChartFile[] {
  const path = parent + chartName(chart);
  const own = chart.files
    .filter(({ name }) => /^crds\/.*\.(ya?ml|json)$/.test(name))
    .map(({ name, data }) => ({ name: `${path}/${name}`, data }));
  return [...own, ...chart.dependencies.flatMap((each) => definitionsOf(each, `${path}/charts/`))];
}
