/** Random requests to a cluster, as users send them. */

import { objectsOf } from '../../../sim/cluster/observe/objects.ts';
import type { World } from '../../../sim/cluster/world.ts';
import type { HttpRequest } from '../../../sim/k8s/api/http.ts';
import { configFromKubeconfig } from '../../../sim/k8s/client/api-client.ts';
import type { CallId, ClientTls } from '../../../sim/kernel/io.ts';
import { nextInt, type RandomStream } from '../../../sim/kernel/random.ts';
import { KUBERNETES_VERSION } from '../../../sim/lib/versions/releases.ts';
import { callerRequest } from './callers.ts';
import { hogRequest } from './memory-hogs.ts';
import { type PolicyKind, policyRequest } from './network-policies.ts';
import { type PodChangeKind, podChangeRequest } from './pod-changes.ts';
import { UNUSUAL_KINDS, unusualRequest } from './unusual-requests.ts';

export const WORK_KINDS = [
  'create deployment',
  'create statefulset',
  'create daemonset',
  'create budget',
  'create autoscaler',
  'create quota',
  'scale',
  'roll',
  'bad roll',
  'delete pod',
  'create service',
  'delete service',
  'delete workload',
  'create job',
  'delete job',
  'cordon',
  'uncordon',
  'label node',
  'evict',
  'delete node lease',
  'namespace',
  ...UNUSUAL_KINDS,
] as const;
export type WorkKind = (typeof WORK_KINDS)[number] | PolicyKind | PodChangeKind | 'create caller' | 'create hog';

const NAMES = ['web', 'api', 'db'] as const;
const NAMESPACES = ['default', 'default', 'default', 'other'] as const;
const MERGE = 'application/merge-patch+json';
const ADMIN = '/root/.kube/config';
const TIMEOUT_MS = 20_000;

/** Sends one request without waiting for the reply, which may be an error. @returns its description */
export function randomRequest(world: World, random: RandomStream, kind: WorkKind): string | undefined {
  const name = NAMES[nextInt(random, 0, NAMES.length)]!;
  const namespace = NAMESPACES[nextInt(random, 0, NAMESPACES.length)]!;
  const unusual = UNUSUAL_KINDS.find((each) => each === kind);
  const asked = unusual === undefined ? undefined : unusualRequest(world, random, unusual);
  const request = unusual === undefined ? requestFor(world, random, kind, name, namespace) : asked?.request;
  if (request === undefined || !ask(world, request, asked?.tls)) return undefined;
  return `${kind}: ${request.method} ${request.path} ${request.body === undefined ? '' : JSON.stringify(request.body)}`;
}

