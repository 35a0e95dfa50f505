/** The rows of the first screen: lessons, paths through the lessons, the practice exam and the sandbox. */

import type { UiState } from '../state.ts';
import { textFor } from '../text/language.ts';
import type { LessonSummary } from '../view.ts';
import { type Arrangement, arrange, isOpen, PATHS } from './lesson-order.ts';

/** A list of lessons that opens from the first screen. */
export interface PathChoice {
  readonly kind: 'path';
  readonly path: Arrangement;
  readonly lessons: readonly LessonSummary[];
}

export type HomeChoice =
  | PathChoice
  | { readonly kind: 'lesson'; readonly lesson: LessonSummary }
  | { readonly kind: 'exam' }
  | { readonly kind: 'sandbox' };

export interface HomeLists {
  readonly state: Pick<UiState, 'arrangement' | 'find' | 'language'>;
  /** The lessons in sight, in order. */
  readonly lessons: readonly LessonSummary[];
  readonly allLessons: readonly LessonSummary[];
}

export function homeChoices({ state, lessons, allLessons }: HomeLists): readonly HomeChoice[] {
  const isStart = state.arrangement === 'start' && (state.find.filters.lessons ?? '') === '';
  return [
    ...lessons.map((lesson): HomeChoice => ({ kind: 'lesson', lesson })),
    ...(isStart ? pathChoices(allLessons, state.language) : []),
    ...(isStart && allLessons.length > 0 ? [{ kind: 'exam' } as const] : []),
    ...(isStart || lessons.length === 0 ? [{ kind: 'sandbox' } as const] : []),
  ];
}

function pathChoices(lessons: readonly LessonSummary[], language: UiState['language']): readonly PathChoice[] {
  return [...PATHS, 'tracks' as const]
    .map((path): PathChoice => ({ kind: 'path', path, lessons: arrange(lessons, path, textFor(language)) }))
    .filter((choice) => choice.lessons.length > 0);
}

/** @returns how many lessons are solved or may be skipped, and the minutes that the others take */
export function progressIn(lessons: readonly LessonSummary[]): { readonly done: number; readonly minutesLeft: number } {
  const open = lessons.filter(isOpen);
  return { done: lessons.length - open.length, minutesLeft: open.reduce((sum, { minutes }) => sum + minutes, 0) };
}
