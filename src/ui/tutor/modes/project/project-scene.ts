/** What a project draws instead of the scene of the learner's own cluster. */

import type { Panorama } from '../../../pictures/panorama/panorama.ts';
import type { CommonModel } from '../../core/common-state.ts';
import type { LessonView } from '../lesson/view/step-view.ts';
import type { TrialView } from './project-view.ts';
import { projectOf } from './project-view.ts';

type Model = CommonModel & { readonly lesson: LessonView | undefined };

/** @returns the panorama, if the step of a project asks for it with the entry `stage` */
export function panoramaOfProject({ cluster, lesson, state }: Model): Panorama | undefined {
  if (!projectOf(lesson)?.showsPanorama || state.isSlowly || state.overlays.includes('map')) return undefined;
  return cluster.panorama(state.language);
}

/** @returns the trial that takes the place of the learner's own cluster, unless they replay that cluster or look into its past */
export function drawnTrialOf({ cluster, lesson, state }: Model): TrialView | undefined {
  const isReplay =
    state.isSlowly || cluster.slowly?.shownKind !== undefined || cluster.history.lookingAtUs !== undefined;
  return isReplay ? undefined : projectOf(lesson)?.drawnTrial;
}
