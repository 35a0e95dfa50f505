/** What the big screen draws above a beat. */

import { memoizeLast } from '../../../../../sim/lib/memoize-last.ts';
import { withBeat } from '../../../../pictures/panorama/lighting.ts';
import type { Panorama } from '../../../../pictures/panorama/panorama.ts';
import type { Scene } from '../../../../pictures/scene/scene.ts';
import type { TalkModel } from './big-screen-state.ts';

/** Either the panorama or the scene is set. */
export interface Scenery {
  readonly panorama?: Panorama | undefined;
  readonly scene?: Scene | undefined;
}

const lastQuestion = memoizeLast<Panorama>();

/** A step with `stage` has the panorama, and so has a speaker who asks for the whole cluster. */
export function sceneryOf({ cluster, state }: TalkModel): Scenery {
  const isWhole = state.bigScreen.pane === 'cluster' || state.overlays.includes('map');
  const panorama = cluster.panorama(state.language, isWhole);
  const isFilm = cluster.slowly?.shownKind === 'film' || cluster.slowly?.isBeforeOutcome;
  if (!isWhole && (!panorama.isAskedFor || isFilm)) return { scene: cluster.scene(state.language) };
  const { replayed } = cluster.traffic();
  if (replayed) return { panorama: withBeat(panorama, replayed) };
  // The question stands over the whole cluster. The close-up comes with the command.
  const isAsking = state.bigScreen.before !== undefined && state.bigScreen.pane === 'lesson' && panorama.closeUp;
  return { panorama: isAsking ? lastQuestion([panorama], () => ({ ...panorama, closeUp: undefined })) : panorama };
}
