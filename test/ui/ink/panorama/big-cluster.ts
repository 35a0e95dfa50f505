/** Test data: a cluster with many nodes and pods, some of them unhealthy. */

import type { ClusterView, NodeView, PartView, PodView } from '../../../../src/ui/cluster/parts-view.ts';
import type { Health } from '../../../../src/ui/words/health.ts';

const part = (host: string, name: string, chartState: string, health: Health = 'good', isLeader = false): PartView => ({
  id: `${host}/${name}`,
  host,
  name,
  state: 'running',
  chartState,
  health,
  isLeader,
});

const onNodes = (host: string) => ['kubelet', 'kube-proxy', 'containerd'].map((name) => part(host, name, 'running'));

/** Unhealthy nodes, by number. */
const unhealthy: Readonly<Record<number, readonly [Health, NodeView['state']]>> = {
  17: ['broken', 'NotReady'],
  41: ['off', 'off'],
  78: ['warning', 'Ready,SchedulingDisabled'],
};

export function bigCluster(workers: number, podCount: number): ClusterView {
  const controlPlane = ['cp-1', 'cp-2', 'cp-3'].map(
    (name, index): NodeView => ({
      name,
      role: 'control-plane',
      health: 'good',
      state: 'Ready',
      parts: [
        part(name, 'etcd', index === 1 ? 'leader' : 'follower', 'good', index === 1),
        part(name, 'kube-apiserver', 'ready'),
        part(name, 'kube-scheduler', index === 0 ? 'idle' : 'standby', 'good', index === 0),
        part(name, 'kube-controller-manager', index === 2 ? 'running' : 'standby', 'good', index === 2),
        ...onNodes(name),
      ],
    }),
  );
  const nodes = Array.from({ length: workers }, (_, index): NodeView => {
    const name = `node-${index + 1}`;
    const [health, state] = unhealthy[index + 1] ?? ['good', 'Ready'];
    return { name, role: 'worker', health, state, parts: onNodes(name) };
  });
  return {
    name: 'big',
    services: 12,
    term: 3,
    links: [{ from: 'cp-1', to: 'node-5', isCut: true, extraMs: 0, loss: 0 }],
    nodes: [...controlPlane, ...nodes],
    pods: Array.from({ length: podCount }, (_, index) => podOf(index, workers)),
  };
}

function podOf(index: number, workers: number): PodView {
  const states: Readonly<Record<number, readonly [Health, string]>> = {
    5: ['broken', 'CrashLoopBackOff'],
    7: ['working', 'Pending'],
    9: ['working', 'ContainerCreating'],
  };
  const [health, state] = states[index % 997] ?? ['good', 'Running'];
  return {
    namespace: 'default',
    name: `web-7d4b9c6f5-${String((index * 7919) % 99_991).padStart(5, '0')}`,
    node: state === 'Pending' ? '' : `node-${1 + ((index * 37 + (index % 7) * 11) % workers)}`,
    health,
    state,
    ready: health === 'good' ? '1/1' : '0/1',
    restarts: health === 'broken' ? 7 : 0,
  };
}
