/** The configuration of Alertmanager: which receivers get which alerts. @source config/config.go of prometheus/alertmanager */

import { objects, record, texts } from '../../lib/fields.ts';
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
  /** A silence may leave it out. Default: true. */
  readonly isEqual?: boolean;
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

/** While an alert matches `source`, those that match `target` and agree with it in the labels `equal` are muted. */
interface Inhibition {
  readonly source: readonly Matcher[];
  readonly target: readonly Matcher[];
  readonly equal: readonly string[];
}

export interface AlertConfig {
  readonly route: Route;
  readonly receivers: readonly Receiver[];
  readonly inhibitions?: readonly Inhibition[];
  /** Settings of routes that are not simulated. */
  readonly others?: readonly string[];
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
  inhibit_rules: yamlList(
    yamlStruct('config.plain', {
      name: YAML_STRING,
      'source_matchers target_matchers equal': yamlList(YAML_STRING),
      'source_match source_match_re target_match target_match_re': yamlMap(YAML_STRING),
    }),
    '[]config.InhibitRule',
  ),
  'global templates mute_time_intervals time_intervals tracing': YAML_ANY,
});

export function readAlertConfig(text = IMAGE_CONFIG): AlertConfig | string {
  const yaml = loadTypedYaml(text, CONFIG_FILE, 'v2');
  if (!yaml.ok) return `yaml: ${yaml.error}`;
  const top = (yaml.value ?? {}) as JsonObject;
  if (top['route'] === undefined) return 'no route provided in config';
  const receivers = objects(top['receivers']).map((one): Receiver => {
    const { name, webhook_configs, ...others } = one;
    const webhooks = objects(webhook_configs).map(({ url }) => String(url));
    const settings = objects(webhook_configs).flatMap(({ url: _url, send_resolved, ...rest }) => [
      ...Object.keys(rest),
      ...(send_resolved === false ? ['send_resolved: false'] : []),
    ]);
    return { name: String(name), webhooks, others: [...Object.keys(others), ...settings] };
  });
  const route = routeFrom(top['route'] as JsonObject, undefined);
  const inhibitions = objects(top, 'inhibit_rules').map((rule) => ({
    source: matchersFrom(rule, 'source_'),
    target: matchersFrom(rule, 'target_'),
    equal: texts(rule, 'equal'),
  }));
  const matchers = [...matchersOf(route), ...inhibitions.flatMap(({ source, target }) => [...source, ...target])];
  const [problem] = matchers.flatMap(({ isRegex, value }) => (isRegex && goRegexProblem(anchored(value))) || []);
  if (problem !== undefined) return problem;
  if (route.receiver === '') return 'root route must specify a default receiver';
  const unknown = receiversOf(route).find((name) => receivers.every((receiver) => receiver.name !== name));
  if (unknown !== undefined) return `undefined receiver ${goQuote(unknown)} used in route`;
  return { route, receivers, inhibitions, others: timeSettingsOf(record(top, 'route')) };
}

function receiversOf({ receiver, routes }: Route): readonly string[] {
  return [receiver, ...routes.flatMap(receiversOf)];
}

function matchersOf({ matchers, routes }: Route): readonly Matcher[] {
  return [...matchers, ...routes.flatMap(matchersOf)];
}

function timeSettingsOf(route: JsonObject): readonly string[] {
  const own = ['mute_time_intervals', 'active_time_intervals'].filter((name) => texts(route, name).length > 0);
  return [...own, ...objects(route, 'routes').flatMap(timeSettingsOf)];
}

const anchored = (pattern: string): string => `^(?:${pattern})$`;

/** A route inherits unset fields from its parent. */
function routeFrom(fields: JsonObject, parent: Route | undefined): Route {
  const duration = (name: string, defaultMs: number) => promDurationMs(String(fields[name] ?? '')) ?? defaultMs;
  const own: Route = {
    receiver: String(fields['receiver'] ?? parent?.receiver ?? ''),
    groupBy: Array.isArray(fields['group_by']) ? fields['group_by'].map(String) : (parent?.groupBy ?? []),
    groupWaitMs: duration('group_wait', parent?.groupWaitMs ?? 30_000),
    groupIntervalMs: duration('group_interval', parent?.groupIntervalMs ?? 300_000),
    repeatIntervalMs: duration('repeat_interval', parent?.repeatIntervalMs ?? 4 * 3_600_000),
    matchers: matchersFrom(fields, ''),
    goesOn: fields['continue'] === true,
    routes: [],
  };
  return { ...own, routes: objects(fields['routes']).map((one) => routeFrom(one, own)) };
}

function matchersFrom(fields: JsonObject, prefix: string): readonly Matcher[] {
  const pairs = (name: string, isRegex: boolean) =>
    Object.entries(record(fields, prefix + name)).map(
      ([label, value]): Matcher => ({ name: label, value: String(value), isRegex, isEqual: true }),
    );
  return [
    ...texts(fields, `${prefix}matchers`).flatMap(matcherFrom),
    ...pairs('match', false),
    ...pairs('match_re', true),
  ];
}

/** `severity="critical"`, `team=~a|b` */
export function matcherFrom(text: string): readonly Matcher[] {
  const [, name, op, value = ''] = /^([\w.]+)\s*(=~|!~|!=|=)\s*(.*)$/s.exec(text.trim()) ?? [];
  if (name === undefined || op === undefined) return [];
  return [{ name, value: value.replace(/^"(.*)"$/, '$1'), isRegex: op.includes('~'), isEqual: op.startsWith('=') }];
}

export function isMatching(matchers: readonly Matcher[], labels: Labels): boolean {
  return matchers.every(({ name, value, isRegex, isEqual = true }) => {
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

/** An alert that matches both sides of a rule is not muted by another that does, nor by itself. @source inhibit/inhibit.go */
export function inhibits({ inhibitions = [] }: AlertConfig, cause: Labels, muted: Labels): boolean {
  return inhibitions.some(
    ({ source, target, equal }) =>
      isMatching(source, cause) &&
      isMatching(target, muted) &&
      !(isMatching(source, muted) && isMatching(target, cause)) &&
      equal.every((name) => (cause[name] ?? '') === (muted[name] ?? '')),
  );
}
