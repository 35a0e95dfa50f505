/**
 * Invariants that must hold after every step, or at any moment. Ids: R raft, E etcd, K Kubernetes. Those of an idle cluster are in
 * idle.ts. The checks never change the simulation, and those after every step cost only as much as has changed.
 */

import type { HttpRequest, HttpResponse } from '../../k8s/api/http.ts';
import { CLOUD_FILE, readCloud } from '../../k8s/api/protocols/cloud.ts';
import type { SandboxConfig } from '../../k8s/api/protocols/cri.ts';
import { resourceBaseUnits } from '../../k8s/api/quantity.ts';
import type { KubeObject, Node, Pod, Service } from '../../k8s/api/types.ts';
import {
  checkEtcd,
  createEtcdChecker,
  type EtcdChecker,
  type EtcdMemberState,
} from '../../k8s/etcd/etcd-invariants.ts';
import { type Mvcc, previousValue, type StoredKeyValue } from '../../k8s/etcd/store/mvcc.ts';
import { isEvent, type ReplyEvent, type RequestEvent } from '../../kernel/events.ts';
import type { Kernel } from '../../kernel/kernel.ts';
import type { KernelEvent, QueueRow } from '../../kernel/queue.ts';
import type { KernelState, Process } from '../../kernel/state.ts';
import { ipamDisk } from '../../linux/cni/host-local.ts';
import { CONTAINERD_DISK, type ContainerdDisk } from '../../linux/containerd/containerd-state.ts';
import { clusterStore, etcdDiskOf } from '../observe/etcd.ts';
import { isOver, objectsOf } from '../observe/objects.ts';
import { memoryOf } from '../observe/processes.ts';
import { type Rights, ROLES_AND_BINDINGS } from './authorization.ts';
import { checkRemoval } from './deletion.ts';
import { checkInformer, type SeenInformers } from './informers.ts';
import { checkMemoryFits } from './memory.ts';
import { createObjectHistory, type ObjectHistory, takeChanges } from './object-history.ts';
import { requestedBy } from './requested.ts';
import { checkAnswer, type OpenRequests, recordRequest } from './requests.ts';
import { checkDecision } from './rollouts.ts';
import { checkGeneration, checkPodUpdate, checkStillDeleted } from './updates.ts';
import type { Violation } from './violation.ts';
import { checkVolumes } from './volumes.ts';

export interface InvariantState {
  readonly etcd: EtcdChecker;
  /** Sequence number of the last checked event. */
  row: number;
  readonly history: ObjectHistory;
  readonly informers: SeenInformers;
  readonly requests: OpenRequests;
  readonly rights: Rights;
  /** The etcd process by host, and the process count up to which they were searched. */
  readonly members: Map<string, string>;
  lives: number;
}

export function createInvariantState(): InvariantState {
  return {
    etcd: createEtcdChecker(),
    row: 0,
    history: createObjectHistory(),
    informers: new Map(),
    requests: new Map(),
    rights: new Map(),
    members: new Map(),
    lives: 0,
  };
}

/** Call after every event. Checks etcd members when they received something, other components by what they received. */
export function checkStep(tracked: InvariantState, { state, trace }: Kernel): Violation[] {
  const newest = trace.rows.at(-1)?.row;
  if (newest === undefined || newest.seq === tracked.row) return [];
  tracked.row = newest.seq;
  const process = state.processes.get(newest.to);
  if (process === undefined) return [];
  return process.program === 'etcd' ? checkStore(tracked, state) : checkReceived(tracked, state, process, newest);
}

function checkStore(tracked: InvariantState, state: KernelState): Violation[] {
  const violations = checkMembers(tracked, state);
  const store = clusterStore(state);
  if (store === undefined || store.revision <= tracked.history.revision) return violations;
  const changes = takeChanges(tracked.history, store);
  if (changes.some(({ key }) => ROLES_AND_BINDINGS.test(key))) tracked.rights.clear();
  violations.push(...checkChanges(tracked, state, store, changes));
  return violations;
}

/** Checks a request to an API server, or a reply or watch event from one. */
function checkReceived(tracked: InvariantState, state: KernelState, process: Process, row: QueueRow): Violation[] {
  const { event, from } = row;
  if (!isRequest(event) && !isReply(event) && !isEvent(event, 'STREAM')) return [];
  const store = clusterStore(state);
  if (store === undefined) return [];
  if (event.type === 'REQUEST') {
    if (process.program !== 'kube-apiserver') return [];
    const request = recordRequest(tracked.requests, event, from, store);
    if (request === undefined || !from.includes('kube-controller-manager')) return [];
    const wrong = checkDecision(tracked.informers, store, from, request);
    return wrong === undefined ? [] : [wrong];
  }
  const wrong = checkInformer(tracked.informers, store, tracked.history, process, row);
  const violations = wrong === undefined ? [] : [{ invariant: 'K3', detail: wrong }];
  if (event.type === 'REPLY' && event.ok)
    violations.push(...checkAnswer(tracked.requests, store, tracked.rights, event.call, event.body));
  return violations;
}

