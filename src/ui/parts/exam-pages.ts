/** The texts of a practice exam as lines: a task, the score and a debrief. The plain shell and the tutor's screen show the same. */
import type { ExamResult, GradedTask, Score } from '../../lessons/exam-result.ts';
import type { Lesson, LessonLanguage } from '../../lessons/lesson.ts';
import { goalsOfTask } from '../../tutor/exam/exam-commands.ts';
import { wrap } from '../../tutor/line.ts';
import type { Text } from '../../tutor/text/en.ts';
import type { Theme } from '../theme.ts';
import { composeMarkdown } from './markdown.ts';

export interface PageLook {
  readonly width: number;
  readonly theme: Theme;
  readonly text: Text;
}

/** What a task tells: the situation and what must be true in the end, but neither its title nor its part of the cluster. */
export function taskLines(lesson: Lesson, language: LessonLanguage, look: PageLook): string[] {
  const { summary } = lesson.texts[language];
  const { exam } = look.text;
  return [
    ...composeMarkdown(summary, look.width, look.theme),
    ...listLines(exam.wanted, goalsOfTask(lesson, language), look),
    ...listLines(
      exam.lately,
      lesson.changeLog.map((entry) => entry[language]),
      look,
    ),
  ];
}

export function debriefLines({ debrief, isBegun, isShortCut, unmet }: GradedTask, look: PageLook): string[] {
  const { width, theme, text } = look;
  const remark = isBegun ? (isShortCut ? text.exam.shortCut : '') : text.exam.notBegun;
  const verdict = remark === '' ? listLines(text.exam.unmet, unmet, look) : wrap(remark, width);
  return [...verdict, ...(verdict.length > 0 ? [''] : []), ...composeMarkdown(debrief, width, theme)];
}

/** @param repeat  how to repeat a task that was not solved, Markdown */
export function scoreLines(result: ExamResult, repeat: (task: GradedTask) => string, look: PageLook): string[] {
  const { certificate, competences, domains, minutes, needed, percent, seed, tasks } = result;
  const { width, theme, text } = look;
  const command = `k8s-descompuesto exam ${certificate.toLowerCase()} --tasks ${tasks.length} --minutes ${minutes} --seed ${seed}`;
  const sections = [
    wrap(text.exam.result(percent, needed), width),
    tableLines(text.exam.byDomain, domains, needed, look),
    tableLines(text.exam.byCompetence, competences, needed, look),
    listLines(text.exam.repeat, tasks.filter(({ credit }) => credit < 1).map(repeat), look),
    [theme.paint('bold', text.exam.again), ...wrap(command, width)],
  ];
  return sections.filter((lines) => lines.length > 0).flatMap((lines, index) => (index === 0 ? lines : ['', ...lines]));
}

/** `  50 %`, always of the same width. */
export function percentCell(percent: number): string {
  return `${String(Math.round(percent)).padStart(3)} %`;
}

function tableLines(heading: string, scores: readonly Score[], needed: number, { width, theme }: PageLook): string[] {
  const rows = scores.flatMap(({ name, percent }) => {
    const cell = percentCell(percent);
    const painted = theme.paint(percent >= needed ? 'good' : 'warn', cell);
    return wrap(name, width - cell.length - 2).map(
      (line, row) => `${row === 0 ? painted : ' '.repeat(cell.length)}  ${line}`,
    );
  });
  return rows.length === 0 ? [] : [theme.paint('bold', heading), ...rows];
}

function listLines(heading: string, items: readonly string[], { width, theme }: PageLook): string[] {
  const list = items.map((item) => `- ${item}`).join('\n');
  return items.length === 0 ? [] : [theme.paint('bold', heading), ...composeMarkdown(list, width, theme)];
}
