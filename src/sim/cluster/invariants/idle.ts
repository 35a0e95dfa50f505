/**
 * Invariants of an idle cluster without active faults. For K3 … K16 see invariants.ts; the L ids check liveness: expected changes have happened. Slow, because
 * they read the whole state.
 */

import { resourceBaseUnits } from '../../k8s/api/quantity.ts';
import type { EndpointSlice, Node, Pod, Service, Taint } from '../../k8s/api/types.ts';
import type { Kernel } from '../../kernel/kernel.ts';
import type { KernelState } from '../../kernel/state.ts';
import { text } from '../../lib/fields.ts';
import { isRecord } from '../../lib/is-record.ts';
import { CONTAINERD_DISK, type ContainerdDisk } from '../../linux/containerd/containerd-state.ts';
import { isOver, isTrue, objectsOf } from '../observe/objects.ts';
import { checkCaches } from './caches.ts';
import { checkMemoryFreed } from './memory.ts';
import { checkNetfilter } from './netfilter.ts';
import { requestedBy } from './requested.ts';
import type { Violation } from './violation.ts';
import { checkWorkloads } from './workloads.ts';

export function checkQuiet({ state }: Kernel): Violation[] {
  const pods = objectsOf(state, 'pods') as Pod[];
  const nodes = objectsOf(state, 'nodes') as Node[];
  return [
    ...checkNodes(nodes),
    ...checkPods(pods, nodes),
    ...nodes.flatMap((node) => checkAllocated(node, pods)),
    ...checkStaticPods(state, pods),
    ...checkSandboxes(state, pods),
    ...checkMemoryFreed(state),
    ...checkLeaders(state),
    ...checkCaches(state),
    ...checkWorkloads(state, pods),
    ...checkEndpoints(state, pods),
    ...checkOwners(state),
    ...checkNetfilter(state),
  ];
}

/** L7: every node is Ready and has no taint that contradicts it. */
function checkNodes(nodes: readonly Node[]): Violation[] {
  return nodes.flatMap((node) => {
    const { name } = node.metadata;
    if (!isTrue(node, 'Ready')) return [{ invariant: 'L7', detail: `node ${name} is not Ready` }];
    const taint = node.spec?.taints?.find(({ key }) => PROBLEM_TAINTS.has(key));
    return taint === undefined
      ? []
      : [{ invariant: 'L7', detail: `node ${name} is Ready and has the taint ${taint.key}` }];
  });
}

const PROBLEM_TAINTS: ReadonlySet<string> = new Set(
  ['not-ready', 'unreachable', 'disk-pressure', 'memory-pressure', 'pid-pressure', 'network-unavailable'].map(
    (name) => `node.kubernetes.io/${name}`,
  ),
);

/** L8: bound pods are Ready (unless their image does not exist), deleted pods are gone, and pods that fit on a node are bound. */
function checkPods(pods: readonly Pod[], nodes: readonly Node[]): Violation[] {
  return pods.flatMap((pod) => {
    const { namespace, name, deletionTimestamp } = pod.metadata;
    const wrong = (what: string) => [{ invariant: 'L8', detail: `pod ${namespace}/${name} ${what}` }];
    if (deletionTimestamp !== undefined) return wrong('is still being deleted');
    if (isOver(pod)) return [];
    if (pod.spec.nodeName === undefined || pod.spec.nodeName === '') {
      const node = nodes.find((candidate) => fits(pod, candidate, pods));
      return node === undefined ? [] : wrong(`is not bound although it fits on ${node.metadata.name}`);
    }
    if (!nodes.some(({ metadata }) => metadata.name === pod.spec.nodeName))
      return wrong('is bound to a node that does not exist');
    if (isTrue(pod, 'Ready')) return [];
    const waits = (pod.status?.containerStatuses ?? []).map(({ ready, state }) =>
      ready === true ? '' : (state?.waiting?.reason ?? Object.keys(state ?? {})[0] ?? 'nothing'),
    );
    if (waits.some((reason) => reason === 'ImagePullBackOff' || reason === 'ErrImagePull')) return [];
    return wrong(`on ${pod.spec.nodeName} is ${pod.status?.phase} and not Ready (${waits.join(' ')})`);
  });
}