/** The body is an `HttpRequest` if the receiver is an API server. */
function isRequest(event: KernelEvent): event is RequestEvent<HttpRequest> {
  return event.type === 'REQUEST';
}

/** The body is an `HttpResponse` if the request was recorded. */
function isReply(event: KernelEvent): event is ReplyEvent<unknown, HttpResponse> {
  return event.type === 'REPLY';
}

function checkMembers(tracked: InvariantState, state: KernelState): Violation[] {
  findMembers(tracked, state);
  const views: EtcdMemberState[] = [];
  for (const host of state.hosts.values()) {
    const disk = etcdDiskOf(state, host);
    if (disk === undefined || !disk.initialized) continue;
    const process = state.processes.get(tracked.members.get(host.name) ?? '');
    views.push({ disk, memory: memoryOf(process, 'etcd'), life: process?.life ?? 0 });
  }
  return checkEtcd(tracked.etcd, views).map((text) => ({ invariant: text.slice(0, text.indexOf(':')), detail: text }));
}

function findMembers(tracked: InvariantState, state: KernelState): void {
  if (tracked.lives === state.nextLife) return;
  for (const { host, id, program, ownNetwork } of state.processes.values()) {
    if (program === 'etcd' && !ownNetwork) tracked.members.set(host, id);
  }
  tracked.lives = state.nextLife;
}

/** Invariants of every update of a stored object. */
const UPDATE_CHECKS: readonly ((key: string, before: KubeObject, after: KubeObject) => Violation[])[] = [
  checkStillDeleted,
  checkGeneration,
  checkPodUpdate,
];

/** Compares an object before and after a change. */
function checkChanges(
  tracked: InvariantState,
  state: KernelState,
  store: Mvcc,
  changes: readonly StoredKeyValue[],
): Violation[] {
  const violations: Violation[] = [];
  for (const change of changes) {
    const before = previousValue(store, change)?.value as unknown as KubeObject | undefined;
    const after = change.version > 0 ? (change.value as unknown as KubeObject) : undefined;
    if (typeof before !== 'object' || before === null || before.metadata === undefined) continue;
    if (after === undefined) {
      const wrong = checkRemoval(tracked.informers, tracked.requests, store, change, before);
      if (wrong !== undefined) violations.push(wrong);
      continue;
    }
    if (after.metadata?.uid !== before.metadata.uid) continue;
    const found = UPDATE_CHECKS.flatMap((check) => check(change.key, before, after));
    violations.push(
      ...found.filter(({ invariant }) => invariant !== 'K17' || !hasListedStalePod(state, store, change, before)),
    );
  }
  return violations;
}

/** A kubelet that has restarted may get its first list from a stale cache, and then reports the past, as a real one does (kubernetes#59848). */
function hasListedStalePod(
  { processes }: KernelState,
  store: Mvcc,
  change: StoredKeyValue,
  before: KubeObject,
): boolean {
  const kubelet = memoryOf(processes.get(`${(before as Pod).spec.nodeName}/kubelet`), 'kubelet');
  const worker = kubelet?.pods.get(before.metadata.uid ?? '');
  const seen = Number(worker?.pod.metadata.resourceVersion);
  return worker?.reportedVersion === 0 && seen < (previousValue(store, change)?.modRevision ?? 0);
}

/** Invariants that hold at any moment, also during faults. */
const MOMENT_CHECKS: readonly ((state: KernelState) => Violation[])[] = [
  checkUnique,
  checkIdentities,
  checkCapacity,
  checkVolumes,
  checkMemoryFits,
];

/** Checks that read the whole state; call them now and then. */
export function checkMoment(state: KernelState): Violation[] {
  return MOMENT_CHECKS.flatMap((check) => check(state));
}

/** K7: only one pod of a name runs at a time, on any node: a StatefulSet creates a replacement only after the old pod has ended. */
function checkIdentities(state: KernelState): Violation[] {
  const violations: Violation[] = [];
  const running = new Map<string, RunningPod>();
  for (const { name: host, disks } of state.hosts.values()) {
    const disk = disks.get(CONTAINERD_DISK) as ContainerdDisk | undefined;
    for (const { sandboxId, process: id } of disk?.containers.values() ?? []) {
      const config = disk?.sandboxes.get(sandboxId)?.config;
      const process = state.processes.get(id);
      if (config === undefined || process === undefined) continue;
      const name = `${config.namespace}/${config.name}`;
      const pod = { config, process };
      const other = running.get(name);
      if (other === undefined) running.set(name, pod);
      else if (other.config.uid !== config.uid && !isLeftOver(state, other) && !isLeftOver(state, pod))
        violations.push({
          invariant: 'K7',
          detail: `pod ${name} runs twice, on ${other.process.host} and on ${host}`,
        });
    }
  }
  return violations;
}

interface RunningPod {
  readonly config: SandboxConfig;
  readonly process: Process;
}

