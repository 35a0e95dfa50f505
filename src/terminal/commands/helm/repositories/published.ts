/** Chart repositories that are built in, and the addresses of others that exist. */

import { calicoDefinitions, tigeraOperator } from '../../../../addons/calico/chart.ts';
import { certManager } from '../../../../addons/cert-manager/chart.ts';
import { clusterAutoscaler } from '../../../../addons/cluster-autoscaler/chart.ts';
import { csiDriverNfs } from '../../../../addons/csi-driver-nfs/chart.ts';
import { headlamp } from '../../../../addons/dashboards/headlamp-chart.ts';
import { externalDns } from '../../../../addons/external-dns/chart.ts';
import { flannel } from '../../../../addons/flannel/chart.ts';
import { ingressNginx } from '../../../../addons/ingress-nginx/chart.ts';
import { kubePrometheusStack } from '../../../../addons/kube-prometheus-stack/chart.ts';
import { localPathProvisioner } from '../../../../addons/local-path-provisioner/chart.ts';
import { longhorn } from '../../../../addons/longhorn/chart.ts';
import { metallb } from '../../../../addons/metallb/chart.ts';
import { metricsServer } from '../../../../addons/metrics-server/chart.ts';
import { nfsSubdirProvisioner } from '../../../../addons/nfs-subdir-provisioner/chart.ts';
import { kubeStateMetrics, nodeExporter, prometheus } from '../../../../addons/prometheus/chart.ts';
import { traefik } from '../../../../addons/traefik/chart.ts';
import { bitnamiCharts } from '../../../../apps/bitnami/charts.ts';
import { podinfo } from '../../../../apps/podinfo/chart.ts';
import type { PublishedRepository } from '../../../../k8s/manifests/published-chart.ts';

