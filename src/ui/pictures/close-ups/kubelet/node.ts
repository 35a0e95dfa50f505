/** Reads one machine: its kubelet, its runtime, its pods, and what the control plane thinks of it. */
import { podsOnNode } from '../../../../sim/cluster/observe/close-ups/node-pods.ts';
import { isTrue, objectNamed } from '../../../../sim/cluster/observe/objects.ts';
import { memoryOf, processOf } from '../../../../sim/cluster/observe/processes.ts';
import { type KernelState, type Process, wallMs } from '../../../../sim/cluster/world.ts';
import type { Pod } from '../../../../sim/k8s/api/types.ts';
import { integer, objects, text } from '../../../../sim/lib/fields.ts';
import { memoizeLast } from '../../../../sim/lib/memoize-last.ts';
import { storedPods } from '../../subject/pods.ts';

export type Outage = 'api' | 'kubeletFrozen' | 'kubeletStopped' | 'power' | 'runtimeFrozen' | 'runtimeStopped';
export type NodeReading = ReturnType<typeof readNode>;

const lastBound = memoizeLast<readonly Pod[]>();

export function readNode(state: KernelState, host: string) {
  const process = daemonOn(state, host, 'kubelet');
  const kubelet = memoryOf(process, 'kubelet');
  const name = kubelet?.config?.nodeName ?? host;
  const stored = storedPods(state);
  const bound = lastBound([stored, name], () => stored.filter(({ spec }) => spec.nodeName === name));
  const node = objectNamed(state, `node/${name}`);
  const ready = objects(node, 'status', 'conditions').find((each) => text(each, 'type') === 'Ready');
  const nowMs = wallMs(state, host);
  const runtime = daemonOn(state, host, 'containerd');
  return {
    state,
    host,
    nowMs,
    kubelet,
    runtime: memoryOf(runtime, 'containerd'),
    isKubeletActive: process?.paused === false,
    /** A program of the learner does the kubelet's work. */
    hasStandIn: false,
    isRuntimeActive: runtime?.paused === false,
    outages: outagesOn(state, host),
    pods: podsOnNode(state, host, kubelet, bound),
    lease: leaseOf(state, name, nowMs),
    /** When the Node's condition Ready last changed. */
    judgedMs: Date.parse(text(ready, 'lastTransitionTime')),
    /** Undefined without a Node. */
    isReady: node && isTrue(node, 'Ready'),
    isTainted: objects(node, 'spec', 'taints').some((taint) => text(taint, 'effect') === 'NoExecute'),
  };
}

export function outagesOn(state: KernelState, host: string): Outage[] {
  if (state.hosts.get(host)?.powered === false) return ['power'];
  const kubelet = daemonOn(state, host, 'kubelet');
  const runtime = daemonOn(state, host, 'containerd');
  const memory = memoryOf(kubelet, 'kubelet');
  const outages: Outage[] = [];
  // systemd keeps starting a kubelet that cannot read its configuration.
  if (!memory?.config) outages.push('kubeletStopped');
  else if (kubelet?.paused) outages.push('kubeletFrozen');
  // A single failure can be a conflict.
  else if ((memory.registered ? memory.leaseFailures : memory.registerFailures) > 1) outages.push('api');
  if (runtime?.paused !== false) outages.push(runtime ? 'runtimeFrozen' : 'runtimeStopped');
  return outages;
}

/** A daemon that was started by hand has another id than that of its unit. */
function daemonOn(state: KernelState, host: string, program: string): Process | undefined {
  const process = state.processes.get(`${host}/${program}`);
  return process?.program === program ? process : processOf(state, `${host}/${program}`);
}

function leaseOf(state: KernelState, node: string, nowMs: number) {
  const lease = objectNamed(state, `lease/kube-node-lease/${node}`);
  const renewedMs = Date.parse(text(lease, 'spec', 'renewTime'));
  if (Number.isNaN(renewedMs)) return undefined;
  const ageSeconds = Math.max(0, Math.floor((nowMs - renewedMs) / 1_000));
  // The kubelet renews it after a quarter of its duration.
  return { renewedMs, ageSeconds, isLate: ageSeconds > integer(lease, 'spec', 'leaseDurationSeconds') / 3 };
}