/** Simplified scheduler filters: taints and resources. False for pods with a node selector or affinity, which it does not evaluate. */
function fits(pod: Pod, { metadata, spec, status }: Node, pods: readonly Pod[]): boolean {
  if (pod.spec['affinity'] !== undefined || pod.spec.nodeSelector !== undefined) return false;
  if (spec?.unschedulable === true) return false;
  if (spec?.taints?.some((taint) => repels(taint, pod)) === true) return false;
  const there = pods.filter((other) => other.spec.nodeName === metadata.name && !isOver(other));
  if (there.length >= Number(status?.allocatable?.['pods'] ?? 110)) return false;
  return Object.entries(requestedBy(pod.spec)).every(([resource, amount]) => {
    const used = there.reduce((sum, other) => sum + (requestedBy(other.spec)[resource] ?? 0), 0);
    return used + amount <= resourceBaseUnits(resource, status?.allocatable?.[resource] ?? '0');
  });
}

/** Reads tolerations as their documentation defines them. Calling the scheduler's function instead would hide its bugs. */
function repels(taint: Taint, { spec }: Pod): boolean {
  if (taint.effect === 'PreferNoSchedule') return false;
  return !spec.tolerations?.some(
    ({ key, effect, operator, value }) =>
      (!key || key === taint.key) &&
      (!effect || effect === taint.effect) &&
      (operator === 'Exists' || (value ?? '') === (taint.value ?? '')),
  );
}

/** K21: what a kubelet has allocated to containers fits its node. Only when idle, because it reports its pods one by one. */
function checkAllocated({ metadata: { name }, status }: Node, pods: readonly Pod[]): Violation[] {
  const containers = pods
    .filter((pod) => pod.spec.nodeName === name && !isOver(pod))
    .filter(({ metadata }) => metadata.annotations?.['kubernetes.io/config.mirror'] === undefined)
    .flatMap((pod) => pod.status?.containerStatuses ?? []);
  return ['cpu', 'memory'].flatMap((resource) => {
    const amounts = containers.map((each) =>
      resourceBaseUnits(resource, text(each, 'allocatedResources', resource) || 0),
    );
    const sum = amounts.reduce((total, amount) => total + amount, 0);
    const allocatable = status?.allocatable?.[resource] ?? 0;
    if (sum <= resourceBaseUnits(resource, allocatable)) return [];
    return [
      { invariant: 'K21', detail: `${name} has allocated ${sum} ${resource}, but only ${allocatable} is allocatable` },
    ];
  });
}

/** L3: every static pod manifest has its mirror pod in the API. */
function checkStaticPods(state: KernelState, pods: readonly Pod[]): Violation[] {
  const violations: Violation[] = [];
  for (const { name: host, files } of state.hosts.values()) {
    for (const path of files.keys()) {
      const manifest = /^\/etc\/kubernetes\/manifests\/([^/]+)\.yaml$/.exec(path)?.[1];
      if (manifest === undefined || pods.some(({ metadata }) => metadata.name === `${manifest}-${host}`)) continue;
      violations.push({ invariant: 'L3', detail: `there is no pod ${manifest}-${host} although ${path} exists` });
    }
  }
  return violations;
}

/** L4: each machine runs exactly the sandboxes and containers of its pods, and a pod's IP is that of its sandbox. */
function checkSandboxes(state: KernelState, pods: readonly Pod[]): Violation[] {
  const violations: Violation[] = [];
  const known = new Map<string, Pod>();
  for (const pod of pods) {
    const { uid, annotations } = pod.metadata;
    known.set(annotations?.['kubernetes.io/config.mirror'] ?? uid ?? '', pod);
  }
  const running = new Set<string>();
  for (const { name: host, disks } of state.hosts.values()) {
    const disk = disks.get(CONTAINERD_DISK) as ContainerdDisk | undefined;
    for (const container of disk?.containers.values() ?? [])
      if (container.state === 'CONTAINER_RUNNING') running.add(container.process);
    for (const { ready, config, ip } of disk?.sandboxes.values() ?? []) {
      if (!ready) continue;
      const pod = known.get(config.uid);
      if (pod?.spec.nodeName !== host)
        violations.push({
          invariant: 'L4',
          detail: `${host} still runs a pod sandbox of ${config.namespace}/${config.name}`,
        });
      else if (pod.spec.hostNetwork !== true && !isOver(pod) && pod.status?.podIP !== ip)
        violations.push({
          invariant: 'L4',
          detail: `pod ${config.name} reports the IP ${pod.status?.podIP}, but its pod sandbox has ${ip}`,
        });
    }
  }
  for (const { id, log, parent } of state.processes.values()) {
    // A process that a container's program has started, such as Calico's bird, writes to the log of its parent.
    const isChild = state.processes.get(parent)?.log === log;
    if (log.startsWith('/var/log/pods/') && !running.has(id) && !isChild)
      violations.push({ invariant: 'L4', detail: `${id} runs although its container has ended` });
  }
  return violations;
}

