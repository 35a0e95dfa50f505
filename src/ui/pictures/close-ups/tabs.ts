/** Which close-up explains a component or an object. */
import { isWorkload } from '../../../sim/cluster/observe/close-ups/tally.ts';
import type { StoredObject } from '../../../sim/cluster/observe/revisions.ts';
import type { Host, KernelState } from '../../../sim/cluster/world.ts';
import type { Pod, Service } from '../../../sim/k8s/api/types.ts';
import type { LazyTab } from '../xray/inspection.ts';
import { apiServerCloseUp } from './api-server/api-server.ts';
import type { CloseUpTab } from './close-up.ts';
import { controllerCloseUp } from './controller/controller.ts';
import { etcdCloseUp } from './etcd/etcd.ts';
import { kubeletCloseUp } from './kubelet/kubelet.ts';
import { packetCloseUp, serviceCloseUp } from './packet/packet.ts';
import { podNetworkCloseUp } from './pod-network/pod-network.ts';
import { isWaiting } from './scheduler/pods.ts';
import { schedulerCloseUp } from './scheduler/scheduler.ts';

function tab(describe: CloseUpTab['describe']): LazyTab[] {
  return [['closeUp', () => ({ kind: 'closeUp', describe })]];
}

/** @returns no tab or one */
export function closeUpOfPart(state: KernelState, { name: host, cluster }: Host, program: string): LazyTab[] {
  if (program === 'etcd') return tab((words) => etcdCloseUp(state, host, words));
  // The X-ray reads only the objects of the first cluster.
  if (cluster !== undefined) return [];
  switch (program) {
    case 'kube-apiserver':
      return tab((words) => apiServerCloseUp(state, {}, words.apiServer));
    case 'kube-scheduler':
      return tab((words) => schedulerCloseUp(state, { host }, words));
    case 'kubelet':
      return tab((words) => kubeletCloseUp(state, host, undefined, words));
    case 'kube-proxy':
      return tab((words) => packetCloseUp(state, host, words));
    case 'kube-controller-manager':
      return tab((words) => controllerCloseUp(state, { host }, words));
    default:
      return [];
  }
}

/** @returns no tab or one */
export function closeUpOfObject(state: KernelState, { id, kind, object }: StoredObject): LazyTab[] {
  if (isWorkload(kind.kind)) return tab((words) => controllerCloseUp(state, { id }, words));
  if (kind.kind === 'Service') return tab((words) => serviceCloseUp(state, object as Service, words));
  if (kind.kind === 'Node') return tab((words) => podNetworkCloseUp(state, object.metadata.name, words.podNetwork));
  if (kind.kind !== 'Pod') return [];
  const pod = object as Pod;
  const { nodeName } = pod.spec;
  if (nodeName) return tab((words) => kubeletCloseUp(state, nodeName, pod, words));
  return isWaiting(pod) ? tab((words) => schedulerCloseUp(state, { pod }, words)) : [];
}
