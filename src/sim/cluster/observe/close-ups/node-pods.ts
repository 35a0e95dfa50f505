/** The pods of one machine as the API, the kubelet and the runtime each know them. The three differ when one of them has stopped. */

import type { Container, Pod } from '../../../k8s/api/types.ts';
import type { PlannedEvictions } from '../../../k8s/controllers/nodes/taint-eviction.ts';
import type { KubeletMemory } from '../../../k8s/kubelet/memory.ts';
import { type ContainerWorker, containerReference, type PodWorker } from '../../../k8s/kubelet/pods/worker.ts';
import type { KernelState } from '../../../kernel/state.ts';
import { parseTime } from '../../../lib/time/time.ts';
import {
  CONTAINERD_DISK,
  type ContainerdDisk,
  type StoredContainer,
  type StoredSandbox,
} from '../../../linux/containerd/containerd-state.ts';
import { wasKilledForNode } from '../memory-shortages.ts';
import { type Memories, memoryOf } from '../processes.ts';

export interface NodePod {
  /** For a static pod, the hash of its manifest. */
  readonly uid: string;
  readonly name: string;
  readonly namespace: string;
  readonly isStatic: boolean;
  readonly createdMs: number;
  readonly stored: Pod | undefined;
  readonly worker: PodWorker | undefined;
  readonly spec: Pod['spec'] | undefined;
  /** The sandbox that is alive. */
  readonly sandbox: StoredSandbox | undefined;
  readonly containers: readonly NodeContainer[];
}

export interface NodeContainer {
  readonly name: string;
  readonly kind: 'init' | 'main' | 'sidecar';
  readonly spec: Container | undefined;
  readonly worker: ContainerWorker | undefined;
  readonly newest: ContainerInstance | undefined;
  readonly lastExit: ContainerInstance | undefined;
}

export interface ContainerInstance
  extends Readonly<Pick<StoredContainer, 'config' | 'finishedAtMs' | 'id' | 'startedAtMs'>> {
  readonly state: 'created' | 'exited' | 'running';
  /** Undefined if nobody has recorded an exit, as after a power cut. */
  readonly exitCode: number | undefined;
  readonly isOomKilled: boolean;
  /** The node had too little memory, whatever the container's limit. */
  readonly isKilledForNode?: boolean;
}

export function uidOnNode({ metadata }: Pod): string {
  return metadata.annotations?.['kubernetes.io/config.mirror'] ?? metadata.uid ?? '';
}

/** @param bound  the pods that the API has for this node */
export function podsOnNode(
  state: KernelState,
  host: string,
  kubelet: KubeletMemory | undefined,
  bound: readonly Pod[],
): NodePod[] {
  const disk = diskOf(state, host);
  const byUid = new Map(bound.map((pod) => [uidOnNode(pod), pod]));
  const uids = new Set([...byUid.keys(), ...(kubelet?.pods.keys() ?? []), ...(disk?.byPod.keys() ?? [])]);
  return [...uids].flatMap((uid) => {
    const stored = byUid.get(uid);
    const worker = kubelet?.pods.get(uid);
    const sandboxes = sandboxesOf(disk, uid);
    const sandbox = liveSandboxOf(state, host, uid);
    const pod = worker?.pod ?? stored;
    const names = pod?.metadata ?? sandbox?.config;
    const isStatic = worker?.isStatic ?? names?.annotations?.['kubernetes.io/config.source'] !== undefined;
    // A mirror pod can outlive its static pod, and no kubelet would start it.
    if (!names || (isStatic && !worker && !sandbox && (kubelet !== undefined || sandboxes.length === 0))) return [];
    const instances = sandboxes.flatMap(({ id, shim }) =>
      [...(disk?.bySandbox.get(id) ?? [])]
        .flatMap((each) => disk?.containers.get(each) ?? [])
        .map((each) => instanceOf(state, shim, each)),
    );
    const createdMs =
      parseTime((stored ?? pod)?.metadata.creationTimestamp) || (sandboxes[0]?.createdAtMs ?? worker?.startedAtMs ?? 0);
    const { name, namespace = 'default' } = names;
    const containers = containersOf(pod, worker, instances);
    return { uid, name, namespace, isStatic, createdMs, stored, worker, spec: pod?.spec, sandbox, containers };
  });
}

export function liveSandboxOf(state: KernelState, host: string, uid: string): StoredSandbox | undefined {
  return sandboxesOf(diskOf(state, host), uid).findLast(({ ready, shim }) => ready && state.processes.has(shim));
}

