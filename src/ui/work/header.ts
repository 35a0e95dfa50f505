/** The first row of the work screen. It has a clock only where time does not run as usual. */
import { ends, neutralise } from '../../tutor/line.ts';
import { composeClock } from '../parts/clock.ts';
import { examClock } from '../parts/exam.ts';
import type { Row } from '../rows.ts';
import type { Scene } from '../scene.ts';

const phoneWidth = 60;

export function workHeader(scene: Scene): Row {
  const { cluster, exam, lesson, screen, state, text, theme } = scene;
  const row = (title: string, about: string, right: readonly string[]) => ({
    text: ends(
      ` ${theme.paint('heading', neutralise(title))}${about === '' ? '' : theme.paint('dim', ` · ${neutralise(about)}`)}`,
      ` ${right.filter((part) => part !== '').join('  ')} `,
      state.width,
    ),
  });
  if (screen === 'exam' && exam) {
    const { page } = state.exam;
    const context = exam.contextOf(page);
    const flag = exam.tasks[page]?.isFlagged ? ` · ${text.exam.state.flagged}` : '';
    const about = context === undefined ? text.exam.preparing : text.exam.context(page + 1, context);
    return row(`${text.exam.task(page + 1, exam.tasks.length)}${flag}`, about, [examClock(exam.leftMs(), theme, text)]);
  }
  const clock = cluster.clock();
  if (!lesson) return row(text.home.sandbox, cluster.cluster().name, [composeClock(clock, theme, text)]);
  const { stepCount, stepIndex, subject, title } = lesson;
  const isUsual = screen === 'talk' ? clock.isPaused || clock.speed === 1 : !clock.isPaused && clock.speed === 1;
  const pace = isUsual
    ? ''
    : theme.paint('warn', clock.isPaused ? `■ ${text.clock.paused}` : text.clock.speed(clock.speed));
  const step = state.width < phoneWidth ? `${stepIndex + 1}/${stepCount}` : text.lesson.step(stepIndex + 1, stepCount);
  return row(title, subject, [pace, theme.paint('dim', step)]);
}
