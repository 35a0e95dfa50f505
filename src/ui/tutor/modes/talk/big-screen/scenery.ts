/** What the big screen draws above a beat. */

import { memoizeLast } from '../../../../../sim/lib/memoize-last.ts';
import { withBeat } from '../../../../pictures/panorama/lighting.ts';
import type { Panorama } from '../../../../pictures/panorama/panorama.ts';
import type { Scene } from '../../../../pictures/scene/scene.ts';
import type { ViewModel } from '../../../app/views/view-model.ts';
import type { TrialView } from '../../project/project-view.ts';

/** Either the panorama or the scene is set. */
export interface Scenery {
  readonly panorama?: Panorama | undefined;
  readonly scene?: Scene | undefined;
}

const lastQuestion = memoizeLast<Panorama>();

/** @returns the panorama, if the step of a project asks for it with the entry `stage` */
export function panoramaOfProject({ cluster, lesson, state }: ViewModel): Panorama | undefined {
  if (!lesson?.project?.showsPanorama || state.isSlowly || state.overlays.includes('map')) return undefined;
  return cluster.panorama(state.language);
}

/** @returns the trial that takes the place of the learner's own cluster, unless they replay that cluster or look into its past */
export function drawnTrialOf({ cluster, lesson, state }: ViewModel): TrialView | undefined {
  const isReplay =
    state.isSlowly || cluster.slowly?.shownKind !== undefined || cluster.history.lookingAtUs !== undefined;
  return isReplay ? undefined : lesson?.project?.drawnTrial;
}

/** A step with `stage` has the panorama, and so has a speaker who asks for the whole cluster. */
export function sceneryOf({ cluster, state }: ViewModel): Scenery {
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
