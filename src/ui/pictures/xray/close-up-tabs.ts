/** Which close-up explains a component or an object. */

import { isWorkload } from '../../../sim/cluster/observe/close-ups/tally.ts';
import type { StoredObject } from '../../../sim/cluster/observe/revisions.ts';
import type { Host, KernelState } from '../../../sim/cluster/world.ts';
import type { Pod, Service } from '../../../sim/k8s/api/types.ts';
import { apiServerCloseUp } from '../close-ups/api-server/api-server.ts';
import { apiServerWords } from '../close-ups/api-server/words.ts';
import type { CloseUpTab } from '../close-ups/close-up.ts';
import { controllerCloseUp } from '../close-ups/controller/controller.ts';
import { etcdCloseUp } from '../close-ups/etcd/etcd.ts';
import { kubeletCloseUp } from '../close-ups/kubelet/kubelet.ts';
import { packetCloseUp, serviceCloseUp } from '../close-ups/packet/packet.ts';
import { podNetworkCloseUp } from '../close-ups/pod-network/pod-network.ts';
import { podNetworkWords } from '../close-ups/pod-network/words.ts';
import { isWaiting } from '../close-ups/scheduler/pods.ts';
import { schedulerCloseUp } from '../close-ups/scheduler/scheduler.ts';
import type { LazyTab } from './inspection.ts';

function tab(describe: CloseUpTab['describe']): LazyTab[] {
  return [['closeUp', () => ({ kind: 'closeUp', describe })]];
}

/** @returns no tab or one */
export function closeUpOfPart(state: KernelState, { name: host, cluster }: Host, program: string): LazyTab[] {
  if (program === 'etcd') return tab((language) => etcdCloseUp(state, host, language));
  // The X-ray reads only the objects of the first cluster.
  if (cluster !== undefined) return [];
  switch (program) {
    case 'kube-apiserver':
      return tab((language) => apiServerCloseUp(state, {}, apiServerWords[language]));
    case 'kube-scheduler':
      return tab((language) => schedulerCloseUp(state, { host }, language));
    case 'kubelet':
      return tab((language) => kubeletCloseUp(state, host, undefined, language));
    case 'kube-proxy':
      return tab((language) => packetCloseUp(state, host, language));
    case 'kube-controller-manager':
      return tab((language) => controllerCloseUp(state, { host }, language));
    default:
      return [];
  }
}

/** @returns no tab or one */
export function closeUpOfObject(state: KernelState, { id, kind, object }: StoredObject): LazyTab[] {
  if (isWorkload(kind.kind)) return tab((language) => controllerCloseUp(state, { id }, language));
  if (kind.kind === 'Service') return tab((language) => serviceCloseUp(state, object as Service, language));
  if (kind.kind === 'Node')
    return tab((language) => podNetworkCloseUp(state, object.metadata.name, podNetworkWords[language]));
  if (kind.kind !== 'Pod') return [];
  const pod = object as Pod;
  const { nodeName } = pod.spec;
  if (nodeName) return tab((language) => kubeletCloseUp(state, nodeName, pod, language));
  return isWaiting(pod) ? tab((language) => schedulerCloseUp(state, { pod }, language)) : [];
}
