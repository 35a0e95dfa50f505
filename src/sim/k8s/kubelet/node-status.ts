/**
 * The Node object: capacity, allocatable resources and conditions. Pure, except that it reads /proc.
 * @source pkg/kubelet/kubelet_node_status.go, pkg/kubelet/nodestatus/setters.go, pkg/kubelet/runtime.go
 */

import { cpuMillisOf } from '../../kernel/cpu.ts';
import type { Io } from '../../kernel/io.ts';
import { installedVersion } from '../../lib/linux/packages.ts';
import { formatGoDuration, formatTime } from '../../lib/time/time.ts';
import { KUBERNETES_VERSION } from '../../lib/versions/releases.ts';
import { featuresOfKubelet } from '../api/pods/declared-features.ts';
import type { ContainerLimits } from '../api/protocols/cri.ts';
import { canonicalQuantity, quantityMilliValue, quantityValue } from '../api/quantity.ts';
import type { Condition, Node, NodeStatus, ResourceList, Taint } from '../api/types.ts';
import { isExtendedResource } from '../api/validation/pods/resource-validation.ts';
import type { KubeletMemory, MachineInfo } from './memory.ts';

const RUNTIME_DOWN_MS = 30_000;
const RELIST_THRESHOLD_MS = 180_000;

export function readMachine(io: Io): MachineInfo {
  const read = (path: string) => io.readFile(path) ?? '';
  const memoryKb = Number(/^MemTotal:\s+(\d+)/m.exec(read('/proc/meminfo'))?.[1] ?? 0);
  const diskKb = Number(/(\d+) vda$/m.exec(read('/proc/partitions'))?.[1] ?? 0);
  return {
    cpuMillis: cpuMillisOf(read),
    memoryBytes: memoryKb * 1_024,
    diskBytes: diskKb * 1_024,
    machineId: read('/etc/machine-id').trim(),
    systemUuid: read('/sys/class/dmi/id/product_uuid').trim(),
    bootId: read('/proc/sys/kernel/random/boot_id').trim(),
    kernelVersion: read('/proc/sys/kernel/osrelease').trim(),
    osImage: /^PRETTY_NAME="(.*)"$/m.exec(read('/etc/os-release'))?.[1] ?? 'Linux',
    kubeletVersion: installedVersion(io.readFile, 'kubelet'),
  };
}

/** In millicores or bytes. */
function reserved({ config }: KubeletMemory, resource: string): number {
  const value = resource === 'cpu' ? quantityMilliValue : quantityValue;
  return value(config?.systemReserved[resource] ?? '0') + value(config?.kubeReserved[resource] ?? '0');
}

/** Limits of the cgroup of all pods. They include the eviction threshold, so that pods are evicted before the kernel kills them. */
export function podsLimits(me: KubeletMemory): ContainerLimits {
  const { cpuMillis = 0, memoryBytes = 0 } = me.machine ?? {};
  return {
    cpuRequestMillis: cpuMillis - reserved(me, 'cpu'),
    cpuLimitMillis: 0,
    memoryLimitBytes: memoryBytes - reserved(me, 'memory'),
  };
}

export function nodeCapacity(me: KubeletMemory): {
  readonly capacity: ResourceList;
  readonly allocatable: ResourceList;
} {
  const { cpuMillis = 0, memoryBytes = 0, diskBytes = 0 } = me.machine ?? {};
  const pods = String(podCapacity(me));
  const huge = { 'hugepages-1Gi': '0', 'hugepages-2Mi': '0' };
  const extended = extendedResources(me);
  const cpu = cpuMillis - reserved(me, 'cpu');
  const memory = memoryBytes - reserved(me, 'memory') - threshold(me, 'memory.available', memoryBytes);
  const disk = diskBytes - reserved(me, 'ephemeral-storage') - threshold(me, 'nodefs.available', diskBytes);
  return {
    capacity: {
      cpu: cpuMillis % 1_000 === 0 ? String(cpuMillis / 1_000) : `${cpuMillis}m`,
      'ephemeral-storage': canonicalQuantity(String(diskBytes)),
      ...huge,
      memory: `${Math.floor(memoryBytes / 1_024)}Ki`,
      pods,
      ...extended,
    },
    allocatable: {
      cpu: cpu % 1_000 === 0 ? String(cpu / 1_000) : `${cpu}m`,
      'ephemeral-storage': String(Math.floor(disk)),
      ...huge,
      memory: `${Math.floor(memory / 1_024)}Ki`,
      pods,
      ...extended,
    },
  };
}

