/** Makes up what `kubectl get all,nodes -A -o json` prints for a large cluster in a managed cloud. */

import { uuidOf } from '../../../sim/k8s/api/hash.ts';
import type { KubeObject } from '../../../sim/k8s/api/types.ts';
import { KUBERNETES_VERSION } from '../../../sim/lib/versions/releases.ts';

const PODS_PER_NODE = 30;
const REPLICAS = 10;
const APPS_PER_NAMESPACE = 20;
const REGISTRY = 'registry.corp.example';
const CREATED = '2026-02-03T08:00:00Z';
const HASH = '7d9f8b6c5';
const AGENTS = ['kube-proxy', 'log-agent'];

type Labels = Readonly<Record<string, string>>;

interface Template {
  readonly metadata: { readonly labels: Labels };
  readonly spec: {
    readonly hostNetwork?: boolean;
    readonly tolerations: readonly object[];
    readonly containers: readonly { readonly name: string; readonly image: string }[];
  };
}

/** Each node has a pod of two DaemonSets. The other pods belong to Deployments with probes, a Service and an older ReplicaSet. */
export function largeDump(pods = 3_000): string {
  const nodes = Math.ceil(pods / PODS_PER_NODE);
  const apps = Math.floor((pods - AGENTS.length * nodes) / REPLICAS);
  const items = [
    ...times(nodes, node),
    ...AGENTS.flatMap((name) => agent(name, nodes)),
    ...times(apps, (index) => app(index, nodes)).flat(),
  ];
  return JSON.stringify({ apiVersion: 'v1', items, kind: 'List', metadata: { resourceVersion: '' } }, undefined, 4);
}

const times = <Item>(length: number, make: (index: number) => Item) => Array.from({ length }, (_, i) => make(i));
const nodeName = (index: number) => `ip-10-0-${index}-4.ec2.internal`;
const nodeIp = (index: number) => `10.0.${index}.4`;
const isTrue = (type: string) => ({ type, status: 'True', lastTransitionTime: CREATED });

function object(type: string, path: string, labels: Labels, fields: object, owner?: KubeObject): KubeObject {
  const [apiVersion = '', kind = ''] = type.split(' ');
  const [name = '', namespace] = path.split('/').reverse();
  const ownerReferences = owner && [
    { apiVersion: owner.apiVersion, kind: owner.kind, name: owner.metadata.name, uid: owner.metadata.uid ?? '' },
  ];
  const metadata = {
    creationTimestamp: CREATED,
    labels,
    name,
    namespace,
    ownerReferences: ownerReferences?.map((reference) => ({
      ...reference,
      blockOwnerDeletion: true,
      controller: true,
    })),
    resourceVersion: '9911',
    uid: uuidOf(`${kind} ${path}`),
  };
  return { apiVersion, kind, metadata, ...fields };
}

function node(index: number): KubeObject {
  const name = nodeName(index);
  const labels = {
    'kubernetes.io/hostname': name,
    'kubernetes.io/os': 'linux',
    'topology.kubernetes.io/zone': `us-east-1${'abc'[index % 3]}`,
  };
  const status = {
    addresses: [{ type: 'InternalIP', address: nodeIp(index) }],
    allocatable: { cpu: '7910m', memory: '31327728Ki', 'ephemeral-storage': '95491281146', pods: '58' },
    capacity: { cpu: '8', memory: '32344560Ki', 'ephemeral-storage': '104779756Ki', pods: '58' },
    conditions: [isTrue('Ready')],
    nodeInfo: { kubeletVersion: `${KUBERNETES_VERSION}-eks-113cf36` },
  };
  return object('v1 Node', name, labels, { spec: { providerID: `aws:///i-${index}` }, status });
}

function agent(name: string, nodes: number): KubeObject[] {
  const labels = { 'k8s-app': name };
  const container = {
    name,
    image: `${REGISTRY}/${name}:${KUBERNETES_VERSION}`,
    resources: { requests: { cpu: '50m' } },
  };
  const spec = { hostNetwork: true, tolerations: [{ operator: 'Exists' }], containers: [container] };
  const set = object('apps/v1 DaemonSet', `kube-system/${name}`, labels, {
    spec: { selector: { matchLabels: labels }, template: { metadata: { labels }, spec } },
  });
  const template = { metadata: { labels: { ...labels, 'controller-revision-hash': HASH } }, spec };
  return [set, ...times(nodes, (index) => pod(set, index, template, index, nodeIp(index)))];
}