export const repositories: readonly PublishedRepository[] = [
  {
    name: 'autoscaler',
    urls: ['https://kubernetes.github.io/autoscaler'],
    charts: [clusterAutoscaler],
    absent: 'cluster-autoscaler-chart vertical-pod-autoscaler',
  },
  {
    name: 'bitnami',
    urls: ['https://charts.bitnami.com/bitnami', 'oci://registry-1.docker.io/bitnamicharts'],
    charts: bitnamiCharts,
    absent:
      'airflow apache apisix appsmith argo-cd argo-workflows aspnet-core authentik cadvisor cassandra ceph-csi-operator cert-manager chainloop cilium clickhouse-operator clickhouse cloudnative-pg common concourse consul contour couchdb crossplane dagger deepspeed discourse dremio drupal ejbca elastic-cloud-on-k8s elasticsearch envoy-gateway etcd external-dns external-secrets flink fluent-bit fluentd flux ghost gitea gitlab-runner grafana-alloy grafana-k6-operator grafana-loki grafana-mimir grafana-operator grafana-pyroscope grafana-tempo grafana haproxy harbor influxdb jaeger janusgraph jenkins jupyterhub kafka keycloak keydb kibana kong kube-arangodb kube-prometheus kube-state-metrics kuberay kubernetes-event-exporter kyverno local-path-provisioner logstash mariadb-galera mariadb-min mariadb mastodon matomo memcached metallb metrics-server milvus minio-operator minio mlflow mongodb-sharded mongodb moodle multus-cni nats neo4j nessie nginx-ingress-controller nifi node-exporter oauth2-proxy odoo opensearch-k8s-operator opensearch otel-operator parse phpmyadmin pinniped postgresql-ha prometheus proxysql pytorch rabbitmq-cluster-operator rabbitmq redis-cluster redmine rook-ceph schema-registry scylladb sealed-secrets seaweedfs solr sonarqube spark strimzi-kafka-operator superset telegraf temporal tensorflow-resnet thanos tomcat valkey-cluster valkey vault velero versitygw victoriametrics whereabouts wildfly wiremock wordpress zipkin zookeeper',
  },
  {
    name: 'csi-driver-nfs',
    urls: [
      'https://raw.githubusercontent.com/kubernetes-csi/csi-driver-nfs/master/charts',
      'https://kubernetes-csi.github.io/csi-driver-nfs',
    ],
    charts: [csiDriverNfs],
  },
  { name: 'external-dns', urls: ['https://kubernetes-sigs.github.io/external-dns'], charts: [externalDns] },
  { name: 'flannel', urls: ['https://flannel-io.github.io/flannel'], charts: [flannel] },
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
    absent:
      'cert-manager-approver-policy cert-manager-csi-driver cert-manager-csi-driver-spiffe cert-manager-istio-csr trust-manager',
  },
  { name: 'containeroo', urls: ['https://charts.containeroo.ch'], charts: [localPathProvisioner] },
  { name: 'longhorn', urls: ['https://charts.longhorn.io'], charts: [longhorn] },
  { name: 'metallb', urls: ['https://metallb.github.io/metallb'], charts: [metallb] },
  {
    name: 'metrics-server',
    urls: ['https://kubernetes-sigs.github.io/metrics-server'],
    charts: [metricsServer],
  },
  {
    name: 'nfs-subdir-external-provisioner',
    urls: ['https://kubernetes-sigs.github.io/nfs-subdir-external-provisioner'],
    charts: [nfsSubdirProvisioner],
  },
  {
    name: 'podinfo',
    urls: ['https://stefanprodan.github.io/podinfo', 'oci://ghcr.io/stefanprodan/charts'],
    charts: [podinfo],
  },
  {
    name: 'projectcalico',
    urls: [
      'https://docs.tigera.io/calico/charts',
      'https://docs.projectcalico.org/charts',
      'https://projectcalico.docs.tigera.io/charts',
    ],
    charts: [calicoDefinitions, tigeraOperator],
    absent: 'projectcalico.org.v3',
  },
  {
    name: 'prometheus-community',
    urls: ['https://prometheus-community.github.io/helm-charts', 'oci://ghcr.io/prometheus-community/charts'],
    charts: [kubePrometheusStack, kubeStateMetrics, prometheus, nodeExporter],
    absent:
      'alertmanager-snmp-notifier alertmanager jiralert prom-label-proxy prometheus-adapter prometheus-blackbox-exporter prometheus-cloudwatch-exporter prometheus-conntrack-stats-exporter prometheus-consul-exporter prometheus-couchdb-exporter prometheus-druid-exporter prometheus-elasticsearch-exporter prometheus-fastly-exporter prometheus-ipmi-exporter prometheus-json-exporter prometheus-kafka-exporter prometheus-memcached-exporter prometheus-modbus-exporter prometheus-mongodb-exporter prometheus-mysql-exporter prometheus-nats-exporter prometheus-nginx-exporter prometheus-operator-admission-webhook prometheus-operator-crds prometheus-pgbouncer-exporter prometheus-pingdom-exporter prometheus-pingmesh-exporter prometheus-postgres-exporter prometheus-pushgateway prometheus-rabbitmq-exporter prometheus-redis-exporter prometheus-smartctl-exporter prometheus-snmp-exporter prometheus-sql-exporter prometheus-stackdriver-exporter prometheus-statsd-exporter prometheus-systemd-exporter prometheus-to-sd prometheus-windows-exporter prometheus-yet-another-cloudwatch-exporter',
  },
  {
    name: 'traefik',
    urls: ['https://traefik.github.io/charts', 'https://helm.traefik.io/traefik', 'oci://ghcr.io/traefik/helm'],
    charts: [traefik],
  },
];

/** Real repositories whose charts are not built in. That of the Dashboard is really gone. */
export const ABSENT: readonly RegExp[] = [
  /^https:\/\/(grafana|grafana-community|open-telemetry|argoproj|kedacore|kyverno|fluxcd-community|cloudnative-pg|opencost|dapr|goharbor|strimzi|nats-io|k8s-at-home|fairwindsops|cloudnativelabs|helm|aquasecurity|falcosecurity|open-policy-agent|spotahome|kubernetes|kubernetes-sigs|kubernetes-csi|actions|bitnami-labs|minio|vmware-tanzu|external-secrets|stakater|groundhog2k|deliveryhero|codecentric|oauth2-proxy|k8sgpt-ai)\.github\.io\/(?!dashboard\b)[\w-]+/,
  /^https:\/\/(charts\.(gitlab|jenkins|rook|min|external-secrets|k8s|crossplane|konghq|kubecost|mongodb|loft|dexidp|fluent|enix|hub|signoz)\.(io|com|sh|de)|helm\.(releases\.hashicorp\.com|cilium\.io|linkerd\.io|elastic\.co|nginx\.com|datadoghq\.com|neo4j\.com|kiwigrid\.com)|raw\.githubusercontent\.com|istio-release\.storage\.googleapis\.com|releases\.rancher\.com|docs\.(tigera\.io|projectcalico\.org)|dl\.gitea\.(io|com)|airflow\.apache\.org|nvidia\.github\.io|aws\.github\.io|azure\.github\.io|apache\.github\.io)\b/,
];
