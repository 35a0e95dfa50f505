/** Draws what is inside the panes of the practice exam. */

import { curricula } from '../../lessons/certificates.ts';
import { type ExamPlan, minutesOf } from '../../lessons/exam-plan.ts';
import type { GradedTask } from '../../lessons/exam-result.ts';
import { type ExamTaskView, stateOfTask } from '../../tutor/exam/exam-state.ts';
import { cells, clip, firstAround, toWidth, wrap } from '../../tutor/line.ts';
import type { Text } from '../../tutor/text/en.ts';
import type { Style, Theme } from '../theme.ts';
import { type PageLook, percentCell } from './exam-pages.ts';

/** A task, or a page of the result, in the list of all. */
export interface ExamRow {
  /** Number and sign, for a list in a single line. */
  readonly short: string;
  readonly about: string;
  readonly style: Style;
}

const taskSigns = { new: ['○', 'dim'], open: ['◐', 'info'], flagged: ['▲', 'warn'] } as const;
/** The clock is highlighted during the last five minutes. */
const urgentMs = 300_000;

export function taskRows(tasks: readonly ExamTaskView[], text: Text): ExamRow[] {
  return tasks.map((task, index) => {
    const state = stateOfTask(task);
    const [sign, style] = taskSigns[state];
    return { short: `${index + 1}${sign}`, about: text.exam.state[state], style };
  });
}

export function resultRows(tasks: readonly GradedTask[], text: Text): ExamRow[] {
  const rows = tasks.map(({ credit, task, title }): ExamRow => {
    const [sign, style] = credit === 1 ? (['✓', 'good'] as const) : ([credit > 0 ? '◐' : '✗', 'warn'] as const);
    return { short: `${task}${sign}`, about: `${percentCell(100 * credit)} ${title}`, style };
  });
  return [{ short: text.exam.score, about: '', style: 'bold' }, ...rows];
}

/** One row below the other. */
export function rowLines(
  rows: readonly ExamRow[],
  marked: number,
  width: number,
  height: number,
  theme: Theme,
): string[] {
  const lines = rows.map(({ about, short, style }, index) => {
    const line = `${index === marked ? '▸' : ' '} ${short.padStart(3)} ${about}`;
    return index === marked ? theme.paint('selected', toWidth(line, width)) : theme.paint(style, clip(line, width));
  });
  return lines.slice(firstAround(marked, lines.length, height));
}

/** All rows in one line, or as many as fit around the marked one. */
export function rowStrip(rows: readonly ExamRow[], marked: number, width: number, theme: Theme): string {
  const items = rows.map(({ short, style }, index) =>
    index === marked ? theme.paint('selected', `▸${short}`) : ` ${theme.paint(style, short)}`,
  );
  let first = 0;
  // The two after the marked one stay in sight.
  while (first < marked && cells(items.slice(first, marked + 3).join('')) > width - 3) first++;
  return toWidth(`${first > 0 ? '…' : ' '}${items.slice(first).join('')}`, width);
}

/** `1:59:30 left` */
export function examClock(leftMs: number, theme: Theme, text: Text): string {
  const seconds = Math.ceil(leftMs / 1_000);
  const twoDigits = (value: number) => String(Math.floor(value) % 60).padStart(2, '0');
  const time = `${Math.floor(seconds / 3_600)}:${twoDigits(seconds / 60)}:${twoDigits(seconds)}`;
  return theme.paint(leftMs <= urgentMs ? 'warn' : 'bold', text.exam.clock(time));
}

/** The page before the exam. */
export function startLines(plan: ExamPlan, { width, theme, text }: PageLook): string[] {
  const { exam } = text;
  const paragraph = (words: string) => [...wrap(words, width), ''];
  return [
    theme.paint('heading', exam.size(plan.certificate, plan.tasks, minutesOf(plan))),
    ...paragraph(exam.isPractice),
    ...paragraph(exam.rules),
    ...wrap(exam.pressToBegin('⏎'), width).map((line) => theme.paint('accent', line)),
    '',
    theme.paint('bold', exam.weights),
    ...curricula[plan.certificate].map(({ name, weight }) => theme.paint('dim', `${percentCell(weight)}  ${name}`)),
  ];
}
