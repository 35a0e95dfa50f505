/** @source kubernetes/ingress-nginx charts/ingress-nginx */
import { account, head, type PublishedChart, podLabels, selector } from '../../k8s/manifests/published-chart.ts';
import { certificateHooks } from '../../k8s/manifests/webhook-certificate.ts';

const NAME = 'ingress-nginx';
const READ = 'verbs: [get, list, watch]';
const ADMISSION = '{{ include "ingress-nginx.fullname" . }}-admission';
const CONTROLLER = '{{ include "ingress-nginx.fullname" . }}-controller';

const VALUES = `controller:
  image:
    registry: registry.k8s.io
    image: ingress-nginx/controller
    # The chart's appVersion when empty.
    tag: ""
    pullPolicy: IfNotPresent
  # Entries of the ConfigMap that configures nginx.
  config: {}
  kind: Deployment
  replicaCount: 1
  hostNetwork: false
  hostPort:
    enabled: false
  ingressClass: nginx
  ingressClassResource:
    name: nginx
    enabled: true
    default: false
    controllerValue: k8s.io/ingress-nginx
  watchIngressWithoutClass: false
  publishService:
    enabled: true
  extraArgs: {}
  podAnnotations: {}
  metrics:
    enabled: false
  nodeSelector:
    kubernetes.io/os: linux
  tolerations: []
  resources:
    requests:
      cpu: 100m
      memory: 90Mi
  service:
    enabled: true
    type: LoadBalancer
    annotations: {}
    externalTrafficPolicy: ""
    loadBalancerIP: ""
    ports:
      http: 80
      https: 443
    nodePorts:
      http: ""
      https: ""
  admissionWebhooks:
    enabled: true
    failurePolicy: Fail
`;

const ingressRules = [
  `apiGroups: [""], resources: [configmaps, endpoints, nodes, pods, secrets, namespaces, services], ${READ}`,
  `apiGroups: [networking.k8s.io], resources: [ingresses, ingressclasses], ${READ}`,
  'apiGroups: [networking.k8s.io], resources: [ingresses/status], verbs: [update]',
  'apiGroups: [""], resources: [events], verbs: [create, patch]',
  `apiGroups: [discovery.k8s.io], resources: [endpointslices], ${READ}`,
  `apiGroups: [coordination.k8s.io], resources: [leases], verbs: [get, list, watch, create, update]`,
];

const SERVICE = `{{- if .Values.controller.service.enabled }}
${head(NAME, 'v1 Service', { suffix: '-controller', component: 'controller' })}  {{- with .Values.controller.service.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ .Values.controller.service.type }}
  {{- with .Values.controller.service.externalTrafficPolicy }}
  externalTrafficPolicy: {{ . }}
  {{- end }}
  {{- with .Values.controller.service.loadBalancerIP }}
  loadBalancerIP: {{ . }}
  {{- end }}
  ports:
    {{- range $name := list "http" "https" }}
    - name: {{ $name }}
      port: {{ index $.Values.controller.service.ports $name }}
      protocol: TCP
      targetPort: {{ $name }}
      appProtocol: {{ $name }}
      {{- with index $.Values.controller.service.nodePorts $name }}
      nodePort: {{ . }}
      {{- end }}
    {{- end }}
${selector(NAME, 'controller')}{{- end }}
`;

const CONTROLLER_PODS = `apiVersion: apps/v1
kind: {{ .Values.controller.kind }}
${head(NAME, 'apps/v1 Deployment', { suffix: '-controller', component: 'controller' }).split('\n').slice(2).join('\n')}spec:
  {{- if eq .Values.controller.kind "Deployment" }}
  replicas: {{ .Values.controller.replicaCount }}
  {{- end }}
${podLabels(NAME, 'controller')}      {{- with .Values.controller.podAnnotations }}
      annotations: {{- toYaml . | nindent 8 }}
      {{- end }}
    spec:
      dnsPolicy: {{ ternary "ClusterFirstWithHostNet" "ClusterFirst" .Values.controller.hostNetwork }}
      {{- if .Values.controller.hostNetwork }}
      hostNetwork: true
      {{- end }}
      containers:
        - name: controller
          {{- with .Values.controller.image }}
          image: {{ .registry }}/{{ .image }}:{{ .tag | default (print "v" $.Chart.AppVersion) }}
          imagePullPolicy: {{ .pullPolicy }}
          {{- end }}
          lifecycle:
            preStop:
              exec:
                command: [/wait-shutdown]
          args:
            - /nginx-ingress-controller
            {{- if and .Values.controller.publishService.enabled .Values.controller.service.enabled }}
            - --publish-service=$(POD_NAMESPACE)/${CONTROLLER}
            {{- end }}
            - --election-id={{ include "ingress-nginx.fullname" . }}-leader
            - --controller-class={{ .Values.controller.ingressClassResource.controllerValue }}
            - --ingress-class={{ .Values.controller.ingressClass }}
            - --configmap=$(POD_NAMESPACE)/${CONTROLLER}
            {{- if .Values.controller.admissionWebhooks.enabled }}
            - --validating-webhook=:8443
            - --validating-webhook-certificate=/usr/local/certificates/cert
            - --validating-webhook-key=/usr/local/certificates/key
            {{- end }}
            {{- if .Values.controller.watchIngressWithoutClass }}
            - --watch-ingress-without-class=true
            {{- end }}
            {{- if .Values.controller.metrics.enabled }}
            - --enable-metrics=true
            {{- end }}
            {{- range $key, $value := .Values.controller.extraArgs }}
            - --{{ $key }}{{ if $value }}={{ $value }}{{ end }}
            {{- end }}
          securityContext:
            runAsNonRoot: true
            runAsUser: 101
            runAsGroup: 82
            allowPrivilegeEscalation: false
            seccompProfile: {type: RuntimeDefault}
            capabilities: {drop: [ALL], add: [NET_BIND_SERVICE]}
          env:
            - name: POD_NAME
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            - name: POD_NAMESPACE
              valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
          livenessProbe:
            httpGet: {path: /healthz, port: 10254}
            initialDelaySeconds: 10
            failureThreshold: 5
          readinessProbe:
            httpGet: {path: /healthz, port: 10254}
            initialDelaySeconds: 10
          ports:
            {{- $hasHostPort := .Values.controller.hostPort.enabled }}
            - {name: http, containerPort: 80, protocol: TCP{{ if $hasHostPort }}, hostPort: 80{{ end }}}
            - {name: https, containerPort: 443, protocol: TCP{{ if $hasHostPort }}, hostPort: 443{{ end }}}
            {{- if .Values.controller.metrics.enabled }}
            - {name: metrics, containerPort: 10254, protocol: TCP}
            {{- end }}
            {{- if .Values.controller.admissionWebhooks.enabled }}
            - {name: webhook, containerPort: 8443, protocol: TCP}
          volumeMounts:
            - {name: webhook-cert, mountPath: /usr/local/certificates/, readOnly: true}
            {{- end }}
          resources: {{- toYaml .Values.controller.resources | nindent 12 }}
      nodeSelector: {{- toYaml .Values.controller.nodeSelector | nindent 8 }}
      {{- with .Values.controller.tolerations }}
      tolerations: {{- toYaml . | nindent 8 }}
      {{- end }}
      serviceAccountName: {{ include "ingress-nginx.fullname" . }}
      terminationGracePeriodSeconds: 300
      {{- if .Values.controller.admissionWebhooks.enabled }}
      volumes:
        - name: webhook-cert
          secret: {secretName: ${ADMISSION}}
      {{- end }}
`;

