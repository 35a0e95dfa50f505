/** Detects a verdict that appears on the open page, because the output of a command or a met goal has decided an answer. */
import type { LessonView } from '../tutor/view.ts';

/** The returned function reports the part of the text that has a new verdict since its last call. */
export function createVerdictWatch(): (lesson: LessonView | undefined) => 'verdicts' | 'reply' | undefined {
  let last: LessonView | undefined;
  return (lesson) => {
    const before = last;
    last = lesson;
    if (!lesson || before?.id !== lesson.id || before.stepIndex !== lesson.stepIndex) return undefined;
    if (lesson.verdicts.length > before.verdicts.length) return 'verdicts';
    const { chosen, answer, seen } = lesson.question ?? {};
    const isDecided = answer !== before.question?.answer || seen !== before.question?.seen;
    return chosen !== undefined && isDecided ? 'reply' : undefined;
  };
}
