/**
 * Finds the values that a built-in chart drops. It has fewer values than the real chart, and helm ignores unknown values silently.
 * A value is dropped if no template reads it and the chart's values.yaml does not have it. One that values.yaml has only waits
 * for a switch such as `ingress.enabled`, as in the real chart.
 */

import { objects, text } from '../../../../sim/lib/fields.ts';
import { type Chart, chartName, readValues } from './chart.ts';
import { isTable, type Values } from './merge-maps.ts';
import { builtInChartOf } from './repositories/chart-files.ts';

/** Paths as `--set` writes them: `ingress.hosts[0].host`. */
type Paths = Set<string>;

/** A dropped map with more values than this is named as a whole. */
const MAX_NAMED_IN_MAP = 4;

export function hasBuiltInChart(chart: Chart): boolean {
  return builtInChartOf(chart) !== undefined || chart.dependencies.some(hasBuiltInChart);
}

/** Changes the maps in a value so that reading a key adds its path to `read`. */
export function recordReads(value: unknown, read: Paths, path = ''): void {
  if (Array.isArray(value)) for (const [index, item] of value.entries()) recordReads(item, read, `${path}[${index}]`);
  if (!isTable(value)) return;
  for (const [key, item] of Object.entries(value)) {
    const below = pathOf(path, key);
    recordReads(item, read, below);
    Object.defineProperty(value, key, {
      get() {
        read.add(below);
        return item;
      },
      set: (next) => Object.defineProperty(value, key, { value: next, writable: true }),
    });
  }
}

/** @returns a line for each built-in chart or subchart that has dropped values */
export function droppedValuesNotice(root: Chart, values: Values, readByTemplates: Paths): string {
  const charts = withSubcharts(root, values, '');
  const read = new Set([...readByTemplates, ...charts.flatMap(conditionsOf)]);
  // Every chart has its own copy of `global`, and one reader is enough.
  const globals = charts.map(({ path }) => pathOf(path, 'global'));
  const isRead = (path: string) => {
    const own = globals.find((global) => `${path}.`.startsWith(`${global}.`));
    return own === undefined ? read.has(path) : globals.some((global) => read.has(global + path.slice(own.length)));
  };
  const lines = charts.map((each) => {
    const builtIn = builtInChartOf(each.chart);
    if (builtIn === undefined) return '';
    const dropped = droppedIn(each.values, readValues(builtIn.values), each.path, isRead);
    if (dropped.length === 0) return '';
    return `not simulated: ${dropped.join(', ')} of the built-in chart ${builtIn.name}, accepted without any effect.\n`;
  });
  return lines.join('');
}

interface ChartWithValues {
  readonly chart: Chart;
  readonly values: unknown;
  /** Of its values, within those of the release. */
  readonly path: string;
}

function withSubcharts(chart: Chart, values: unknown, path: string): readonly ChartWithValues[] {
  const subcharts = chart.dependencies.flatMap((child) =>
    withSubcharts(child, isTable(values) ? values[chartName(child)] : {}, pathOf(path, chartName(child))),
  );
  return [{ chart, values, path }, ...subcharts];
}

/** The values that helm itself reads, such as `redis.enabled`. */
function conditionsOf({ chart, path }: ChartWithValues): readonly string[] {
  return objects(chart.metadata, 'dependencies')
    .flatMap((dependency) => text(dependency, 'condition').split(','))
    .map((condition) => condition.trim().split('.').reduce(pathOf, path));
}

function droppedIn(value: unknown, defaults: unknown, path: string, isRead: (path: string) => boolean): string[] {
  if (Array.isArray(value)) return value.flatMap((item, index) => droppedIn(item, {}, `${path}[${index}]`, isRead));
  if (!isTable(value)) return [];
  const known = isTable(defaults) ? defaults : {};
  return Object.entries(value).flatMap(([key, item]) => {
    const below = pathOf(path, key);
    const hasKnownKeys = isTable(known[key]) && Object.keys(known[key]).length > 0;
    if (isRead(below) || hasKnownKeys) return droppedIn(item, known[key], below, isRead);
    if (Object.hasOwn(known, key)) return [];
    const leaves = leavesOf(item, below);
    return leaves.length > MAX_NAMED_IN_MAP ? [below] : leaves;
  });
}

function leavesOf(value: unknown, path: string): string[] {
  return isTable(value) ? Object.entries(value).flatMap(([key, item]) => leavesOf(item, pathOf(path, key))) : [path];
}

function pathOf(parent: string, key: string): string {
  return (parent === '' ? '' : `${parent}.`) + key.replaceAll('.', '\\.');
}
