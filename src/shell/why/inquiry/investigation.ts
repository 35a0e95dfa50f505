/** Prepares an investigation: an index of the running processes, and the core rules that add-ons may call. */

import { customObjects, objectsOf } from '../../../sim/cluster/observe/objects.ts';
import type { World } from '../../../sim/cluster/world.ts';
import type { ProcessWith } from '../../../sim/diagnosis/diagnosis.ts';
import { latest } from '../../../sim/diagnosis/finding.ts';
import type { KubeObject, Node, Pod } from '../../../sim/k8s/api/types.ts';
import type { Process } from '../../../sim/kernel/state.ts';
import {
  lastChangeToCloud,
  lastChangeToNetwork,
  lastChangeToObject,
  lastMachineFault,
} from '../changes/past-inputs.ts';
import { newBudget } from '../core/budget.ts';
import { type Finding, type Investigation, isOfSecondCluster, once, processesOf } from '../core/finding.ts';
import { refTo } from '../core/object-refs.ts';
import { lastChangeToOwner, lastEvent } from '../readers/owners.ts';
import {
  whyCloudClientIdle,
  whyCloudError,
  whyNoCloudController,
  whyRefusedByCloud,
} from '../rules/control-plane/cloud.ts';
import { whyNode } from '../rules/control-plane/components.ts';
import { whyPodIsDenied } from '../rules/control-plane/denied.ts';
import { whyFirewallBefore } from '../rules/network/test-packets.ts';
import { whyBackends } from '../rules/routes/routes.ts';
import { whyPod } from '../rules/workloads/pods.ts';

export function investigationOf(world: World, examine: Investigation['examine'], askedUs = world.now): Investigation {
  const { kernel, inputs, spec } = world;
  const { state } = kernel;
  const running = new Map<string, Process[]>();
  for (const process of state.processes.values()) {
    if (process.exitCode !== undefined || isOfSecondCluster(spec, process.host)) continue;
    if (!running.has(process.program)) running.set(process.program, []);
    running.get(process.program)?.push(process);
  }
  const context: Investigation = {
    spec,
    kernel,
    state,
    askedUs,
    running,
    inputs,
    known: new Map(),
    examine,
    fork: () => world.fork(),
    budget: newBudget(),
    objects: <T extends KubeObject>(resource: string) => objectsOf(state, resource) as T[],
    customObjects: <T extends KubeObject>(resource: string) => customObjects(state, resource) as T[],
    refTo: (object) => refTo(context, object),
    processes: <Memory>(program: string) => processesOf(context, program) as readonly ProcessWith<Memory>[],
    lastEvent: (object, reason) => lastEvent(context, object, (event) => event.reason === reason),
    once: (subject, investigate) => once(context, subject, investigate),
    lastChangeToObject: (target) => lastChangeToObject(context, target),
    lastChangeToOwner: (object) => lastChangeToOwner(context, object),
    lastChangeToMachine: (host) => latest(lastChangeToNetwork(context, host), lastMachineFault(context, host)),
    lastChangeToCloud: (collection, name) => lastChangeToCloud(context, collection, name),
    whyDenied: (pod) => whyPodIsDenied(context, pod),
    whyUnreachable: (from, address) => whyOwnerOfAddress(context, address) ?? whyFirewallBefore(context, from, address),
    whyBackends: (route) => whyBackends(context, route),
    whyCloudError: (program) => whyCloudError(context, program),
    whyCloudClientIdle: (program) => whyCloudClientIdle(context, program),
    whyRefusedByCloud: (error) => whyRefusedByCloud(context, error),
    whyNoCloudController: () => whyNoCloudController(context),
  };
  return context;
}

/** What is wrong with the node or the pod that has this address. */
function whyOwnerOfAddress(context: Investigation, address: string): Finding | undefined {
  const ip = address.replace(/:\d+$/, '');
  const node = context
    .objects<Node>('nodes')
    .find(({ status }) => status?.addresses?.some((one) => one.address === ip));
  if (node !== undefined) return whyNode(context, node.metadata.name);
  const pod = context.objects<Pod>('pods').find(({ status }) => status?.podIP === ip);
  return pod && whyPod(context, pod);
}
