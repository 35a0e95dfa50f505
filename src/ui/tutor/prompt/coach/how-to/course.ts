/** What the course has taught the learner so far, and which lesson teaches the rest. */

import { FIRST_STEPS, inCourse } from '../../../../../lessons/format/lesson/course.ts';
import { planOfId } from '../../../../../lessons/incidents/plan.ts';
import { mentions } from '../../../../../lessons/texts/terms.ts';
import { steadyRegex } from '../../../../../sim/lib/regex/steady-regex.ts';
import type { Arrangement } from '../../../modes/course/arrangements.ts';
import { isOpen } from '../../../modes/course/lesson-order.ts';
import type { LessonSummary } from '../../../modes/course/lesson-summary.ts';
import { chosenPath } from '../../../modes/course/next-lesson.ts';
import type { LessonView } from '../../../modes/lesson/step-view.ts';

export interface Course {
  readonly lessons: readonly LessonSummary[];
  readonly arrangement: Arrangement;
  /** Undefined in the sandbox. */
  readonly open: Pick<LessonView, 'hints' | 'id' | 'project' | 'readTexts'> | undefined;
  /** What the coach has said lately. */
  readonly remarks?: readonly string[];
}

export type Teaching =
  | { readonly kind: 'taught' | 'laterHere' | 'nowhere' }
  | { readonly kind: 'elsewhere'; readonly title: string };

/** @param name  a command or a term, as lessons list them under `teaches` */
export function teachingOf(name: string, course: Course): Teaching {
  const { lessons, open, remarks = [] } = course;
  const teaches = (lesson: LessonSummary) => lesson.vocabulary?.includes(name) === true;
  const known = [...lessons.filter((lesson) => !isOpen(lesson)), ...earlierOnRoute(course)];
  const read = [...(open?.readTexts ?? []), ...(open?.hints ?? []), ...remarks];
  if (known.some(teaches) || read.some((each) => shows(each, name))) return { kind: 'taught' };
  if (lessons.some((lesson) => lesson.id === open?.id && teaches(lesson))) return { kind: 'laterHere' };
  const teacher = [...inCourse(lessons), ...lessons].find(teaches);
  return teacher ? { kind: 'elsewhere', title: teacher.title } : { kind: 'nowhere' };
}

/** Every other lesson and every incident comes after the first steps. An exercise and the sandbox have no place on a route. */
function earlierOnRoute({ arrangement, lessons, open }: Course): readonly LessonSummary[] {
  const firstSteps = inCourse(lessons, FIRST_STEPS);
  const own = lessons.find(({ id }) => id === open?.id);
  if (!own) return open && planOfId(open.id) ? firstSteps : [];
  const before = (path: readonly LessonSummary[]) => {
    const index = path.findIndex(({ id }) => id === own.id);
    return index < 0 ? undefined : path.slice(0, index);
  };
  const chosen = chosenPath(lessons, open?.id, arrangement) ?? inCourse(lessons);
  const chapter = lessons.filter(({ track }) => track === own.track);
  return before(firstSteps) ?? [...firstSteps, ...(before(chosen) ?? before(chapter) ?? [])];
}

/** `kubectl -l` stands for the flag in any command. */
function shows(markdown: string, name: string): boolean {
  const [, flag] = name.split(' -');
  if (flag !== undefined) return steadyRegex(`(kubectl [^\n|\`]*|\`)-${flag}\\b`).test(markdown);
  return name.includes(' ') ? markdown.includes(name) : mentions(markdown, name);
}
