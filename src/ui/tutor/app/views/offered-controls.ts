/** The controls that the screen offers now. */

import type { PictureControl } from '../../../pictures/controls/control.ts';
import type { ViewModel } from './view-model.ts';

const none: readonly PictureControl[] = [];

/** @returns the controls at the moment of the picture */
export function offeredControls(model: ViewModel): readonly PictureControl[] {
  const { cluster, state } = model;
  return hasControls(model) ? cluster.shownControls(state.language, state.overlays.includes('map')) : none;
}

/** @returns the controls with the commands that fit the cluster now */
export function presentControls(model: ViewModel): readonly PictureControl[] {
  const { cluster, state } = model;
  return hasControls(model) ? cluster.controls(state.language, state.overlays.includes('map')) : none;
}

/** A picture of the past cannot be changed, and a control would give away the cause of a secret task. A last message stands alone. */
function hasControls({ cluster, lesson, policy }: ViewModel): boolean {
  return policy.hasControls && !lesson?.isSecret && !lesson?.hasOneMessage && cluster.history.lookingAtUs === undefined;
}
