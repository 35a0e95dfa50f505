/** values.yaml of kube-prometheus-stack. */
import { VERSIONS } from '../prometheus/manifest.ts';
import { RULE_GROUPS } from './rules.ts';

const exposed = (port: number, nodePort: number | '') => `  service:
    type: ClusterIP
    port: ${port}
    nodePort: ${nodePort || '""'}
  ingress:
    enabled: false
    ingressClassName: ""
    annotations: {}
    hosts: []`;

/** The objects that a Prometheus selects, as they are named in its spec. */
export const SELECTED = ['serviceMonitor', 'podMonitor', 'rule', 'probe', 'scrapeConfig'];

const ruleSwitches = [...new Set(RULE_GROUPS.map(({ value }) => `    ${value}: true`))];
const selectors = SELECTED.map(
  (kind) => `    ${kind}SelectorNilUsesHelmValues: true
    ${kind}Selector: {}
    ${kind}NamespaceSelector: {}`,
);

export const VALUES = `defaultRules:
  create: true
  rules:
${ruleSwitches.join('\n')}
  # Alerts to leave out: {Watchdog: true}
  disabled: {}
# More PrometheusRules by name, each with its groups.
additionalPrometheusRulesMap: {}
alertmanager:
  enabled: true
  config:
    global:
      resolve_timeout: 5m
    inhibit_rules:
      - {source_matchers: ['severity = critical'], target_matchers: ['severity =~ warning|info'], equal: [namespace, alertname]}
      - {source_matchers: ['severity = warning'], target_matchers: ['severity = info'], equal: [namespace, alertname]}
    route:
      group_by: [namespace]
      group_wait: 30s
      group_interval: 5m
      repeat_interval: 12h
      receiver: "null"
      routes:
        - receiver: "null"
          matchers: ['alertname = "Watchdog"']
    receivers:
      - name: "null"
${exposed(9_093, 30_903)}
  # Becomes the spec of the Alertmanager object.
  alertmanagerSpec:
    image: {registry: quay.io, repository: prometheus/alertmanager, tag: ${VERSIONS.alertmanager}}
    replicas: 1
    retention: 120h
grafana:
  enabled: true
  adminUser: admin
  # Random when empty.
  adminPassword: ""
${exposed(80, '')}
  persistence:
    enabled: false
    size: 10Gi
    storageClassName: ""
${['kubeApiServer', 'kubelet', 'kubeControllerManager', 'coreDns', 'kubeEtcd', 'kubeScheduler', 'kubeProxy', 'kubeStateMetrics', 'nodeExporter'].map((name) => `${name}:\n  enabled: true`).join('\n')}
prometheusOperator:
  enabled: true
  tls:
    enabled: true
  admissionWebhooks:
    enabled: true
    # Ignore when empty.
    failurePolicy: ""
prometheus:
  enabled: true
${exposed(9_090, 30_090)}
  # Becomes the spec of the Prometheus object.
  prometheusSpec:
    image: {registry: quay.io, repository: prometheus/prometheus, tag: ${VERSIONS.prometheus}}
    replicas: 1
    retention: 10d
    storageSpec: {}
    additionalScrapeConfigs: []
    # An empty selector selects the objects with the label release=RELEASE. With …NilUsesHelmValues: false it selects all.
${selectors.join('\n')}
`;
