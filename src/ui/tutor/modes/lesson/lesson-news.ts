/** Compares two views of a lesson: which events lie between them, and where the learner reads on. */
import type { CommandProgress } from '../../../../lessons/run/line-work.ts';
import { hasRemark } from '../../../../lessons/run/step-remarks.ts';
import { isSlowly } from '../../../../lessons/texts/slowly.ts';
import {
  type AtStep,
  hasOpenTask,
  isLastPage,
  isOtherStep,
  isUnanswered,
  needsOnlyTime,
  type Reading,
} from './step.ts';
import type { LessonView } from './view/step-view.ts';

type GoalNews = 'goals.expected' | 'goals.met' | 'goals.reopened' | 'lesson.finished';

export type LessonNews =
  | GoalNews
  | 'answer.chosen'
  /** An experiment has begun or ended. */
  | 'experiment.changed'
  | 'lesson.closed'
  /** The learner solved the lesson before reaching its task. */
  | 'lesson.repaired'
  | 'solution.shown'
  | 'step.opened'
  /** The same step has other pages or commands, as after a change of the language, the terminal's size or the lesson's files. */
  | 'step.rewritten';

interface Change {
  readonly lesson: LessonView | undefined;
  readonly pages: readonly number[];
}

/** @returns the events in the order in which the machine takes them; none if only a countdown or a remark has changed */
export function newsBetween({ lesson: before, reading }: AtStep, { lesson, pages }: Change): LessonNews[] {
  if (!lesson) return before ? ['lesson.closed'] : [];
  if (!before || isOtherStep(before, lesson)) return ['step.opened'];
  const isRewritten =
    before.kind !== lesson.kind ||
    before.endPage !== lesson.endPage ||
    reading.pages.join() !== pages.join() ||
    !haveSameCommands(before, lesson) ||
    haveDraftsChanged(before, lesson) ||
    JSON.stringify(before.progress) !== JSON.stringify(lesson.progress) ||
    withProgress(reading.ran, lesson, before).length < reading.ran.length ||
    before.faultyLine?.file !== lesson.faultyLine?.file ||
    lesson.solution.length < before.solution.length ||
    (isUnanswered(lesson) && !isUnanswered(before)) ||
    (before.stepAfterRepair !== undefined && lesson.stepAfterRepair === undefined);
  const isGoalNews = goalNewsOf(lesson) !== goalNewsOf(before);
  const isExperiment = hasRemark(lesson, 'experiment');
  const happened: readonly (readonly [LessonNews, boolean])[] = [
    ['answer.chosen', isUnanswered(before) && !isUnanswered(lesson)],
    [goalNewsOf(lesson), isGoalNews],
    ['solution.shown', lesson.solution.length > before.solution.length],
    ['step.rewritten', isRewritten],
    ['experiment.changed', isExperiment !== hasRemark(before, 'experiment') || (isExperiment && isGoalNews)],
    ['lesson.repaired', before.stepAfterRepair === undefined && lesson.stepAfterRepair !== undefined],
  ];
  return happened.flatMap(([news, isSo]) => (isSo ? [news] : []));
}

export function readingAfter(at: AtStep, { lesson, pages }: Change): Reading {
  const { lesson: before, reading } = at;
  const ranBefore = lesson?.ranBefore ?? [];
  if (isOtherStep(before, lesson)) return { pages, page: 0, ran: withProgress(ranBefore, lesson), offered: undefined };
  // The commands of a solution, and goals that were just met, are pinned on the last page.
  const isDecided =
    lesson?.kind === 'do' &&
    (lesson.solution.length !== before?.solution.length || (lesson.isStepDone && !before.isStepDone));
  // Stay on the last page, with its question, when the terminal shrinks and the text needs more pages.
  const wasAtEnd =
    before?.text === lesson?.text && isLastPage(at) && (lesson?.kind === 'do' || lesson?.kind === 'predict');
  const last = pages.length - 1;
  const ran = haveDraftsChanged(before, lesson)
    ? [...reading.ran.filter((index) => !before?.ranBefore?.includes(index)), ...ranBefore]
    : reading.ran;
  return {
    pages,
    page: isDecided || wasAtEnd ? last : Math.min(before?.endPage === lesson?.endPage ? reading.page : 0, last),
    ran: haveSameCommands(before, lesson) ? withProgress(ran, lesson, before) : withProgress(ranBefore, lesson),
    // A command of a solution stays in the prompt when the goals are met without it.
    offered: reading.offered,
  };
}

/** Adds the commands that the run has found done. Takes out those that came too early, or that `undo` has taken back. */
function withProgress(ran: readonly number[], now: LessonView | undefined, before?: LessonView): readonly number[] {
  const having = (kind: CommandProgress['kind'], lesson: LessonView | undefined) =>
    (lesson?.progress ?? []).flatMap((progress, index) => (progress?.kind === kind ? index : []));
  const done = having('ran', now);
  const due = [...having('due', now), ...having('ran', before).filter((index) => !done.includes(index))];
  return done.length + due.length === 0 ? ran : [...new Set([...ran, ...done])].filter((index) => !due.includes(index));
}

/** @returns the event that leads to the present state of the goals */
function goalNewsOf(lesson: LessonView): GoalNews {
  if (lesson.isFinished) return 'lesson.finished';
  if (!hasOpenTask(lesson)) return 'goals.met';
  return needsOnlyTime(lesson) ? 'goals.expected' : 'goals.reopened';
}

/** In a project, the learner's files decide whether a command that writes a draft is still due. */
function haveDraftsChanged(before: LessonView | undefined, now: LessonView | undefined): boolean {
  return now?.mode.policy.grading === 'onTry' && before?.ranBefore?.join() !== now.ranBefore?.join();
}

/** `slowly` and `despacio` are one command, so a change of language does not make it due again. */
function haveSameCommands(a: LessonView | undefined, b: LessonView | undefined): boolean {
  const textOf = (lesson: LessonView | undefined) =>
    lesson?.commands.map((line) => (isSlowly(line) ? 'slowly' : line)).join('\n');
  return textOf(a) === textOf(b);
}
