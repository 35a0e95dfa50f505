/** Usage of nodes and containers, as Prometheus calculates it from the queries in the adapter's configuration. @source pkg/resourceprovider/provider.go of kubernetes-sigs/prometheus-adapter */

import { call, type Steps, StepsFailed } from '../../k8s/client/steps.ts';
import { list } from '../../lib/fields.ts';
import { unmarshal, unmarshalValue } from '../../lib/go-unmarshal.ts';
import type { AppResponse } from '../../lib/network/http.ts';
import { loadTypedYaml } from '../../lib/yaml/load.ts';
import { YAML_ANY, yamlStruct } from '../../lib/yaml/typed.ts';
import type { Pair, Points } from '../metrics-server/points.ts';
import { QUERY_ANSWER, SERIES } from '../shared/query-answer.ts';

interface ResourceRule {
  readonly containerQuery: string;
  readonly nodeQuery: string;
  readonly containerLabel: string;
  /** Label → the resource whose name it has. */
  readonly resources?: { readonly overrides?: Readonly<Record<string, { readonly resource: string }>> };
}

export interface Rules {
  readonly cpu: ResourceRule;
  readonly memory: ResourceRule;
}

const CONFIG_FILE = yamlStruct('config.MetricsDiscoveryConfig', {
  'rules externalRules': YAML_ANY,
  resourceRules: yamlStruct('config.ResourceRules', { 'cpu memory window': YAML_ANY }),
});
const WINDOW_MS = 300_000;

/** @returns the error if it cannot be decoded; undefined if it has no rules for CPU and memory */
export function readRules(text: string): Rules | string | undefined {
  const yaml = loadTypedYaml(text, CONFIG_FILE, 'v2');
  if (!yaml.ok) return `unable to parse metrics discovery config: yaml: ${yaml.error}`;
  const { resourceRules } = (yaml.value ?? {}) as { readonly resourceRules?: Partial<Rules> };
  return resourceRules?.cpu === undefined || resourceRules.memory === undefined ? undefined : (resourceRules as Rules);
}

export function hasOtherRules(text: string): boolean {
  const yaml = loadTypedYaml(text, CONFIG_FILE, 'v2');
  return yaml.ok && ['rules', 'externalRules'].some((name) => list(yaml.value, name).length > 0);
}

/** @param prometheus  `host:port` */
export function* usageOfAll(rules: Rules, resource: 'nodes' | 'pods', prometheus: string): Steps<Points> {
  const cpu = yield* valuesOf(rules, 'cpu', resource, prometheus);
  const memory = yield* valuesOf(rules, 'memory', resource, prometheus);
  const points = [...cpu].flatMap(([key, { atMs, value }]): (readonly [string, Pair])[] => {
    const memoryBytes = Math.floor(memory.get(key)?.value ?? 0);
    // Prometheus has calculated the rate already: the CPU time that it means since the beginning of the window.
    const last = { startedAtMs: 0, atMs, cpuSeconds: Math.max(0, value) * (WINDOW_MS / 1_000), memoryBytes };
    return memory.has(key) ? [[key, { last, before: { ...last, atMs: atMs - WINDOW_MS, cpuSeconds: 0 } }]] : [];
  });
  return new Map(points);
}

type Values = ReadonlyMap<string, { readonly atMs: number; readonly value: number }>;

/** By `node-1` or `default/web/nginx`. */
function* valuesOf(
  rules: Rules,
  measure: 'cpu' | 'memory',
  resource: 'nodes' | 'pods',
  prometheus: string,
): Steps<Values> {
  const rule = rules[measure];
  const failed = `unable to fetch node ${measure === 'cpu' ? 'CPU' : measure} metrics: unable to execute query`;
  const labelOf = (wanted: string) =>
    Object.entries(rule.resources?.overrides ?? {}).find(([, one]) => one.resource === wanted)?.[0] ?? wanted;
  const labels = resource === 'nodes' ? [labelOf('node')] : [labelOf('namespace'), labelOf('pod'), rule.containerLabel];
  const query = (resource === 'nodes' ? rule.nodeQuery : rule.containerQuery)
    .replaceAll('<<.GroupBy>>', labels.join(','))
    .replaceAll('<<.LabelMatchers>>', `${labels[0]}!=""`);
  const path = `/api/v1/query?query=${encodeURIComponent(query)}`;
  const answer = yield* call<AppResponse>(prometheus, { method: 'GET', path, headers: {} });
  if (!answer.ok) throw new StepsFailed(`${failed}: ${answer.error}`);
  const { status, body = '' } = answer.body;
  if (status !== 200) throw new StepsFailed(`${failed}: ${body}`);
  const read = unmarshal(body, QUERY_ANSWER);
  const series = read.ok ? unmarshalValue(read.value.data?.result, SERIES) : read;
  if (!series.ok) throw new StepsFailed(`${failed}: bad_response: ${series.error}`);
  return new Map(
    series.value.map(({ metric, value: [seconds = 0, text = 0] = [] }) => [
      labels.map((label) => metric[label] ?? '').join('/'),
      { atMs: Math.floor(Number(seconds) * 1_000), value: Number(text) },
    ]),
  );
}
