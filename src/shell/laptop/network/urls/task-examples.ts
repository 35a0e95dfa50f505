/** The files below https://k8s.io/examples that the most used tasks of kubernetes.io apply, with the same names and settings. */
import type { KubeObject } from '../../../../sim/k8s/api/types.ts';

type Fields = Readonly<Record<string, unknown>>;

function object(apiVersion: string, kind: string, name: string, spec: Fields, metadata: Fields = {}): KubeObject {
  return { apiVersion, kind, metadata: { name, ...metadata }, spec } as KubeObject;
}

function container(name: string, image: string, port?: number, more: Fields = {}): Fields {
  return { name, image, ...(port && { ports: [{ containerPort: port }] }), ...more };
}

function pod(name: string, only: Fields, spec: Fields = {}, metadata: Fields = {}): KubeObject {
  return object('v1', 'Pod', name, { containers: [only], ...spec }, metadata);
}

function workloadSpec(labels: Fields, replicas: number, only: Fields): Fields {
  const template = { metadata: { labels }, spec: { containers: [only] } };
  return { replicas, selector: { matchLabels: labels }, template };
}

function deployment(name: string, labels: Fields, replicas: number, only: Fields, metadata: Fields = {}): KubeObject {
  return object('apps/v1', 'Deployment', name, workloadSpec(labels, replicas, only), metadata);
}

function service(name: string, labels: Fields, spec: Fields = {}): KubeObject {
  return object('v1', 'Service', name, { selector: labels, ports: [{ port: 80 }], ...spec }, { labels });
}

function policy(name: string, policyTypes: readonly string[], spec: Fields = {}): KubeObject {
  return object('networking.k8s.io/v1', 'NetworkPolicy', name, { podSelector: {}, policyTypes, ...spec });
}

function ingress(name: string, className: string, rule: Fields, path: string, to: string, port: number): KubeObject {
  const paths = [{ path, pathType: 'Prefix', backend: { service: { name: to, port: { number: port } } } }];
  const spec = { ingressClassName: className, rules: [{ ...rule, http: { paths } }] };
  return object('networking.k8s.io/v1', 'Ingress', name, spec);
}

function claim(storage: string): Fields {
  return { accessModes: ['ReadWriteOnce'], resources: { requests: { storage } } };
}

const HTML = '/usr/share/nginx/html';
const AGNHOST = 'registry.k8s.io/e2e-test-images/agnhost:2.39';
const HELLO = 'us-docker.pkg.dev/google-samples/containers/gke/hello-app:2.0';
const NGINX = { app: 'nginx' };
const MY_APP = { 'app.kubernetes.io/name': 'MyApp' };
const BALANCED = { 'app.kubernetes.io/name': 'load-balancer-example' };

const nginx = (tag: string, replicas: number, metadata?: Fields) =>
  deployment('nginx-deployment', NGINX, replicas, container('nginx', `nginx:${tag}`, 80), metadata);
const myService = (spec: Fields) => service('my-service', MY_APP, spec);

const NETWORK = {
  'admin/dns/dnsutils': [pod('dnsutils', container('dnsutils', AGNHOST), {}, { namespace: 'default' })],
  'service/access/hello-application': [
    deployment('hello-world', { run: 'load-balancer-example' }, 2, container('hello-world', HELLO, 8_080)),
  ],
  'service/load-balancer-example': [
    deployment('hello-world', BALANCED, 5, container('hello-world', 'gcr.io/google-samples/hello-app:2.0', 8_080), {
      labels: BALANCED,
    }),
  ],
  'service/networking/run-my-nginx': [
    deployment('my-nginx', { run: 'my-nginx' }, 2, container('my-nginx', 'nginx', 80)),
  ],
  'service/networking/nginx-svc': [service('my-nginx', { run: 'my-nginx' })],
  'service/networking/dual-stack-default-svc': [myService({})],
  'service/networking/dual-stack-ipfamilies-ipv6': [myService({ ipFamilies: ['IPv6'] })],
  'service/networking/dual-stack-preferred-svc': [myService({ ipFamilyPolicy: 'PreferDualStack' })],
  'service/networking/dual-stack-preferred-ipfamilies-svc': [
    myService({ ipFamilyPolicy: 'PreferDualStack', ipFamilies: ['IPv6', 'IPv4'] }),
  ],
  'service/networking/dual-stack-prefer-ipv6-lb-svc': [
    myService({ ipFamilyPolicy: 'PreferDualStack', ipFamilies: ['IPv6'], type: 'LoadBalancer' }),
  ],
  'service/networking/example-ingress': [
    ingress('example-ingress', 'nginx', { host: 'hello-world.example' }, '/', 'web', 8_080),
  ],
  'service/networking/minimal-ingress': [ingress('minimal-ingress', 'nginx-example', {}, '/testpath', 'test', 80)],
  'service/networking/nginx-policy': [
    policy('access-nginx', ['Ingress'], {
      podSelector: { matchLabels: NGINX },
      ingress: [{ from: [{ podSelector: { matchLabels: { access: 'true' } } }] }],
    }),
  ],
  'service/networking/network-policy-default-deny-ingress': [policy('default-deny-ingress', ['Ingress'])],
  'service/networking/network-policy-default-deny-egress': [policy('default-deny-egress', ['Egress'])],
  'service/networking/network-policy-default-deny-all': [policy('default-deny-all', ['Ingress', 'Egress'])],
  'service/networking/network-policy-allow-all-ingress': [policy('allow-all-ingress', ['Ingress'], { ingress: [{}] })],
  'service/networking/network-policy-allow-all-egress': [policy('allow-all-egress', ['Egress'], { egress: [{}] })],
};

