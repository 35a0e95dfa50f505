/**
 * The manifest of Argo CD. Its programs are stand-ins, so it has only the rights that they use. The objects name no namespace, as in the real one.
 * @source argoproj/argo-cd:manifests/install.yaml
 */
import type { KubeObject } from '../../k8s/api/types.ts';
import {
  account,
  type Identity,
  probe,
  RESTRICTED,
  rule,
  service,
  workload,
} from '../../k8s/manifests/monitoring-objects.ts';
import { binding } from '../../k8s/manifests/objects.ts';

const GROUP = 'argoproj.io';
const CONFIG_MAPS = [
  'cm',
  'cmd-params-cm',
  'gpg-keys-cm',
  'notifications-cm',
  'rbac-cm',
  'ssh-known-hosts-cm',
  'tls-certs-cm',
];

/** Name, component, and its ports by name. */
const SERVICES: readonly (readonly [string, string, Readonly<Record<string, number>>])[] = [
  ['applicationset-controller', 'applicationset-controller', { webhook: 7_000, metrics: 8_080 }],
  ['dex-server', 'dex-server', { http: 5_556, grpc: 5_557, metrics: 5_558 }],
  ['metrics', 'application-controller', { metrics: 8_082 }],
  ['notifications-controller-metrics', 'notifications-controller', { metrics: 9_001 }],
  ['redis', 'redis', { 'tcp-redis': 6_379 }],
  ['repo-server', 'repo-server', { server: 8_081, metrics: 8_084 }],
  ['server', 'server', { http: 80, https: 443 }],
  ['server-metrics', 'server', { metrics: 8_083 }],
];

function identityOf(name: string, component = name): Identity {
  const selector = { 'app.kubernetes.io/name': `argocd-${component}` };
  return { name: `argocd-${name}`, selector, labels: { ...selector, 'app.kubernetes.io/part-of': 'argocd' } };
}

export function argoObjects(version: string): KubeObject[] {
  const pods = Object.entries(podsOf(`quay.io/argoproj/argocd:${version}`));
  const empty = (kind: string, name: string): KubeObject => {
    const { name: full, labels } = identityOf(name);
    return { apiVersion: 'v1', kind, metadata: { name: full, labels } };
  };
  return [
    definition('Application', 'app', {
      'Sync Status': '.status.sync.status',
      'Health Status': '.status.health.status',
    }),
    definition('ApplicationSet', 'appset'),
    definition('AppProject', 'appproj'),
    ...pods.flatMap(([name]) => account(identityOf(name))),
    ...['redis', 'server'].flatMap((name) => secretRights(`argocd-${name}`)),
    ...CONFIG_MAPS.map((name) => empty('ConfigMap', name)),
    ...['notifications-secret', 'secret'].map((name) => empty('Secret', name)),
    ...SERVICES.map(([name, component, ports]) =>
      service(
        identityOf(name, component),
        Object.entries(ports).map(([own, port]) => ({ name: own, port, targetPort: name === 'server' ? 8_080 : port })),
      ),
    ),
    ...Object.entries(ADMITTED).map(([name, ingress]) => networkPolicy(name, ingress)),
    ...pods.map(([name, pod]) =>
      workload(name === 'application-controller' ? 'StatefulSet' : 'Deployment', identityOf(name), pod),
    ),
  ];
}

/** @param clients  components; none means the pods of all namespaces */
function admit(ports: readonly number[], ...clients: readonly string[]): object {
  const peers = clients.map((name) => ({ podSelector: { matchLabels: identityOf(name).selector } }));
  const from = peers.length > 0 ? peers : [{ namespaceSelector: {} }];
  return { from, ports: ports.map((port) => ({ port, protocol: 'TCP' })) };
}

/** The ingress rules of each component. */
const ADMITTED: Readonly<Record<string, readonly object[]>> = {
  'application-controller': [admit([8_082])],
  'applicationset-controller': [admit([7_000, 8_080])],
  'dex-server': [admit([5_556, 5_557], 'server'), admit([5_558])],
  'notifications-controller': [admit([9_001])],
  redis: [admit([6_379], 'server', 'repo-server', 'application-controller')],
  'repo-server': [
    admit([8_081], 'server', 'application-controller', 'notifications-controller', 'applicationset-controller'),
    admit([8_084]),
  ],
  server: [{}],
};

function networkPolicy(component: string, ingress: readonly object[]): KubeObject {
  const { name, labels, selector } = identityOf(`${component}-network-policy`, component);
  const spec = { podSelector: { matchLabels: selector }, policyTypes: ['Ingress'], ingress };
  return { apiVersion: 'networking.k8s.io/v1', kind: 'NetworkPolicy', metadata: { name, labels }, spec };
}

/** The pod of each component. */
function podsOf(image: string): Readonly<Record<string, object>> {
  const pod = (container: object, more: object = {}) => ({
    containers: [{ securityContext: RESTRICTED, ...container }],
    securityContext: { runAsNonRoot: true, runAsUser: 999, seccompProfile: { type: 'RuntimeDefault' } },
    ...more,
  });
  const own = (name: string, more: object = {}, program = name) =>
    pod({ name: `argocd-${name}`, image, args: [`/usr/local/bin/argocd-${program}`], ...more });
  const checked = (port: number) => ({ ports: [{ containerPort: port }], readinessProbe: probe('/healthz', port) });
  const redis = {
    name: 'redis',
    image: 'public.ecr.aws/docker/library/redis:8.2.3-alpine',
    args: ['--save', '', '--appendonly', 'no', '--requirepass', '$(REDIS_PASSWORD)'],
    env: [{ name: 'REDIS_PASSWORD', valueFrom: { secretKeyRef: { name: 'argocd-redis', key: 'auth' } } }],
  };
  const command = ['argocd', 'admin', 'redis-initial-password'];
  return {
    'applicationset-controller': own('applicationset-controller'),
    'dex-server': pod({ name: 'dex', image: 'ghcr.io/dexidp/dex:v2.45.1' }),
    'notifications-controller': own('notifications-controller', {}, 'notifications'),
    redis: pod(redis, { initContainers: [{ name: 'secret-init', image, command, securityContext: RESTRICTED }] }),
    'repo-server': own('repo-server', checked(8_084)),
    server: own('server', checked(8_080)),
    'application-controller': own('application-controller', checked(8_082)),
  };
}

/** The server and the init container of Redis each create a Secret with a random password. */
function secretRights(name: string): KubeObject[] {
  const rules = [rule('', ['secrets'], ['get', 'create'])];
  return [
    { apiVersion: 'rbac.authorization.k8s.io/v1', kind: 'Role', metadata: { name }, rules },
    binding('Role', name, name, [{ kind: 'ServiceAccount', name }]),
  ];
}

function definition(kind: string, short: string, columns: Readonly<Record<string, string>> = {}): KubeObject {
  const plural = `${kind.toLowerCase()}s`;
  const version = {
    name: 'v1alpha1',
    served: true,
    storage: true,
    deprecated: true,
    deprecationWarning: `not simulated: Argo CD's ${kind}s have no effect`,
    schema: { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } },
    additionalPrinterColumns: Object.entries(columns).map(([name, jsonPath]) => ({ name, jsonPath, type: 'string' })),
  };
  const names = { kind, plural, shortNames: [short, `${short}s`] };
  return {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: `${plural}.${GROUP}` },
    spec: { group: GROUP, names, scope: 'Namespaced', versions: [version] },
  };
}