/** L5: every component with leader election has exactly one leader. */
function checkLeaders(state: KernelState): Violation[] {
  const leaders = new Map<string, string[]>();
  for (const { id, memory } of state.processes.values()) {
    const election = isRecord(memory) ? memory['election'] : undefined;
    if (!isRecord(election)) continue;
    const name = String(election['name']);
    const known = leaders.get(name) ?? [];
    leaders.set(name, election['leading'] === true ? [...known, id] : known);
  }
  return [...leaders].flatMap(([name, ids]) =>
    ids.length === 1
      ? []
      : [{ invariant: 'L5', detail: `${ids.length === 0 ? 'nobody' : ids.join(', ')} leads ${name}` }],
  );
}

/** K14: a Service's ready endpoints are the selected pods that are Ready, have an IP and are not terminating. */
function checkEndpoints(state: KernelState, pods: readonly Pod[]): Violation[] {
  const slices = objectsOf(state, 'endpointslices') as EndpointSlice[];
  return (objectsOf(state, 'services') as Service[]).flatMap((service) => {
    const { selector, type, publishNotReadyAddresses } = service.spec;
    const { name, namespace } = service.metadata;
    if (selector === undefined || type === 'ExternalName' || publishNotReadyAddresses === true) return [];
    const wanted = pods
      .filter(
        (pod) =>
          pod.metadata.namespace === namespace &&
          pod.metadata.deletionTimestamp === undefined &&
          (pod.status?.podIP ?? '') !== '' &&
          !isOver(pod) &&
          Object.entries(selector ?? {}).every(([key, value]) => pod.metadata.labels?.[key] === value) &&
          isTrue(pod, 'Ready'),
      )
      .map((pod) => pod.status?.podIP ?? '');
    const there = slices
      .filter(
        ({ metadata }) => metadata.namespace === namespace && metadata.labels?.['kubernetes.io/service-name'] === name,
      )
      .flatMap(({ endpoints }) => (endpoints ?? []).filter(({ conditions }) => conditions?.ready === true))
      .map(({ addresses }) => addresses[0] ?? '');
    if (wanted.length === there.length && wanted.every((ip) => there.includes(ip))) return [];
    const detail = `Service ${namespace}/${name} should have endpoints ${wanted.sort().join(' ')}, has ${there.sort().join(' ')}`;
    return [{ invariant: 'K14', detail }];
  });
}

const OWNED_KINDS = [
  'pods',
  'replicasets',
  'deployments',
  'daemonsets',
  'jobs',
  'cronjobs',
  'statefulsets',
  'services',
  'endpointslices',
  'controllerrevisions',
  'nodes',
] as const;

/** K10: no object outlives all its owners, and no namespace stays Terminating. */
function checkOwners(state: KernelState): Violation[] {
  const objects = OWNED_KINDS.flatMap((kind) => objectsOf(state, kind));
  const uids = new Set(objects.map(({ metadata }) => metadata.uid));
  const violations = objects.flatMap(({ kind, metadata }) => {
    const owners = metadata.ownerReferences ?? [];
    if (owners.length === 0 || owners.some(({ uid }) => uids.has(uid))) return [];
    return [{ invariant: 'K10', detail: `${kind} ${metadata.name} has lost all its owners` }];
  });
  for (const { kind, metadata } of [...objects, ...objectsOf(state, 'namespaces')])
    if (kind !== 'Pod' && metadata.deletionTimestamp !== undefined)
      violations.push({ invariant: 'K10', detail: `${kind} ${metadata.name} is still being deleted` });
  return violations;
}
