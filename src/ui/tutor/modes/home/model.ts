/** What the first screen, the lists and the map of skills read of the view model, and the events that they send. */

import type { Channel } from '../../core/channel.ts';
import type { EventOf } from '../../core/common-events.ts';
import type { CommonModel, CommonState } from '../../core/common-state.ts';
import type { PromptEvents, PromptState } from '../../prompt/prompt-state.ts';
import type { ListEvents, ListState } from '../course/list-state.ts';
import type { Onward, TextPageView } from '../course/text-page.ts';
import type { LessonView } from '../lesson/view/step-view.ts';
import type { SkillsOverview } from '../practice/overview.ts';
import { seriesModeOf } from '../practice/practice-view.ts';
import type { ListSource } from './lists/list.ts';

export interface HomeModel extends CommonModel, ListSource {
  /** `skills` has the selected row of the map of skills. */
  readonly state: CommonState & ListState & PromptState & { readonly skills: { readonly row: number } };
  readonly overview: () => SkillsOverview;
  readonly lesson: LessonView | undefined;
  readonly textPage?: TextPageView | undefined;
  readonly following?: Onward | undefined;
}

export type HomeChannel = Channel<HomeModel, EventOf<ListEvents & PromptEvents>>;

/** @returns the id of the series whose exercise or page is open */
export function openSeriesOf({ lesson, textPage }: HomeModel): string | undefined {
  return (seriesModeOf(lesson)?.place ?? textPage)?.series;
}
