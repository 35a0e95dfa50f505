/** What only the machines know: which components were started, the ranges of their pods, and containers that run without a pod. */

import { hasRouteTo, isUnitStarted, podRangeOf, podsThatRun } from '../../../../sim/cluster/observe/machines.ts';
import { isTrue } from '../../../../sim/cluster/observe/objects.ts';
import { processOf } from '../../../../sim/cluster/observe/processes.ts';
import { allHostsOf, type World } from '../../../../sim/cluster/world.ts';
import { isPart } from '../../cluster/cluster-map.ts';
import type { PodView } from '../../cluster/parts-view.ts';
import { light, podKey } from '../subject.ts';
import { isOfSystem } from '../tiles.ts';
import { broken, good, named, off, type PictureContext, warning } from './context.ts';
import { controlPlaneHosts } from './control-plane.ts';
import { lightPods } from './workloads.ts';

const controlPlanePrograms = ['etcd', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler'];

/** The machines that can be control planes or nodes. */
export function clusterHosts({ spec }: World): string[] {
  return allHostsOf(spec).flatMap(({ name, role }) => (role === 'controlPlane' || role === 'worker' ? name : []));
}

/** A machine of a cluster that is built by hand. A component that was never started is no fault. */
export function lightMachine(context: PictureContext, host: string): void {
  const { isSecret, subject, words, world } = context;
  const { state } = world.kernel;
  const isControlPlane = controlPlaneHosts(world).includes(host);
  for (const program of isControlPlane ? controlPlanePrograms : ['kubelet', 'kube-proxy']) {
    const id = `${host}/${program}`;
    const stopped = isUnitStarted(world.kernel, host, program) ? broken(words.exits) : off(words.notStarted);
    light(subject.parts, id, isSecret ? {} : processOf(state, id) ? good(words.up) : stopped);
  }
  if (isControlPlane) return;
  const node = named(context.all('Node'), host);
  light(subject.nodes, host, {
    ...(!node ? off(words.notRegistered) : isTrue(node, 'Ready') ? good('Ready') : warning('NotReady')),
    detail: isSecret ? '' : (podRangeOf(state, host) ?? words.noCni),
  });
  lightPods(
    context,
    context.all('Pod').filter(({ spec }) => spec.nodeName === host),
  );
}

/** Each machine with the range of its pods, and whether it has routes to the other ranges. */
export function lightPodNetwork({ isSecret, subject, words, world }: PictureContext): void {
  const machines = clusterHosts(world).map((host) => ({ host, range: podRangeOf(world.kernel.state, host) }));
  for (const { host, range } of machines) {
    const others = machines.filter((other) => other.host !== host && other.range !== undefined);
    const unreached = others.filter((other) => !hasRouteTo(world.kernel.state, host, other.range ?? ''));
    const state = others.some((other) => other.range === range)
      ? broken(words.sameRange)
      : unreached.length > 0
        ? warning(words.noRouteTo(unreached.map((other) => other.host).join(', ')))
        : good(words.hasRoutes);
    light(subject.nodes, host, isSecret ? {} : { ...state, detail: range ?? '' });
  }
}

/** Adds the containers that run although the API has no pod for them on that node. */
export function addStrays({ subject, words, world }: PictureContext, pods: readonly PodView[]): void {
  const listed = new Set(pods.map((pod) => `${pod.node} ${podKey(pod)}`));
  for (const [key, { name, namespace, node }] of podsThatRun(world.kernel.state)) {
    if (listed.has(key) || isOfSystem(namespace) || isPart({ namespace, name, node })) continue;
    // A static pod needs no API server.
    const state = name.endsWith(`-${node}`) ? good(words.staticPod) : warning(words.stillRuns(''));
    subject.strays.push({ key, node, name, lifecycle: 'ready', ...state });
  }
}
