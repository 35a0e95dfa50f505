/** The machines as `kubectl get` prints them: all have power, the network has no faults, and no program says how it is. */
import { fileOn } from '../../../../sim/cluster/observe/machines.ts';
import { isPart } from '../../../cluster/cluster-map.ts';
import { nodeHealth } from '../../../cluster/cluster-view.ts';
import type { NodeView, PartView } from '../../../cluster/parts-view.ts';
import { componentOf } from '../../facts/machines/components.ts';
import { type Machines, machinesOf } from '../../facts/machines/context.ts';
import { kubectlOf } from '../../facts/machines/kubectl.ts';
import { stateOfPart } from '../../facts/machines/parts.ts';
import { type State, unrevealed, warning } from '../../facts/thing.ts';
import { hasEntry, namesOfEntries } from '../../subject/entries.ts';
import { all, named } from '../../subject/objects.ts';
import type { Subject } from '../../subject/subject.ts';

export function knownMachinesOf(subject: Subject) {
  const whole = machinesOf(subject);
  const knownNode = (node: NodeView): NodeView => ({
    ...node,
    ...(node.health === 'off' && nodeHealth(named(all(subject.world, 'Node'), node.name), true)),
    parts: node.parts.map((part) =>
      part.standIn || isUnbuilt(whole, part)
        ? part
        : { id: part.id, name: part.name, host: part.host, health: 'unrevealed', state: 'unrevealed' },
    ),
  });
  const machines: Machines = { ...whole, view: { ...whole.view, nodes: whole.view.nodes.map(knownNode), links: [] } };
  const kubectl = kubectlOf(whole);
  return {
    machines,
    etcd: { ...componentOf(machines, 'etcd', 'etcd'), ...stateOfMirrors(machines) },
    ...(kubectl.error === undefined ? { you: { ...kubectl.you, ...unrevealed } } : kubectl),
  };
}

/** Only a missing unit file shows, because a stopped unit could be the cause. */
function isUnbuilt(machines: Machines, part: PartView): boolean {
  const { isBeingBuilt, world } = machines;
  if (!isBeingBuilt || part.state === 'off' || stateOfPart(machines, part).health !== 'off') return false;
  return fileOn(world.kernel.state, part.host, `/etc/systemd/system/${part.name}.service`) === undefined;
}

/** What `kubectl get pods` says about etcd's static pods, if etcd is the subject. */
function stateOfMirrors({ entries, view, words }: Machines): State | undefined {
  if (!hasEntry(entries, 'etcd') && !namesOfEntries(entries, 'copies').includes('etcd')) return undefined;
  const pod = view.pods.find((each) => isPart(each) && each.name.startsWith('etcd') && each.health !== 'good');
  return pod && warning(words.on(pod.state === 'Running' ? words.notReady : pod.state, pod.node));
}
