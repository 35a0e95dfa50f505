/** The controls that the screen offers now. */

import type { PictureControl } from '../../../pictures/controls/control.ts';
import type { ViewModel } from './view-model.ts';

const none: readonly PictureControl[] = [];

/** A picture of the past cannot be changed, and a control would give away the cause of a secret task. */
export function offeredControls({ cluster, lesson, policy, state }: ViewModel): readonly PictureControl[] {
  if (!policy.hasControls || lesson?.isSecret || cluster.history.lookingAtUs !== undefined) return none;
  return cluster.controls(state.language, state.overlays.includes('map'));
}