const CLASS = `{{- with .Values.controller.ingressClassResource }}
{{- if .enabled }}
apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata:
  name: {{ .name }}
  labels: {{- include "ingress-nginx.labels" $ | nindent 4 }}
  {{- if .default }}
  annotations:
    ingressclass.kubernetes.io/is-default-class: "true"
  {{- end }}
spec:
  controller: {{ .controllerValue }}
{{- end }}
{{- end }}
`;

const CERTIFICATE = certificateHooks(NAME, {
  image: 'registry.k8s.io/ingress-nginx/kube-webhook-certgen:v1.6.9',
  service: `${CONTROLLER}-admission`,
  configurations: 'validatingwebhookconfigurations',
  patchArgs: [
    '--patch-mutating=false',
    '--patch-failure-policy={{ .Values.controller.admissionWebhooks.failurePolicy }}',
  ],
});

const WEBHOOK = `{{- if .Values.controller.admissionWebhooks.enabled }}
${head(NAME, 'v1 Service', { suffix: '-controller-admission', component: 'controller' })}spec:
  ports:
    - {name: https-webhook, port: 443, targetPort: webhook, appProtocol: https}
${selector(NAME, 'controller')}---
${head(NAME, 'admissionregistration.k8s.io/v1 ValidatingWebhookConfiguration', { suffix: '-admission', component: 'admission-webhook', isClusterWide: true })}webhooks:
  - name: validate.nginx.ingress.kubernetes.io
    matchPolicy: Equivalent
    rules:
      - {apiGroups: [networking.k8s.io], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [ingresses]}
    failurePolicy: {{ .Values.controller.admissionWebhooks.failurePolicy }}
    sideEffects: None
    admissionReviewVersions: [v1]
    clientConfig:
      service:
        name: ${CONTROLLER}-admission
        namespace: {{ .Release.Namespace }}
        path: /networking/v1/ingresses
---
${CERTIFICATE}{{- end }}
`;

const NOTES = `The ingress-nginx controller has been installed.
{{- if eq .Values.controller.service.type "LoadBalancer" }}
It may take a few minutes for the load balancer IP to be available.
You can watch the status by running 'kubectl get service --namespace {{ .Release.Namespace }} ${CONTROLLER} --output wide --watch'
{{- end }}

An example Ingress that makes use of the controller:
  apiVersion: networking.k8s.io/v1
  kind: Ingress
  metadata:
    name: example
  spec:
    ingressClassName: {{ .Values.controller.ingressClassResource.name }}
    rules:
      - host: www.example.com
        http:
          paths:
            - pathType: Prefix
              path: /
              backend:
                service:
                  name: exampleService
                  port:
                    number: 80
`;

export const ingressNginxChart: PublishedChart = {
  name: NAME,
  description: 'Ingress controller for Kubernetes using NGINX as a reverse proxy and load balancer',
  home: 'https://github.com/kubernetes/ingress-nginx',
  keywords: ['ingress', 'nginx'],
  versions: { '4.15.1': '1.15.1', '4.15.0': '1.15.0', '4.14.1': '1.14.1', '4.13.3': '1.13.3' },
  values: VALUES,
  files: () => ({
    'templates/controller-configmap.yaml': `${head(NAME, 'v1 ConfigMap', { suffix: '-controller', component: 'controller' })}data: {{- toYaml .Values.controller.config | nindent 2 }}\n`,
    'templates/controller-deployment.yaml': CONTROLLER_PODS,
    'templates/controller-ingressclass.yaml': CLASS,
    'templates/controller-rbac.yaml': account(NAME, { cluster: ingressRules, namespaced: ingressRules }),
    'templates/controller-service.yaml': SERVICE,
    'templates/controller-webhook.yaml': WEBHOOK,
    'templates/NOTES.txt': NOTES,
  }),
};
