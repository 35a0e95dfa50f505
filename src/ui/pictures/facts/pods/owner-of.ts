/** A workload with its pods. */

import type { ReplicaSet } from '../../../../sim/k8s/api/types.ts';
import { idOf, targetOf } from '../../subject/objects.ts';
import type { Subject } from '../../subject/subject.ts';
import { podsOfWorkload, type WorkloadObject } from '../../subject/workloads.ts';
import { type Owner, unrevealed } from '../thing.ts';
import { podOf, podsOf } from './pod-of.ts';

export function ownerThingOf(subject: Subject, workload: ReplicaSet | WorkloadObject): Owner {
  const pods = podsOf(podsOfWorkload(subject.world, workload).map((pod) => podOf(subject, pod)));
  const names = { key: targetOf(workload), id: idOf(workload), kind: workload.kind, name: workload.metadata.name };
  return { ...names, ...unrevealed, shape: 'owner', wanted: undefined, pods, owners: [], details: [] };
}

/** The number of pods that a workload wants and that do not exist. */
export function lackingPodsOf(_subject: Subject, _workload: ReplicaSet | WorkloadObject): number {
  return 0;
}
