/** What all core rules share: the investigation, its machines and processes, and ways to create and merge findings. */

import { etcdClusterWithId } from '../../../sim/cluster/observe/close-ups/etcd-members.ts';
import { clusterDisk } from '../../../sim/cluster/observe/etcd.ts';
import { objectNamed, objectsOf } from '../../../sim/cluster/observe/objects.ts';
import type { Memories, ProcessOf } from '../../../sim/cluster/observe/processes.ts';
import { hostsOf } from '../../../sim/cluster/spec/hosts.ts';
import type { HostSpec } from '../../../sim/cluster/spec/spec.ts';
import type { ClusterSpec, LoggedInput, World } from '../../../sim/cluster/world.ts';
import type { DiagnosisContext } from '../../../sim/diagnosis/diagnosis.ts';
import {
  type Finding,
  type Findings,
  finding,
  isKind,
  type Kind,
  type Stated,
  type Statement,
} from '../../../sim/diagnosis/finding.ts';
import { keyOf, kindOf, type Ref } from '../../../sim/diagnosis/refs.ts';
import type { KubeObject, Node } from '../../../sim/k8s/api/types.ts';
import type { Kernel } from '../../../sim/kernel/kernel.ts';
import type { Host, KernelState, Process } from '../../../sim/kernel/state.ts';
import { unitStatus } from '../../../sim/linux/systemd/systemd-units.ts';
import type { Retired } from '../retired/then-and-now.ts';
import type { Budget } from './budget.ts';

export type { Finding, Kind, Stated, Statement };
export { finding, isKind };

/** The data available to an investigation. */
export interface Investigation extends DiagnosisContext {
  readonly spec: ClusterSpec;
  readonly kernel: Kernel;
  readonly inputs: readonly LoggedInput[];
  /** The running processes by program. */
  readonly running: ReadonlyMap<string, readonly Process[]>;
  /** Subjects already investigated, with the result, so that none is investigated twice or explained by itself. */
  readonly known: Map<string, Finding | undefined>;
  /** Explains an object of any kind, so that the causes of one kind can lead to any other. */
  examine(context: Investigation, object: KubeObject): Finding | undefined;
  /** A copy of the world, for experiments. */
  fork(): World;
  /** For all experiments of the answer. */
  readonly budget: Budget;
}

/**
 * The machines that exist and belong to the cluster, and those beside it. A cloud may not have created some yet, or has deleted them. On bare
 * machines, kubeadm or the user has decided which ones are control planes, and which ones are no nodes yet.
 */
export function machinesOf(context: Investigation): HostSpec[] {
  const { spec, state } = context;
  return hostsOf(spec).flatMap((host) => {
    const files = state.hosts.get(host.name)?.files;
    if (files?.size === 0) return [];
    if (host.role !== 'controlPlane' && host.role !== 'worker') return [host];
    if (hasLeft(context, host.name)) return [];
    if (spec.machines !== 'bare') return wasRemoved(state, host.name) ? [] : [host];
    const startedByHand = componentsStartedByHand(context, host.name);
    if (startedByHand.length === 0 && files?.has('/var/lib/kubelet/config.yaml') !== true) return [];
    const isControlPlane =
      startedByHand.includes('kube-apiserver') || files?.has('/etc/kubernetes/manifests/kube-apiserver.yaml');
    return [{ ...host, role: isControlPlane ? ('controlPlane' as const) : ('worker' as const) }];
  });
}

/** `why` knows only the first of two clusters. */
export function isOfSecondCluster({ secondCluster }: ClusterSpec, host: string): boolean {
  return secondCluster !== undefined && host.startsWith(`${secondCluster}-`);
}

/** The machines with their disks, also those that no longer belong to the cluster. */
export function hostsIn({ spec, state }: Investigation): readonly Host[] {
  return [...state.hosts.values()].filter(({ name }) => !isOfSecondCluster(spec, name));
}

const COMPONENTS = ['etcd', 'kube-apiserver', 'kube-scheduler', 'kube-controller-manager', 'kubelet', 'kube-proxy'];

