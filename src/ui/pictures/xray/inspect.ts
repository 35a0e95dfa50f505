/** Entry point of the X-ray: the tabs of a part, a node or an object, and the content of one of them. */

import { cachesOf, hasCaches } from '../../../sim/cluster/observe/caches.ts';
import { iptablesOf } from '../../../sim/cluster/observe/netfilter.ts';
import { processOf, runs } from '../../../sim/cluster/observe/processes.ts';
import { hasQueue, queuesOf } from '../../../sim/cluster/observe/queues.ts';
import { raftOf } from '../../../sim/cluster/observe/raft.ts';
import { storedObject } from '../../../sim/cluster/observe/revisions.ts';
import { decisionsViewOf } from '../../../sim/cluster/observe/scheduler.ts';
import { watchersOf } from '../../../sim/cluster/observe/watchers.ts';
import type { World } from '../../../sim/cluster/world.ts';
import type { KubeObject, Node } from '../../../sim/k8s/api/types.ts';
import { partView } from '../../cluster/cluster-view.ts';
import { describePart } from '../../cluster/describe/describe-state.ts';
import { closeUpOfPart } from './close-up-tabs.ts';
import { configTabOf } from './config.ts';
import { objectSubject } from './inspect-object.ts';
import type { Inspection, LazyTab, Subject, TabId } from './inspection.ts';
import { lastLogOf, partLogOf } from './log.ts';
import { machineTabOf } from './machine.ts';
import { nodeTabOf } from './node.ts';

/**
 * @param isSecret  leaves out the close-up, because its headline would name the cause that the learner is looking for
 * @returns         undefined if there is nothing with this id
 */
export function inspect(world: World, id: string, tab?: TabId, isSecret = false): Inspection | undefined {
  const subject = partSubject(world, id, isSecret) ?? objectSubject(world, id);
  const looks = subject?.looks.filter(([name]) => !isSecret || name !== 'closeUp') ?? [];
  const view = (looks.find(([name]) => name === tab) ?? looks[0])?.[1]();
  if (!subject || !view) return undefined;
  const { health, state } = subject;
  return { id, health, state, tabs: looks.map(([name]) => name), view };
}

function partSubject(world: World, id: string, isSecret: boolean): Subject | undefined {
  const { kernel } = world;
  const { state } = kernel;
  const slash = id.indexOf('/');
  const host = state.hosts.get(id.slice(0, slash));
  if (!host) return undefined;
  const program = id.slice(slash + 1);
  const process = processOf(state, id);
  const part = partView(host.name, program, process, host.powered, true);
  const looks = closeUpOfPart(state, host, program);
  const states: LazyTab[] = kernel.programs.has(program)
    ? [['machine', () => machineTabOf(world, host, program, isSecret)]]
    : [];
  // The X-ray of a component that is down does not open on its states, which cannot say why.
  const areStatesEarly = process !== undefined || (looks.length > 0 && !isSecret);
  if (areStatesEarly) looks.push(...states);
  if (program === 'etcd') looks.push(['raft', () => raftOf(state, host.name)]);
  if (process && program === 'kube-scheduler') looks.push(['decisions', () => decisionsViewOf(state, host.name)]);
  if (program === 'kube-proxy' && host.powered) looks.push(['iptables', () => iptablesOf(state, host.name)]);
  if (program === 'kubelet') {
    const node = storedObject(state, `node/${host.name}`);
    if (node) looks.push(['node', () => nodeTabOf(state, node.object as Node & KubeObject)]);
  }
  if (process && hasQueue(process)) looks.push(['queue', () => queuesOf(state, process)]);
  if (process && hasCaches(process)) looks.push(['caches', () => cachesOf(state, process)]);
  if (runs(process, 'kube-apiserver')) looks.push(['watchers', () => watchersOf(state, process.memory)]);
  const config: LazyTab = ['config', () => configTabOf(kernel, host, program, process)];
  const log: LazyTab = ['log', () => (process ? partLogOf : lastLogOf)(kernel, host, program)];
  // If the component is down, show its log before its settings.
  looks.push(...(process ? [config, log] : [log, config]));
  if (!areStatesEarly) looks.push(...states);
  return { health: part.health, state: describePart(part, 'en'), looks };
}
