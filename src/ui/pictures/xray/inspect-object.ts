/** The X-ray tabs of an API object; pods and nodes have additional ones. */

import { cachesOf, hasCaches } from '../../../sim/cluster/observe/caches.ts';
import { lastChangeOf } from '../../../sim/cluster/observe/changes.ts';
import { iptablesOf } from '../../../sim/cluster/observe/netfilter.ts';
import { processesOfPod } from '../../../sim/cluster/observe/processes.ts';
import { type StoredObject, storedObject } from '../../../sim/cluster/observe/revisions.ts';
import { decisionsViewOf } from '../../../sim/cluster/observe/scheduler.ts';
import type { World } from '../../../sim/cluster/world.ts';
import { summarizePod } from '../../../sim/k8s/api/pods/pod-row.ts';
import type { KubeObject, Node, Pod } from '../../../sim/k8s/api/types.ts';
import { memoizeLast } from '../../../sim/lib/memoize-last.ts';
import { nodeHealth, podHealth } from '../../cluster/cluster-view.ts';
import { describeNode } from '../../cluster/describe/describe-state.ts';
import { closeUpOfObject } from './close-up-tabs.ts';
import { eventsTabOf } from './events.ts';
import { fieldsTabOf, historyTabOf } from './history.ts';
import type { LazyTab, Subject } from './inspection.ts';
import { podLogOf } from './log.ts';
import { podMachinesOf } from './machine.ts';
import { nodeTabOf } from './node.ts';
import { type OwnersTab, ownersTabOf, stateOf } from './owners.ts';
import { yamlTabOf } from './yaml.ts';

const tree = memoizeLast<OwnersTab>();

export function objectSubject(world: World, id: string): Subject | undefined {
  const { state, trace } = world.kernel;
  const found = storedObject(state, id);
  if (!found) return undefined;
  const looks: readonly LazyTab[] = [
    ['yaml', () => yamlTabOf(found.object)],
    ['owners', () => tree([id, state, lastChangeOf(state)], () => ownersTabOf(found))],
    ['history', () => historyTabOf(found, trace)],
    ['fields', () => fieldsTabOf(found, trace)],
    ['events', () => eventsTabOf(found)],
  ];
  if (found.isDeleted)
    return { health: 'off', state: 'deleted', looks: looks.filter(([tab]) => tab !== 'owners' && tab !== 'fields') };
  const closeUp = closeUpOfObject(state, found);
  if (isPod(found)) return podSubject(world, found.object, closeUp, looks);
  if (isNode(found)) return nodeSubject(world, found.object, [...closeUp, ...looks]);
  const own = stateOf(found.object);
  return { health: own?.health ?? 'good', state: own?.word ?? found.kind.kind, looks: [...closeUp, ...looks] };
}

function podSubject(
  world: World,
  pod: Pod & KubeObject,
  closeUp: readonly LazyTab[],
  looks: readonly LazyTab[],
): Subject {
  const { state } = world.kernel;
  const { namespace = '', name } = pod.metadata;
  const { status, ready, total } = summarizePod(pod);
  const host = state.hosts.get(pod.spec.nodeName ?? '');
  const own = [...closeUp];
  const machines = podMachinesOf(world, pod);
  if (machines) own.push(['machine', () => machines]);
  own.push(['decisions', () => decisionsViewOf(state, undefined, `${namespace}/${name}`)]);
  const caching = processesOfPod(state, pod).find(hasCaches);
  if (caching) own.push(['caches', () => cachesOf(state, caching)]);
  if (host) own.push(['log', () => podLogOf(host, namespace, name)]);
  return { health: podHealth(status, ready === total), state: status, looks: [...own, ...looks] };
}

function nodeSubject(world: World, node: Node & KubeObject, looks: readonly LazyTab[]): Subject {
  const { state } = world.kernel;
  const { name } = node.metadata;
  const host = state.hosts.get(name);
  const own: LazyTab[] = [['node', () => nodeTabOf(state, node)]];
  if (host?.powered === true) own.push(['iptables', () => iptablesOf(state, name)]);
  const status = nodeHealth(node, host?.powered !== false);
  return { health: status.health, state: describeNode(status, 'en'), looks: [...own, ...looks] };
}

function isPod(found: StoredObject): found is StoredObject & { readonly object: Pod & KubeObject } {
  return found.kind.kind === 'Pod';
}

function isNode(found: StoredObject): found is StoredObject & { readonly object: Node & KubeObject } {
  return found.kind.kind === 'Node';
}
