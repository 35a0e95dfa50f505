/** What the course has taught the learner so far, and which lesson teaches the rest. */

import { inCourse, type Listed } from '../../../../../lessons/format/lesson/course.ts';
import { mentions } from '../../../../../lessons/texts/terms.ts';
import { steadyRegex } from '../../../../../sim/lib/regex/steady-regex.ts';

interface Lesson extends Listed {
  readonly title: string;
  readonly vocabulary?: readonly string[] | undefined;
}

export interface Course {
  readonly lessons: readonly Lesson[];
  /** The learner has finished these, or they come earlier on their route. */
  readonly known: readonly Lesson[];
  /** Undefined in the sandbox. */
  readonly open:
    | { readonly id: string; readonly hints: readonly string[]; readonly readTexts?: readonly string[] }
    | undefined;
  /** If the open lesson is a project: whether it can run, or runs, a program of the learner's computer, and whether its files are there. */
  readonly project: Readonly<Record<'hasCommand' | 'hasFolder' | 'takesCommand', boolean>> | undefined;
  /** What the coach has said lately. */
  readonly remarks?: readonly string[];
}

export type Teaching =
  | { readonly kind: 'taught' | 'laterHere' | 'nowhere' }
  | { readonly kind: 'elsewhere'; readonly title: string };

/** @param name  a command or a term, as lessons list them under `teaches` */
export function teachingOf(name: string, course: Course): Teaching {
  const { known, lessons, open, remarks = [] } = course;
  const teaches = (lesson: Lesson) => lesson.vocabulary?.includes(name) === true;
  const read = [...(open?.readTexts ?? []), ...(open?.hints ?? []), ...remarks];
  if (known.some(teaches) || read.some((each) => shows(each, name))) return { kind: 'taught' };
  if (lessons.some((lesson) => lesson.id === open?.id && teaches(lesson))) return { kind: 'laterHere' };
  const teacher = [...inCourse(lessons), ...lessons].find(teaches);
  return teacher ? { kind: 'elsewhere', title: teacher.title } : { kind: 'nowhere' };
}

/** `kubectl -l` stands for the flag in any command. */
function shows(markdown: string, name: string): boolean {
  const [, flag] = name.split(' -');
  if (flag !== undefined) return steadyRegex(`(kubectl [^\n|\`]*|\`)-${flag}\\b`).test(markdown);
  return name.includes(' ') ? markdown.includes(name) : mentions(markdown, name);
}
