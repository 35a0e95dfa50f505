/** Remembers that the learner took help in a lesson or an exercise that has no result yet, so that quitting does not take the help back. */
import { type Attempt, attemptsIn, keyOf } from '../../../../lessons/skills/attempt.ts';
import { dayOf } from '../../../../lessons/skills/memory.ts';
import type { Progress } from './progress-file.ts';

/** Each incident has an id of its own, so the list needs a limit. */
const KEPT_MARKS = 100;

/** @returns whether help was taken in this task since its last result */
export function hasOpenHelp(progress: Progress, id: string): boolean {
  return marksIn(progress).includes(markOf(progress, id));
}

export function withOpenHelp(progress: Progress, id: string): Progress {
  const marks = new Set([...marksIn(progress), markOf(progress, id)]);
  return { ...progress, helped: [...marks].slice(-KEPT_MARKS) };
}

/** @returns whether this exercise had a result with a hint or the solution on the day of `now` */
export function wasHelpedToday(progress: Progress, id: string, now: string): boolean {
  return attemptsIn(progress).some((each) => each.id === id && dayOf(each.at) === dayOf(now) && isHelped(each));
}

/** @returns whether the result of this task at that time had help */
export function wasHelpedAt(progress: Progress, id: string, at: string): boolean {
  return attemptsIn(progress).some((each) => keyOf(each) === keyOf({ id, at }) && isHelped(each));
}

function isHelped({ outcome }: Attempt): boolean {
  return outcome === 'hint' || outcome === 'solution';
}

/** A mark names the task's last result, so the next result ends it. That needs neither a clock nor a deletion, which a merge would undo. */
function markOf(progress: Progress, id: string): string {
  const last = attemptsIn(progress).findLast((attempt) => attempt.id === id);
  return last ? keyOf(last) : id;
}

function marksIn({ helped }: Progress): readonly unknown[] {
  return Array.isArray(helped) ? helped : [];
}
