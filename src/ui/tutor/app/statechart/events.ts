/** The events of the tutor's statechart. */

import type { CommonEvent, EventOf } from '../../core/common-events.ts';
import type { EffectRequest } from '../../core/effect-request.ts';
import type { TraceTop } from '../../live-cluster/trace-scroll.ts';
import type { ExamEffect, ExamEvent } from '../../modes/exam/exam.machine.ts';
import type { LessonEffect, LessonEvent } from '../../modes/lesson/lesson.machine.ts';
import type { TalkLifeEvents } from '../../modes/talk/talk-state.ts';
import type { ViewEvent } from './view-events.ts';

export type TutorEvent =
  | CommonEvent
  /** `trace` is where the trace begins, if this is another step. */
  | (LessonEvent & { readonly trace?: TraceTop | undefined })
  | ExamEvent
  | EffectRequest<ExamEffect | LessonEffect>
  | EventOf<TalkLifeEvents>
  | ViewEvent;