export function podCapacity({ config, machine }: KubeletMemory): number {
  const byCores = (config?.podsPerCore ?? 0) * Math.ceil((machine?.cpuMillis ?? 0) / 1_000);
  return Math.min(config?.maxPods ?? 110, byCores || Infinity);
}

/** Extended resources such as `example.com/dongle`, which an administrator adds to the node's capacity. */
export function extendedResources(
  { node }: KubeletMemory,
  list: 'capacity' | 'allocatable' = 'capacity',
): ResourceList {
  const resources = node?.status?.[list] ?? {};
  return Object.fromEntries(Object.entries(resources).filter(([name]) => isExtendedResource(name)));
}

/** A hard eviction threshold, in the unit of the resource. */
function threshold({ config }: KubeletMemory, signal: string, capacity: number): number {
  const text = config?.evictionHard[signal];
  return text === undefined || text === '100%' ? 0 : amountOf(text, capacity);
}

/** @param text  `100Mi` or `10%` */
export function amountOf(text: string, capacity: number): number {
  return text.endsWith('%') ? (capacity * Number(text.slice(0, -1))) / 100 : quantityValue(text);
}

/** Reasons why the node is not Ready; empty if it is. */
function readinessProblems(me: KubeletMemory, nowUs: number): string[] {
  const problems: string[] = [];
  const silentMs = (nowUs - me.lastRuntimeUs) / 1_000;
  if (me.runtimeConditions.length === 0) problems.push('container runtime status check may not have completed yet');
  else if (silentMs >= RUNTIME_DOWN_MS) {
    problems.push('container runtime is down');
    if (silentMs >= RELIST_THRESHOLD_MS) {
      const seen = formatGoDuration(Math.floor(silentMs / 1_000) * 1_000_000);
      problems.push(`PLEG is not healthy: pleg was last seen active ${seen} ago; threshold is 3m0s`);
    }
  }
  // A containerd that answers always reports RuntimeReady.
  for (const { type, status, reason, message } of me.runtimeConditions)
    if (!status)
      problems.push(`container runtime network not ready: ${type}=false reason:${reason} message:${message}`);
  return problems;
}

/** The node's four conditions. `lastTransitionTime` changes only with the condition's status. */
export function nodeConditions(me: KubeletMemory, io: Io, diskPressure: boolean): Condition[] {
  const problems = readinessProblems(me, io.now);
  const text = problems.length === 1 ? problems[0]! : `[${problems.join(', ')}]`;
  const bare: readonly (readonly [string, 'True' | 'False', string, string])[] = [
    io.now < me.memoryPressureUntil
      ? ['MemoryPressure', 'True', 'KubeletHasInsufficientMemory', 'kubelet has insufficient memory available']
      : ['MemoryPressure', 'False', 'KubeletHasSufficientMemory', 'kubelet has sufficient memory available'],
    diskPressure
      ? ['DiskPressure', 'True', 'KubeletHasDiskPressure', 'kubelet has disk pressure']
      : ['DiskPressure', 'False', 'KubeletHasNoDiskPressure', 'kubelet has no disk pressure'],
    ['PIDPressure', 'False', 'KubeletHasSufficientPID', 'kubelet has sufficient PID available'],
    problems.length === 0
      ? ['Ready', 'True', 'KubeletReady', 'kubelet is posting ready status']
      : ['Ready', 'False', 'KubeletNotReady', text],
  ];
  const now = formatTime(io.wallMs());
  return bare.map(([type, status, reason, message]) => {
    const before = me.nodeConditions.get(type);
    const seen = me.node?.status?.conditions?.find((condition) => condition.type === type)?.status ?? status;
    const lastTransitionTime = before?.status === status && seen === status ? before.lastTransitionTime : now;
    return { type, status, lastHeartbeatTime: now, lastTransitionTime, reason, message };
  });
}

