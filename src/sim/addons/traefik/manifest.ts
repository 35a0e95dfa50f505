/** Traefik for Ingresses, its own resources and the Gateway API, with the objects of its chart. */
import type { KubeObject } from '../../k8s/api/types.ts';
import { binding } from '../../k8s/manifests/objects.ts';
import { OWN_RESOURCES, traefikResources } from './resources.ts';

const NAME = 'traefik';
const LABELS = { 'app.kubernetes.io/name': NAME, 'app.kubernetes.io/instance': NAME };
const SCRAPED = { 'prometheus.io/scrape': 'true', 'prometheus.io/path': '/metrics', 'prometheus.io/port': '9100' };
const READ = ['get', 'list', 'watch'];

export function traefikObjects(): KubeObject[] {
  const metadata = { name: NAME, namespace: NAME, labels: LABELS };
  const rule = (group: string, resources: readonly string[], verbs: readonly string[]) => ({
    apiGroups: [group],
    resources,
    verbs,
  });
  const gateway = 'gateway.networking.k8s.io';
  const rules = [
    rule('', ['services', 'secrets', 'namespaces', 'nodes'], READ),
    rule('discovery.k8s.io', ['endpointslices'], ['list', 'watch']),
    rule('networking.k8s.io', ['ingresses', 'ingressclasses'], READ),
    rule('networking.k8s.io', ['ingresses/status'], ['update']),
    rule(gateway, ['gatewayclasses', 'gateways', 'httproutes', 'referencegrants'], READ),
    rule('traefik.io', OWN_RESOURCES, READ),
    rule(gateway, ['gatewayclasses/status', 'gateways/status', 'httproutes/status'], ['update']),
  ];
  const port = (name: string, number: number) => ({ name, port: number, targetPort: name, protocol: 'TCP' });
  return [
    { apiVersion: 'v1', kind: 'Namespace', metadata: { name: NAME } },
    ...traefikResources(),
    { apiVersion: 'v1', kind: 'ServiceAccount', metadata: metadata },
    {
      apiVersion: 'rbac.authorization.k8s.io/v1',
      kind: 'ClusterRole',
      metadata: { name: NAME, labels: LABELS },
      rules,
    },
    binding('ClusterRole', NAME, NAME, [{ kind: 'ServiceAccount', name: NAME, namespace: NAME }]),
    deployment(),
    {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: metadata,
      spec: { type: 'LoadBalancer', selector: LABELS, ports: [port('web', 80), port('websecure', 443)] },
    },
    {
      apiVersion: 'networking.k8s.io/v1',
      kind: 'IngressClass',
      metadata: { name: NAME, annotations: { 'ingressclass.kubernetes.io/is-default-class': 'true' } },
      spec: { controller: 'traefik.io/ingress-controller' },
    },
    {
      apiVersion: 'gateway.networking.k8s.io/v1',
      kind: 'GatewayClass',
      metadata: { name: NAME },
      spec: { controllerName: 'traefik.io/gateway-controller' },
    },
  ];
}

function deployment(): KubeObject {
  const service = `${NAME}/${NAME}`;
  const container = {
    name: NAME,
    image: 'docker.io/traefik:v3.6',
    args: [
      '--entryPoints.web.address=:80',
      '--entryPoints.websecure.address=:443',
      '--entryPoints.websecure.http.tls=true',
      '--entryPoints.traefik.address=:8080',
      '--entryPoints.metrics.address=:9100',
      '--ping',
      '--metrics.prometheus=true',
      '--metrics.prometheus.entrypoint=metrics',
      '--providers.kubernetescrd',
      '--providers.kubernetescrd.allowEmptyServices=true',
      '--providers.kubernetesingress',
      `--providers.kubernetesingress.ingressendpoint.publishedservice=${service}`,
      '--providers.kubernetesgateway',
      `--providers.kubernetesgateway.statusaddress.service.name=${NAME}`,
      `--providers.kubernetesgateway.statusaddress.service.namespace=${NAME}`,
    ],
    ports: [
      { name: 'web', containerPort: 80 },
      { name: 'websecure', containerPort: 443 },
      { name: 'metrics', containerPort: 9_100 },
    ],
    readinessProbe: { httpGet: { path: '/ping', port: 8_080 }, initialDelaySeconds: 2 },
    livenessProbe: { httpGet: { path: '/ping', port: 8_080 }, initialDelaySeconds: 2 },
  };
  return {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name: NAME, namespace: NAME, labels: LABELS },
    spec: {
      selector: { matchLabels: LABELS },
      template: {
        metadata: { labels: LABELS, annotations: SCRAPED },
        spec: { serviceAccountName: NAME, containers: [container] },
      },
    },
  };
}
