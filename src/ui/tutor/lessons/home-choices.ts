/** The rows of the first screen: lessons, paths through them, incidents, the practice exam, the sandbox, and the words that a search finds. */

import { LEVELS } from '../../../lessons/incidents/plan.ts';
import { holds, rank } from '../matching.ts';
import type { TutorState } from '../state.ts';
import type { Text } from '../text/en.ts';
import { textFor } from '../text/language.ts';
import type { LessonSummary } from '../view.ts';
import { type Arrangement, arrange, isOpen, PATHS } from './lesson-order.ts';

/** A list of lessons that opens from the first screen. */
export interface PathChoice {
  readonly kind: 'path';
  readonly path: Arrangement;
  readonly lessons: readonly LessonSummary[];
}

/** An entry of the glossary. */
export interface Term {
  readonly kind: 'word';
  readonly name: string;
  readonly about: string;
}

export type HomeChoice =
  | PathChoice
  | Term
  | { readonly kind: 'lesson'; readonly lesson: LessonSummary }
  | { readonly kind: 'incident'; readonly level: number }
  | { readonly kind: 'exam' }
  | { readonly kind: 'sandbox' };

export interface HomeLists {
  readonly state: Pick<TutorState, 'arrangement' | 'find' | 'language'>;
  /** The lessons in sight, in order. */
  readonly lessons: readonly LessonSummary[];
  readonly allLessons: readonly LessonSummary[];
}

const incidents = LEVELS.map((level): HomeChoice => ({ kind: 'incident', level }));

export function homeChoices({ state, lessons, allLessons }: HomeLists): readonly HomeChoice[] {
  const query = state.find.filters.lessons ?? '';
  const isStart = state.arrangement === 'start' && query === '';
  return [
    ...lessons.map((lesson): HomeChoice => ({ kind: 'lesson', lesson })),
    ...(query === '' ? [] : findTerms(textFor(state.language), query)),
    ...(isStart ? pathChoices(allLessons, state.language) : []),
    ...(isStart && allLessons.length > 0 ? [{ kind: 'exam' } as const] : []),
    ...(isStart || lessons.length === 0 ? [{ kind: 'sandbox' } as const] : []),
    ...(isStart && allLessons.length > 0 ? incidents : []),
  ];
}

/** @returns the glossary's entries with this in their English or Spanish name, best first */
export function findTerms({ glossary }: Text, query: string): readonly Term[] {
  const terms = Object.entries(glossary.explanations)
    .map(([term, about]) => ({
      kind: 'word' as const,
      name: glossary.nameOf(term),
      about,
      names: `${term} ${textFor('es').glossary.nameOf(term)}`,
    }))
    .filter(({ names }) => holds(names, query.replace(/(?<=...)s$/, '')))
    .sort((a, b) => a.name.length - b.name.length);
  return [...new Set([...rank(terms, query, ({ name }) => name), ...terms])];
}

function pathChoices(lessons: readonly LessonSummary[], language: TutorState['language']): readonly PathChoice[] {
  return [...PATHS, 'tracks' as const]
    .map((path): PathChoice => ({ kind: 'path', path, lessons: arrange(lessons, path, textFor(language)) }))
    .filter((choice) => choice.lessons.length > 0);
}

/** @returns how many lessons are solved or may be skipped, and the minutes that the others take */
export function progressIn(lessons: readonly LessonSummary[]): { readonly done: number; readonly minutesLeft: number } {
  const open = lessons.filter(isOpen);
  return { done: lessons.length - open.length, minutesLeft: open.reduce((sum, { minutes }) => sum + minutes, 0) };
}
