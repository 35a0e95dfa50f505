/** Tells which of a pod's containers has the field at fault. */

import { fieldText } from '../../../../sim/cluster/observe/unready/cause.ts';
import { containersOf, surroundingsOf } from '../../../../sim/cluster/observe/unready/surroundings.ts';
import { unreadyCause } from '../../../../sim/cluster/observe/unready/unready.ts';
import type { KubeObject, Pod } from '../../../../sim/k8s/api/types.ts';
import { type Finding, type Investigation, type Kind, remark } from '../../core/finding.ts';
import { OF_STATE } from './failures.ts';

/** With a single container, the error leaves no doubt. @param kind  of the finding about the object */
export function aboutField({ state }: Investigation, object: KubeObject, kind: Kind): readonly Finding[] {
  const isOfState = kind === 'podUnscheduled' || OF_STATE.has(kind);
  if (!isOfState || !isPod(object) || containersOf(object).length === 1) return [];
  const { container, mistake } = unreadyCause(surroundingsOf(state), object) ?? {};
  if (container === undefined || mistake === undefined) return [];
  return [remark({ kind: 'fieldAtFault', container: container.spec.name, field: `spec.${fieldText(mistake.field)}` })];
}

function isPod(object: KubeObject): object is Pod {
  return object.kind === 'Pod';
}
