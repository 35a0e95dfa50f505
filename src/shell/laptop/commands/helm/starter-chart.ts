/**
 * The chart that `helm create` writes. Its files, values, named templates and objects have the names that tutorials expect; the templates are our own.
 * `NAME` is replaced by the chart's name.
 */
import { namedTemplates } from '../../../../sim/k8s/manifests/named-templates.ts';

const CHART = `apiVersion: v2
name: NAME
description: A Helm chart for Kubernetes
type: application
version: 0.1.0
appVersion: "1.27"
`;

const IGNORED = `# helm package leaves out the files that match these patterns.
.git/
.gitignore
*~
*.bak
*.orig
*.swp
*.tmp
`;

const VALUES = `# To change a value for one release: helm install RELEASE ./NAME --set replicaCount=2

# Objects are named RELEASE-NAME. The first key replaces the second half, the other the whole name.
nameOverride: ""
fullnameOverride: ""

# The container.
image:
  repository: nginx
  # Empty means the appVersion in Chart.yaml.
  tag: ""
  pullPolicy: IfNotPresent
resources: {}
securityContext: {}
volumeMounts: []
readinessProbe:
  httpGet:
    path: /
    port: http
livenessProbe:
  httpGet:
    path: /
    port: http

# The pods.
podLabels: {}
podAnnotations: {}
podSecurityContext: {}
imagePullSecrets: []
volumes: []
affinity: {}
nodeSelector: {}
tolerations: []
serviceAccount:
  # Empty means the name of the other objects, or the account "default" if none is created.
  name: ""
  create: true
  automount: true
  annotations: {}

# The number of pods: fixed, unless the autoscaler is enabled.
replicaCount: 1
autoscaling:
  enabled: false
  minReplicas: 1
  maxReplicas: 100
  targetCPUUtilizationPercentage: 80

# How clients reach the pods. The container listens on the same port.
service:
  type: ClusterIP
  port: 80
ingress:
  enabled: false
  className: ""
  annotations: {}
  tls: []
  hosts:
    - host: chart-example.local
      paths:
        - path: /
          pathType: ImplementationSpecific
httpRoute:
  enabled: false
  annotations: {}
  parentRefs:
    - name: gateway
      sectionName: http
  hostnames:
    - chart-example.local
  rules:
    - matches:
        - path:
            type: PathPrefix
            value: /headers
`;

const HELPERS = `${namedTemplates('NAME')}
{{/* The account that the pods run as. */}}
{{- define "NAME.serviceAccountName" }}
  {{- $account := .Values.serviceAccount }}
  {{- $account.name | default (ternary (include "NAME.fullname" .) "default" $account.create) }}
{{- end }}
`;

/** First lines of an object's manifest, with the chart's labels. */
const head = (apiVersion: string, kind: string, name = '{{ template "NAME.fullname" . }}') => `apiVersion: ${apiVersion}
kind: ${kind}
metadata:
  name: ${name}
  labels: {{- include "NAME.labels" . | nindent 4 }}`;

const DEPLOYMENT = `${head('apps/v1', 'Deployment')}
spec:
  {{- /* With an autoscaler, an upgrade must not reset the number of pods. */}}
  {{- if .Values.autoscaling.enabled | not }}
  replicas: {{ .Values.replicaCount }}
  {{- end }}
  selector:
    matchLabels: {{- include "NAME.selectorLabels" . | nindent 6 }}
  template:
    metadata:
      labels: {{- include "NAME.labels" . | nindent 8 }}
        {{- range $key, $value := .Values.podLabels }}
        {{ $key }}: {{ quote $value }}
        {{- end }}
      {{- if .Values.podAnnotations }}
      annotations: {{- toYaml .Values.podAnnotations | nindent 8 }}
      {{- end }}
    spec:
      serviceAccountName: {{ template "NAME.serviceAccountName" . }}
      containers:
        - name: {{ .Chart.Name }}
          image: "{{ .Values.image.repository }}:{{ coalesce .Values.image.tag .Chart.AppVersion }}"
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          ports:
            - name: http
              protocol: TCP
              containerPort: {{ .Values.service.port }}
          {{- /* Each of these values becomes the field of the same name, unless it is empty. */}}
          {{- range $field := list "resources" "securityContext" "volumeMounts" "readinessProbe" "livenessProbe" }}
          {{- with get $.Values $field }}
          {{ $field }}: {{- toYaml . | nindent 12 }}
          {{- end }}
          {{- end }}
      {{- if .Values.podSecurityContext }}
      securityContext: {{- toYaml .Values.podSecurityContext | nindent 8 }}
      {{- end }}
      {{- range $field := list "imagePullSecrets" "volumes" "affinity" "nodeSelector" "tolerations" }}
      {{- with get $.Values $field }}
      {{ $field }}: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- end }}
`;

