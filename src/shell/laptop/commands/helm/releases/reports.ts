/**
 * Reports about releases: `status`, `list`, `history`, `get`, and the summary after an install.
 * @source helm pkg/cmd/status.go, list.go, history.go, get_*.go
 */

import { matchesSelector, parseSelector } from '../../../../../sim/k8s/api/selector.ts';
import { pathOf } from '../../../../../sim/k8s/kubectl/discovery.ts';
import { TablePrinter } from '../../../../../sim/k8s/kubectl/output/table.ts';
import { toYaml } from '../../../../../sim/k8s/kubectl/output/yaml.ts';
import { errorMessage } from '../../../../../sim/lib/engine/error-message.ts';
import { compareText, objects, record, text } from '../../../../../sim/lib/fields.ts';
import { sprintf } from '../../../../../sim/lib/go-template/format.ts';
import { isRecord, type JsonObject } from '../../../../../sim/lib/is-record.ts';
import { goEscape } from '../../../../../sim/lib/json-text.ts';
import { goRegex } from '../../../../../sim/lib/regex/go-regex.ts';
import { parseTime } from '../../../../../sim/lib/time/time.ts';
import { perform } from '../../../gateway/perform.ts';
import type { Chart } from '../chart.ts';
import { HelmError } from '../errors.ts';
import { nameProblem, reachable } from '../prepare.ts';
import type { HelmRun } from '../run.ts';
import { plainData } from '../templates/format-functions.ts';
import { formatGoTime } from '../templates/time-layout.ts';
import { Coalescing } from '../values.ts';
import type { Cluster, ReleaseObject } from './cluster.ts';
import { type Release, releaseJson } from './release.ts';
import { NOT_FOUND, Storage } from './storage.ts';

/** `Sun Nov 22 12:31:34 2026` */
const moment = (at: string | undefined): string => formatGoTime(parseTime(at) ?? 0, 'Mon Jan _2 15:04:05 2006');

/** Prints a value in the format of --output. @param asTable  formats it for the default format */
export function printAs(run: HelmRun, value: unknown, asTable: () => string): void {
  const format = run.flags.text('output') || 'table';
  if (format === 'json') run.out(`${goEscape(JSON.stringify(value))}\n`);
  else run.out(format === 'yaml' ? toYaml(value) : asTable());
}

/** Table with tabs between columns, each padded to its widest line; longer cells with several lines are truncated. */
export function columns(rows: readonly (readonly string[])[]): string {
  const widthOf = (cell = '') => Math.max(...cell.split('\n').map((line) => [...line].length));
  const widths = (rows[0] ?? []).map((_, i) => Math.max(...rows.map((row) => widthOf(row[i]))));
  const fitted = (cell: string, width = 0) =>
    cell.length > width && cell.includes('\n') ? `${cell.slice(0, width - 3)}...` : cell.padEnd(width);
  return `${rows.map((row) => row.map((cell, i) => fitted(cell, widths[i])).join('\t')).join('\n')}\n`;
}

export interface ReleaseDetail {
  /** Whether to include the chart, its values, hooks and manifests. */
  readonly isWhole?: boolean;
  /** Tables of the release's objects, from `resourceTables`. */
  readonly resources?: string;
  readonly hidesNotes?: boolean;
}

