/** Detects changes of the goals, so that the learner is told on any page of the lesson. */
import type { Text } from '../tutor/text/en.ts';
import type { LessonView } from '../tutor/view.ts';

/** `goals`: a goal on this page changed, or there is a new remark. `solved`: the last goal was met while another page was open. */
export type GoalNews = 'goals' | 'solved' | undefined;

/** @returns the state of this page's goals in one sentence, for when the text is not visible */
export function describeGoals({ goals }: LessonView, text: Text): string {
  const told = goals.filter(({ comesInSeconds, state }) => state !== 'open' || comesInSeconds !== undefined);
  const words = told.map((goal) => {
    const how =
      goal.comesInSeconds === undefined ? text.lesson.goal[goal.state] : text.lesson.comes(goal.comesInSeconds);
    return `${goal.text.replaceAll('`', '')} (${how})`;
  });
  return words.join(' ');
}

/** The returned function reports what changed since its last call. */
export function createGoalWatch(): (lesson: LessonView | undefined) => GoalNews {
  let last: LessonView | undefined;
  const statesOf = ({ goals, shortCut, remarks }: LessonView) =>
    [
      ...goals.map(({ comesInSeconds, state }) => `${state} ${comesInSeconds !== undefined}`),
      shortCut,
      ...remarks,
    ].join();
  return (lesson) => {
    const before = last;
    last = lesson;
    if (!lesson || before?.id !== lesson.id) return undefined;
    if (lesson.isSolved && !before.isSolved && /read|predict/.test(lesson.kind)) return 'solved';
    const isSamePage = lesson.stepIndex === before.stepIndex;
    return isSamePage && lesson.goals.length > 0 && statesOf(lesson) !== statesOf(before) ? 'goals' : undefined;
  };
}