function requestFor(
  world: World,
  random: RandomStream,
  kind: WorkKind,
  name: string,
  namespace: string,
): HttpRequest | undefined {
  const apps = `/apis/apps/v1/namespaces/${namespace}`;
  const workload = `${apps}/${['deployments', 'deployments', 'statefulsets', 'daemonsets'][nextInt(random, 0, 4)]}/${name}`;
  const services = `/api/v1/namespaces/${namespace}/services`;
  const jobs = `/apis/batch/v1/namespaces/${namespace}/jobs`;
  const labels = { app: name };
  const cpu = ['50m', '50m', '50m', '900m'][nextInt(random, 0, 4)]!;
  const container = { name: 'c', image: 'nginx:1.27', resources: { requests: { cpu, memory: '32Mi' } } };
  const patch = (path: string, body: unknown): HttpRequest => ({ method: 'PATCH', path, body, contentType: MERGE });
  switch (kind) {
    case 'create deployment': {
      const spec = {
        replicas: nextInt(random, 0, 6),
        selector: { matchLabels: labels },
        strategy: nextInt(random, 0, 4) === 0 ? { type: 'Recreate' } : { type: 'RollingUpdate' },
        template: { metadata: { labels }, spec: { containers: [container] } },
      };
      const body = { apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name }, spec };
      return { method: 'POST', path: `${apps}/deployments`, body };
    }
    case 'create statefulset': {
      const spec = {
        replicas: nextInt(random, 0, 4),
        serviceName: name,
        podManagementPolicy: nextInt(random, 0, 3) === 0 ? 'Parallel' : 'OrderedReady',
        selector: { matchLabels: labels },
        ...(world.spec.addons.longhorn === true
          ? withVolume(labels, container)
          : { template: { metadata: { labels }, spec: { containers: [container] } } }),
      };
      const body = { apiVersion: 'apps/v1', kind: 'StatefulSet', metadata: { name }, spec };
      return { method: 'POST', path: `${apps}/statefulsets`, body };
    }
    case 'create daemonset': {
      const spec = {
        selector: { matchLabels: { daemon: name } },
        template: { metadata: { labels: { ...labels, daemon: name } }, spec: { containers: [container] } },
      };
      const body = { apiVersion: 'apps/v1', kind: 'DaemonSet', metadata: { name }, spec };
      return { method: 'POST', path: `${apps}/daemonsets`, body };
    }
    case 'create budget': {
      const spec = { selector: { matchLabels: labels }, maxUnavailable: nextInt(random, 0, 3) };
      const body = { apiVersion: 'policy/v1', kind: 'PodDisruptionBudget', metadata: { name }, spec };
      return { method: 'POST', path: `/apis/policy/v1/namespaces/${namespace}/poddisruptionbudgets`, body };
    }
    case 'create autoscaler': {
      const minReplicas = nextInt(random, 1, 4);
      const scaleTargetRef = { apiVersion: 'apps/v1', kind: 'Deployment', name };
      const spec = { scaleTargetRef, minReplicas, maxReplicas: minReplicas + nextInt(random, 0, 3) };
      const body = { apiVersion: 'autoscaling/v2', kind: 'HorizontalPodAutoscaler', metadata: { name }, spec };
      return { method: 'POST', path: `/apis/autoscaling/v2/namespaces/${namespace}/horizontalpodautoscalers`, body };
    }
    case 'create quota': {
      const hard = { pods: String(nextInt(random, 1, 12)), 'requests.cpu': '2', 'count/deployments.apps': '3' };
      const body = { apiVersion: 'v1', kind: 'ResourceQuota', metadata: { name: 'all' }, spec: { hard } };
      return { method: 'POST', path: `/api/v1/namespaces/${namespace}/resourcequotas`, body };
    }
    case 'scale':
      return patch(workload, { spec: { replicas: nextInt(random, 0, 8) } });
    case 'roll': {
      const template = { metadata: { annotations: { round: String(nextInt(random, 0, 4)) } } };
      return patch(workload, { spec: { template } });
    }
    case 'bad roll': {
      const image = nextInt(random, 0, 2) === 0 ? 'nginx:no-such-tag' : 'nginx:1.27';
      return patch(workload, {
        spec: { template: { spec: { containers: [{ ...container, image }] } } },
      });
    }
    case 'delete pod': {
      const pod = anyOf(world, random, 'pods', nextInt(random, 0, 4) === 0 ? 'kube-system' : namespace);
      if (pod === undefined) return undefined;
      // Never force-delete a StatefulSet's pod: two pods of one name might run, as its documentation warns.
      const byForce = nextInt(random, 0, 6) === 0 && !/-\d+$/.test(pod.name);
      const body = byForce ? { gracePeriodSeconds: 0 } : undefined;
      return { method: 'DELETE', path: `/api/v1/namespaces/${pod.namespace}/pods/${pod.name}`, body };
    }
    case 'evict': {
      const pod = anyOf(world, random, 'pods', namespace);
      if (pod === undefined) return undefined;
      const body = { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name: pod.name, namespace } };
      return { method: 'POST', path: `/api/v1/namespaces/${namespace}/pods/${pod.name}/eviction`, body };
    }
    case 'create service': {
      const open = world.spec.cloud === undefined ? 'NodePort' : 'LoadBalancer';
      const type = nextInt(random, 0, 2) === 0 ? 'ClusterIP' : open;
      const spec = { selector: labels, ports: [{ port: 80, targetPort: 80 }], type };
      return { method: 'POST', path: services, body: { apiVersion: 'v1', kind: 'Service', metadata: { name }, spec } };
    }
    case 'create hog':
      return hogRequest(random, name, namespace);
    case 'create caller':
      return callerRequest(random, name, namespace);
    case 'create pod':
    case 'resize':
    case 'change image':
      return podChangeRequest(world, random, kind, name);
    case 'create policy':
    case 'delete policy':
      return policyRequest(random, kind, name, namespace, world.spec.cidrs.pods);
    case 'delete service':
      return { method: 'DELETE', path: `${services}/${name}` };
    case 'delete workload': {
      const propagationPolicy = ['Background', 'Foreground', 'Orphan'][nextInt(random, 0, 3)];
      return { method: 'DELETE', path: workload, body: { propagationPolicy } };
    }
    case 'create job': {
      const command = ['sh', '-c', `sleep ${nextInt(random, 1, 20)}`];
      const spec = {
        completions: nextInt(random, 1, 4),
        parallelism: nextInt(random, 1, 3),
        template: { spec: { restartPolicy: 'Never', containers: [{ ...container, image: 'busybox:1.36', command }] } },
      };
      return { method: 'POST', path: jobs, body: { apiVersion: 'batch/v1', kind: 'Job', metadata: { name }, spec } };
    }
    case 'delete job':
      return { method: 'DELETE', path: `${jobs}/${name}`, body: { propagationPolicy: 'Background' } };
    case 'cordon':
    case 'uncordon': {
      const node = anyOf(world, random, 'nodes');
      return node && patch(`/api/v1/nodes/${node.name}`, { spec: { unschedulable: kind === 'cordon' ? true : null } });
    }
    case 'label node': {
      const node = anyOf(world, random, 'nodes');
      const labelled = { 'example.com/round': String(nextInt(random, 0, 9)) };
      return node && patch(`/api/v1/nodes/${node.name}`, { metadata: { labels: labelled } });
    }
    case 'delete node lease': {
      const node = anyOf(world, random, 'nodes');
      if (node === undefined) return undefined;
      return { method: 'DELETE', path: `/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases/${node.name}` };
    }
    case 'namespace':
      if (nextInt(random, 0, 3) === 0) return { method: 'DELETE', path: '/api/v1/namespaces/other' };
      return {
        method: 'POST',
        path: '/api/v1/namespaces',
        body: { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'other' } },
      };
    default:
      return undefined;
  }
}

