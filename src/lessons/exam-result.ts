/** The result of a practice exam, as `exam --json` prints it. */
import { curricula } from './certificates.ts';
import type { Grade } from './exam.ts';
import type { Sitting } from './exam-sitting.ts';
import type { LessonLanguage } from './lesson.ts';

/** Share of the points that the real exams ask for, in per cent. */
const NEEDED = 66;

export interface GradedTask {
  /** Its number, from 1. */
  readonly task: number;
  readonly lesson: string;
  readonly title: string;
  readonly domain: string;
  /** `CKA/ingress`, … */
  readonly competences: readonly string[];
  readonly isBegun: boolean;
  readonly isShortCut: boolean;
  /** 0…1 */
  readonly credit: number;
  /** Texts of the unmet goals, Markdown. */
  readonly unmet: readonly string[];
  /** Markdown. */
  readonly debrief: string;
}

export interface Score {
  readonly name: string;
  readonly percent: number;
}

export interface ExamResult {
  readonly certificate: string;
  readonly seed: number;
  readonly minutes: number;
  readonly percent: number;
  readonly needed: number;
  readonly domains: readonly Score[];
  /** Those that a task practised, weakest first. A task counts for each of its competences. */
  readonly competences: readonly (Score & { readonly id: string })[];
  readonly tasks: readonly GradedTask[];
}

/** @param grades  by task; undefined for one that was not begun */
export function resultOf(
  sitting: Sitting,
  grades: readonly (Grade | undefined)[],
  language: LessonLanguage,
): ExamResult {
  const { certificate, seed, minutes } = sitting;
  const tasks = sitting.tasks.map(({ domain, lesson }, index): GradedTask => {
    const found = grades[index];
    const words = lesson.texts[language];
    return {
      task: index + 1,
      lesson: lesson.id,
      title: words.title,
      domain: domain.name,
      competences: lesson.certs.filter((cert) => cert.startsWith(`${certificate}/`)),
      isBegun: found !== undefined,
      isShortCut: found?.isShortCut === true,
      credit: found?.credit ?? 0,
      unmet: (found?.unmet ?? Object.keys(lesson.goals)).map((id) => words.goals[id] ?? id),
      debrief: words.steps[lesson.steps.at(-1)?.id ?? ''] ?? '',
    };
  });
  const domains = [...new Set(tasks.map(({ domain }) => domain))].map((name) => ({
    name,
    percent: percentOf(tasks.filter(({ domain }) => domain === name)),
  }));
  const competences = curricula[certificate]
    .flatMap((domain) => Object.entries(domain.competences))
    .flatMap(([word, name]) => {
      const id = `${certificate}/${word}`;
      const its = tasks.filter((task) => task.competences.includes(id));
      return its.length === 0 ? [] : [{ id, name, percent: percentOf(its) }];
    })
    .sort((a, b) => a.percent - b.percent);
  return { certificate, seed, minutes, percent: percentOf(tasks), needed: NEEDED, domains, competences, tasks };
}

function percentOf(tasks: readonly GradedTask[]): number {
  return Math.round((100 * tasks.reduce((sum, { credit }) => sum + credit, 0)) / Math.max(1, tasks.length));
}
