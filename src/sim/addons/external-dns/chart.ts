/** @source kubernetes-sigs/external-dns charts/external-dns */

import { probe, service } from '../../k8s/manifests/monitoring-objects.ts';
import type { PublishedChart } from '../../k8s/manifests/published-chart.ts';
import {
  CONTAINER,
  changed,
  inBlock,
  NAMESPACE,
  optional,
  ownedBy,
  POD,
  RELEASE,
  template,
} from '../../k8s/manifests/templates.ts';
import { externalDnsObjects } from './manifest.ts';

const NAME = 'external-dns';
const FULL_NAME = `{{ include \`${NAME}.fullname\` . }}`;
const LABELS = { 'app.kubernetes.io/name': NAME, 'app.kubernetes.io/instance': RELEASE };
const IDENTITY = { name: FULL_NAME, namespace: NAMESPACE, selector: LABELS, labels: LABELS };

const VALUES = `logLevel: info
interval: 1m
sources: [service, ingress]
# sync also deletes records.
policy: upsert-only
registry: txt
txtOwnerId: ""
txtPrefix: ""
domainFilters: []
excludeDomains: []
extraArgs: {}
env: []
provider:
  name: aws
  # The container beside it, if the name is webhook.
  webhook:
    image:
      repository: ""
      tag: ""
    env: []
`;

const ARGS = [
  '--log-level={{ .Values.logLevel }}',
  '--interval={{ .Values.interval }}',
  inBlock('range .Values.sources', '--source={{ . }}'),
  '--policy={{ .Values.policy }}',
  '--registry={{ .Values.registry }}',
  inBlock('with .Values.txtOwnerId', '--txt-owner-id={{ . }}'),
  inBlock('with .Values.txtPrefix', '--txt-prefix={{ . }}'),
  inBlock('range .Values.domainFilters', '--domain-filter={{ . }}'),
  inBlock('range .Values.excludeDomains', '--exclude-domains={{ . }}'),
  '--provider={{ $provider.name }}',
  inBlock('range $key, $value := .Values.extraArgs', '{{ if kindIs `string` $key }}--{{ $key }}={{ end }}{{ $value }}'),
];

/** Older tutorials give the provider as a string. */
const PROVIDER = `{{- $provider := ternary (dict "name" .Values.provider) .Values.provider (kindIs "string" .Values.provider) }}
{{- $webhook := dict }}
{{- if eq $provider.name "webhook" }}
{{- $image := $provider.webhook.image }}
{{- if not (and $image.repository $image.tag) }}{{ fail "ERROR: webhook provider needs an image repository and a tag" }}{{ end }}
{{- $webhook = dict "name" "webhook" "image" (print $image.repository ":" $image.tag) "env" $provider.webhook.env }}
{{- end }}
`;

function objects(): string {
  const all = changed(ownedBy(IDENTITY, NAME, externalDnsObjects()), {
    Deployment: {
      [`${CONTAINER}.args`]: ARGS,
      [`${CONTAINER}.env`]: optional('.Values.env'),
      [`${CONTAINER}.ports`]: [{ name: 'http', containerPort: 7_979 }],
      [`${CONTAINER}.readinessProbe`]: probe('/healthz', 'http', { initialDelaySeconds: 5 }),
      [`${POD}.containers.1`]: optional('$webhook'),
    },
  });
  return template([...all, service(IDENTITY, [{ name: 'http', port: 7_979, targetPort: 'http' }])]);
}

const NOTES = `ExternalDNS {{ .Chart.AppVersion }} has been installed.
{{- if or (kindIs "string" .Values.provider) (ne .Values.provider.name "webhook") }}

not simulated: this provider. For the simulated cloud, install the chart in kube-system with these values:
provider:
  name: webhook
  webhook:
    image: {repository: registry.example.org/external-dns-webhook, tag: v1.0.0}
    env: [{name: CLOUD_TOKEN, valueFrom: {secretKeyRef: {name: cloud, key: token}}}]
{{- end }}
`;

export const externalDnsChart: PublishedChart = {
  name: NAME,
  description: 'Keeps DNS records for Services and Ingresses at a DNS provider.',
  home: 'https://github.com/kubernetes-sigs/external-dns/',
  keywords: ['dns', 'service', 'ingress'],
  versions: { '1.20.0': '0.20.0' },
  values: VALUES,
  files: () => ({ 'templates/deployment.yaml': PROVIDER + objects(), 'templates/NOTES.txt': NOTES }),
};
