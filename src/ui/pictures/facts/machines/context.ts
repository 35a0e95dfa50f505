/** The input from which the facts about machines and components are read. */
import type { Predicate } from '../../../../lessons/format/task/goal.ts';
import type { World } from '../../../../sim/cluster/world.ts';
import { createClusterReader } from '../../../cluster/cluster-view.ts';
import type { ClusterView, PartView } from '../../../cluster/parts-view.ts';
import { withStandIns } from '../../../cluster/stand-ins.ts';
import type { Subject } from '../../subject/subject.ts';
import { type MachineWords, machineWordsIn } from './words.ts';

export interface Machines extends Subject {
  readonly view: ClusterView;
  /** The cluster is built on bare machines, so what does not exist yet is no fault. */
  readonly isBeingBuilt: boolean;
  readonly words: MachineWords;
}

const readers = new WeakMap<World, () => ClusterView>();

export function machinesOf(subject: Subject): Machines {
  const { focus, language, world } = subject;
  const read = readers.get(world) ?? createClusterReader(() => world);
  readers.set(world, read);
  return {
    ...subject,
    view: withStandIns(read(), focus?.programs),
    isBeingBuilt: world.spec.machines === 'bare',
    words: machineWordsIn[language],
  };
}

/** The copies of a program, on all machines. */
export function partsOf({ view }: Machines, program: string): PartView[] {
  return view.nodes.flatMap(({ parts }) => parts.filter(({ name }) => name === program));
}

/** The goals whose own request has failed when it was last sent. */
export function failedRequests({ focus }: Subject): Predicate[] {
  return Object.entries(focus?.lesson.goals ?? {}).flatMap(([id, { predicate }]) =>
    focus?.goals[id]?.passed === 0 ? predicate : [],
  );
}

export function keyOfNode(name: string): string {
  return `node/default/${name}`;
}