export function nodeStatus(me: KubeletMemory, conditions: readonly Condition[]): NodeStatus {
  const { machine, config } = me;
  const hasVolumes = me.volumesInUse.size > 0 || (me.node?.status?.volumesInUse ?? []).length > 0;
  const declaredFeatures = featuresOfKubelet(machine?.kubeletVersion ?? KUBERNETES_VERSION);
  return {
    ...nodeCapacity(me),
    conditions,
    addresses: nodeAddresses(me),
    daemonEndpoints: { kubeletEndpoint: { Port: config?.port ?? 10_250 } },
    nodeInfo: {
      machineID: machine?.machineId ?? '',
      systemUUID: machine?.systemUuid ?? '',
      bootID: machine?.bootId ?? '',
      kernelVersion: machine?.kernelVersion ?? '',
      osImage: machine?.osImage ?? '',
      containerRuntimeVersion: 'containerd://2.2.1',
      kubeletVersion: machine?.kubeletVersion ?? KUBERNETES_VERSION,
      kubeProxyVersion: '',
      operatingSystem: 'linux',
      architecture: 'amd64',
      runningInUserNamespace: false,
    },
    features: { supplementalGroupsPolicy: true },
    ...(declaredFeatures.length > 0 && { declaredFeatures }),
    runtimeHandlers: me.runtimeHandlers.map((name) => ({
      name,
      features: { recursiveReadOnlyMounts: true, userNamespaces: true },
    })),
    ...(hasVolumes && { volumesInUse: [...me.volumesInUse] }),
    images: [...me.images]
      .sort((a, b) => b.sizeBytes - a.sizeBytes)
      .slice(0, config?.statusMaxImages === -1 ? undefined : config?.statusMaxImages)
      .map(({ repoTags, repoDigests, sizeBytes }) => ({ names: [...repoDigests, ...repoTags], sizeBytes })),
  };
}

/** Once the cloud has set the addresses, the kubelet leaves them as they are. So it does on a copied node. */
function nodeAddresses({ config, copy, node, ip, host }: KubeletMemory): NonNullable<NodeStatus['addresses']> {
  const known = node?.status?.addresses ?? [];
  if ((config?.isInCloud === true || copy !== undefined) && known.length > 0) return known;
  return [
    ...(config?.nodeIps ?? [ip]).map((address) => ({ type: 'InternalIP', address })),
    { type: 'Hostname', address: config?.hostname ?? host },
  ];
}

/** Keeps pods away until the cloud controller manager has initialized the node. */
export const UNINITIALIZED: Taint = {
  key: 'node.cloudprovider.kubernetes.io/uninitialized',
  value: 'true',
  effect: 'NoSchedule',
};

/** The kubelet restores them if they are changed or removed. */
export const PLATFORM_LABELS = { 'kubernetes.io/arch': 'amd64', 'kubernetes.io/os': 'linux' };

/** The Node object that the kubelet registers. */
export function initialNode(me: KubeletMemory, status: NodeStatus): Node {
  const { config } = me;
  const name = config?.nodeName ?? me.host;
  const isInCloud = config?.isInCloud === true;
  const taints = [...(config?.taints ?? []), ...(isInCloud ? [UNINITIALIZED] : [])];
  const providerID = config?.providerId ?? '';
  return {
    apiVersion: 'v1',
    kind: 'Node',
    metadata: {
      name,
      labels: {
        'beta.kubernetes.io/arch': 'amd64',
        'beta.kubernetes.io/os': 'linux',
        ...PLATFORM_LABELS,
        'kubernetes.io/hostname': config?.hostname ?? name,
        ...config?.nodeLabels,
      },
      annotations: {
        ...(isInCloud && { 'alpha.kubernetes.io/provided-node-ip': config.nodeIps.join() }),
        'volumes.kubernetes.io/controller-managed-attach-detach': 'true',
      },
    },
    spec: { ...(providerID !== '' && { providerID }), ...(taints.length > 0 && { taints }) },
    status,
  };
}
