/** A belief is what a running program has read once and kept. This module finds the programs that hold beliefs. */

import { componentRef, hostOf, type Ref } from '../../../../sim/diagnosis/refs.ts';
import type { Container, KubeObject, Pod } from '../../../../sim/k8s/api/types.ts';
import type { Process } from '../../../../sim/kernel/state.ts';
import { type Finding, type Investigation, machineOfNode, machinesOf, processOf } from '../../core/finding.ts';
import { refTo } from '../../core/object-refs.ts';
import { topOwnerOf } from '../../readers/owners.ts';

export interface Holder {
  readonly subject: Ref;
  readonly process: Process;
  /** Undefined for a unit of systemd and for a static pod. */
  readonly place?: { readonly pod: Pod; readonly container: Container };
}

/** A belief that differs from etcd or the disk. */
export interface Belief {
  readonly holder: Holder;
  /** What differs. Its only cause is the change that the holder has missed. */
  readonly found: Finding;
  /** False if the program may have read the change, or may not need it. Then only a restart can show that it matters. */
  readonly isCertain: boolean;
  /** Equal for all holders that have missed the same thing. */
  readonly missed: string;
}

/** Servers come before their clients. */
const COMPONENTS = [
  'etcd',
  'kube-apiserver',
  'haproxy',
  'containerd',
  'kubelet',
  'kube-controller-manager',
  'kube-scheduler',
  'kube-proxy',
];

export function holdersIn(context: Investigation): readonly Holder[] {
  const inPods = context.objects<Pod>('pods').flatMap((pod) => holdersInPod(context, pod));
  const taken = new Set(inPods.map(({ process }) => process));
  const machines = machinesOf(context);
  const components = COMPONENTS.flatMap((program) => machines.map(({ name }) => processOf(context, name, program)))
    .filter(isAwake)
    .filter((process) => !taken.has(process) && !process.ownNetwork)
    .map((process) => ({ subject: componentRef(process.program, process.host), process }));
  return [...components, ...inPods];
}

export function holdersInPod(context: Investigation, pod: Pod): readonly Holder[] {
  const { namespace, name, annotations } = pod.metadata;
  if (annotations?.['kubernetes.io/config.mirror'] !== undefined) return [];
  const host = machineOfNode(context, pod.spec.nodeName);
  return pod.spec.containers.flatMap((container) => {
    const process = context.state.processes.get(`${host}/${namespace}/${name}/${container.name}`);
    if (!isAwake(process)) return [];
    const subject = process.program === 'kube-proxy' ? componentRef(process.program, host) : refTo(context, pod);
    return { subject, process, place: { pod, container } };
  });
}

/** Selects the components of a Node, or the programs of a pod or a workload. */
export function belongsTo(context: Investigation, { kind, metadata }: KubeObject): (holder: Holder) => boolean {
  return ({ subject, place }) =>
    kind === 'Node'
      ? hostOf(subject) === machineOfNode(context, metadata.name)
      : place !== undefined &&
        [place.pod, topOwnerOf(context, place.pod)].some((each) => each.metadata.uid === metadata.uid);
}

/** A restart would also cure a frozen process, whatever it believes. */
function isAwake(process: Process | undefined): process is Process {
  return process !== undefined && process.exitCode === undefined && !process.paused && !process.isStalled;
}
