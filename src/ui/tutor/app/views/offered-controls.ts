/** The controls that the screen offers now. */

import type { PictureControl } from '../../../pictures/controls/control.ts';
import { isMechanism } from '../../../pictures/scene/scene.ts';
import type { ViewModel } from './view-model.ts';

const none: readonly PictureControl[] = [];

/** @returns the controls at the moment of the picture */
export function offeredControls(model: ViewModel): readonly PictureControl[] {
  const { cluster, state } = model;
  return hasControls(model) ? cluster.shownControls(state.language, state.overlays.includes('map')) : none;
}

/** A terminal has one row for them: below a close-up, in the sandbox, and where a lesson lists them. */
export function controlsInRow(model: ViewModel): readonly PictureControl[] {
  const { cluster, lesson, state } = model;
  const controls = offeredControls(model);
  if (!lesson || controls.every(({ isListed }) => isListed)) return controls;
  return isMechanism(cluster.scene(state.language, state.overlays.includes('map'))) ? controls : none;
}

/** @returns the controls with the commands that fit the cluster now */
export function presentControls(model: ViewModel): readonly PictureControl[] {
  const { cluster, state } = model;
  return hasControls(model) ? cluster.controls(state.language, state.overlays.includes('map')) : none;
}

/** A picture of the past cannot be changed, and a control would give away the cause of a secret task. */
function hasControls({ cluster, lesson, policy }: ViewModel): boolean {
  return policy.hasControls && !lesson?.isSecret && cluster.history.lookingAtUs === undefined;
}
