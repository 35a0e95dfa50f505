/** Chart repositories that are built in, and the addresses of others that exist. */
import { bitnamiCharts } from './bitnami.ts';
import { certManager } from './cert-manager.ts';
import { headlamp } from './headlamp.ts';
import { ingressNginx } from './ingress-nginx.ts';
import { localPathProvisioner } from './local-path-provisioner.ts';
import { metallb } from './metallb.ts';
import { metricsServer } from './metrics-server.ts';
import { podinfo } from './podinfo.ts';
import { kubeStateMetrics, nodeExporter, prometheus } from './prometheus.ts';
import type { PublishedRepository } from './published-chart.ts';
import { traefik } from './traefik.ts';

export const repositories: readonly PublishedRepository[] = [
  {
    name: 'bitnami',
    urls: ['https://charts.bitnami.com/bitnami', 'oci://registry-1.docker.io/bitnamicharts'],
    charts: bitnamiCharts,
  },
  {
    name: 'headlamp',
    urls: ['https://kubernetes-sigs.github.io/headlamp', 'https://headlamp-k8s.github.io/headlamp'],
    charts: [headlamp],
  },
  { name: 'ingress-nginx', urls: ['https://kubernetes.github.io/ingress-nginx'], charts: [ingressNginx] },
  {
    name: 'cert-manager',
    urls: ['https://charts.jetstack.io', 'oci://quay.io/jetstack/charts'],
    charts: [certManager],
  },
  { name: 'containeroo', urls: ['https://charts.containeroo.ch'], charts: [localPathProvisioner] },
  { name: 'metallb', urls: ['https://metallb.github.io/metallb'], charts: [metallb] },
  {
    name: 'metrics-server',
    urls: ['https://kubernetes-sigs.github.io/metrics-server'],
    charts: [metricsServer],
  },
  {
    name: 'podinfo',
    urls: ['https://stefanprodan.github.io/podinfo', 'oci://ghcr.io/stefanprodan/charts'],
    charts: [podinfo],
  },
  {
    name: 'prometheus-community',
    urls: ['https://prometheus-community.github.io/helm-charts', 'oci://ghcr.io/prometheus-community/charts'],
    charts: [kubeStateMetrics, prometheus, nodeExporter],
    absent:
      'alertmanager-snmp-notifier alertmanager jiralert kube-prometheus-stack prom-label-proxy prometheus-adapter prometheus-blackbox-exporter prometheus-cloudwatch-exporter prometheus-conntrack-stats-exporter prometheus-consul-exporter prometheus-couchdb-exporter prometheus-druid-exporter prometheus-elasticsearch-exporter prometheus-fastly-exporter prometheus-ipmi-exporter prometheus-json-exporter prometheus-kafka-exporter prometheus-memcached-exporter prometheus-modbus-exporter prometheus-mongodb-exporter prometheus-mysql-exporter prometheus-nats-exporter prometheus-nginx-exporter prometheus-operator-admission-webhook prometheus-operator-crds prometheus-pgbouncer-exporter prometheus-pingdom-exporter prometheus-pingmesh-exporter prometheus-postgres-exporter prometheus-pushgateway prometheus-rabbitmq-exporter prometheus-redis-exporter prometheus-smartctl-exporter prometheus-snmp-exporter prometheus-sql-exporter prometheus-stackdriver-exporter prometheus-statsd-exporter prometheus-systemd-exporter prometheus-to-sd prometheus-windows-exporter prometheus-yet-another-cloudwatch-exporter',
  },
  {
    name: 'traefik',
    urls: ['https://traefik.github.io/charts', 'https://helm.traefik.io/traefik', 'oci://ghcr.io/traefik/helm'],
    charts: [traefik],
  },
];

/** Real repositories whose charts are not built in. That of the Dashboard is really gone. */
export const ABSENT: readonly RegExp[] = [
  /^https:\/\/(grafana|flannel-io|open-telemetry|argoproj|kedacore|kyverno|fluxcd-community|cloudnative-pg|opencost|dapr|goharbor|strimzi|nats-io|k8s-at-home|fairwindsops|cloudnativelabs|helm|aquasecurity|falcosecurity|open-policy-agent|spotahome|kubernetes|kubernetes-sigs|kubernetes-csi|actions|bitnami-labs|minio|vmware-tanzu|external-secrets|stakater|groundhog2k|deliveryhero|codecentric|oauth2-proxy|k8sgpt-ai)\.github\.io\/(?!dashboard\b)[\w-]+/,
  /^https:\/\/(charts\.(longhorn|gitlab|jenkins|rook|min|external-secrets|k8s|crossplane|konghq|kubecost|mongodb|loft|dexidp|fluent|enix|hub|signoz)\.(io|com|sh|de)|helm\.(releases\.hashicorp\.com|cilium\.io|linkerd\.io|elastic\.co|nginx\.com|datadoghq\.com|neo4j\.com|kiwigrid\.com)|raw\.githubusercontent\.com|istio-release\.storage\.googleapis\.com|releases\.rancher\.com|docs\.(tigera\.io|projectcalico\.org)|dl\.gitea\.(io|com)|airflow\.apache\.org|nvidia\.github\.io|aws\.github\.io|azure\.github\.io|apache\.github\.io)\b/,
];