/** Gives each pod of a StatefulSet a volume of its own. */
function withVolume(labels: object, container: object): object {
  const containers = [{ ...container, volumeMounts: [{ name: 'data', mountPath: '/data' }] }];
  const spec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
  return {
    template: { metadata: { labels }, spec: { containers } },
    volumeClaimTemplates: [{ metadata: { name: 'data' }, spec }],
  };
}

/** Sends a request to the API server, as administrator or with the given certificate. */
export function ask(world: World, body: HttpRequest, as?: ClientTls): boolean {
  return send(world, body, as) !== undefined;
}

/** @returns the call; undefined if the request could not be sent */
export function send(world: World, body: HttpRequest, as?: ClientTls): CallId | undefined {
  const text = world.kernel.state.hosts.get('laptop')?.files.get(ADMIN)?.content;
  const found = configFromKubeconfig(text, ADMIN, `kubectl/${KUBERNETES_VERSION}`);
  if (!found.ok) return undefined;
  const { server, tls } = found.config;
  const result = world.inject({
    type: 'request',
    host: 'laptop',
    address: server,
    body,
    tls: as ?? tls,
    timeoutMs: TIMEOUT_MS,
  });
  return result.ok ? result.call : undefined;
}

function anyOf(
  world: World,
  random: RandomStream,
  kind: string,
  namespace?: string,
): { readonly name: string; readonly namespace: string } | undefined {
  const objects = objectsOf(world.kernel.state, kind, namespace);
  const metadata = objects[nextInt(random, 0, Math.max(1, objects.length))]?.metadata;
  return metadata && { name: metadata.name, namespace: metadata.namespace ?? '' };
}
