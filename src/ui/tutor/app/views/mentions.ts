/** The words of the step's text that name things of the scene on screen. */

import type { Mention } from '../../../pictures/scene/cluster-scene.ts';
import { isOfCluster } from '../../../pictures/scene/scene.ts';
import { drawnTrialOf } from '../../modes/project/project-scene.ts';
import type { ViewModel } from './view-model.ts';

export function mentionsOf(model: ViewModel): readonly Mention[] {
  const { cluster, lesson, policy, state } = model;
  if (!lesson || !policy.hasScene || drawnTrialOf(model)) return [];
  const scene = cluster.scene(state.language, state.overlays.includes('map'));
  return isOfCluster(scene) ? (scene.attention.mentions ?? []) : [];
}