/** The containers of a pod that have a process now, whatever the API says. */
export function runningContainersOf(state: KernelState, pod: Pod): StoredContainer[] {
  const disk = diskOf(state, pod.spec.nodeName ?? '');
  return sandboxesOf(disk, uidOnNode(pod)).flatMap(({ id, shim }) =>
    [...(disk?.bySandbox.get(id) ?? [])]
      .flatMap((each) => disk?.containers.get(each) ?? [])
      .filter((container) => instanceOf(state, shim, container).state === 'running'),
  );
}

function diskOf(state: KernelState, host: string): ContainerdDisk | undefined {
  return state.hosts.get(host)?.disks.get(CONTAINERD_DISK) as ContainerdDisk | undefined;
}

function sandboxesOf(disk: ContainerdDisk | undefined, uid: string): StoredSandbox[] {
  return [...(disk?.byPod.get(uid) ?? [])].flatMap((id) => disk?.sandboxes.get(id) ?? []);
}

/** containerd's disk is out of date while containerd is stopped, so the shim is asked too. */
function instanceOf({ processes, hosts }: KernelState, shim: string, stored: StoredContainer): ContainerInstance {
  const { id, config, startedAtMs, finishedAtMs } = stored;
  const known = { id, config, startedAtMs, finishedAtMs, exitCode: undefined, isOomKilled: false };
  if (stored.reason === 'OOMKilled') {
    const isKilledForNode = wasKilledForNode(hosts.values(), id);
    return { ...known, state: 'exited', exitCode: stored.exitCode, isOomKilled: true, isKilledForNode };
  }
  if (stored.state === 'CONTAINER_EXITED') return { ...known, state: 'exited', exitCode: stored.exitCode };
  const task = memoryOf(processes.get(shim), 'containerd-shim')?.tasks.get(id);
  if (task?.running === false)
    return {
      ...known,
      state: 'exited',
      exitCode: task.exitCode,
      isOomKilled: task.oomKilled,
      finishedAtMs: task.finishedAtMs,
    };
  if (task || processes.get(stored.process)?.tag === id) return { ...known, state: 'running' };
  return { ...known, state: stored.state === 'CONTAINER_CREATED' ? 'created' : 'exited' };
}

function containersOf(
  pod: Pod | undefined,
  worker: PodWorker | undefined,
  instances: readonly ContainerInstance[],
): NodeContainer[] {
  const containerOf = (name: string, kind: NodeContainer['kind'], spec?: Container): NodeContainer => {
    const own = instances.filter(({ config }) => config.name === name);
    const lastExit = own.findLast(({ state }) => state === 'exited');
    return {
      name,
      kind,
      spec,
      worker: worker?.containers.find((each) => each.name === name),
      newest: own.at(-1),
      lastExit,
    };
  };
  if (!pod) return [...new Set(instances.map(({ config }) => config.name))].map((name) => containerOf(name, 'main'));
  return [
    ...(pod.spec.initContainers ?? []).map((spec) =>
      containerOf(spec.name, spec.restartPolicy === 'Always' ? 'sidecar' : 'init', spec),
    ),
    ...pod.spec.containers.map((spec) => containerOf(spec.name, 'main', spec)),
  ];
}

/**
 * The kubelet's recent Events about a pod with one reason, also those that never reached the API.
 * @returns their messages, newest last, and the time of the newest
 */
export function recordedEvents(
  kubelet: KubeletMemory | undefined,
  { namespace, name, uid, worker }: NodePod,
  type: 'Normal' | 'Warning',
  reason: string,
  container?: ContainerWorker,
) {
  const key = `${namespace}/Pod/${name}/${uid}|${type}|${reason}`;
  const similar = kubelet?.recorder.similar.get(key);
  const path = worker && container ? containerReference(worker, container).fieldPath : '';
  const timeOf = (message: string) => kubelet?.recorder.seen.get(`${key}|${path}|${message}`)?.at ?? 0;
  return similar && { atUs: similar.at, messages: [...similar.messages].sort((a, b) => timeOf(a) - timeOf(b)) };
}

/** When the controller manager will delete a pod because of a NoExecute taint, by its monotonic clock. */
export function plannedEvictionMs({ own }: Memories['kube-controller-manager'], { namespace, name }: NodePod) {
  return (own.get('taint-eviction-controller') as PlannedEvictions | undefined)?.get(`${namespace}/${name}`)?.dueMs;
}