/** The components that somebody has started without kubeadm on a bare machine, or has written a unit for. etcd alone does not count. */
export function componentsStartedByHand(context: Investigation, host: string): readonly string[] {
  const files = context.state.hosts.get(host)?.files;
  if (context.spec.machines !== 'bare' || files === undefined || files.has('/var/lib/kubelet/kubeadm-flags.env'))
    return [];
  const components = COMPONENTS.filter(
    (program) => processOf(context, host, program) !== undefined || files.has(`/etc/systemd/system/${program}.service`),
  );
  return components.some((program) => program !== 'etcd') ? components : [];
}

/** After `kubeadm reset` and `kubectl delete node`. */
export function wasRemoved(state: KernelState, host: string): boolean {
  const files = state.hosts.get(host)?.files;
  if (files?.size === 0 || files?.has('/var/lib/kubelet/config.yaml') !== false) return false;
  return objectNamed(state, `node/${host}`) === undefined;
}

/** Whether the machine is neither a Node nor a member of etcd, and does not try to be one: it is off, or its kubelet was stopped. */
export function hasLeft(context: Investigation, host: string): boolean {
  const { kernel, state } = context;
  if (processOf(context, host, 'kubelet') !== undefined) return false;
  if (state.hosts.get(host)?.files.has('/var/lib/kubelet/config.yaml') !== true) return false;
  if (objectNamed(state, `node/${nodeOfMachine(context, host)}`) !== undefined) return false;
  const isIdle = state.hosts.get(host)?.powered === false || unitStatus(kernel, host, 'kubelet')?.active === STOPPED;
  // Before the first Node has registered, no machine can have left.
  if (!isIdle || objectsOf(state, 'nodes').length === 0) return false;
  return componentsStartedByHand(context, host).length === 0 && !etcdHostsOf(context).includes(host);
}

const STOPPED = 'inactive (dead)';

/** The machines of the members that the cluster's etcd lists. */
export function etcdHostsOf({ state }: Investigation): readonly string[] {
  return etcdClusterWithId(state, clusterDisk(state)?.clusterId)?.seats.map(({ host }) => host) ?? [];
}

function addressOf(node: Node | undefined): string {
  return node?.status?.addresses?.find(({ type }) => type === 'InternalIP')?.address ?? '';
}

/** The machine of a Node. They have the same name, unless the node joined with `--node-name`. */
export function machineOfNode({ state }: Investigation, name: string | null | undefined): string {
  if (!name || state.hosts.has(name)) return name ?? '';
  return state.hostByIp.get(addressOf(objectNamed(state, `node/${name}`) as Node | undefined)) ?? name;
}

/** The name of a machine's Node; that of the machine if it has none. */
export function nodeOfMachine({ state }: Investigation, host: string): string {
  if (objectNamed(state, `node/${host}`) !== undefined) return host;
  const ip = state.hosts.get(host)?.ip;
  return (objectsOf(state, 'nodes') as Node[]).find((node) => addressOf(node) === ip)?.metadata.name ?? host;
}

/** The running processes of a program, on all machines. */
export function processesOf<P extends keyof Memories>(context: Investigation, program: P): readonly ProcessOf<P>[];
export function processesOf(context: Investigation, program: string): readonly Process[];
export function processesOf({ running }: Investigation, program: string): readonly Process[] {
  return running.get(program) ?? [];
}

export function processOf<P extends keyof Memories>(
  context: Investigation,
  host: string,
  program: P,
): ProcessOf<P> | undefined;
export function processOf(context: Investigation, host: string, program: string): Process | undefined;
export function processOf(context: Investigation, host: string, program: string): Process | undefined {
  return processesOf(context, program).find((each) => each.host === host);
}

/** `deployment/web` */
export function nameOf({ kind = '', metadata }: KubeObject): string {
  return `${kind.toLowerCase()}/${metadata.name}`;
}

export function remark(statement: Statement): Finding {
  return { ...finding(statement), isRemark: true };
}

