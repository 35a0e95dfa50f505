/** The first screen and the lists behind it as plain data: rows that lead somewhere, and groups of rows that unfold. */

import type { ExamPlan } from '../../../../../lessons/exam/plan.ts';
import type { UnfinishedExam } from '../../../saving/exam/sitting-file.ts';
import type { ListName } from '../../course/arrangements.ts';
import type { LessonSummary } from '../../course/lesson-summary.ts';
import type { UnfinishedIncident } from '../../incident/incident-choice.ts';
import type { SkillsOverview } from '../../practice/overview.ts';

export type Destination =
  /** A lesson, a project or a series of exercises. */
  | { readonly kind: 'lesson'; readonly id: string }
  | { readonly kind: 'list'; readonly list: ListName }
  | { readonly kind: 'talk'; readonly id: string; readonly minutes?: number }
  | { readonly kind: 'incident'; readonly level?: number }
  | { readonly kind: 'exam'; readonly certificate: ExamPlan['certificate'] }
  /** Without a term, the whole glossary. */
  | { readonly kind: 'glossary'; readonly term: string }
  | { readonly kind: 'sandbox' | 'skills' };

export type ListRow = Choice | Group;

interface RowWords {
  readonly name: string;
  /** A few words beside the name. */
  readonly note: string;
  /** The description, Markdown. */
  readonly about: string;
  /** The end of the row, such as `4 min` or `3 of 12`. */
  readonly figure?: string;
  /** Marks the learner's place: `continue here`. */
  readonly advice?: string;
  /** The row is set apart from those above it. */
  readonly startsSection?: boolean;
}

export interface Choice extends RowWords {
  readonly kind: 'choice';
  readonly leadsTo: Destination;
  /** Set if the row shows the learner's standing in a lesson. */
  readonly lesson?: LessonSummary;
}

export interface Group extends RowWords {
  readonly kind: 'group';
  readonly rows: readonly ListRow[];
  /** The lessons that count for its progress. */
  readonly lessons: readonly LessonSummary[];
  /** A short chapter shows a sign for each lesson instead of its figure. */
  readonly hasSigns?: boolean;
  /** The id of the course's chapter that it stands for. */
  readonly chapter?: string;
}

export interface Learner {
  readonly allLessons: readonly LessonSummary[];
  readonly overview: () => Pick<SkillsOverview, 'today'>;
  readonly unfinishedExam?: UnfinishedExam | undefined;
  readonly unfinishedIncidents?: readonly UnfinishedIncident[] | undefined;
}

/** @returns the rows of all sections, one after the other */
export function inSections(...sections: readonly (readonly ListRow[])[]): ListRow[] {
  return sections
    .filter((rows) => rows.length > 0)
    .flatMap((rows, section) => rows.map((row, at) => ({ ...row, startsSection: section > 0 && at === 0 })));
}
