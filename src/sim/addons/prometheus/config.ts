/** The configuration file of Prometheus, with its error messages. @source config/config.go of prometheus/prometheus */

import { encodeBase64 } from '../../lib/base64.ts';
import { record } from '../../lib/fields.ts';
import { goQuote } from '../../lib/go-quote.ts';
import type { JsonObject } from '../../lib/is-record.ts';
import { loadTypedYaml } from '../../lib/yaml/load.ts';
import { CONFIG_FILE, OTHER_DISCOVERY } from './file-types.ts';
import { labelRegexProblem } from './promql/label-regex.ts';
import { promDurationMs } from './promql/tokens.ts';
import type { Labels } from './promql/values.ts';
import { RELABEL_ACTIONS, type RelabelAction, type RelabelRule } from './scrape/relabel.ts';

export interface Config {
  readonly scrapeIntervalMs: number;
  readonly evaluationIntervalMs: number;
  readonly externalLabels: Labels;
  readonly ruleFiles: readonly string[];
  readonly scrapes: readonly ScrapeConfig[];
  readonly alertmanagers: readonly TargetConfig[];
  readonly alertRelabel: readonly RelabelRule[];
}

/** How targets are found and reached. */
export interface TargetConfig {
  readonly scheme: string;
  readonly timeoutMs: number;
  readonly tls: TlsConfig;
  /** The `Authorization` header, or the file with the bearer token. */
  readonly authorization: string;
  readonly tokenFile: string;
  readonly relabel: readonly RelabelRule[];
  readonly statics: readonly { readonly targets: readonly string[]; readonly labels: Labels }[];
  readonly kubernetes: readonly KubernetesDiscovery[];
}

export interface ScrapeConfig extends TargetConfig {
  readonly jobName: string;
  readonly intervalMs: number;
  readonly metricsPath: string;
  readonly params: Readonly<Record<string, readonly string[]>>;
  readonly honorLabels: boolean;
  readonly sampleLimit: number;
  readonly metricRelabel: readonly RelabelRule[];
}

export interface TlsConfig {
  readonly caFile: string;
  readonly certFile: string;
  readonly keyFile: string;
  readonly serverName: string;
  readonly insecureSkipVerify: boolean;
}

export const ROLES = ['pod', 'service', 'endpoints', 'endpointslice', 'node', 'ingress'] as const;
export type Role = (typeof ROLES)[number];

export interface KubernetesDiscovery {
  readonly role: Role;
  /** Empty: all. */
  readonly namespaces: readonly string[];
  readonly ownNamespace: boolean;
  readonly selectors: readonly { readonly role: string; readonly label: string; readonly field: string }[];
}

/** `notSimulated` names a setting that the real program knows. */
export type ConfigResult =
  | { readonly ok: true; readonly config: Config }
  | { readonly ok: false; readonly error: string }
  | { readonly ok: false; readonly notSimulated: string };

class ConfigError extends Error {}
class NotSimulated extends Error {}

export function readConfig(text: string, path: string): ConfigResult {
  const yaml = loadTypedYaml(text, CONFIG_FILE, 'v2');
  if (!yaml.ok) return { ok: false, error: `parsing YAML file ${path}: yaml: ${yaml.error}` };
  try {
    return { ok: true, config: configFrom(yaml.value) };
  } catch (problem) {
    if (problem instanceof NotSimulated) return { ok: false, notSimulated: problem.message };
    if (!(problem instanceof ConfigError)) throw problem;
    return { ok: false, error: `parsing YAML file ${path}: ${problem.message}` };
  }
}