export function releaseText(run: HelmRun, release: Release, detail: ReleaseDetail = {}): string {
  const { name, info, namespace, version, chart, hooks, manifest } = release;
  const { isWhole = false, resources = '', hidesNotes = run.flags.is('hide-notes') } = detail;
  const lines = [`NAME: ${name}`, `LAST DEPLOYED: ${moment(info.last_deployed)}`, `NAMESPACE: ${namespace}`];
  lines.push(`STATUS: ${info.status}`, `REVISION: ${version}`);
  if (isWhole && run.command === 'get all') {
    const about = (field: string) => text(chart.metadata, field);
    lines.push(`CHART: ${about('name')}`, `VERSION: ${about('version')}`, `APP_VERSION: ${about('appVersion')}`);
  }
  lines.push(`DESCRIPTION: ${info.description ?? ''}`);
  if (resources !== '') lines.push(`RESOURCES:\n${resources}`);
  const tests = hooks.filter(({ events }) => events.includes('test'));
  if (tests.length === 0) lines.push('TEST SUITE: None');
  for (const { name: test, last_run } of tests.filter((hook) => hook.last_run.started_at !== undefined)) {
    lines.push(`TEST SUITE:     ${test}`, `Last Started:   ${moment(last_run.started_at)}`);
    lines.push(`Last Completed: ${moment(last_run.completed_at)}`, `Phase:          ${last_run.phase}`);
  }
  if (isWhole) {
    const computed = new Coalescing(run.warn).chart(chart, release.config ?? {});
    lines.push(`USER-SUPPLIED VALUES:\n${toYaml(userValues(release))}`);
    lines.push(`COMPUTED VALUES:\n${toYaml(plainData(computed))}`);
  }
  if (isWhole || info.description?.toLowerCase() === 'dry run complete') {
    lines.push(
      'HOOKS:',
      ...hooks.map((hook) => `---\n# Source: ${hook.path}\n${hook.manifest}`),
      `MANIFEST:\n${manifest}`,
    );
  }
  if (!hidesNotes && (info.notes ?? '') !== '') lines.push(`NOTES:\n${info.notes?.trim()}`);
  return `${lines.join('\n')}\n`;
}

/** Values that the user has set, or null. */
export function userValues({ config }: Release): unknown {
  return config === undefined || Object.keys(config).length === 0 ? null : plainData(config);
}

export async function status(run: HelmRun): Promise<void> {
  const cluster = await reachable(run);
  const release = await named(run, cluster);
  const items = await cluster.build(release.manifest, false);
  const isTable = run.flags.text('output') === 'table';
  const found = await resourcesOf(cluster, items, isTable);
  const { chart: _, ...rest } = releaseJson(release);
  const { info } = release;
  printAs(run, { ...rest, info: { ...info, resources: Object.fromEntries(found) } }, () => {
    const tables = [...found].map(([kind, objectsOfKind]) => {
      const printer = new TablePrinter({
        wide: false,
        noHeaders: false,
        withNamespace: false,
        kind: '',
        showLabels: false,
        labelColumns: [],
      });
      const printed = objectsOfKind.map((table) => {
        printer.add(table);
        return printer.flush();
      });
      return `==> ${kind}\n${printed.join('')}\n`;
    });
    return releaseText(run, release, { resources: tables.join(''), hidesNotes: false });
  });
}

const SELECTING = ['ReplicaSet', 'Deployment', 'StatefulSet', 'DaemonSet', 'Job'];

/** The release's objects grouped by version and kind, and their pods. */
async function resourcesOf(
  cluster: Cluster,
  items: readonly ReleaseObject[],
  isTable: boolean,
): Promise<Map<string, JsonObject[]>> {
  const found = new Map<string, JsonObject[]>();
  const add = (key: string, object: JsonObject) => found.set(key, [...(found.get(key) ?? []), object]);
  const { session } = cluster;
  const accept = isTable ? ({ accept: 'table' } as const) : {};
  const selectors = new Set<string>();
  for (const { resource, namespace, name, object } of items) {
    const path = pathOf(resource, namespace, name);
    const answer = await perform(session.object({ method: 'GET', path, ...accept })).catch(() => undefined);
    if (answer === undefined) continue;
    add(`${resource.version}/${resource.kind}`, answer);
    const labels = Object.entries(record(object, 'spec', 'selector', 'matchLabels'));
    const labelSelector = labels
      .map(([key, value]) => `${key}=${String(value)}`)
      .sort()
      .join(',');
    if (!SELECTING.includes(resource.kind) || labels.length === 0 || selectors.has(labelSelector)) continue;
    selectors.add(labelSelector);
    const pods = await perform(
      session.object({
        method: 'GET',
        path: `/api/v1/namespaces/${namespace}/pods`,
        query: { labelSelector },
        ...accept,
      }),
    );
    for (const pod of isTable ? [pods] : objects(pods, 'items')) add('v1/Pod(related)', pod);
  }
  return found;
}

