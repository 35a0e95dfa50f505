/** @source metallb/metallb charts/metallb */

import { account, head, type PublishedChart, podLabels } from '../../k8s/manifests/published-chart.ts';
import { yamlOf } from '../../lib/yaml/sorted-yaml.ts';
import { metallbObjects } from './manifest.ts';

const NAME = 'metallb';
const FULL_NAME = '{{ include "metallb.fullname" . }}';
const READ = 'verbs: [get, list, watch]';

const VALUES = `controller:
  # error, warn, info, debug
  logLevel: info
  image:
    repository: quay.io/metallb/controller
    # The chart's appVersion when empty.
    tag: ""
  nodeSelector: {}
  tolerations: []
speaker:
  enabled: true
  logLevel: info
  image:
    repository: quay.io/metallb/speaker
    tag: ""
  nodeSelector: {}
  tolerations: []
`;

const env = (...fields: readonly string[]) =>
  fields
    .map((field) => {
      const [name, path] = field.split(' ');
      return `            - {name: ${name}, valueFrom: {fieldRef: {fieldPath: ${path}}}}\n`;
    })
    .join('');

const PROBES = `          livenessProbe: {httpGet: {path: /metrics, port: monitoring}, initialDelaySeconds: 10}
          readinessProbe: {httpGet: {path: /metrics, port: monitoring}, initialDelaySeconds: 10}
`;

const podPlacement = (part: string) => `      nodeSelector:
        kubernetes.io/os: linux
        {{- with .Values.${part}.nodeSelector }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
`;

const image = (part: string) =>
  `{{ .Values.${part}.image.repository }}:{{ .Values.${part}.image.tag | default .Chart.AppVersion }}`;

const CONTROLLER = `${head(NAME, 'apps/v1 Deployment', { suffix: '-controller', component: 'controller' })}spec:
${podLabels(NAME, 'controller')}    spec:
      serviceAccountName: ${FULL_NAME}-controller
      terminationGracePeriodSeconds: 0
      securityContext: {runAsNonRoot: true, runAsUser: 65534, fsGroup: 65534}
      containers:
        - name: controller
          image: ${image('controller')}
          args: [--port=7472, --log-level={{ .Values.controller.logLevel }}]
          env:
            - {name: METALLB_ML_SECRET_NAME, value: ${FULL_NAME}-memberlist}
            - {name: METALLB_DEPLOYMENT, value: ${FULL_NAME}-controller}
          ports:
            - {name: monitoring, containerPort: 7472}
            - {name: webhook-server, containerPort: 9443}
${PROBES}          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: cert, mountPath: /tmp/k8s-webhook-server/serving-certs, readOnly: true}
      volumes:
        - {name: cert, secret: {secretName: metallb-webhook-cert}}
${podPlacement('controller')}      {{- with .Values.controller.tolerations }}
      tolerations: {{- toYaml . | nindent 8 }}
      {{- end }}
`;

const SPEAKER = `{{- if .Values.speaker.enabled }}
${head(NAME, 'apps/v1 DaemonSet', { suffix: '-speaker', component: 'speaker' })}spec:
${podLabels(NAME, 'speaker')}    spec:
      serviceAccountName: ${FULL_NAME}-speaker
      terminationGracePeriodSeconds: 0
      hostNetwork: true
      containers:
        - name: speaker
          image: ${image('speaker')}
          args: [--port=7472, --log-level={{ .Values.speaker.logLevel }}]
          env:
${env('METALLB_NODE_NAME spec.nodeName', 'METALLB_HOST status.hostIP', 'METALLB_ML_BIND_ADDR status.podIP', 'METALLB_POD_NAME metadata.name')}            - name: METALLB_ML_LABELS
              value: app.kubernetes.io/name=metallb,app.kubernetes.io/component=speaker
            - {name: METALLB_ML_SECRET_KEY_PATH, value: /etc/ml_secret_key}
          ports:
            - {name: monitoring, containerPort: 7472}
            - {name: memberlist-tcp, containerPort: 7946}
            - {name: memberlist-udp, containerPort: 7946, protocol: UDP}
${PROBES}          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL], add: [NET_RAW]}
          volumeMounts:
            - {name: memberlist, mountPath: /etc/ml_secret_key}
            - {name: metallb-excludel2, mountPath: /etc/metallb}
      volumes:
        - {name: memberlist, secret: {secretName: ${FULL_NAME}-memberlist}}
        - {name: metallb-excludel2, configMap: {name: metallb-excludel2}}
${podPlacement('speaker')}      tolerations:
        - {key: node-role.kubernetes.io/master, effect: NoSchedule, operator: Exists}
        - {key: node-role.kubernetes.io/control-plane, effect: NoSchedule, operator: Exists}
        {{- with .Values.speaker.tolerations }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
{{- end }}
`;