function configFrom(document: unknown): Config {
  const top = record(document);
  const global = record(top['global']);
  for (const part of ['remote_write', 'remote_read', 'scrape_config_files']) {
    if (top[part] !== undefined) throw new NotSimulated(`${part} in the configuration of Prometheus`);
  }
  const intervalMs = durationFrom(global['scrape_interval'], 60_000);
  const timeoutMs = durationFrom(global['scrape_timeout'], Math.min(10_000, intervalMs));
  if (timeoutMs > intervalMs) throw new ConfigError('global scrape timeout greater than scrape interval');
  const scrapes = listFrom(top['scrape_configs'], 'scrape config section').map((one) =>
    scrapeFrom(one, intervalMs, timeoutMs),
  );
  const names = scrapes.map(({ jobName }) => jobName);
  const twice = names.find((name, i) => names.indexOf(name) !== i);
  if (twice !== undefined) throw new ConfigError(`found multiple scrape configs with job name ${goQuote(twice)}`);
  const alerting = record(top['alerting']);
  return Object.freeze({
    scrapeIntervalMs: intervalMs,
    evaluationIntervalMs: durationFrom(global['evaluation_interval'], 60_000),
    externalLabels: texts(global['external_labels']),
    ruleFiles: strings(top['rule_files']),
    scrapes,
    alertRelabel: rulesFrom(alerting['alert_relabel_configs'], 'alert relabeling rule'),
    alertmanagers: listFrom(alerting['alertmanagers'], 'Alertmanager config').map((one) => {
      const fields = record(one);
      return targetFrom(fields, durationFrom(fields['timeout'], 10_000));
    }),
  });
}

function scrapeFrom(input: unknown, globalMs: number, globalTimeoutMs: number): ScrapeConfig {
  const fields = record(input);
  const jobName = String(fields['job_name'] ?? '');
  if (jobName === '') throw new ConfigError('job_name is empty');
  const intervalMs = durationFrom(fields['scrape_interval'], globalMs);
  const timeoutMs = durationFrom(fields['scrape_timeout'], Math.min(globalTimeoutMs, intervalMs));
  if (timeoutMs > intervalMs) {
    const problem = 'scrape timeout greater than scrape interval for scrape config with job name';
    throw new ConfigError(`${problem} ${goQuote(jobName)}`);
  }
  const params = Object.entries((fields['params'] ?? {}) as JsonObject).map(([name, values]) => [
    name,
    strings(values),
  ]);
  return {
    ...targetFrom(fields, timeoutMs),
    jobName,
    intervalMs,
    metricsPath: String(fields['metrics_path'] ?? '/metrics'),
    params: Object.fromEntries(params) as ScrapeConfig['params'],
    honorLabels: fields['honor_labels'] === true,
    sampleLimit: Number(fields['sample_limit'] ?? 0),
    metricRelabel: rulesFrom(fields['metric_relabel_configs'], 'metric relabeling rule in scrape config'),
  };
}

function targetFrom(fields: JsonObject, timeoutMs: number): TargetConfig {
  const other = OTHER_DISCOVERY.find((name) => name in fields);
  if (other !== undefined) throw new NotSimulated(`${other} of Prometheus`);
  const tls = record(fields['tls_config']);
  const { type = 'Bearer', credentials, credentials_file } = texts(fields['authorization']);
  const { username, password } = texts(fields['basic_auth']);
  const token = credentials ?? fields['bearer_token'];
  if (username !== undefined && (token ?? credentials_file ?? fields['bearer_token_file']) !== undefined) {
    throw new ConfigError('at most one of basic_auth, oauth2, bearer_token & bearer_token_file must be configured');
  }
  return {
    scheme: String(fields['scheme'] ?? 'http'),
    timeoutMs,
    tls: {
      caFile: String(tls['ca_file'] ?? ''),
      certFile: String(tls['cert_file'] ?? ''),
      keyFile: String(tls['key_file'] ?? ''),
      serverName: String(tls['server_name'] ?? ''),
      insecureSkipVerify: tls['insecure_skip_verify'] === true,
    },
    authorization:
      username !== undefined
        ? `Basic ${encodeBase64(`${username}:${password ?? ''}`)}`
        : token !== undefined
          ? `${type} ${String(token)}`
          : '',
    tokenFile: String(credentials_file ?? fields['bearer_token_file'] ?? ''),
    relabel: rulesFrom(fields['relabel_configs'], 'target relabeling rule in scrape config'),
    statics: listFrom(fields['static_configs'], 'static config').map((one) => {
      const { targets, labels } = record(one);
      const bad = strings(targets).find((target) => target.includes('/'));
      if (bad !== undefined) throw new ConfigError(`${goQuote(bad)} is not a valid hostname`);
      return { targets: strings(targets), labels: texts(labels) };
    }),
    kubernetes: listFrom(fields['kubernetes_sd_configs'], 'kubernetes_sd config').map((one) => discoveryFrom(one)),
  };
}