/** For an input whose effect is the very state that a rule has seen, such as a stopped unit. It needs no experiment. */
export function proven(input: Finding): Finding;
export function proven(input: Finding | undefined): Finding | undefined;
export function proven(input: Finding | undefined): Finding | undefined {
  return input && { ...input, isProven: true };
}

/** Adds what replaced retired flags, fields or kinds. */
export function withRetired(found: Finding, retired: readonly Retired[]): Finding {
  const remarks = retired.map((each) => remark({ kind: 'retired', entry: each }));
  return { ...found, because: [...found.because, ...remarks] };
}

export function causesOf({ because }: Finding): readonly Finding[] {
  return because.filter(({ isRemark }) => isRemark !== true);
}

/** A finding and its causes, without inputs and remarks. */
export function problemsOf(found: Finding): readonly Finding[] {
  return found.atUs === undefined && found.isRemark !== true ? [found, ...causesOf(found).flatMap(problemsOf)] : [];
}

/** The references in the evidence of a statement, also those of inner statements. */
export function refsIn(statement: Stated): readonly Ref[] {
  return Object.entries(statement)
    .flatMap(([field, value]): unknown => (field === 'because' ? [] : value))
    .flatMap((value) => (isStatement(value) ? refsIn(value) : [value].filter(isRef)));
}

export function isRef(value: unknown): value is Ref {
  return typeof value === 'object' && value !== null && 'type' in value && 'name' in value && !isStatement(value);
}

/** Of the values in evidence, only statements and references to objects have a `kind`. */
export function isStatement(value: unknown): value is Stated {
  return (
    typeof value === 'object' && value !== null && 'kind' in value && !('type' in value && value.type === 'object')
  );
}

export function defined(findings: Findings): readonly Finding[] {
  return findings.filter((each) => each !== undefined);
}

/** Investigates a subject once; returns undefined while that is still in progress. */
export function once(
  context: Investigation,
  subject: string,
  investigate: () => Finding | undefined,
): Finding | undefined {
  if (context.known.has(subject)) return context.known.get(subject);
  context.known.set(subject, undefined);
  const found = investigate();
  context.known.set(subject, found);
  return found;
}

/**
 * The root causes of a finding: its inputs, or else the subjects of its last lines.
 * @param above  the subject of the nearest line above that has one
 */
function rootsOf(found: Finding, above?: Ref): readonly string[] {
  // One fault can consist of several inputs.
  if (found.atUs !== undefined) return [`${found.atUs} ${isKind(found, 'injected') ? found.fault : found.input}`];
  const subject = found.subject ?? above;
  const causes = causesOf(found);
  if (causes.length > 0) return causes.flatMap((cause) => rootsOf(cause, subject));
  // Without a subject, a line is about a container of the pod above, or else about the whole cluster.
  if (found.subject === undefined && !('container' in found)) return [JSON.stringify({ ...found, because: [] })];
  // The pods of one workload show the same fault in different stages.
  return [`${kindOf(subject) === 'Pod' ? '' : found.kind} ${subject && keyOf(subject)}`];
}

const MAX_CAUSES = 3;

/** Keeps the findings that lead to a root cause of their own; ten pods that fail alike are one finding. */
export function distinct(findings: readonly (Finding | undefined)[], limit = MAX_CAUSES): Finding[] {
  const known = new Set<string>();
  const isNew = (found: Finding) => {
    const roots = rootsOf(found).filter((root) => !known.has(root));
    for (const root of roots) known.add(root);
    return roots.length > 0;
  };
  return defined(findings).filter(isNew).slice(0, limit);
}

/** The main process of a pod's container. */
export function processOfContainer(
  { state }: Investigation,
  { containerID }: { readonly containerID?: string | null | undefined },
): Process | undefined {
  const id = containerID?.replace('containerd://', '');
  return id
    ? [...state.processes.values()].find(({ tag, exitCode }) => tag === id && exitCode === undefined)
    : undefined;
}

/** Copying a larger cluster takes seconds. */
const MAX_MACHINES_TO_FORK = 50;

export function isTooLargeToFork({ hosts }: KernelState): boolean {
  return hosts.size > MAX_MACHINES_TO_FORK;
}