const SERVICE = `{{- $service := .Values.service -}}
${head('v1', 'Service')}
spec:
  type: {{ $service.type }}
  selector: {{- include "NAME.selectorLabels" . | nindent 4 }}
  ports:
    - name: http
      protocol: TCP
      port: {{ $service.port }}
      targetPort: http
`;

const ACCOUNT = `{{- $account := .Values.serviceAccount }}
{{- if $account.create -}}
${head('v1', 'ServiceAccount', '{{ template "NAME.serviceAccountName" . }}')}
  {{- if $account.annotations }}
  annotations: {{- toYaml $account.annotations | nindent 4 }}
  {{- end }}
automountServiceAccountToken: {{ $account.automount }}
{{- end }}
`;

const AUTOSCALER = `{{- $scaling := .Values.autoscaling }}
{{- if $scaling.enabled -}}
${head('autoscaling/v2', 'HorizontalPodAutoscaler')}
spec:
  minReplicas: {{ $scaling.minReplicas }}
  maxReplicas: {{ $scaling.maxReplicas }}
  scaleTargetRef:
    apiVersion: apps/v1
    kind: Deployment
    name: {{ template "NAME.fullname" . }}
  metrics:
    {{- /* A percentage of the CPU request, so set resources.requests.cpu too. */}}
    - type: Resource
      resource:
        name: cpu
        target:
          type: Utilization
          averageUtilization: {{ $scaling.targetCPUUtilizationPercentage }}
{{- end }}
`;

const INGRESS = `{{- $ingress := .Values.ingress }}
{{- $service := dict "name" (include "NAME.fullname" .) "port" (dict "number" .Values.service.port) }}
{{- if $ingress.enabled -}}
${head('networking.k8s.io/v1', 'Ingress')}
  {{- if $ingress.annotations }}
  annotations: {{- toYaml $ingress.annotations | nindent 4 }}
  {{- end }}
spec:
  {{- if $ingress.className }}
  ingressClassName: {{ $ingress.className }}
  {{- end }}
  {{- if $ingress.tls }}
  tls: {{- toYaml $ingress.tls | nindent 4 }}
  {{- end }}
  rules:
    {{- range $site := $ingress.hosts }}
    - host: {{ quote $site.host }}
      http:
        paths:
          {{- range $route := $site.paths }}
          - path: {{ $route.path }}
            pathType: {{ $route.pathType }}
            backend:
              service: {{- toYaml $service | nindent 16 }}
          {{- end }}
    {{- end }}
{{- end }}
`;

const ROUTE = `{{- $route := .Values.httpRoute }}
{{- $backend := dict "name" (include "NAME.fullname" .) "port" .Values.service.port "weight" 1 }}
{{- if $route.enabled -}}
${head('gateway.networking.k8s.io/v1', 'HTTPRoute')}
  {{- if $route.annotations }}
  annotations: {{- toYaml $route.annotations | nindent 4 }}
  {{- end }}
spec:
  {{- pick $route "parentRefs" "hostnames" | toYaml | nindent 2 }}
  rules:
    {{- range $rule := $route.rules }}
    - {{ set (pick $rule "matches" "filters") "backendRefs" (list $backend) | toYaml | indent 6 | trim }}
    {{- end }}
{{- end }}
`;

const NOTES = `The application answers inside of the cluster at http://{{ template "NAME.fullname" . }}.{{ .Release.Namespace }}:{{ .Values.service.port }}
{{- range .Values.ingress.enabled | ternary .Values.ingress.hosts list }}
and from outside at http{{ if $.Values.ingress.tls }}s{{ end }}://{{ .host }}
{{- end }}
`;

const TEST = `{{- /* helm test starts this pod. The test passes if the Service answers. */}}
{{- $service := include "NAME.fullname" . -}}
${head('v1', 'Pod', '{{ $service }}-test-connection')}
  annotations:
    helm.sh/hook: test
spec:
  restartPolicy: Never
  containers:
    - name: wget
      image: busybox
      command: [wget]
      args: ["{{ $service }}:{{ .Values.service.port }}"]
`;

const FILES = {
  '.helmignore': IGNORED,
  'Chart.yaml': CHART,
  'values.yaml': VALUES,
  'templates/_helpers.tpl': HELPERS,
  'templates/deployment.yaml': DEPLOYMENT,
  'templates/service.yaml': SERVICE,
  'templates/serviceaccount.yaml': ACCOUNT,
  'templates/hpa.yaml': AUTOSCALER,
  'templates/httproute.yaml': ROUTE,
  'templates/ingress.yaml': INGRESS,
  'templates/NOTES.txt': NOTES,
  'templates/tests/test-connection.yaml': TEST,
};

/** @returns the content of each file, by its path in the chart */
export function starterChart(name: string): ReadonlyMap<string, string> {
  const named = (content: string) => content.replaceAll('NAME', name);
  return new Map(Object.entries(FILES).map(([path, content]) => [path, named(content)]));
}
