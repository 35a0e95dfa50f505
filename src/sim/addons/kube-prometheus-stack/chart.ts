/** @source prometheus-community/helm-charts charts/kube-prometheus-stack; grafana-community/helm-charts charts/grafana */
import type { KubeObject } from '../../k8s/api/types.ts';
import {
  account,
  type Identity,
  metadataOf,
  probe,
  service,
  workload,
} from '../../k8s/manifests/monitoring-objects.ts';
import type { PublishedChart } from '../../k8s/manifests/published-chart.ts';
import { inBlock, ingress, NAMESPACE, optional, RELEASE, template, when } from '../../k8s/manifests/templates.ts';
import { SERVER_RULES } from '../prometheus/manifest.ts';
import { exporterFiles } from './exporters.ts';
import { FULL_NAME, GROUP, monitor, NAME, part, subchart } from './names.ts';
import { operatorFiles } from './operator.ts';
import { ruleFiles } from './rules.ts';
import { SELECTED, VALUES } from './values.ts';

const PORT = 'http-web';
const SPEC = '.Values.prometheus.prometheusSpec';
const SCRAPE_CONFIGS = `${FULL_NAME}-prometheus-scrape-confg`;

/** The Service, ServiceMonitor and Ingress of a program with a web page. @param key  of its values */
function exposed(key: string, identity: Identity, selector: Identity['selector'], targetPort: number): string {
  const values = `.Values.${key}.service`;
  const port = `{{ ${values}.port }}`;
  const nodePort = inBlock(`if and (eq ${values}.type \`NodePort\`) ${values}.nodePort`, `{{ ${values}.nodePort }}`);
  const ports = [{ name: PORT, nodePort, port, targetPort }];
  const own = service({ ...identity, selector }, ports, undefined, { type: `{{ ${values}.type }}` });
  return `${template([own, monitor(identity, [{ port: PORT }])])}${ingress(`.Values.${key}.ingress`, identity.name, identity.name, port)}`;
}

/**
 * A Prometheus or an Alertmanager up to its spec. That is in `$spec`, where the given values replace the defaults.
 * @param converted  keys of the values that are not fields of the spec
 */
function instance(kind: string, identity: Identity, defaults: object, converted: readonly string[] = []): string {
  const key = kind.toLowerCase();
  const given = `.Values.${key}.${key}Spec`;
  const omitted = ['image', ...converted].map((name) => `"${name}"`).join(' ');
  const securityContext = { runAsUser: 1_000, runAsGroup: 2_000, runAsNonRoot: true, fsGroup: 2_000 };
  const spec = {
    portName: PORT,
    securityContext: { ...securityContext, seccompProfile: { type: 'RuntimeDefault' } },
    ...defaults,
  };
  const object = { apiVersion: GROUP, kind, metadata: metadataOf(identity) };
  return `{{- $spec := mergeOverwrite (fromJson \`${JSON.stringify(spec)}\`) (omit ${given} ${omitted}) }}
{{- with ${given}.image }}
{{- $_ := merge $spec (dict "version" .tag "image" (print .registry "/" .repository ":" .tag)) }}
{{- end }}
{{- $_ := set $spec "serviceAccountName" (print (include "${NAME}.fullname" .) "-${key}") }}
${template([object])}spec:
`;
}

function secret(metadata: KubeObject['metadata'], data: Readonly<Record<string, string>>): KubeObject {
  const encoded = Object.entries(data).map(([key, value]) => [key, `{{ ${value} | b64enc | quote }}`]);
  return { apiVersion: 'v1', kind: 'Secret', metadata, data: Object.fromEntries(encoded) };
}

const selectors = SELECTED.map(
  (kind) => `{{- if and (not $spec.${kind}Selector) ${SPEC}.${kind}SelectorNilUsesHelmValues }}
{{- $_ := set $spec "${kind}Selector" (dict "matchLabels" (dict "release" .Release.Name)) }}
{{- end }}
`,
);

const PROMETHEUS_SPEC = `${selectors.join('')}  {{- toYaml $spec | nindent 2 }}
  {{- with ${SPEC}.storageSpec }}
  storage: {{- toYaml . | nindent 4 }}
  {{- end }}
  {{- if ${SPEC}.additionalScrapeConfigs }}
  additionalScrapeConfigs:
    name: ${SCRAPE_CONFIGS}
    key: additional-scrape-configs.yaml
  {{- end }}
  {{- if .Values.alertmanager.enabled }}
  alerting:
    alertmanagers:
    - namespace: ${NAMESPACE}
      name: ${FULL_NAME}-alertmanager
      port: ${PORT}
      apiVersion: v2
  {{- end }}
`;

function prometheus(): string {
  const identity = part('prometheus');
  const own = ['storageSpec', 'additionalScrapeConfigs', ...SELECTED.map((kind) => `${kind}SelectorNilUsesHelmValues`)];
  const jobs = `${SPEC}.additionalScrapeConfigs`;
  const text = `ternary (toString ${jobs}) (toYaml ${jobs}) (kindIs \`string\` ${jobs})`;
  const selector = { 'app.kubernetes.io/name': 'prometheus', 'operator.prometheus.io/name': identity.name };
  return [
    template(account(identity, SERVER_RULES)),
    instance('Prometheus', identity, {}, own) + PROMETHEUS_SPEC,
    when(
      jobs,
      template([secret({ ...metadataOf(identity), name: SCRAPE_CONFIGS }, { 'additional-scrape-configs.yaml': text })]),
    ),
    exposed('prometheus', identity, selector, 9_090),
  ].join('');
}

