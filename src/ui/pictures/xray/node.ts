/** Reads a node's conditions, lease, resource requests compared with its capacity, and pods. */

import { isOver, objectsOf } from '../../../sim/cluster/observe/objects.ts';
import type { KernelState } from '../../../sim/cluster/world.ts';
import { wallMs } from '../../../sim/cluster/world.ts';
import { podRequests } from '../../../sim/k8s/api/pods/pod-resources.ts';
import { summarizePod } from '../../../sim/k8s/api/pods/pod-row.ts';
import { formatMilli, resourceBaseUnits } from '../../../sim/k8s/api/quantity.ts';
import type { KubeObject, Node, Pod } from '../../../sim/k8s/api/types.ts';
import { parseMicroTime, parseTime } from '../../../sim/lib/time/time.ts';
import { podHealth } from '../../cluster/cluster-view.ts';
import type { Health } from '../../words/health.ts';

export interface NodeTab {
  readonly kind: 'node';
  readonly conditions: readonly {
    readonly type: string;
    readonly status: string;
    readonly isGood: boolean;
    readonly reason: string;
    readonly message: string;
    /** Time since the last transition, by the control plane's clock. */
    readonly forUs: number | undefined;
  }[];
  /** Time since the kubelet renewed its lease; undefined without a lease. */
  readonly leaseRenewedUs: number | undefined;
  readonly resources: readonly ResourceShare[];
  readonly taints: readonly string[];
  readonly pods: readonly NodePod[];
}

export interface ResourceShare {
  readonly name: string;
  readonly requested: string;
  readonly allocatable: string;
  /** 0…1; more if static pods exceed the capacity, because they are not scheduled. */
  readonly share: number;
}

export interface NodePod {
  readonly id: string;
  readonly health: Health;
  readonly state: string;
  readonly ready: string;
  readonly restarts: number;
  /** `250m` */
  readonly cpu: string;
  readonly memory: string;
}

const shownResources = ['cpu', 'memory', 'pods', 'ephemeral-storage'] as const;

export function nodeTabOf(state: KernelState, node: Node & KubeObject): NodeTab {
  const { name } = node.metadata;
  const nowMs = wallMs(state, 'cp-1');
  const all = (kind: string, namespace?: string) => objectsOf(state, kind, namespace, state.hosts.get(name)?.cluster);
  const pods = (all('pods') as (Pod & KubeObject)[]).filter(({ spec }) => spec.nodeName === name);
  const podsRequests = pods.filter((pod) => !isOver(pod)).map(({ spec }) => podRequests(spec));
  const lease = all('leases', 'kube-node-lease').find(({ metadata }) => metadata.name === name);
  const renewed = (lease as { spec?: { renewTime?: string } } | undefined)?.spec?.renewTime;
  const renewedUs = parseMicroTime(renewed);
  return {
    kind: 'node',
    conditions: (node.status?.conditions ?? []).map(
      ({ type, status, reason = '', message = '', lastTransitionTime }) => {
        const since = parseTime(lastTransitionTime);
        return {
          type,
          status,
          isGood: status === (type === 'Ready' ? 'True' : 'False'),
          reason,
          message,
          forUs: since === undefined ? undefined : (nowMs - since) * 1_000,
        };
      },
    ),
    leaseRenewedUs: renewedUs === undefined ? undefined : nowMs * 1_000 - renewedUs,
    resources: shownResources.map((resource) => {
      const allocatable = String(node.status?.allocatable?.[resource] ?? '0');
      const sum =
        resource === 'pods' ? podsRequests.length : podsRequests.reduce((all, each) => all + (each[resource] ?? 0), 0);
      const has = resourceBaseUnits(resource, allocatable);
      return {
        name: resource,
        requested: amount(resource, sum),
        allocatable: amount(resource, has),
        share: has === 0 ? 0 : sum / has,
      };
    }),
    taints: (node.spec?.taints ?? []).map(({ key, value, effect }) => `${key}${value ? `=${value}` : ''}:${effect}`),
    pods: pods.map(podOf),
  };
}

function podOf(pod: Pod & KubeObject): NodePod {
  const { status, ready, total, restarts } = summarizePod(pod);
  const requests = podRequests(pod.spec);
  return {
    id: `pod/${pod.metadata.namespace}/${pod.metadata.name}`,
    health: podHealth(status, ready === total),
    state: status,
    ready: `${ready}/${total}`,
    restarts,
    cpu: amount('cpu', requests['cpu'] ?? 0),
    memory: amount('memory', requests['memory'] ?? 0),
  };
}

export function amount(resource: string, value: number): string {
  if (resource === 'cpu') return formatMilli(value);
  if (resource === 'pods' || value === 0) return String(value);
  return value < 2 ** 30 ? `${Math.round(value / 2 ** 20)}Mi` : `${(value / 2 ** 30).toFixed(1)}Gi`;
}