/** The release and revision from the command line. */
async function named(run: HelmRun, cluster: Cluster): Promise<Release> {
  const [name = ''] = run.flags.args;
  if (nameProblem(name) !== undefined) throw new HelmError(`releaseContent: Release name is invalid: ${name}`);
  return new Storage(cluster.session, run.namespace).get(name, run.flags.number('revision'));
}

const STATES: readonly (readonly [flag: string, states: readonly string[]])[] = [
  ['deployed', ['deployed']],
  ['uninstalled', ['uninstalled']],
  ['uninstalling', ['uninstalling']],
  ['superseded', ['superseded']],
  ['failed', ['failed']],
  ['pending', ['pending-install', 'pending-upgrade', 'pending-rollback']],
];

export async function list(run: HelmRun): Promise<void> {
  const { flags } = run;
  const cluster = await reachable(run);
  const all = await new Storage(cluster.session, flags.is('all-namespaces') ? '' : run.namespace).list();
  const found = filterReleases(run, all);
  const offset = flags.number('offset');
  const shown = found.slice(offset, flags.number('max') > 0 ? offset + flags.number('max') : undefined);
  if (flags.is('short')) {
    const names = shown.map((each) => each.name);
    return printAs(run, names, () => names.map((each) => `${each}\n`).join(''));
  }
  const layout = flags.text('time-format');
  const rows = shown.map((each) => ({
    name: each.name,
    namespace: each.namespace,
    revision: String(each.version),
    updated:
      layout === ''
        ? goTime(each.info.last_deployed ?? '')
        : formatGoTime(parseTime(each.info.last_deployed) ?? 0, layout),
    status: each.info.status,
    chart: chartLabel(each.chart),
    app_version: text(each.chart.metadata, 'appVersion'),
  }));
  printAs(run, rows, () => {
    const header = ['NAME', 'NAMESPACE', 'REVISION', 'UPDATED', 'STATUS', 'CHART', 'APP VERSION'];
    return columns([...(flags.is('no-headers') ? [] : [header]), ...rows.map((row) => Object.values(row))]);
  });
}

/** Filters and sorts releases by the flags. */
function filterReleases({ flags }: HelmRun, all: readonly Release[]): Release[] {
  const wanted = STATES.filter(([flag]) => flags.is(flag)).flatMap(([, states]) => states);
  const selector = parseSelector(flags.text('selector'));
  if (!selector.ok) throw new HelmError(selector.error);
  const name = attempt(() => goRegex(flags.text('filter')));
  const isNewest = (each: Release) =>
    !all.some(
      (other) => other.name === each.name && other.namespace === each.namespace && other.version > each.version,
    );
  const deployedAt = ({ info }: Release) => parseTime(info.last_deployed) ?? 0;
  const found = all
    .filter((each) => name.test(each.name))
    .filter((each) => (wanted.length === 1 && wanted[0] === 'superseded') || isNewest(each))
    .filter(({ info }) => wanted.length === 0 || wanted.includes(info.status))
    .filter(({ labels }) => matchesSelector(selector.selector, labels))
    .sort((a, b) => (flags.is('date') ? deployedAt(a) - deployedAt(b) : compareText(a.name, b.name)));
  return flags.is('reverse') ? found.reverse() : found;
}

function attempt<T>(make: () => T): T {
  try {
    return make();
  } catch (error) {
    throw new HelmError(errorMessage(error));
  }
}

/** `ch-0.1.0` */
const chartLabel = ({ metadata }: Chart): string => `${text(metadata, 'name')}-${text(metadata, 'version')}`;

/** `2026-11-22 12:31:34.53 +0000 UTC` */
const goTime = (at: string): string => `${at.replace('T', ' ').replace(/Z$/, '')} +0000 UTC`;

