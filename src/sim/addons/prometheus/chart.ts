/** @source prometheus-community/helm-charts charts/{prometheus,kube-state-metrics,prometheus-node-exporter} */
import type { KubeObject } from '../../k8s/api/types.ts';
import type { Identity } from '../../k8s/manifests/monitoring-objects.ts';
import type { PublishedChart } from '../../k8s/manifests/published-chart.ts';
import { changed, NAMESPACE, RELEASE, template, when } from '../../k8s/manifests/templates.ts';
import { yamlOf } from '../../lib/yaml/sorted-yaml.ts';
import { nodeExporterObjects, stateMetricsObjects } from '../kube-state-metrics/manifest.ts';
import {
  alertmanagerObjects,
  alertmanagers,
  GLOBAL,
  pushgatewayObjects,
  RULE_FILES,
  serverObjects,
  VERSIONS,
} from './manifest.ts';
import { SCRAPE_CONFIGS } from './scrape-configs.ts';

function identityOf(name: string, app: string, component?: string): Identity {
  const selector = {
    'app.kubernetes.io/name': app,
    'app.kubernetes.io/instance': RELEASE,
    ...(component !== undefined && { 'app.kubernetes.io/component': component }),
  };
  const labels = { ...selector, 'app.kubernetes.io/managed-by': 'Helm' };
  return { name, namespace: NAMESPACE, selector, labels };
}

function whereEnabled(part: string, text: string): string {
  return when(`index .Values "${part}" "enabled"`, text);
}

const SERVER = '{{ include `prometheus.fullname` . }}-server';

const VOLUME = `{{ if .Values.server.persistentVolume.enabled }}persistentVolumeClaim: {claimName: ${SERVER}}{{ else }}emptyDir: {}{{ end }}`;
const CLAIM = `{{- with .Values.server.persistentVolume }}
{{- if .enabled }}
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: ${SERVER.replace('` .', '` $')}
  namespace: {{ $.Release.Namespace }}
spec:
  accessModes: [ReadWriteOnce]
  resources: {requests: {storage: {{ .size }}}}
  {{- with .storageClass }}
  storageClassName: {{ . }}
  {{- end }}
{{- end }}
{{- end }}
`;
const NO_CLAIM = `{{- if not .Values.alertmanager.persistence.enabled }}
      - emptyDir: {}
        name: storage
{{- end }}
`;
const CLAIM_TEMPLATES = `{{- with .Values.alertmanager.persistence }}
{{- if .enabled }}
  volumeClaimTemplates:
  - metadata: {name: storage}
    spec:
      accessModes: [ReadWriteOnce]
      resources: {requests: {storage: {{ .size }}}}
{{- end }}
{{- end }}
`;

const VALUES = `server:
  replicaCount: 1
  # How long samples are kept.
  retention: 15d
  global:
${yamlOf(GLOBAL).replace(/^/gm, '    ').trimEnd()}
  persistentVolume:
    enabled: true
    size: 8Gi
    # The default StorageClass when empty.
    storageClass: ""
  service:
    type: ClusterIP
    servicePort: 80
  resources: {}
# By job; \`enabled: false\` leaves one out.
scrapeConfigs:
${yamlOf(SCRAPE_CONFIGS).replace(/^/gm, '  ').trimEnd()}
# More of them, as text.
extraScrapeConfigs: ""
serverFiles:
  alerting_rules.yml: {}
  recording_rules.yml: {}
  prometheus.yml:
    rule_files:
${yamlOf(RULE_FILES).replace(/^/gm, '      ').trimEnd()}
alertmanager:
  enabled: true
  persistence:
    enabled: true
    size: 2Gi
kube-state-metrics:
  enabled: true
prometheus-node-exporter:
  enabled: true
prometheus-pushgateway:
  enabled: true
`;

const CONFIG = `apiVersion: v1
kind: ConfigMap
metadata:
  name: ${SERVER}
  namespace: ${NAMESPACE}
data:
  {{- range $file, $content := omit .Values.serverFiles "prometheus.yml" }}
  {{ $file }}: |
    {{- toYaml $content | nindent 4 }}
  {{- end }}
  prometheus.yml: |
    global:
      {{- toYaml .Values.server.global | nindent 6 }}
    {{- with index .Values.serverFiles "prometheus.yml" }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
    scrape_configs:
    {{- range $job, $config := .Values.scrapeConfigs }}
    {{- if ne (toString $config.enabled) "false" }}
    - job_name: {{ $config.job_name | default $job }}
      {{- toYaml (omit $config "enabled" "job_name") | nindent 6 }}
    {{- end }}
    {{- end }}
    {{- with .Values.extraScrapeConfigs }}
    {{- tpl . $ | nindent 4 }}
    {{- end }}
    {{- if .Values.alertmanager.enabled }}
    alerting:
      alertmanagers:
${yamlOf(alertmanagers(NAMESPACE, RELEASE)).replace(/^/gm, '      ').trimEnd()}
    {{- end }}
`;

