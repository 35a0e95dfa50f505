/** What the operator leaves without effect. Every field that is not listed here is told, which also finds the typos that the real schemas refuse. */

import type { KubeObject } from '../../k8s/api/types.ts';
import { objects, record } from '../../lib/fields.ts';
import { isRecord, type JsonObject } from '../../lib/is-record.ts';

/** Resources on which the operator does not act, by their version. */
export const IDLE_RESOURCES = {
  v1: ['probes', 'thanosrulers'],
  v1alpha1: ['alertmanagerconfigs', 'prometheusagents', 'scrapeconfigs'],
};

const names = (...lists: readonly string[]) => new Set(lists.flatMap((list) => list.split(/\s+/)));

const INSTANCE = `additionalArgs affinity configMaps containers externalUrl hostNetwork image imagePullPolicy imagePullSecrets
  initContainers listenLocal logFormat logLevel nodeSelector paused podMetadata portName priorityClassName replicas resources retention
  routePrefix secrets securityContext serviceAccountName storage terminationGracePeriodSeconds tolerations topologySpreadConstraints
  version volumeMounts volumes`;
const SELECTORS = ['serviceMonitor', 'podMonitor', 'rule', 'probe', 'scrapeConfig'].map(
  (kind) => `${kind}Selector ${kind}NamespaceSelector`,
);
const MONITOR = 'attachMetadata jobLabel namespaceSelector podTargetLabels sampleLimit selector';
/** They change nothing that can be seen here. */
const HARMLESS = 'automountServiceAccountToken tsdb walCompression';

const SPECS: Readonly<Record<string, ReadonlySet<string>>> = {
  Prometheus: names(
    `${INSTANCE} ${HARMLESS} additionalScrapeConfigs alerting enableAdminAPI enableFeatures evaluationInterval externalLabels podTargetLabels
    prometheusExternalLabelName replicaExternalLabelName retentionSize scrapeInterval scrapeTimeout serviceDiscoveryRole`,
    ...SELECTORS,
  ),
  Alertmanager: names(
    INSTANCE,
    HARMLESS,
    'alertmanagerConfigNamespaceSelector alertmanagerConfigSelector configSecret',
  ),
  ServiceMonitor: names(MONITOR, 'endpoints serviceDiscoveryRole targetLabels'),
  PodMonitor: names(MONITOR, 'podMetricsEndpoints'),
  PrometheusRule: names('groups'),
};

const ENDPOINT = names(
  `authorization basicAuth bearerTokenFile bearerTokenSecret enableHttp2 filterRunning followRedirects honorLabels honorTimestamps interval
  metricRelabelings params path port portNumber relabelings scheme scrapeTimeout targetPort tlsConfig trackTimestampsStaleness`,
);
const SELECTOR = names('matchExpressions matchLabels');
const NAMESPACES = names('any matchNames');
const RELABELING = names('action modulus regex replacement separator sourceLabels targetLabel');

/** @returns what follows `not simulated: `, or undefined if the operator acts on the whole object */
export function limitOf(object: KubeObject): string | undefined {
  const known = SPECS[object.kind];
  if (known === undefined) return `the kind ${object.kind}. The operator does not act on it.`;
  const { shards, ...spec } = record(object, 'spec');
  const fields = [
    ...(Number(shards ?? 1) > 1 ? ['spec.shards'] : []),
    ...others(spec, known, 'spec'),
    ...others(record(spec, 'selector'), SELECTOR, 'spec.selector'),
    ...others(record(spec, 'namespaceSelector'), NAMESPACES, 'spec.namespaceSelector'),
    ...['endpoints', 'podMetricsEndpoints'].flatMap((list) =>
      objects(spec, list).flatMap((endpoint, index) => othersOfEndpoint(endpoint, `spec.${list}[${index}]`)),
    ),
  ];
  if (fields.length === 0) return undefined;
  return `${fields.join(', ')} of a ${object.kind}. A real cluster acts on such a field, or refuses it as unknown.`;
}

function othersOfEndpoint(endpoint: JsonObject, path: string): string[] {
  const inRules = ['relabelings', 'metricRelabelings'].flatMap((list) =>
    objects(endpoint, list).flatMap((rule, index) => others(rule, RELABELING, `${path}.${list}[${index}]`)),
  );
  return [...others(endpoint, ENDPOINT, path), ...inRules];
}

/** Charts write many fields that are switched off or empty. */
function others(map: JsonObject, known: ReadonlySet<string>, path: string): string[] {
  const isSet = (value: unknown) =>
    isRecord(value) || Array.isArray(value) ? Object.keys(value).length > 0 : Boolean(value);
  return Object.keys(map).flatMap((name) => (known.has(name) || !isSet(map[name]) ? [] : `${path}.${name}`));
}
