/** Chart repositories that are built in, and the addresses of others that exist. */

import { ADDONS } from '../../../../addons/addons.ts';
import { bitnamiCharts } from '../../../../apps/bitnami/charts.ts';
import { podinfo } from '../../../../apps/podinfo/chart.ts';
import type { PublishedRepository } from '../../../../k8s/manifests/published-chart.ts';

const declared: readonly PublishedRepository[] = [
  ...ADDONS.flatMap(({ repository }) => repository ?? []),
  {
    name: 'bitnami',
    urls: ['https://charts.bitnami.com/bitnami', 'oci://registry-1.docker.io/bitnamicharts'],
    charts: bitnamiCharts,
    absent:
      'airflow apache apisix appsmith argo-cd argo-workflows aspnet-core authentik cadvisor cassandra ceph-csi-operator cert-manager chainloop cilium clickhouse-operator clickhouse cloudnative-pg common concourse consul contour couchdb crossplane dagger deepspeed discourse dremio drupal ejbca elastic-cloud-on-k8s elasticsearch envoy-gateway etcd external-dns external-secrets flink fluent-bit fluentd flux ghost gitea gitlab-runner grafana-alloy grafana-k6-operator grafana-loki grafana-mimir grafana-operator grafana-pyroscope grafana-tempo grafana haproxy harbor influxdb jaeger janusgraph jenkins jupyterhub kafka keycloak keydb kibana kong kube-arangodb kube-prometheus kube-state-metrics kuberay kubernetes-event-exporter kyverno local-path-provisioner logstash mariadb-galera mariadb-min mariadb mastodon matomo memcached metallb metrics-server milvus minio-operator minio mlflow mongodb-sharded mongodb moodle multus-cni nats neo4j nessie nginx-ingress-controller nifi node-exporter oauth2-proxy odoo opensearch-k8s-operator opensearch otel-operator parse phpmyadmin pinniped postgresql-ha prometheus proxysql pytorch rabbitmq-cluster-operator rabbitmq redis-cluster redmine rook-ceph schema-registry scylladb sealed-secrets seaweedfs solr sonarqube spark strimzi-kafka-operator superset telegraf temporal tensorflow-resnet thanos tomcat valkey-cluster valkey vault velero versitygw victoriametrics whereabouts wildfly wiremock wordpress zipkin zookeeper',
  },
  {
    name: 'podinfo',
    urls: ['https://stefanprodan.github.io/podinfo', 'oci://ghcr.io/stefanprodan/charts'],
    charts: [podinfo],
  },
];

const byName = (a: { readonly name: string }, b: { readonly name: string }) => (a.name < b.name ? -1 : 1);

/** Sorted by name. A repository that is declared several times has the charts of all. */
export const repositories: readonly PublishedRepository[] = declared
  .filter(({ name }, index) => declared.findIndex((other) => other.name === name) === index)
  .map((repository) => ({
    ...repository,
    charts: declared.flatMap(({ name, charts }) => (name === repository.name ? charts : [])).sort(byName),
  }))
  .sort(byName);

/** Real repositories whose charts are not built in. That of the Dashboard is really gone. */
export const ABSENT: readonly RegExp[] = [
  /^https:\/\/(grafana|grafana-community|open-telemetry|argoproj|kedacore|kyverno|fluxcd-community|cloudnative-pg|opencost|dapr|goharbor|strimzi|nats-io|k8s-at-home|fairwindsops|cloudnativelabs|helm|aquasecurity|falcosecurity|open-policy-agent|spotahome|kubernetes|kubernetes-sigs|kubernetes-csi|actions|bitnami-labs|minio|vmware-tanzu|external-secrets|stakater|groundhog2k|deliveryhero|codecentric|oauth2-proxy|k8sgpt-ai)\.github\.io\/(?!dashboard\b)[\w-]+/,
  /^https:\/\/(charts\.(gitlab|jenkins|rook|min|external-secrets|k8s|crossplane|konghq|kubecost|mongodb|loft|dexidp|fluent|enix|hub|signoz)\.(io|com|sh|de)|helm\.(releases\.hashicorp\.com|cilium\.io|linkerd\.io|elastic\.co|nginx\.com|datadoghq\.com|neo4j\.com|kiwigrid\.com)|raw\.githubusercontent\.com|istio-release\.storage\.googleapis\.com|releases\.rancher\.com|docs\.(tigera\.io|projectcalico\.org)|dl\.gitea\.(io|com)|airflow\.apache\.org|nvidia\.github\.io|aws\.github\.io|azure\.github\.io|apache\.github\.io)\b/,
];
