import { objectNamed } from '../../../../sim/cluster/observe/objects.ts';
import type { HostSpec } from '../../../../sim/cluster/spec/spec.ts';
import type { Pod } from '../../../../sim/k8s/api/types.ts';
import {
  componentsStartedByHand,
  type Finding,
  type Investigation,
  machinesOf,
  nodeOfMachine,
} from '../../core/finding.ts';
import { whyUndecryptable } from '../control-plane/encryption.ts';
import { whyTwoManifests } from '../control-plane/static-pods.ts';
import { whyPod } from '../workloads/pods.ts';

const CONTROL_PLANE_COMPONENTS = ['etcd', 'kube-apiserver', 'kube-scheduler', 'kube-controller-manager'];
const NODE_COMPONENTS = ['kubelet', 'kube-proxy', 'containerd'];

export function isNode({ role }: HostSpec): boolean {
  return role === 'controlPlane' || role === 'worker';
}

export function componentsOf(context: Investigation): (readonly [host: string, program: string])[] {
  return machinesOf(context)
    .filter(isNode)
    .flatMap((host) => componentsOn(context, host).map((program) => [host.name, program] as const));
}

export function componentsOn(context: Investigation, { name, role }: HostSpec): readonly string[] {
  const startedByHand = componentsStartedByHand(context, name);
  if (startedByHand.length > 0)
    return startedByHand.includes('kubelet') ? [...startedByHand, 'containerd'] : startedByHand;
  return role === 'controlPlane' ? [...CONTROL_PLANE_COMPONENTS, ...NODE_COMPONENTS] : NODE_COMPONENTS;
}

/** A component that works may still fail its probes. */
export function whyStaticPod(context: Investigation, host: string, program: string): Finding | undefined {
  if (!CONTROL_PLANE_COMPONENTS.includes(program)) return undefined;
  const pod = objectNamed(context.state, `pod/kube-system/${program}-${nodeOfMachine(context, host)}`);
  const failing = pod && whyPod(context, pod as Pod);
  const unready = failing && program === 'kube-apiserver' ? whyUndecryptable(context) : undefined;
  return whyTwoManifests(context, host, program) ?? unready ?? failing;
}
