/** The configuration of Alertmanager: which receivers get which alerts. @source config/config.go of prometheus/alertmanager */

import { objects } from '../../lib/fields.ts';
import { goQuote } from '../../lib/go-quote.ts';
import type { JsonObject } from '../../lib/is-record.ts';
import { goRegexProblem, matchesGoRegex } from '../../lib/regex/go-regex.ts';
import { loadTypedYaml } from '../../lib/yaml/load.ts';
import {
  YAML_ANY,
  YAML_BOOL,
  YAML_STRING,
  type YamlType,
  yamlList,
  yamlMap,
  yamlStruct,
} from '../../lib/yaml/typed.ts';
import { promDurationMs } from '../prometheus/promql/tokens.ts';
import type { Labels } from '../prometheus/promql/values.ts';

export interface Matcher {
  readonly name: string;
  readonly value: string;
  readonly isRegex: boolean;
  readonly isEqual: boolean;
}

export interface Route {
  readonly receiver: string;
  /** `...`: all labels. */
  readonly groupBy: readonly string[];
  readonly groupWaitMs: number;
  readonly groupIntervalMs: number;
  readonly repeatIntervalMs: number;
  readonly matchers: readonly Matcher[];
  /** `continue`: also try the following routes. Saved sessions contain this name. */
  readonly goesOn: boolean;
  readonly routes: readonly Route[];
}

export interface Receiver {
  readonly name: string;
  readonly webhooks: readonly string[];
  /** Integrations that are not simulated, such as `slack_configs`. */
  readonly others: readonly string[];
}

export interface AlertConfig {
  readonly route: Route;
  readonly receivers: readonly Receiver[];
}

/** The configuration in the image. */
const IMAGE_CONFIG = `route: {receiver: web.hook, group_by: [alertname], group_wait: 30s, group_interval: 5m, repeat_interval: 1h}
receivers: [{name: web.hook, webhook_configs: [{url: 'http://127.0.0.1:5001/'}]}]
`;

const ROUTE: YamlType = yamlStruct('config.plain', {
  'receiver group_wait group_interval repeat_interval': YAML_STRING,
  'group_by matchers mute_time_intervals active_time_intervals': yamlList(YAML_STRING),
  'match match_re': yamlMap(YAML_STRING),
  continue: YAML_BOOL,
  routes: {
    kind: 'list',
    name: '[]*config.Route',
    get item() {
      return ROUTE;
    },
  },
});
const CONFIG_FILE = yamlStruct('config.plain', {
  route: ROUTE,
  receivers: yamlList(yamlStruct('config.plain', { name: YAML_STRING, '*': YAML_ANY }), '[]config.Receiver'),
  'global inhibit_rules templates mute_time_intervals time_intervals tracing': YAML_ANY,
});

export function readAlertConfig(text = IMAGE_CONFIG): AlertConfig | string {
  const yaml = loadTypedYaml(text, CONFIG_FILE, 'v2');
  if (!yaml.ok) return `yaml: ${yaml.error}`;
  const top = (yaml.value ?? {}) as JsonObject;
  if (top['route'] === undefined) return 'no route provided in config';
  const receivers = objects(top['receivers']).map((one): Receiver => {
    const { name, webhook_configs, ...others } = one;
    const webhooks = objects(webhook_configs).map(({ url }) => String(url));
    return { name: String(name), webhooks, others: Object.keys(others) };
  });
  const route = routeFrom(top['route'] as JsonObject, undefined);
  const [problem] = patternsOf(route).flatMap((pattern) => goRegexProblem(anchored(pattern)) ?? []);
  if (problem !== undefined) return problem;
  if (route.receiver === '') return 'root route must specify a default receiver';
  const unknown = receiversOf(route).find((name) => receivers.every((receiver) => receiver.name !== name));
  return unknown === undefined ? { route, receivers } : `undefined receiver ${goQuote(unknown)} used in route`;
}

function receiversOf({ receiver, routes }: Route): readonly string[] {
  return [receiver, ...routes.flatMap(receiversOf)];
}

function patternsOf({ matchers, routes }: Route): readonly string[] {
  return [...matchers.filter(({ isRegex }) => isRegex).map(({ value }) => value), ...routes.flatMap(patternsOf)];
}

const anchored = (pattern: string): string => `^(?:${pattern})$`;

/** A route inherits unset fields from its parent. */
function routeFrom(fields: JsonObject, parent: Route | undefined): Route {
  const duration = (name: string, defaultMs: number) => promDurationMs(String(fields[name] ?? '')) ?? defaultMs;
  const pairs = (name: string, isRegex: boolean) =>
    Object.entries((fields[name] ?? {}) as Labels).map(
      ([label, value]): Matcher => ({ name: label, value: String(value), isRegex, isEqual: true }),
    );
  const matchers = Array.isArray(fields['matchers']) ? fields['matchers'].map(String) : [];
  const own: Route = {
    receiver: String(fields['receiver'] ?? parent?.receiver ?? ''),
    groupBy: Array.isArray(fields['group_by']) ? fields['group_by'].map(String) : (parent?.groupBy ?? []),
    groupWaitMs: duration('group_wait', parent?.groupWaitMs ?? 30_000),
    groupIntervalMs: duration('group_interval', parent?.groupIntervalMs ?? 300_000),
    repeatIntervalMs: duration('repeat_interval', parent?.repeatIntervalMs ?? 4 * 3_600_000),
    matchers: [...matchers.flatMap(matcherFrom), ...pairs('match', false), ...pairs('match_re', true)],
    goesOn: fields['continue'] === true,
    routes: [],
  };
  return { ...own, routes: objects(fields['routes']).map((one) => routeFrom(one, own)) };
}

/** `severity="critical"`, `team=~a|b` */
export function matcherFrom(text: string): readonly Matcher[] {
  const [, name, op, value = ''] = /^([\w.]+)\s*(=~|!~|!=|=)\s*(.*)$/s.exec(text.trim()) ?? [];
  if (name === undefined || op === undefined) return [];
  return [{ name, value: value.replace(/^"(.*)"$/, '$1'), isRegex: op.includes('~'), isEqual: op.startsWith('=') }];
}

export function isMatching(matchers: readonly Matcher[], labels: Labels): boolean {
  return matchers.every(({ name, value, isRegex, isEqual }) => {
    const own = labels[name] ?? '';
    return (isRegex ? matchesGoRegex(anchored(value), own) : own === value) === isEqual;
  });
}

/** The routes that match an alert. */
export function routesFor(route: Route, labels: Labels): readonly Route[] {
  const found: Route[] = [];
  for (const inner of route.routes) {
    if (!isMatching(inner.matchers, labels)) continue;
    found.push(...routesFor(inner, labels));
    if (!inner.goesOn) break;
  }
  return found.length === 0 ? [route] : found;
}
