/** Where the placement has sent the learner, as `progress.json` keeps it. */
import { isRecord } from '../../../../sim/lib/is-record.ts';
import type { Progress } from './progress-file.ts';

export interface Advice {
  /** Id of the lesson to begin with. */
  readonly lesson: string;
  readonly isExperienced: boolean;
  /** The position of this advice among the opened lessons: the id of the lesson that was opened before it. */
  readonly after?: string | undefined;
}

export function adviceIn({ advice }: Progress): Advice | undefined {
  if (!isRecord(advice) || typeof advice['lesson'] !== 'string') return undefined;
  const { after, isExperienced, lesson } = advice;
  return { lesson, isExperienced: isExperienced === true, after: typeof after === 'string' ? after : undefined };
}

/** The advice becomes the learner's latest place. */
export function withAdvice(progress: Progress, advice: Advice): Progress {
  return { ...progress, advice: { ...advice, after: Object.keys(progress.lessons).at(-1) } };
}

/** Call before this lesson moves to the end of the opened lessons, so that the advice does not move with it. */
export function withAdviceBefore(progress: Progress, id: string): Progress {
  const advice = adviceIn(progress);
  if (advice?.after !== id) return progress;
  const opened = Object.keys(progress.lessons);
  return { ...progress, advice: { ...advice, after: opened[opened.indexOf(id) - 1] } };
}

/** @returns the ids of the lessons that the learner has opened or was sent to, the latest last */
export function visitedIn(progress: Progress): string[] {
  const opened = Object.keys(progress.lessons);
  const advice = adviceIn(progress);
  return advice ? opened.toSpliced(opened.indexOf(advice.after ?? '') + 1, 0, advice.lesson) : opened;
}