/** The manifest's objects of these kinds, in the namespace of the release. */
function fromManifest(...kinds: readonly string[]): string {
  return metallbObjects('')
    .filter(({ kind }) => kinds.includes(kind))
    .map((object) => yamlOf(object).replaceAll('namespace: metallb-system', 'namespace: {{ .Release.Namespace }}'))
    .join('---\n');
}

const SERVICE = `apiVersion: v1
kind: Service
metadata:
  name: metallb-webhook-service
  namespace: {{ .Release.Namespace }}
  labels: {{- include "metallb.labels" . | nindent 4 }}
spec:
  ports:
    - {port: 443, targetPort: 9443}
  selector:
    {{- include "metallb.selectorLabels" . | nindent 4 }}
    app.kubernetes.io/component: controller
`;

const settings =
  'ipaddresspools, l2advertisements, bgppeers, bgpadvertisements, bfdprofiles, communities, servicel2statuses, servicebgpstatuses';

export const metallbChart: PublishedChart = {
  name: NAME,
  description: 'A network load-balancer implementation for Kubernetes using standard routing protocols',
  home: 'https://metallb.universe.tf',
  versions: { '0.15.3': 'v0.15.3', '0.15.2': 'v0.15.2', '0.14.9': 'v0.14.9' },
  values: VALUES,
  files: () => ({
    'crds/crds.yaml': fromManifest('CustomResourceDefinition'),
    'templates/controller.yaml': CONTROLLER,
    'templates/rbac.yaml': [
      account(NAME, {
        suffix: '-controller',
        component: 'controller',
        cluster: [
          `apiGroups: [""], resources: [services, namespaces, nodes], ${READ}`,
          'apiGroups: [""], resources: [services/status], verbs: [update]',
          'apiGroups: [""], resources: [events], verbs: [create, patch]',
          `apiGroups: [admissionregistration.k8s.io], resources: [validatingwebhookconfigurations], verbs: [create, delete, get, list, patch, update, watch]`,
          `apiGroups: [apiextensions.k8s.io], resources: [customresourcedefinitions], verbs: [create, delete, get, list, patch, update, watch]`,
        ],
        namespaced: [
          'apiGroups: [""], resources: [secrets], verbs: [create, delete, get, list, patch, update, watch]',
          `apiGroups: [apps], resources: [deployments], ${READ}`,
          `apiGroups: [metallb.io], resources: [${settings}], ${READ}`,
          'apiGroups: [metallb.io], resources: [ipaddresspools/status], verbs: [update]',
        ],
      }),
      account(NAME, {
        suffix: '-speaker',
        component: 'speaker',
        cluster: [
          `apiGroups: [""], resources: [services, endpoints, nodes, namespaces], ${READ}`,
          `apiGroups: [discovery.k8s.io], resources: [endpointslices], ${READ}`,
          'apiGroups: [""], resources: [events], verbs: [create, patch]',
          `apiGroups: [metallb.io], resources: [servicel2statuses, servicel2statuses/status], verbs: ['*']`,
        ],
        namespaced: [
          `apiGroups: [""], resources: [pods, secrets, configmaps], ${READ}`,
          `apiGroups: [metallb.io], resources: [${settings}], ${READ}`,
        ],
      }),
    ].join('---\n'),
    'templates/speaker.yaml': SPEAKER,
    'templates/webhooks.yaml': `${SERVICE}---
${fromManifest('Secret', 'ConfigMap', 'ValidatingWebhookConfiguration')}`,
    'templates/NOTES.txt': `MetalLB is now running in the cluster.

Now you can configure it via its CRs. Please refer to the metallb official docs
on how to use the CRs.
`,
  }),
};
