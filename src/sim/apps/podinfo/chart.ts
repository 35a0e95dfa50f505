/** @source stefanprodan/podinfo charts/podinfo */
import {
  head,
  type PublishedChart,
  type PublishedRepository,
  podLabels,
  selector,
} from '../../k8s/manifests/published-chart.ts';

const NAME = 'podinfo';

const VALUES = `replicaCount: 1
logLevel: info
ui:
  color: "#34577c"
  message: ""
# URL of the service that podinfo forwards /echo to.
backend:
faults:
  delay: false
  error: false
  unhealthy: false
  unready: false
image:
  repository: ghcr.io/stefanprodan/podinfo
  # The chart's appVersion when empty.
  tag: ""
  pullPolicy: IfNotPresent
service:
  type: ClusterIP
  httpPort: 9898
  externalPort: 9898
  nodePort: 31198
hpa:
  enabled: false
  maxReplicas: 10
  cpu:
ingress:
  enabled: false
  className: ""
  hosts:
    - host: podinfo.local
      paths:
        - path: /
          pathType: ImplementationSpecific
resources:
  limits:
  requests:
    cpu: 1m
    memory: 16Mi
`;

const DEPLOYMENT = `${head(NAME, 'apps/v1 Deployment')}spec:
  {{- if not .Values.hpa.enabled }}
  replicas: {{ .Values.replicaCount }}
  {{- end }}
  strategy:
    type: RollingUpdate
    rollingUpdate: {maxUnavailable: 1}
${podLabels(NAME)}    spec:
      terminationGracePeriodSeconds: 30
      containers:
        - name: podinfo
          image: {{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          command:
            - ./podinfo
            - --port={{ .Values.service.httpPort }}
            - --level={{ .Values.logLevel }}
            - --random-delay={{ .Values.faults.delay }}
            - --random-error={{ .Values.faults.error }}
            {{- if .Values.faults.unhealthy }}
            - --unhealthy
            {{- end }}
            {{- if .Values.faults.unready }}
            - --unready
            {{- end }}
          env:
            - {name: PODINFO_UI_COLOR, value: {{ .Values.ui.color | quote }}}
            {{- with .Values.ui.message }}
            - {name: PODINFO_UI_MESSAGE, value: {{ . | quote }}}
            {{- end }}
            {{- with .Values.backend }}
            - {name: PODINFO_BACKEND_URL, value: {{ . | quote }}}
            {{- end }}
          ports:
            - {name: http, containerPort: {{ .Values.service.httpPort }}, protocol: TCP}
          livenessProbe:
            exec:
              command: [podcli, check, http, "localhost:{{ .Values.service.httpPort }}/healthz"]
            initialDelaySeconds: 1
            timeoutSeconds: 5
          readinessProbe:
            exec:
              command: [podcli, check, http, "localhost:{{ .Values.service.httpPort }}/readyz"]
            initialDelaySeconds: 1
            timeoutSeconds: 5
          volumeMounts:
            - {name: data, mountPath: /data}
          resources: {{- toYaml .Values.resources | nindent 12 }}
      volumes:
        - {name: data, emptyDir: {}}
`;

const SERVICE = `${head(NAME, 'v1 Service')}spec:
  type: {{ .Values.service.type }}
  ports:
    - port: {{ .Values.service.externalPort }}
      targetPort: http
      protocol: TCP
      name: http
      {{- if eq .Values.service.type "NodePort" }}
      nodePort: {{ .Values.service.nodePort }}
      {{- end }}
${selector(NAME)}`;

const SCALER = `{{- if .Values.hpa.enabled }}
${head(NAME, 'autoscaling/v2 HorizontalPodAutoscaler')}spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: {{ include "podinfo.fullname" . }}}
  minReplicas: {{ .Values.replicaCount }}
  maxReplicas: {{ .Values.hpa.maxReplicas }}
  {{- with .Values.hpa.cpu }}
  metrics:
    - type: Resource
      resource: {name: cpu, target: {type: Utilization, averageUtilization: {{ . }}}}
  {{- end }}
{{- end }}
`;

const INGRESS = `{{- if .Values.ingress.enabled }}
${head(NAME, 'networking.k8s.io/v1 Ingress')}spec:
  {{- with .Values.ingress.className }}
  ingressClassName: {{ . }}
  {{- end }}
  rules:
    {{- range .Values.ingress.hosts }}
    - host: {{ .host | quote }}
      http:
        paths:
          {{- range .paths }}
          - path: {{ .path }}
            pathType: {{ .pathType }}
            backend: {service: {name: {{ include "podinfo.fullname" $ }}, port: {number: {{ $.Values.service.externalPort }}}}}
          {{- end }}
    {{- end }}
{{- end }}
`;

const NOTES = `To reach podinfo at http://127.0.0.1:8080:
  kubectl port-forward -n {{ .Release.Namespace }} deploy/{{ include "podinfo.fullname" . }} 8080:{{ .Values.service.httpPort }}
{{- if eq .Values.service.type "NodePort" }}
It also answers on port {{ .Values.service.nodePort }} of every node. To list their addresses:
  kubectl get nodes -o wide
{{- end }}
`;

const podinfo: PublishedChart = {
  name: NAME,
  description: 'Podinfo Helm chart for Kubernetes',
  home: 'https://github.com/stefanprodan/podinfo',
  versions: { '6.14.1': '6.14.1', '6.9.2': '6.9.2', '6.7.1': '6.7.1' },
  values: VALUES,
  files: () => ({
    'templates/deployment.yaml': DEPLOYMENT,
    'templates/hpa.yaml': SCALER,
    'templates/ingress.yaml': INGRESS,
    'templates/service.yaml': SERVICE,
    'templates/NOTES.txt': NOTES,
  }),
};

export const podinfoRepository: PublishedRepository = {
  name: 'podinfo',
  urls: ['https://stefanprodan.github.io/podinfo', 'oci://ghcr.io/stefanprodan/charts'],
  charts: [podinfo],
};
