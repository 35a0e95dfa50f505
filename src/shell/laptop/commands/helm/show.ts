/**
 * `helm show` and `helm lint`: prints and checks a chart.
 * @source helm pkg/action/show.go, lint.go, pkg/chart/v2/lint/rules
 */

import { toYaml } from '../../../../sim/k8s/kubectl/output/yaml.ts';
import { resolvePath } from '../../../../sim/k8s/kubectl/paths.ts';
import { errorMessage } from '../../../../sim/lib/engine/error-message.ts';
import { objects, text } from '../../../../sim/lib/fields.ts';
import { goQuote } from '../../../../sim/lib/go-quote.ts';
import { isRecord } from '../../../../sim/lib/is-record.ts';
import { isStrictVersion } from '../../../../sim/lib/versions/semver.ts';
import { perform } from '../../gateway/perform.ts';
import { type Chart, chartName, definitionsOf, isVersion, loadChart } from './chart.ts';
import { HelmError, NotSimulated } from './errors.ts';
import { mergeMaps, type Values } from './merge-maps.ts';
import { builtInChartOf } from './repositories/chart-files.ts';
import { givenValues, readChart } from './repositories/chart-source.ts';
import { processDependencies } from './repositories/dependencies.ts';
import type { HelmRun } from './run.ts';
import { checkSchemas, valuesProblem } from './schema.ts';
import { readYaml, readYamlMap } from './templates/format-functions.ts';
import { renderTemplates } from './templates/render.ts';
import { defaultCapabilities, templatesOf } from './templates/template-data.ts';
import { Coalescing, copyOf } from './values.ts';

export async function show(run: HelmRun): Promise<void> {
  const [name = ''] = run.flags.args;
  const what = run.command.slice('show '.length);
  const chart = await readChart(run, name);
  const isAll = what === 'all';
  const parts: string[] = [];
  if (isAll || what === 'chart') parts.push(toYaml(chart.metadata));
  const lacking = builtInChartOf(chart) === undefined ? '' : '# not simulated: the other values of the real chart\n';
  if ((isAll || what === 'values') && chart.valuesText !== undefined)
    parts.push(`${isAll ? '---\n' : ''}${lacking}${chart.valuesText}`);
  const readme = chart.files.find((file) => /^readme(\.md|\.txt)?$/i.test(file.name));
  if ((isAll || what === 'readme') && readme !== undefined) parts.push(`${isAll ? '---\n' : ''}${readme.data}`);
  if (isAll || what === 'crds')
    for (const { data } of definitionsOf(chart)) parts.push(`${data.startsWith('---') ? '' : '---\n'}${data}`);
  run.out(parts.map((part) => `${part}\n`).join(''));
}

type Severity = 'INFO' | 'WARNING' | 'ERROR';

interface LintMessage {
  readonly severity: Severity;
  readonly text: string;
}

export async function lint(run: HelmRun): Promise<void> {
  const { flags } = run;
  const paths = flags.args.length === 0 ? ['.'] : flags.args;
  const given = await givenValues(run);
  let failed = 0;
  let hasRemarks = false;
  for (const path of paths) {
    const directory = resolvePath(run.context, path);
    if (!(await perform(run.context.fs.exists(`${directory}/Chart.yaml`)))) {
      run.out(
        `==> Linting ${path}\nError unable to check Chart.yaml file in chart: stat ${path}/Chart.yaml: no such file or directory\n\n`,
      );
      failed++;
      continue;
    }
    const remarks = await lintChart(run, path, directory, given);
    const hasPassed = remarks.every(({ severity }) => severity === 'INFO');
    if (hasPassed && flags.is('quiet')) continue;
    hasRemarks ||= !hasPassed;
    run.out(`==> Linting ${path}\n`);
    for (const { severity, text: remark } of remarks)
      if (severity !== 'INFO' || !flags.is('quiet')) run.out(`[${severity}] ${remark}\n`);
    run.out('\n');
    if (remarks.some(({ severity }) => severity === 'ERROR' || (flags.is('strict') && severity === 'WARNING')))
      failed++;
  }
  const summary = `${paths.length} chart(s) linted, ${failed} chart(s) failed`;
  if (failed > 0) throw new HelmError(summary);
  if (hasRemarks || !flags.is('quiet')) run.out(`${summary}\n`);
}

