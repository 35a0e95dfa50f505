/** The header of a lesson, the sandbox and an exam's task, as a list of items. The terminal, the page and the screen reader paint an item by its role. */

import type { ClockView } from '../../../cluster/time/cluster-clock.ts';
import { formatCountdown, formatTime } from '../../../words/format-time.ts';
import { type Cell, dim, key, textOfCell, toned } from '../../../words/spans.ts';
import { type ExamView, stateOfTask } from '../../modes/exam/exam-view.ts';
import type { TaskChip } from '../../modes/exam/page-blocks.ts';
import { positionOf } from '../../modes/lesson/to-do.ts';
import type { LessonView } from '../../modes/lesson/view/step-view.ts';
import type { Text } from '../text/text.ts';
import type { ViewModel } from './view-model.ts';

export interface Header {
  /** The title comes first. Where there is no room for all the others, the last items stay in sight. */
  readonly items: readonly HeaderItem[];
  /** The position in a lesson or a series of exercises, for a bar. An item says the same in words. */
  readonly progress?: { readonly index: number; readonly count: number } | undefined;
  /** A button for each task of an exam. At a prompt, the command `exam` lists them. */
  readonly taskBar?: { readonly label: string; readonly chips: readonly TaskChip[] };
}

export type HeaderItem =
  /** `short` replaces the text on a narrow terminal. */
  | { readonly role: 'fact' | 'subject' | 'title'; readonly text: string; readonly short?: string }
  /** Simulated time. It changes constantly, so a screen reader hears it only after `:clock`, `pause` and `speed`. */
  | { readonly role: 'clock'; readonly text: string; readonly cell: Cell }
  | Countdown;

/** The real time that is left. */
export interface Countdown {
  readonly role: 'countdown';
  /** `1:59:30 left` */
  readonly text: string;
  /** The same as a label and a large number. */
  readonly label: string;
  readonly time: string;
  /** The same in whole minutes, for text that is printed once. */
  readonly rounded: string;
  readonly isUrgent: boolean;
}

/** The countdown is highlighted during the last five minutes. */
const urgentMs = 300_000;

export function headerOf(model: ViewModel): Header {
  const { cluster, exam, lesson, policy, text, textPage } = model;
  if (policy.clock === 'countdown' && exam) return examHeader(exam, model);
  if (textPage) return { items: [{ role: 'title', text: textPage.title }] };
  if (lesson) return lessonHeader(lesson, model);
  const clock = cluster.clock();
  return {
    items: [
      { role: 'title', text: text.home.sandbox },
      { role: 'subject', text: cluster.name },
      ...(runsAsUsual(clock) && !clock.isSeeking ? [] : [clockItem(clockCell(clock, text))]),
    ],
  };
}

/** A header has a clock only while time does not run as usual, so that nothing ticks on a quiet screen. */
function runsAsUsual({ isPaused, speed }: Pick<ClockView, 'isPaused' | 'speed'>): boolean {
  return !isPaused && speed === 1;
}

function lessonHeader(lesson: LessonView, model: ViewModel): Header {
  const { clock } = model.text;
  const { isPaused, speed } = model.cluster.clock();
  const position = positionOf(model);
  const items: HeaderItem[] = [{ role: 'title', text: lesson.title }];
  if (lesson.subject !== '') items.push({ role: 'subject', text: lesson.subject });
  if (!runsAsUsual({ isPaused, speed }))
    items.push(
      clockItem([
        toned('warning', isPaused ? `■ ${lesson.holdsClock ? clock.held : clock.paused}` : clock.speed(speed)),
      ]),
    );
  if (position) items.push({ role: 'fact', text: position.label, short: `${position.index + 1}/${position.count}` });
  return { items, progress: position };
}

/** The header of a lesson's static page, which is shown until the lesson is open. */
export function firstStepHeader(title: string, subject: string, stepCount: number, text: Text): Header {
  return {
    items: [
      { role: 'title', text: title },
      { role: 'subject', text: subject },
      { role: 'fact', text: text.lesson.step(1, stepCount) },
    ],
    progress: { index: 0, count: stepCount },
  };
}

function examHeader(exam: ExamView, { state, text }: ViewModel): Header {
  const { page } = state.exam;
  const words = text.exam;
  const context = exam.contextOf(page);
  const subject = context === undefined ? words.preparing : words.context(page + 1, context);
  const chips = exam.tasks.map(
    (task, index): TaskChip => ({
      number: index + 1,
      state: stateOfTask(task),
      label: `${words.taskNumber(index + 1)}: ${words.state[stateOfTask(task)]}`,
      isCurrent: index === page,
      action: { kind: 'examPage', index },
    }),
  );
  return {
    items: [...examTaskItems(exam.tasks, page, exam.leftMs(), text), { role: 'subject', text: subject }],
    taskBar: { label: words.tasks, chips },
  };
}

/** The exam in the plain shell, which has no tutor, prints these items too. */
export function examTaskItems(
  tasks: readonly { readonly isFlagged: boolean }[],
  index: number,
  leftMs: number,
  { exam }: Text,
): HeaderItem[] {
  const flag = tasks[index]?.isFlagged ? ` · ${exam.state.flagged}` : '';
  const time = formatCountdown(leftMs);
  return [
    { role: 'title', text: `${exam.task(index + 1, tasks.length)}${flag}` },
    {
      role: 'countdown',
      text: exam.clock(time),
      label: exam.timeLeft,
      time,
      rounded: exam.left(Math.ceil(leftMs / 60_000)),
      isUrgent: leftMs <= urgentMs,
    },
  ];
}

/** `▸ 0:00:42 10×`, `■ 0:00:42.1 paused` or `▸ 0:00:42.1 for your command`. Tenths are shown only where single events are watched. */
export function clockCell(clock: ClockView, text: Text): Cell {
  const time = formatTime(clock.atUs, clock.isPaused || clock.speed < 1);
  if (clock.isSeeking) return [key('❯'), { text: time }, key(text.time.seeking)];
  if (clock.isLent) return [toned('warning', `▸ ${time} ${text.clock.lent}`)];
  if (clock.isPaused) return [toned('warning', `■ ${time} ${text.clock.paused}`)];
  return [toned('good', '▸'), { text: time }, dim(text.clock.speed(clock.speed))];
}

function clockItem(cell: Cell): HeaderItem {
  return { role: 'clock', text: textOfCell(cell), cell };
}