export async function history(run: HelmRun): Promise<void> {
  const { flags } = run;
  const [name = ''] = flags.args;
  const cluster = await reachable(run);
  if (nameProblem(name) !== undefined) throw new HelmError(`release name is invalid: ${name}`);
  const revisions = (await new Storage(cluster.session, run.namespace).history(name))
    .slice(0, flags.number('max'))
    .reverse();
  if (revisions.length === 0) throw new HelmError(NOT_FOUND);
  const rows = revisions.map(({ version, info, chart }) => ({
    revision: version,
    updated: info.last_deployed,
    status: info.status,
    chart: chartLabel(chart),
    app_version: text(chart.metadata, 'appVersion'),
    description: info.description ?? '',
  }));
  printAs(run, rows, () => {
    const header = ['REVISION', 'UPDATED', 'STATUS', 'CHART', 'APP VERSION', 'DESCRIPTION'];
    return columns([header, ...rows.map((row) => Object.values({ ...row, updated: moment(row.updated) }).map(String))]);
  });
}

const labelText = (labels: JsonObject): string =>
  Object.keys(labels)
    .sort(compareText)
    .map((key) => `${key}=${String(labels[key])}`)
    .join(',');

/** `helm get all`, `get values` and so on. */
export async function get(run: HelmRun): Promise<void> {
  const { flags, command } = run;
  const cluster = await reachable(run);
  const release = await named(run, cluster);
  const { chart, info, hooks, manifest } = release;
  switch (command.slice('get '.length)) {
    case 'all':
      return run.out(releaseText(run, release, { isWhole: true }));
    case 'manifest':
      return run.out(`${manifest}\n`);
    case 'notes':
      return run.out((info.notes ?? '') === '' ? '' : `NOTES:\n${info.notes}\n`);
    case 'hooks':
      return run.out(hooks.map((hook) => `---\n# Source: ${hook.path}\n${hook.manifest}\n`).join(''));
    case 'values': {
      const isAll = flags.is('all');
      const values = isAll
        ? plainData(new Coalescing(run.warn).chart(chart, release.config ?? {}))
        : userValues(release);
      return printAs(run, values, () => `${isAll ? 'COMPUTED' : 'USER-SUPPLIED'} VALUES:\n${toYaml(values)}`);
    }
  }
  const dependencies = objects(chart.metadata, 'dependencies');
  const annotations = isRecord(chart.metadata['annotations']) ? chart.metadata['annotations'] : {};
  const about = {
    name: release.name,
    chart: text(chart.metadata, 'name'),
    version: text(chart.metadata, 'version'),
    appVersion: text(chart.metadata, 'appVersion'),
    ...(Object.keys(annotations).length > 0 ? { annotations } : {}),
    ...(Object.keys(release.labels).length > 0 ? { labels: release.labels } : {}),
    ...(dependencies.length > 0 ? { dependencies } : {}),
    namespace: release.namespace,
    revision: release.version,
    status: info.status,
    deployedAt: info.last_deployed?.replace(/\.\d+Z$/, 'Z'),
    ...(release.apply_method === undefined ? {} : { applyMethod: release.apply_method }),
  };
  const method = { ssa: 'server-side apply', csa: 'client-side apply' };
  printAs(run, about, () =>
    sprintf(
      'NAME: %s\nCHART: %s\nVERSION: %s\nAPP_VERSION: %s\nANNOTATIONS: %s\nLABELS: %s\nDEPENDENCIES: %s\nNAMESPACE: %s\n' +
        'REVISION: %v\nSTATUS: %s\nDEPLOYED_AT: %s\nAPPLY_METHOD: %s\n',
      [
        ...[
          about.name,
          about.chart,
          about.version,
          about.appVersion,
          labelText(annotations),
          labelText({ ...release.labels }),
        ],
        dependencies
          .map((each) => text(each, 'name'))
          .sort(compareText)
          .join(','),
        ...[about.namespace, about.revision, about.status, about.deployedAt],
        release.apply_method === undefined ? 'client-side apply (defaulted)' : method[release.apply_method],
      ],
    ),
  );
}