function discoveryFrom(input: unknown): KubernetesDiscovery {
  const fields = record(input);
  if (fields['api_server'] !== undefined || fields['kubeconfig_file'] !== undefined) {
    throw new NotSimulated('api_server and kubeconfig_file in kubernetes_sd_configs');
  }
  const role = fields['role'];
  if (role === undefined) {
    throw new ConfigError('role missing (one of: pod, service, endpoints, endpointslice, node, ingress)');
  }
  if (!isRole(role)) throw new ConfigError(`unknown Kubernetes SD role ${goQuote(String(role))}`);
  const namespaces = record(fields['namespaces']);
  const selectors = listFrom(fields['selectors'], 'selector').map((one) => {
    const selector = record(one);
    return {
      role: String(selector['role']),
      label: String(selector['label'] ?? ''),
      field: String(selector['field'] ?? ''),
    };
  });
  return {
    role,
    namespaces: strings(namespaces['names']),
    ownNamespace: namespaces['own_namespace'] === true,
    selectors,
  };
}

function rulesFrom(input: unknown, what: string): readonly RelabelRule[] {
  return listFrom(input, what).map((one) => {
    const fields = record(one);
    const action = String(fields['action'] ?? 'replace').toLowerCase();
    if (!isAction(action)) throw new ConfigError(`unknown relabel action ${goQuote(action)}`);
    const regex = String(fields['regex'] ?? '(.*)');
    const problem = labelRegexProblem(regex);
    if (problem !== undefined) throw new ConfigError(problem);
    const targetLabel = String(fields['target_label'] ?? '');
    if (NEEDS_TARGET.has(action) && targetLabel === '') {
      throw new ConfigError(`relabel configuration for ${action} action requires 'target_label' value`);
    }
    const modulus = Number(fields['modulus'] ?? 0);
    if (action === 'hashmod' && modulus === 0) {
      throw new ConfigError('relabel configuration for hashmod requires non-zero modulus');
    }
    return {
      sourceLabels: strings(fields['source_labels']),
      separator: String(fields['separator'] ?? ';'),
      regex,
      modulus,
      targetLabel,
      replacement: String(fields['replacement'] ?? '$1'),
      action,
    };
  });
}

function listFrom(input: unknown, what: string): readonly unknown[] {
  if (!Array.isArray(input)) return [];
  if (input.some((one) => one === null)) throw new ConfigError(`empty or null ${what}`);
  return input;
}

function durationFrom(input: unknown, defaultMs: number): number {
  if (input === undefined) return defaultMs;
  const found = promDurationMs(String(input));
  if (found === undefined) throw new ConfigError(`not a valid duration string: ${goQuote(String(input))}`);
  return found === 0 ? defaultMs : found;
}

const NEEDS_TARGET: ReadonlySet<string> = new Set([
  'dropequal',
  'hashmod',
  'keepequal',
  'lowercase',
  'replace',
  'uppercase',
]);

function isRole(text: unknown): text is Role {
  return (ROLES as readonly unknown[]).includes(text);
}

function isAction(text: string): text is RelabelAction {
  return (RELABEL_ACTIONS as readonly string[]).includes(text);
}

function strings(input: unknown): readonly string[] {
  return Array.isArray(input) ? input.map(String) : input === undefined || input === null ? [] : [String(input)];
}

/** A map of texts. */
function texts(input: unknown): Readonly<Record<string, string>> {
  if (typeof input !== 'object' || input === null) return {};
  return Object.fromEntries(Object.entries(input).map(([name, value]) => [name, String(value)]));
}