async function lintChart(run: HelmRun, path: string, directory: string, given: Values): Promise<LintMessage[]> {
  const { fs } = run.context;
  const remarks: LintMessage[] = [];
  const say = (severity: Severity, about: string, problem: string) =>
    remarks.push({ severity, text: `${about}: ${problem}` });
  try {
    lintMetadata(readYamlMap(await perform(fs.readFile(`${directory}/Chart.yaml`))), (severity, problem) =>
      say(severity, 'Chart.yaml', problem),
    );
  } catch (error) {
    say('ERROR', 'Chart.yaml', `unable to parse YAML\n\t${errorMessage(error)}`);
  }
  if (!(await perform(fs.exists(`${directory}/values.yaml`)))) say('INFO', 'values.yaml', 'file does not exist');
  let chart: Chart;
  try {
    chart = await loadChart(run.context, path);
  } catch (error) {
    say('ERROR', 'templates/', errorMessage(error));
    say('ERROR', '', `unable to load chart\n\t${errorMessage(error)}`);
    return remarks;
  }
  if (chart.schema !== undefined && !run.flags.is('skip-schema-validation')) {
    const problem = valuesProblem(chart.schema, mergeMaps(chart.values, given));
    if (problem !== '') say('ERROR', 'values.yaml', problem);
  }
  const declared = objects(chart.metadata, 'dependencies').map((each) => text(each, 'name'));
  const present = chart.dependencies.map(chartName);
  if (chart.templates.length === 0) say('WARNING', 'templates/', 'directory does not exist');
  else await lintTemplates(run, chart, given, say);
  const undeclared = present.filter((name) => !declared.includes(name));
  if (undeclared.length > 0)
    say('ERROR', directory, `chart metadata is missing these dependencies: ${undeclared.join(',')}`);
  const absent = declared.filter((name) => !present.includes(name));
  if (absent.length > 0)
    say('WARNING', directory, `chart directory is missing these dependencies: ${absent.join(',')}`);
  return remarks;
}

function lintMetadata(metadata: Values, say: (severity: Severity, problem: string) => void): void {
  const [name, version, apiVersion] = ['name', 'version', 'apiVersion'].map((field) => text(metadata, field));
  if (name === '') say('ERROR', 'name is required');
  if (apiVersion === '') say('ERROR', 'apiVersion is required. The value must be either "v1" or "v2"');
  else if (apiVersion !== 'v1' && apiVersion !== 'v2')
    say('ERROR', `apiVersion '${apiVersion}' is not valid. The value must be either "v1" or "v2"`);
  const typed = (field: string) => {
    const value = metadata[field];
    const type = typeof value === 'number' ? 'float64' : typeof value === 'boolean' ? 'bool' : undefined;
    if (type !== undefined) say('ERROR', `${field} should be of type string but it's of type ${type}`);
  };
  typed('version');
  if (version === undefined || version === '') say('ERROR', 'version is required');
  else if (!isVersion(version)) say('ERROR', `version '${version}' is not a valid SemVer`);
  typed('appVersion');
  if (objects(metadata, 'maintainers').some((each) => text(each, 'name') === ''))
    say('ERROR', 'each maintainer requires a name');
  if (text(metadata, 'icon') === '') say('INFO', 'icon is recommended');
  if (!isStrictVersion(version ?? '')) say('WARNING', `version '${version}' is not a valid SemVerV2`);
}

async function lintTemplates(
  run: HelmRun,
  chart: Chart,
  given: Values,
  say: (severity: Severity, about: string, problem: string) => void,
): Promise<void> {
  const dependencies = { ...chart, dependencies: [...chart.dependencies] };
  let files: Map<string, string>;
  const capabilities = defaultCapabilities(run.flags.text('kube-version'));
  if (typeof capabilities === 'string') throw new HelmError(capabilities);
  try {
    processDependencies(dependencies, given, run.warn);
    const values = new Coalescing(run.warn).chart(dependencies, given);
    if (!run.flags.is('skip-schema-validation')) checkSchemas(dependencies, values);
    const release = { name: 'test-release', namespace: run.namespace, revision: 0, isUpgrade: false };
    files = await renderTemplates(() => templatesOf(dependencies, copyOf(values), release, capabilities), {
      environment: () => run.environment(),
      warn: run.warn,
    });
  } catch (error) {
    if (error instanceof NotSimulated) throw error;
    say('ERROR', 'templates/', errorMessage(error));
    return;
  }
  for (const { name } of chart.templates) {
    const extension = /\.[^./]*$/.exec(name)?.[0] ?? '';
    if (!['.yaml', '.yml', '.tpl', '.txt'].includes(extension))
      say('ERROR', name, `file extension '${extension}' not valid. Valid extensions are .yaml, .yml, .tpl, or .txt`);
    const content = files.get(`${chartName(chart)}/${name}`) ?? '';
    if (!/^\.ya?ml$/i.test(extension) || content.trim() === '') continue;
    const first = content.split('\n').find((line) => line.trim() !== '') ?? '';
    if (/^[ \t]/.test(first))
      say(
        'WARNING',
        name,
        `document starts with an illegal indent: ${goQuote(first)}, which may cause parsing problems`,
      );
    for (const document of content.split(/^---.*$/m)) {
      try {
        const object = readYaml(document);
        const kind = text(object, 'kind');
        const selects = /matchLabels|matchExpressions/.test(content);
        if (isRecord(object) && ['Deployment', 'ReplicaSet', 'DaemonSet', 'StatefulSet'].includes(kind) && !selects)
          say(
            'ERROR',
            name,
            `a ${kind} must contain matchLabels or matchExpressions, and ${goQuote(text(object, 'metadata', 'name'))} does not`,
          );
      } catch (error) {
        say('ERROR', name, `unable to parse YAML: ${errorMessage(error)}`);
        return;
      }
    }
  }
}
