/** Objects that the commands of a step create and later steps need. */

import { objectNamed } from '../../../sim/cluster/observe/objects.ts';
import type { KernelState } from '../../../sim/cluster/world.ts';
import { REVISION } from '../../../sim/k8s/api/deployment-annotations.ts';

/** @param what  an object (`deployment/web`) or a rollout of it (`deployment/web revision 2`) */
export function isCreated(state: KernelState, what: string): boolean {
  const [target = '', revision = '0'] = what.split(' revision ');
  const object = objectNamed(state, target);
  return object !== undefined && Number(object.metadata.annotations?.[REVISION] ?? 0) >= Number(revision);
}
