/** What the stage draws above a beat. */
import type { Panorama } from '../panorama/panorama.ts';
import type { Scene } from '../scene/scene.ts';
import type { ViewModel } from '../view-model.ts';

/** It has one of the two. */
export interface Scenery {
  readonly panorama?: Panorama | undefined;
  readonly scene?: Scene | undefined;
}

/** A step with `stage` has the panorama, and so has a speaker who asks for the whole cluster. `slowly` plays in the scene. */
export function sceneryOf({ cluster, state }: ViewModel): Scenery {
  const isWhole = state.stage.pane === 'cluster' || state.overlays.includes('map');
  const panorama = cluster.traffic().beat ? undefined : cluster.panorama(state.language, isWhole);
  return panorama && (isWhole || panorama.isAskedFor) ? { panorama } : { scene: cluster.scene(state.language) };
}
