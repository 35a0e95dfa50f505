/** What the stage draws above a beat. */
import { withBeat } from '../panorama/lighting.ts';
import type { Panorama } from '../panorama/panorama.ts';
import type { Scene } from '../scene/scene.ts';
import type { ViewModel } from '../view-model.ts';

/** It has one of the two. */
export interface Scenery {
  readonly panorama?: Panorama | undefined;
  readonly scene?: Scene | undefined;
}

/** A step with `stage` has the panorama, and so has a speaker who asks for the whole cluster. */
export function sceneryOf({ cluster, state }: ViewModel): Scenery {
  const isWhole = state.stage.pane === 'cluster' || state.overlays.includes('map');
  const panorama = cluster.panorama(state.language, isWhole);
  if (!isWhole && !panorama.isAskedFor) return { scene: cluster.scene(state.language) };
  const { beat } = cluster.traffic();
  return { panorama: beat ? withBeat(panorama, beat) : panorama };
}
