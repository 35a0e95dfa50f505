/** What the tutor says about an exam's task and about the saved sitting. */

import { type ExamPlan, examNameOf } from '../../../../lessons/exam/plan.ts';
import type { ReviewRequest } from '../../../../lessons/exam/review.ts';
import type { Language } from '../../../../sim/lib/language.ts';
import { literal } from '../../../words/markdown.ts';
import type { ExamNotice } from '../../saving/exam/exam-store.ts';
import type { SavedSitting } from '../../saving/exam/sitting-file.ts';
import { saveWords } from '../../saving/save-words.ts';
import { reviewWords } from '../lesson/words/review-words.ts';
import type { ExamTaskView } from './exam-view.ts';
import { type ExamWords, examWords } from './words.ts';

const COMMON_SITES = ['kubernetes.io/docs', 'kubernetes.io/blog', 'helm.sh/docs'];
/** The documentation that the real exams allow. */
const ALLOWED_SITES = { CKA: [...COMMON_SITES, 'gateway-api.sigs.k8s.io'], CKAD: COMMON_SITES };

export function describeRules(certificate: ExamPlan['certificate'], exam: ExamWords): string {
  return `${exam.allowedDocs(ALLOWED_SITES[certificate])} ${exam.rules}`;
}

/** @returns all that a task tells, as Markdown: where to work, the situation and what to do, but not its title */
export function taskMarkdown(
  { task, weight }: Pick<ExamTaskView, 'task' | 'weight'>,
  language: Language,
  { withGoals = true } = {},
): string {
  const exam = examWords[language];
  const { situation, goals, changes } = task.texts[language];
  const place = exam.place(weight, task.host, task.namespace ?? '');
  const parts = withGoals ? Object.values(goals).map((goal) => `- ${goal}`) : [];
  const lately = changes.length === 0 ? '' : `**${exam.lately}** ${changes.map(literal).join('  \n')}`;
  return [`${place}  \n${situation}`.trim(), parts.join('\n'), lately].join('\n\n').trim();
}

/** @returns a sentence that names the last sitting, with its score or the time that is left */
export function describeSitting(saved: SavedSitting, exam: ExamWords): string {
  const { leftMs, percent, tasks } = saved;
  const name = exam.shortSize(examNameOf(saved), tasks.length);
  return percent === undefined ? exam.unfinished(name, Math.ceil(leftMs / 60_000)) : exam.lastResult(name, percent);
}

export function describeExamNotice(notice: ExamNotice, language: Language): string {
  const [exam, save] = [examWords[language], saveWords[language]];
  switch (notice.kind) {
    case 'unopened':
      return `${notice.task === undefined ? exam.unopened : exam.taskUnopened(notice.task)} ${save.keptAside(notice.aside)}`;
    case 'lost':
      return save.notCarriedOver(notice.lost);
    case 'unsaved':
      return save.unsaved(notice.problem);
    case 'saved':
      return save.savedNow;
  }
}

/** The header and the text of a graded task whose cluster is opened again. @param number  from 1 */
export function reviewTexts(sat: ReviewRequest['sat'], number: number): ReviewRequest['words'] {
  return (language) => ({
    title: reviewWords[language].title(number),
    subject: sat.task.texts[language].title,
    // The screen shows the goals itself, each with its state.
    text: taskMarkdown(sat, language, { withGoals: false }),
  });
}
