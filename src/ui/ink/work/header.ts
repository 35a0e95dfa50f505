/** The first row of the work screen. It has a clock only where time does not run as usual. */

import { positionOf } from '../../tutor/lessons/to-do.ts';
import { ends, neutralise } from '../../tutor/line.ts';
import { composeClock } from '../parts/clock.ts';
import { examClock } from '../parts/exam/exam.ts';
import type { Row } from '../rows.ts';
import type { TerminalModel } from '../terminal-model.ts';

const phoneWidth = 60;

export function workHeader(model: TerminalModel): Row {
  const { screen, state, theme } = model;
  const { title, subject, clock } = headingOfWork(model);
  const position = screen === 'exam' ? undefined : positionOf(model);
  const label = position && (state.width < phoneWidth ? `${position.index + 1}/${position.count}` : position.label);
  const right = [clock, label ? theme.paint('dim', label) : ''];
  return {
    text: ends(
      ` ${theme.paint('heading', neutralise(title))}${subject === '' ? '' : theme.paint('dim', ` · ${neutralise(subject)}`)}`,
      ` ${right.filter((part) => part !== '').join('  ')} `,
      state.width,
    ),
  };
}

/** `clock` is painted, and may be empty. */
export function headingOfWork(model: TerminalModel): Readonly<Record<'clock' | 'subject' | 'title', string>> {
  const { cluster, exam, lesson, screen, state, text, theme } = model;
  if (screen === 'exam' && exam) {
    const { page } = state.exam;
    const context = exam.contextOf(page);
    const flag = exam.tasks[page]?.isFlagged ? ` · ${text.exam.state.flagged}` : '';
    return {
      title: `${text.exam.task(page + 1, exam.tasks.length)}${flag}`,
      subject: context === undefined ? text.exam.preparing : text.exam.context(page + 1, context),
      clock: examClock(exam.leftMs(), theme, text),
    };
  }
  if (model.textPage) return { title: model.textPage.title, subject: '', clock: '' };
  const clock = cluster.clock();
  if (!lesson)
    return { title: text.home.sandbox, subject: cluster.cluster().name, clock: composeClock(clock, theme, text) };
  const isUsual = !clock.isPaused && clock.speed === 1;
  const pace = theme.paint('warn', clock.isPaused ? `■ ${text.clock.paused}` : text.clock.speed(clock.speed));
  return { title: lesson.title, subject: lesson.subject, clock: isUsual ? '' : pace };
}