const NOTES = `The Prometheus server can be accessed via port {{ .Values.server.service.servicePort }} on the following DNS name from within your cluster:
${SERVER}.${NAMESPACE}.svc.cluster.local

From your machine, forward a port:
  kubectl --namespace ${NAMESPACE} port-forward svc/${SERVER} 9090:{{ .Values.server.service.servicePort }}
{{- if not .Values.server.persistentVolume.enabled }}

WARNING: Persistence is disabled. You will lose your data when the Server pod is terminated.
{{- end }}
`;

export const prometheusChart: PublishedChart = {
  name: 'prometheus',
  description: 'Prometheus is a monitoring system and time series database.',
  home: 'https://prometheus.io/',
  keywords: ['monitoring', 'prometheus'],
  versions: { '29.27.0': VERSIONS.prometheus, '28.0.0': 'v3.8.0', '27.50.0': 'v3.8.0' },
  values: VALUES,
  files: (appVersion) => ({
    'templates/cm.yaml': CONFIG,
    'templates/server.yaml': template(serverObjects(identityOf(SERVER, 'prometheus', 'server'), appVersion), {
      'replicas: 1': 'replicas: {{ .Values.server.replicaCount }}',
      'retention.time=15d': 'retention.time={{ .Values.server.retention }}',
      'port: 80\n': 'port: {{ .Values.server.service.servicePort }}\n',
      'spec:\n  ports:': 'spec:\n  type: {{ .Values.server.service.type }}\n  ports:',
      'name: prometheus-server\n':
        'name: prometheus-server\n        resources: {{- toYaml .Values.server.resources | nindent 10 }}\n',
      'emptyDir: {}': VOLUME,
    }),
    'templates/pvc.yaml': CLAIM,
    'templates/alertmanager.yaml': whereEnabled(
      'alertmanager',
      `${template(alertmanagerObjects(identityOf(`${RELEASE}-alertmanager`, 'alertmanager')), {
        '      - emptyDir: {}\n        name: storage\n': NO_CLAIM,
      })}${CLAIM_TEMPLATES}`,
    ),
    'templates/kube-state-metrics.yaml': whereEnabled(
      'kube-state-metrics',
      template(
        stateMetricsObjects(identityOf(`${RELEASE}-kube-state-metrics`, 'kube-state-metrics'), VERSIONS.stateMetrics),
      ),
    ),
    'templates/node-exporter.yaml': whereEnabled(
      'prometheus-node-exporter',
      template(
        nodeExporterObjects(
          identityOf(`${RELEASE}-prometheus-node-exporter`, 'prometheus-node-exporter'),
          VERSIONS.nodeExporter,
        ),
      ),
    ),
    'templates/pushgateway.yaml': whereEnabled(
      'prometheus-pushgateway',
      template(pushgatewayObjects(identityOf(`${RELEASE}-prometheus-pushgateway`, 'prometheus-pushgateway'))),
    ),
    'templates/NOTES.txt': NOTES,
  }),
};

const exporter = (
  name: string,
  description: string,
  versions: PublishedChart['versions'],
  objects: (identityOf: Identity, version: string) => readonly KubeObject[],
  values = '',
): PublishedChart => ({
  name,
  description,
  home: 'https://github.com/prometheus-community/helm-charts',
  versions,
  values,
  files: (appVersion) => ({
    'templates/all.yaml': template(
      changed(objects(identityOf(`{{ include \`${name}.fullname\` . }}`, name), `v${appVersion}`), {
        Deployment: { 'spec.replicas': '{{ .Values.replicas }}' },
      }),
    ),
  }),
});

export const kubeStateMetricsChart = exporter(
  'kube-state-metrics',
  'Install kube-state-metrics to generate and expose cluster-level metrics',
  { '8.4.0': '2.20.0' },
  stateMetricsObjects,
  'replicas: 1\n',
);
export const nodeExporterChart = exporter(
  'prometheus-node-exporter',
  'A Helm chart for prometheus node-exporter',
  { '4.56.0': '1.12.1' },
  nodeExporterObjects,
);