function alertmanager(): string {
  const identity = part('alertmanager');
  const metadata = { ...metadataOf(identity), name: `alertmanager-${identity.name}` };
  return [
    template([...account(identity), secret(metadata, { 'alertmanager.yaml': 'toYaml .Values.alertmanager.config' })]),
    `${instance('Alertmanager', identity, { alertmanagerConfigSelector: {} })}  {{- toYaml $spec | nindent 2 }}\n`,
    exposed('alertmanager', identity, { 'app.kubernetes.io/name': 'alertmanager', alertmanager: identity.name }, 9_093),
  ].join('');
}

/** An upgrade keeps the random password. */
const PASSWORD = `{{- $old := lookup "v1" "Secret" .Release.Namespace (print .Release.Name "-grafana") | dig "data" "admin-password" "" | b64dec }}
{{- $password := .Values.grafana.adminPassword | default $old | default (randAlphaNum 40) | toString }}
`;

function grafana(): string {
  const identity = subchart('grafana');
  const { name } = identity;
  const fromSecret = (variable: string, key: string) => ({
    name: variable,
    valueFrom: { secretKeyRef: { name, key } },
  });
  const sidecar = (what: string, port: number) => ({
    name: `grafana-sc-${what}`,
    image: 'quay.io/kiwigrid/k8s-sidecar:2.5.0',
    env: [{ name: 'HEALTH_PORT', value: String(port) }],
  });
  const main = {
    name: 'grafana',
    image: 'docker.io/grafana/grafana:12.3.2',
    env: [
      fromSecret('GF_SECURITY_ADMIN_USER', 'admin-user'),
      fromSecret('GF_SECURITY_ADMIN_PASSWORD', 'admin-password'),
    ],
    ports: [{ name: 'grafana', containerPort: 3_000 }],
    readinessProbe: probe('/api/health', 'grafana'),
    volumeMounts: [{ name: 'storage', mountPath: '/var/lib/grafana' }],
  };
  const persistence = '.Values.grafana.persistence';
  const pod = {
    containers: [sidecar('dashboard', 8_081), sidecar('datasources', 8_082), main],
    securityContext: { fsGroup: 472, runAsGroup: 472, runAsNonRoot: true, runAsUser: 472 },
    volumes: [{ name: 'storage', emptyDir: {} }],
  };
  const volume = `{{ if ${persistence}.enabled }}persistentVolumeClaim: {claimName: ${name}}{{ else }}emptyDir: {}{{ end }}`;
  const claim = {
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata: metadataOf(identity),
    spec: {
      accessModes: ['ReadWriteOnce'],
      resources: { requests: { storage: `{{ ${persistence}.size }}` } },
      storageClassName: optional(`${persistence}.storageClassName`),
    },
  };
  const admin = metadataOf(subchart('grafana', { 'app.kubernetes.io/component': 'admin-secret' }));
  const login = secret(admin, { 'admin-user': '.Values.grafana.adminUser', 'admin-password': '$password' });
  return [
    PASSWORD +
      template([...account(identity), login, workload('Deployment', identity, pod)], { 'emptyDir: {}': volume }),
    when(`${persistence}.enabled`, template([claim])),
    exposed('grafana', identity, identity.selector, 3_000),
  ].join('');
}

const NOTES = `${NAME} has been installed. To see its pods:
  kubectl --namespace ${NAMESPACE} get pods -l "release=${RELEASE}"

To reach Prometheus at http://localhost:9090:
  kubectl --namespace ${NAMESPACE} port-forward svc/${FULL_NAME}-prometheus 9090:{{ .Values.prometheus.service.port }}
{{- if .Values.grafana.enabled }}

To read the password of Grafana's user '{{ .Values.grafana.adminUser }}', and to reach it:
  kubectl --namespace ${NAMESPACE} get secrets ${RELEASE}-grafana -o jsonpath="{.data.admin-password}" | base64 -d ; echo
  kubectl --namespace ${NAMESPACE} port-forward svc/${RELEASE}-grafana 3000:{{ .Values.grafana.service.port }}
not simulated: Grafana's dashboards. It only starts.
{{- end }}
{{- if .Values.defaultRules.create }}
not simulated: the real chart's recording rules, and all but its most common alerts.
{{- end }}
`;

export const kubePrometheusStackChart: PublishedChart = {
  name: NAME,
  description: 'Monitors a cluster with Prometheus, its operator, Alertmanager, exporters, alerts and Grafana.',
  home: 'https://github.com/prometheus-operator/kube-prometheus',
  keywords: ['operator', 'prometheus', 'kube-prometheus'],
  versions: { '88.5.3': 'v0.93.1', '87.21.0': 'v0.92.1' },
  values: VALUES,
  longestName: 26,
  files: (appVersion) => ({
    ...operatorFiles(appVersion),
    ...exporterFiles(),
    ...ruleFiles(),
    'templates/prometheus/prometheus.yaml': when('.Values.prometheus.enabled', prometheus()),
    'templates/alertmanager.yaml': when('.Values.alertmanager.enabled', alertmanager()),
    'templates/grafana.yaml': when('.Values.grafana.enabled', grafana()),
    'templates/NOTES.txt': NOTES,
  }),
};
