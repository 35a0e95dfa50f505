/** Chooses the workload and the round to show, and collects the facts about them. */
import {
  type Halt,
  haltOf,
  type Manager,
  type Round,
  roundsOf,
} from '../../../../sim/cluster/observe/close-ups/control-loop.ts';
import { type Tally, talliesOf, workloadKindIn } from '../../../../sim/cluster/observe/close-ups/tally.ts';
import { partsOfTarget } from '../../../../sim/cluster/observe/objects.ts';
import type { KernelState } from '../../../../sim/cluster/world.ts';
import type { Pod } from '../../../../sim/k8s/api/types.ts';
import { memoizeLast } from '../../../../sim/lib/memoize-last.ts';
import { storedPods } from '../../subject/pods.ts';
import { actingCopy } from '../pieces.ts';

export interface Situation {
  readonly state: KernelState;
  readonly manager: Manager | undefined;
  readonly halt: Halt | undefined;
  /** Both are empty if there is no workload to show. */
  readonly kind: string;
  readonly name: string;
  /** The controller whose turn is next. */
  readonly controller: string;
  /** The workload in etcd, and in the manager's cache. */
  readonly stored: Tally | undefined;
  readonly cached: Tally | undefined;
  readonly isStale: boolean;
  /** Pods that the workload made, and no longer has. */
  readonly strays: readonly Pod[];
  /** Undefined if there is none, or if a halt or a stale cache matters more. */
  readonly round: Round | undefined;
  /** The picture shows `round` as it happened, and not the present. */
  readonly isPast?: boolean;
  /** A round whose key is still in the queue. */
  readonly unfinished: Round | undefined;
}

/** @param named  a workload's id; without one, a workload in trouble, else the one that changed last */
export function situationOf(state: KernelState, named: string | undefined): Situation {
  const manager = actingCopy(state, 'kube-controller-manager');
  const { stored, cached } = talliesOf(state, manager?.memory, named);
  const id = named ?? stored?.id ?? '';
  const controllers = stored?.controllers ?? (id === '' ? [] : ['garbage-collector-controller']);
  const halt = haltOf(state, manager, controllers);
  const isStale = manager !== undefined && halt !== 'starting' && outlineOf(cached) !== outlineOf(stored);
  const rounds = roundsOf(manager).filter(({ lineage }) => lineage.includes(id));
  const round = rounds.findLast(({ failure }) => failure) ?? rounds.at(-1);
  const [current] = stored?.sets ?? [];
  const next = controllers.at(current?.name && current.wanted === stored?.wanted ? -1 : 0);
  return {
    state,
    manager,
    halt,
    kind: workloadKindIn(id) ?? '',
    name: partsOfTarget(id).name,
    controller:
      controllers.find((name) => manager?.memory.controllers.has(name) === false) ?? next ?? 'kube-controller-manager',
    stored,
    cached,
    isStale,
    strays: straysOf(state, id, stored !== undefined),
    unfinished: round?.failure || !round?.isOver ? round : undefined,
    round: halt || (isStale && round?.isOver) ? undefined : round,
  };
}

/** Leaves out a round that is over, because its numbers are no longer true. */
export function atPresent(situation: Situation): Situation {
  return { ...situation, round: situation.round && situation.unfinished };
}

/** Equal for two tallies that a controller would treat alike. */
export function outlineOf(tally: Tally | undefined): string {
  return [tally?.wanted, tally?.found, tally?.sets[0]?.name].join();
}

/** The workload of the latest round that is not routine; undefined while no manager follows the user's changes. */
export function touchedLast(state: KernelState): string | undefined {
  const manager = actingCopy(state, 'kube-controller-manager');
  const round = manager?.paused ? undefined : roundsOf(manager).findLast((each) => !isRoutine(each));
  return round && workloadOf(round);
}

export function workloadOf({ lineage }: Round): string | undefined {
  return lineage.findLast(workloadKindIn);
}

/** The Jobs of a CronJob, and the start of the cluster's own pods. */
export function isRoutine({ lineage, trigger }: Round): boolean {
  const { kind, namespace } = partsOfTarget(lineage.at(-1) ?? '');
  return (
    kind === 'cronjob' || (namespace.startsWith('kube-') && trigger?.type !== 'deleted' && trigger?.type !== 'scaled')
  );
}

/** The hash of a pod template has only these characters, which tells it from a word in another workload's name. */
function hashIn(generateName: string): string | undefined {
  return /-([bcdf4-9]+)-$/.exec(generateName)?.[1];
}

const lastStrays = memoizeLast<readonly Pod[]>();

function straysOf(state: KernelState, id: string, exists: boolean): readonly Pod[] {
  const pods = storedPods(state);
  const { namespace, name } = partsOfTarget(id);
  return lastStrays([pods, id, exists], () =>
    pods.filter(({ metadata }) => {
      if (metadata.namespace !== namespace || (exists && metadata.ownerReferences?.length)) return false;
      const { generateName = '', labels, ownerReferences } = metadata;
      // A pod may have lost its owner because it has lost this label.
      const hash = labels?.['pod-template-hash'] ?? (ownerReferences?.length ? undefined : hashIn(generateName));
      return [`${name}-`, `${name}-${hash}-`].includes(generateName);
    }),
  );
}
