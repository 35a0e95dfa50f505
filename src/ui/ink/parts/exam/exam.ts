/** Lays out the page before a practice exam and its result, and draws its clock. */

import { curricula } from '../../../../lessons/exam/certificates.ts';
import { EXAMS, type ExamPlan, minutesOf } from '../../../../lessons/exam/plan.ts';
import type { GradedTask } from '../../../../lessons/exam/result.ts';
import { cells, clip, firstAround, toWidth, wrap } from '../../../tutor/line.ts';
import type { Text } from '../../../tutor/text/en.ts';
import type { TerminalModel } from '../../terminal-model.ts';
import type { Style, Theme } from '../../theme.ts';
import { bigLetters } from '../big-letters.ts';
import { inside, type PaneView, scrolled } from '../pane.ts';
import { barOf, barWidthIn, debriefLines, type PageLook, percentCell, scoreLines } from './exam-pages.ts';

/** A task, or a page of the result, in the list of all. */
interface ExamRow {
  /** Number and sign, for a list in a single line. */
  readonly short: string;
  readonly about: string;
  readonly style: Style;
}

/** The clock is highlighted during the last five minutes. */
const urgentMs = 300_000;

/** From this width on, the list of tasks is a pane; below, it is one line. */
const wide = 110;
const listWidth = 42;

/** @returns the whole text of the open page, and its pane */
export function examPage({ exam, screen, state, text, theme }: TerminalModel): PaneView {
  const hasList = screen === 'examResult' && state.width >= wide;
  const size = {
    width: state.width - (hasList ? listWidth : 0),
    height: state.height - (screen === 'examStart' || hasList ? 2 : 3),
  };
  const look = { ...inside(size.width, size.height), theme, text };
  if (screen === 'examStart') return { ...size, title: text.exam.title, lines: startLines(state.exam.plan, look) };
  const result = exam?.result(state.language);
  const task = result?.tasks[state.exam.page - 1];
  const name = ({ task: number, title }: GradedTask) => `${text.exam.taskNumber(number)}: ${title}`;
  if (task)
    return { ...size, title: `${Math.round(100 * task.credit)} % · ${name(task)}`, lines: debriefLines(task, look) };
  return { ...size, title: text.exam.score, lines: result ? scoreLines(result, name, look) : [text.exam.grading] };
}

export function examPanes(model: TerminalModel): {
  title: string;
  right: string;
  page: PaneView;
  strip?: string;
  list?: PaneView;
} {
  const { exam, screen, state, text, theme } = model;
  const page = scrolled(examPage(model), state.exam.top);
  if (screen === 'examStart') return { title: text.exam.title, right: state.language.toUpperCase(), page };
  const result = exam?.result(state.language);
  const rows = resultRows(result?.tasks ?? [], text);
  const head = {
    title: text.exam.practiceFor(state.exam.plan.certificate),
    right: result ? `${result.percent} %` : '',
    page,
  };
  if (state.width < wide) return { ...head, strip: rowStrip(rows, state.exam.page, state.width, theme) };
  const room = inside(listWidth, page.height);
  const lines = rowLines(rows, state.exam.page, room.width, room.height, theme);
  return { ...head, list: { title: text.exam.tasks, width: listWidth, height: page.height, lines } };
}

function resultRows(tasks: readonly GradedTask[], text: Text): ExamRow[] {
  const rows = tasks.map(({ credit, task, title }): ExamRow => {
    const [sign, style] = credit === 1 ? (['✓', 'good'] as const) : ([credit > 0 ? '◐' : '✗', 'warn'] as const);
    return { short: `${task}${sign}`, about: `${percentCell(100 * credit)} ${title}`, style };
  });
  return [{ short: text.exam.score, about: '', style: 'bold' }, ...rows];
}

/** One row below the other. */
function rowLines(rows: readonly ExamRow[], marked: number, width: number, height: number, theme: Theme): string[] {
  const lines = rows.map(({ about, short, style }, index) => {
    const line = `${index === marked ? '▸' : ' '} ${short.padStart(3)} ${about}`;
    return index === marked ? theme.paint('selected', toWidth(line, width)) : theme.paint(style, clip(line, width));
  });
  return lines.slice(firstAround(marked, lines.length, height));
}

/** All rows in one line, or as many as fit around the marked one. */
function rowStrip(rows: readonly ExamRow[], marked: number, width: number, theme: Theme): string {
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
  return theme.paint(isUrgent(leftMs) ? 'warn' : 'bold', text.exam.clock(clockTime(leftMs)));
}

/** `1:59:30` */
export function clockTime(ms: number): string {
  const seconds = Math.ceil(ms / 1_000);
  const twoDigits = (value: number) => String(Math.floor(value) % 60).padStart(2, '0');
  return `${Math.floor(seconds / 3_600)}:${twoDigits(seconds / 60)}:${twoDigits(seconds)}`;
}

export function isUrgent(leftMs: number): boolean {
  return leftMs <= urgentMs;
}

/** The page before the exam. A tall window has the exam's name in large letters. */
function startLines(plan: ExamPlan, look: Required<PageLook>): string[] {
  const { height, width, theme, text } = look;
  const { exam } = text;
  const twoWay = EXAMS.map((name) =>
    name === plan.certificate ? theme.paint('selected', ` ● ${name} `) : theme.paint('dim', ` ○ ${name} `),
  );
  const domains = curricula[plan.certificate];
  const heaviest = Math.max(...domains.map(({ weight }) => weight));
  const barWidth = barWidthIn(look);
  const weights = domains.map(({ name, weight }) => {
    const bar = barWidth > 0 ? `${barOf((100 * weight) / heaviest, barWidth, 'accent', theme)} ` : '';
    return clip(`${bar}${percentCell(weight)}  ${name}`, width);
  });
  const letters = (height >= 30 && bigLetters(plan.certificate, width, 5)) || [];
  const space = letters.length > 0 ? [''] : [];
  return [
    ...space,
    ...letters.map((row) => theme.paint('accent', row)),
    ...space,
    clip(`${twoWay.join(' ')}  ${theme.paint('dim', exam.names[plan.certificate])}`, width),
    ...space,
    theme.paint('heading', exam.size(plan.certificate, plan.tasks, minutesOf(plan))),
    ...wrap(exam.isPractice, width),
    ...wrap(exam.pressToBegin('⏎'), width).map((line) => theme.paint('accent', line)),
    '',
    theme.paint('bold', exam.weights),
    ...weights.flatMap((line) => [...space, line]),
    '',
    ...space,
    theme.paint('bold', exam.howItWorks),
    ...wrap(exam.rules, Math.min(width, 100)),
  ];
}