function app(index: number, nodes: number): KubeObject[] {
  const name = `app-${index}`;
  const path = `team-${Math.floor(index / APPS_PER_NAMESPACE)}/${name}`;
  const labels = { 'app.kubernetes.io/name': name, 'app.kubernetes.io/managed-by': 'Helm' };
  const workload = (template: Template, replicas: number) => ({
    spec: { replicas, selector: { matchLabels: template.metadata.labels }, template },
    status: { replicas, readyReplicas: replicas, availableReplicas: replicas },
  });
  const deployment = object('apps/v1 Deployment', path, labels, workload(appTemplate(name, '4.2', labels), REPLICAS));
  const replicaSet = (hash: string, version: string, replicas: number) => {
    const template = appTemplate(name, version, { ...labels, 'pod-template-hash': hash });
    const fields = workload(template, replicas);
    return {
      template,
      set: object('apps/v1 ReplicaSet', `${path}-${hash}`, template.metadata.labels, fields, deployment),
    };
  };
  const { set, template } = replicaSet(HASH, '4.2', REPLICAS);
  const clusterIP = `172.20.${1 + Math.floor(index / 200)}.${1 + (index % 200)}`;
  const ports = [{ name: 'http', port: 80, protocol: 'TCP', targetPort: 8080 }];
  return [
    deployment,
    replicaSet('5c6b8f9d7', '4.1', 0).set,
    set,
    object('v1 Service', path, labels, { spec: { clusterIP, ports, selector: labels, type: 'ClusterIP' } }),
    ...times(REPLICAS, (replica) => {
      const number = index * REPLICAS + replica;
      return pod(set, replica, template, number % nodes, `10.0.${number % nodes}.${10 + Math.floor(number / nodes)}`);
    }),
  ];
}

function appTemplate(name: string, version: string, labels: Labels): Template {
  const container = {
    name: 'app',
    image: `${REGISTRY}/${name}:${version}`,
    env: ['LOG_LEVEL', 'DATABASE_HOST', 'QUEUE_URL', 'REGION'].map((key) => ({ name: key, value: `${name} ${key}` })),
    ports: [{ containerPort: 8080, name: 'http', protocol: 'TCP' }],
    livenessProbe: { httpGet: { path: '/healthz', port: 8080 }, initialDelaySeconds: 10 },
    readinessProbe: { httpGet: { path: '/ready', port: 8080 } },
    resources: { limits: { memory: '512Mi' }, requests: { cpu: '100m', memory: '256Mi' } },
  };
  const tolerations = ['not-ready', 'unreachable'].map((key) => ({
    effect: 'NoExecute',
    key: `node.kubernetes.io/${key}`,
    operator: 'Exists',
    tolerationSeconds: 300,
  }));
  return { metadata: { labels }, spec: { containers: [container], tolerations } };
}

const TOKEN_MOUNT = { mountPath: '/var/run/secrets/kubernetes.io/serviceaccount', name: 'kube-api-access' };
const TOKEN_SOURCES = [
  { serviceAccountToken: { expirationSeconds: 3607, path: 'token' } },
  { configMap: { items: [{ key: 'ca.crt', path: 'ca.crt' }], name: 'kube-root-ca.crt' } },
  { downwardAPI: { items: [{ fieldRef: { apiVersion: 'v1', fieldPath: 'metadata.namespace' }, path: 'namespace' }] } },
];

function pod(owner: KubeObject, index: number, template: Template, node: number, podIP: string): KubeObject {
  const path = `${owner.metadata.namespace}/${owner.metadata.name}-${String(index).padStart(5, 'x')}`;
  const spec = {
    ...template.spec,
    containers: template.spec.containers.map((container) => ({ ...container, volumeMounts: [TOKEN_MOUNT] })),
    nodeName: nodeName(node),
    serviceAccountName: 'default',
    volumes: [{ name: TOKEN_MOUNT.name, projected: { defaultMode: 420, sources: TOKEN_SOURCES } }],
  };
  const status = {
    conditions: ['PodReadyToStartContainers', 'Initialized', 'Ready', 'ContainersReady', 'PodScheduled'].map(isTrue),
    containerStatuses: spec.containers.map(({ name, image }) => ({
      containerID: `containerd://${uuidOf(path).replaceAll('-', '').repeat(2)}`,
      image,
      imageID: `${image}@sha256:${uuidOf(image).replaceAll('-', '').repeat(2)}`,
      name,
      ready: true,
      restartCount: 0,
      started: true,
      state: { running: { startedAt: CREATED } },
    })),
    hostIP: nodeIp(node),
    phase: 'Running',
    podIP,
    podIPs: [{ ip: podIP }],
    qosClass: 'Burstable',
    startTime: CREATED,
  };
  return object('v1 Pod', path, template.metadata.labels, { spec, status }, owner);
}
