/** Chooses the nodes that get a box, and puts the pods into them. */

import { clusterNodes } from '../../../cluster/cluster-map.ts';
import type { NodeView } from '../../../cluster/parts-view.ts';
import type { Machines } from '../../facts/machines/context.ts';
import { OTHER_NODES } from '../../facts/machines/network.ts';
import { hasOwnScheduler, machineThingOf, nodeBoxOf } from '../../facts/machines/nodes.ts';
import { showsPlacement } from '../../facts/machines/placement.ts';
import { podsOf } from '../../facts/pods/pod-of.ts';
import { isFault, isTrouble, type NodeBox, type Pod, type Thing, unrevealed, warning } from '../../facts/thing.ts';
import { hasEntry, namesOfEntries } from '../../subject/entries.ts';
import { all } from '../../subject/objects.ts';

interface Machine {
  readonly view: NodeView;
  readonly thing: Thing;
  readonly pods: readonly Pod[];
  /** An entry names it. */
  readonly isNamed: boolean;
}

/** A larger cluster has boxes for the three nodes that matter most, and one for all others. */
const mostBoxes = 6;
const boxesOfLargeCluster = 3;
const mostControlPlanes = 3;

/** @returns the nodes' boxes, and the machines of the control plane that have none */
export function boxesOf(machines: Machines, pods: readonly Pod[]): { nodes: NodeBox[]; planes: Thing[] } {
  const every = machinesIn(machines, pods);
  const workers = every.filter(({ view }) => view.role === 'worker');
  const planes = every.filter(({ view }) => view.role !== 'worker');
  const shown = [...workers, ...planes.filter((machine) => workers.length === 0 || needsBox(machines, machine))];
  const boxed =
    shown.length <= mostBoxes
      ? shown
      : shown.toSorted((a, b) => urgencyOf(machines, b) - urgencyOf(machines, a)).slice(0, boxesOfLargeCluster);
  const others = shown.filter((machine) => !boxed.includes(machine));
  return {
    nodes: [
      ...shown
        .filter((machine) => boxed.includes(machine))
        .map(({ pods, view }) => nodeBoxOf(machines, view, podsOf(pods))),
      ...(others.length > 0 ? [boxOfOthers(machines, others)] : []),
    ],
    planes: planes
      .filter((machine) => !boxed.includes(machine))
      .slice(0, mostControlPlanes)
      .map(({ thing }) => thing),
  };
}

function machinesIn(machines: Machines, pods: readonly Pod[]): Machine[] {
  const nodes = new Map(all(machines.world, 'Node').map((node) => [node.metadata.name, node]));
  const byNode = new Map(machines.view.nodes.map(({ name }): [string, Pod[]] => [name, []]));
  for (const pod of pods) byNode.get(pod.node)?.push(pod);
  return clusterNodes(machines.view).map((view) => ({
    view,
    thing: machineThingOf(machines, view, nodes.get(view.name)),
    pods: byNode.get(view.name) ?? [],
    // `machine/cp-1` means its components, which have places of their own.
    isNamed: namesOfEntries(machines.entries, 'node', view.role === 'worker' ? 'machine' : 'node').includes(view.name),
  }));
}

/** A machine of the control plane has a node's box only while it is the subject, runs drawn pods or fails as a node. */
function needsBox(machines: Machines, { isNamed, pods, thing, view }: Machine): boolean {
  const { entries, isBeingBuilt } = machines;
  const isSubject = isNamed || showsPlacement(machines);
  const isLost =
    !isBeingBuilt && hasEntry(entries, 'nodes') && !hasEntry(entries, 'stage') && thing.health === 'broken';
  const hasStopped = view.parts.some((part) => /^(kubelet|containerd)$/.test(part.name) && isFault(part));
  const hasPods = pods.some(({ lifecycle }) => lifecycle !== 'gone') || (pods.length > 0 && thing.isMissing === true);
  return isSubject || hasPods || isLost || hasStopped || view.state.endsWith('SchedulingDisabled');
}

function urgencyOf(machines: Machines, { isNamed, pods, thing, view }: Machine): number {
  // A learner's scheduler may choose the control plane too, which must not hide a worker.
  const isWorker = view.role === 'worker';
  const reasons = [
    isNamed,
    isTrouble(thing),
    view.parts.some(isFault),
    pods.some(isFault),
    hasOwnScheduler(machines) && isWorker,
    pods.length > 0,
    isWorker,
  ];
  return reasons.reduce((sum, isSo) => 2 * sum + Number(isSo), 0);
}

function boxOfOthers({ words }: Machines, others: readonly Machine[]): NodeBox {
  const unwell = others.filter(({ thing }) => isFault(thing));
  const state = unwell[0] ? warning(`${unwell.length} ${unwell[0].thing.word}`) : unrevealed;
  const pods = podsOf(others.flatMap((machine) => machine.pods));
  return {
    key: OTHER_NODES,
    shape: 'node',
    kind: '',
    name: words.more(others.length),
    details: [],
    parts: [],
    pods,
    ...state,
  };
}
