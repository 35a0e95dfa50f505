/** What a project draws instead of the scene of the learner's own cluster. */

import type { CommonModel } from '../../core/common-state.ts';
import type { LessonView } from '../lesson/view/step-view.ts';
import type { TrialView } from './project-view.ts';
import { projectOf } from './project-view.ts';

type Model = CommonModel & { readonly lesson: LessonView | undefined };

/** @returns the trial that takes the place of the learner's own cluster, unless they replay that cluster or look into its past */
export function drawnTrialOf({ cluster, lesson, state }: Model): TrialView | undefined {
  const isReplay =
    state.isSlowly || cluster.slowly?.shownKind !== undefined || cluster.history.lookingAtUs !== undefined;
  return isReplay ? undefined : projectOf(lesson)?.drawnTrial;
}