/**
 * True for a static pod started before its kubelet restarted. The kubelet does not remember such pods: if the manifest has changed
 * meanwhile, the new pod starts at once, and the old one is only stopped after the kubelet has received its pods from the API server.
 * @source pkg/kubelet/pod_workers.go allowStaticPodStart, pkg/kubelet/kubelet_pods.go HandlePodCleanups
 */
function isLeftOver({ processes }: KernelState, { config, process }: RunningPod): boolean {
  if (config.annotations['kubernetes.io/config.source'] === undefined) return false;
  const kubelet = processes.get(`${process.host}/kubelet`);
  return kubelet === undefined || process.startedAt < kubelet.startedAt;
}

/** K5: the requests of a node's pods fit into its allocatable resources. Static and resized pods are exempt, because they skip the scheduler. */
function checkCapacity(state: KernelState): Violation[] {
  const used = new Map<string, Record<string, number>>();
  for (const pod of objectsOf(state, 'pods') as Pod[]) {
    const { nodeName } = pod.spec;
    const isMirror = pod.metadata.annotations?.['kubernetes.io/config.mirror'] !== undefined;
    if (nodeName === undefined || isMirror || isOver(pod) || mayBeResized(pod)) continue;
    const amounts = used.get(nodeName) ?? { pods: 0 };
    used.set(nodeName, amounts);
    amounts['pods'] = (amounts['pods'] ?? 0) + 1;
    for (const [resource, amount] of Object.entries(requestedBy(pod.spec)))
      amounts[resource] = (amounts[resource] ?? 0) + amount;
  }
  return (objectsOf(state, 'nodes') as Node[]).flatMap(({ metadata, status }) =>
    Object.entries(used.get(metadata.name) ?? {}).flatMap(([resource, amount]) => {
      const allocatable = status?.allocatable?.[resource];
      return allocatable === undefined || amount <= resourceBaseUnits(resource, allocatable)
        ? []
        : [
            {
              invariant: 'K5',
              detail: `the pods of ${metadata.name} request ${amount} ${resource}, but only ${allocatable} is allocatable`,
            },
          ];
    }),
  );
}

/** Each change of a pod's spec raises its generation, and so does its deletion. */
function mayBeResized({ metadata: { generation = 1, deletionTimestamp } }: Pod): boolean {
  return generation > (deletionTimestamp === undefined ? 1 : 2);
}

/** Directories of the CNI networks that have given out addresses on a node. */
export function cniNetworksOf({ hosts }: KernelState, node: string): string[] {
  return [...(hosts.get(node)?.disks.keys() ?? [])].filter((path) => path.startsWith(ipamDisk('')));
}

/**
 * K6: no two objects have the same address or port. Pods of a node with several CNI networks are exempt: host-local keeps its reservations by
 * the name of the network, so two networks with the same range give out the same addresses, also on a real node.
 * @source containernetworking/plugins plugins/ipam/host-local/backend/disk
 */
export function checkUnique(state: KernelState): Violation[] {
  const violations: Violation[] = [];
  const pods = objectsOf(state, 'pods') as Pod[];
  const ips = new Map<string, string>();
  for (const pod of pods) {
    const ip = pod.status?.podIP ?? '';
    if (ip === '' || pod.spec.hostNetwork === true || isOver(pod)) continue;
    if (cniNetworksOf(state, pod.spec.nodeName ?? '').length > 1) continue;
    const other = ips.get(ip);
    const name = `${pod.metadata.namespace}/${pod.metadata.name}`;
    if (other !== undefined) violations.push({ invariant: 'K6', detail: `${name} and ${other} both have IP ${ip}` });
    ips.set(ip, name);
  }
  // The cloud gives each address to one machine or load balancer.
  const cloud = state.hosts.get('cloud')?.files.get(CLOUD_FILE)?.content;
  if (cloud !== undefined) {
    const { machines, 'load-balancers': balancers } = readCloud(cloud);
    for (const { name, ip } of [...machines, ...balancers]) {
      const other = ips.get(ip);
      if (other !== undefined) violations.push({ invariant: 'K6', detail: `${name} and ${other} both have IP ${ip}` });
      ips.set(ip, name);
    }
  }
  const taken = new Map<string, string>();
  for (const service of objectsOf(state, 'services') as Service[]) {
    const name = `${service.metadata.namespace}/${service.metadata.name}`;
    const claims = (service.spec.ports ?? []).flatMap(({ nodePort, protocol }) =>
      nodePort === undefined || nodePort === 0 ? [] : [`node port ${nodePort}/${protocol ?? 'TCP'}`],
    );
    const { clusterIP } = service.spec;
    if (clusterIP !== undefined && clusterIP !== '' && clusterIP !== 'None') claims.push(`cluster IP ${clusterIP}`);
    for (const claim of claims) {
      const other = taken.get(claim);
      if (other !== undefined) violations.push({ invariant: 'K6', detail: `${name} and ${other} both have ${claim}` });
      taken.set(claim, name);
    }
  }
  return violations;
}
