/** @source cert-manager/cert-manager deploy/charts/cert-manager */
import { account, head, type PublishedChart, podLabels, selector } from '../../k8s/manifests/published-chart.ts';
import { when } from '../../k8s/manifests/templates.ts';

const NAME = 'cert-manager';
const FULL_NAME = '{{ include "cert-manager.fullname" . }}';

const VALUES = `global:
  logLevel: 2
# Deprecated: use crds.enabled.
installCRDs: false
crds:
  enabled: false
replicaCount: 1
image:
  repository: quay.io/jetstack/cert-manager-controller
  # The chart's appVersion when empty.
  tag: ""
extraArgs: []
resources: {}
webhook:
  replicaCount: 1
cainjector:
  enabled: true
  replicaCount: 1
`;

interface Column {
  readonly name: string;
  readonly path: string;
}

const condition = (type: string): Column => ({ name: type, path: `.status.conditions[?(@.type == "${type}")].status` });

/** A custom resource without a detailed schema. */
function definition(
  kind: string,
  plural: string,
  columns: readonly Column[],
  group = '',
  scope = 'Namespaced',
): string {
  const full = `${group}cert-manager.io`;
  return `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: ${plural}.${full}
  annotations: {helm.sh/resource-policy: keep}
  labels: {{- include "cert-manager.labels" . | nindent 4 }}
spec:
  group: ${full}
  names: {kind: ${kind}, listKind: ${kind}List, plural: ${plural}, singular: ${kind.toLowerCase()}, categories: [cert-manager]${SHORT[kind] ?? ''}}
  scope: ${scope}
  versions:
    - name: v1
      served: true
      storage: true
      subresources: {status: {}}
      schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
      additionalPrinterColumns:
${columns.map(({ name, path }) => `        - {name: ${name}, type: string, jsonPath: '${path}'}\n`).join('')}        - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
`;
}

const SHORT: Readonly<Record<string, string>> = {
  Certificate: ', shortNames: [cert, certs]',
  CertificateRequest: ', shortNames: [cr, crs]',
};

const state: Column = { name: 'State', path: '.status.state' };

export const definitions = () => [
  definition('Certificate', 'certificates', [condition('Ready'), { name: 'Secret', path: '.spec.secretName' }]),
  definition('CertificateRequest', 'certificaterequests', [
    condition('Approved'),
    condition('Denied'),
    condition('Ready'),
    { name: 'Issuer', path: '.spec.issuerRef.name' },
    { name: 'Requester', path: '.spec.username' },
  ]),
  definition('Issuer', 'issuers', [condition('Ready')]),
  definition('ClusterIssuer', 'clusterissuers', [condition('Ready')], '', 'Cluster'),
  definition('Order', 'orders', [state], 'acme.'),
  definition('Challenge', 'challenges', [state, { name: 'Domain', path: '.spec.dnsName' }], 'acme.'),
];

interface Component {
  readonly suffix: string;
  readonly component: string;
  readonly container: string;
  readonly image: string;
  readonly values: string;
  readonly args: readonly string[];
  readonly ports: string;
}

function deployment({ suffix, component, container, image, values, args, ports }: Component): string {
  return `${head(NAME, 'apps/v1 Deployment', { suffix, component })}spec:
  replicas: {{ ${values}.replicaCount }}
${podLabels(NAME, component)}    spec:
      serviceAccountName: ${FULL_NAME}${suffix}
      securityContext: {runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
      containers:
        - name: ${container}
          image: ${image}
          args:
            - --v={{ .Values.global.logLevel }}
${args.map((arg) => `            ${arg}\n`).join('')}          ports:
            - {name: http-metrics, containerPort: 9402}
${ports}          {{- with ${values}.resources }}
          resources: {{- toYaml . | nindent 12 }}
          {{- end }}
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
            readOnlyRootFilesystem: true
          env:
            - {name: POD_NAMESPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
      nodeSelector: {kubernetes.io/os: linux}
`;
}

const image = (name: string) => `quay.io/jetstack/cert-manager-${name}:{{ .Chart.AppVersion }}`;

const ALL = "verbs: ['*']";

export const certManagerChart: PublishedChart = {
  name: NAME,
  description: 'A Helm chart for cert-manager',
  home: 'https://cert-manager.io',
  keywords: ['cert-manager', 'kube-lego', 'letsencrypt', 'tls'],
  versions: { 'v1.21.1': 'v1.21.1', 'v1.20.3': 'v1.20.3', 'v1.19.2': 'v1.19.2' },
  values: VALUES,
  files: () => ({
    'templates/crds.yaml': when('or .Values.crds.enabled .Values.installCRDs', definitions().join('---\n')),
    'templates/controller.yaml': deployment({
      suffix: '',
      component: 'controller',
      container: 'cert-manager-controller',
      image: '{{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}',
      values: '.Values',
      args: [
        '- --cluster-resource-namespace=$(POD_NAMESPACE)',
        '- --leader-election-namespace=kube-system',
        '{{- range .Values.extraArgs }}',
        '- {{ . }}',
        '{{- end }}',
      ],
      ports: '            - {name: http-healthz, containerPort: 9403}\n',
    }),
    'templates/cainjector.yaml': `{{- if .Values.cainjector.enabled }}
${account(NAME, { suffix: '-cainjector', component: 'cainjector' })}---
${deployment({
  suffix: '-cainjector',
  component: 'cainjector',
  container: 'cert-manager-cainjector',
  image: image('cainjector'),
  values: '.Values.cainjector',
  args: ['- --leader-election-namespace=kube-system'],
  ports: '',
})}{{- end }}
`,
    'templates/rbac.yaml': account(NAME, {
      component: 'controller',
      cluster: [
        `apiGroups: [cert-manager.io, acme.cert-manager.io], resources: ['*'], ${ALL}`,
        'apiGroups: [""], resources: [secrets], verbs: [get, list, watch, create, update, delete, patch]',
        'apiGroups: [""], resources: [events], verbs: [create, patch]',
        'apiGroups: [networking.k8s.io], resources: [ingresses, ingresses/finalizers], verbs: [get, list, watch, create, delete, update]',
      ],
    }),
    'templates/webhook.yaml': `${account(NAME, { suffix: '-webhook', component: 'webhook' })}---
${deployment({
  suffix: '-webhook',
  component: 'webhook',
  container: 'cert-manager-webhook',
  image: image('webhook'),
  values: '.Values.webhook',
  args: ['- --secure-port=10250'],
  ports: '            - {name: https, containerPort: 10250}\n',
})}---
${head(NAME, 'v1 Service', { suffix: '-webhook', component: 'webhook' })}spec:
  ports:
    - {name: https, port: 443, targetPort: https}
${selector(NAME, 'webhook')}`,
    'templates/NOTES.txt': `cert-manager {{ .Chart.AppVersion }} has been deployed successfully!

In order to begin issuing certificates, you will need to set up a ClusterIssuer
or Issuer resource (for example, by creating a 'letsencrypt-staging' issuer).
`,
  }),
};