const WEB = container('nginx', 'registry.k8s.io/nginx-slim:0.21', undefined, {
  ports: [{ containerPort: 80, name: 'web' }],
  volumeMounts: [{ name: 'www', mountPath: HTML }],
});

const STORAGE = {
  'pods/storage/pv-volume': [
    object(
      'v1',
      'PersistentVolume',
      'task-pv-volume',
      {
        storageClassName: 'manual',
        capacity: { storage: '10Gi' },
        accessModes: ['ReadWriteOnce'],
        hostPath: { path: '/mnt/data' },
      },
      { labels: { type: 'local' } },
    ),
  ],
  'pods/storage/pv-claim': [
    object('v1', 'PersistentVolumeClaim', 'task-pv-claim', { storageClassName: 'manual', ...claim('3Gi') }),
  ],
  'pods/storage/pv-pod': [
    pod(
      'task-pv-pod',
      container('task-pv-container', 'nginx', 80, { volumeMounts: [{ name: 'task-pv-storage', mountPath: HTML }] }),
      { volumes: [{ name: 'task-pv-storage', persistentVolumeClaim: { claimName: 'task-pv-claim' } }] },
    ),
  ],
  'pods/storage/redis': [
    pod(
      'redis',
      container('redis', 'redis', undefined, { volumeMounts: [{ name: 'redis-storage', mountPath: '/data/redis' }] }),
      { volumes: [{ name: 'redis-storage', emptyDir: {} }] },
    ),
  ],
  'application/web/web': [
    service('nginx', NGINX, { clusterIP: 'None', ports: [{ port: 80, name: 'web' }] }),
    object('apps/v1', 'StatefulSet', 'web', {
      serviceName: 'nginx',
      ...workloadSpec(NGINX, 2, WEB),
      volumeClaimTemplates: [{ metadata: { name: 'www' }, spec: claim('1Gi') }],
    }),
  ],
};

const PHP = container('php-apache', 'registry.k8s.io/hpa-example', 80, {
  resources: { limits: { cpu: '500m' }, requests: { cpu: '200m' } },
});

const WORKLOADS = {
  'pods/simple-pod': [pod('nginx', container('nginx', 'nginx:1.14.2', 80))],
  'pods/pod-nginx': [
    pod('nginx', container('nginx', 'nginx'), { nodeSelector: { disktype: 'ssd' } }, { labels: { env: 'test' } }),
  ],
  'application/deployment': [nginx('1.14.2', 2)],
  'application/deployment-update': [nginx('1.16.1', 2)],
  'application/deployment-scale': [nginx('1.16.1', 4)],
  'controllers/nginx-deployment': [nginx('1.14.2', 3, { labels: NGINX })],
  'application/php-apache': [
    deployment('php-apache', { run: 'php-apache' }, 1, PHP),
    service('php-apache', { run: 'php-apache' }),
  ],
};

/** By path, without `.yaml`. */
export const TASK_EXAMPLES: Readonly<Record<string, readonly KubeObject[]>> = { ...NETWORK, ...STORAGE, ...WORKLOADS };
