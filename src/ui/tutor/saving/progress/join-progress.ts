/** Merges two records of progress: of two machines, of two tutors, or of a damaged file and its copy. */

import { joinAttempts } from '../../../../lessons/skills/attempt.ts';
import { type LessonProgress, type Progress, passedIn, unknownEntries } from './progress-file.ts';

/** Keeps the better result of each lesson, and the attempts and unknown entries of both. Where they differ otherwise, `own` wins. */
export function joinProgress(own: Progress, other: Progress): Progress {
  const lessons = new Map(Object.entries(own.lessons));
  for (const [id, theirs] of Object.entries(other.lessons)) {
    const mine = lessons.get(id);
    lessons.set(id, mine === undefined ? theirs : joinLesson(mine, theirs));
  }
  const [mine, theirs] = [own[unknownEntries], other[unknownEntries]];
  const joined: Progress = {
    ...own,
    ...other,
    ...own,
    lessons: Object.fromEntries(lessons),
    ...(own.placed && other.placed && { placed: union(own.placed, other.placed) }),
    ...(Array.isArray(own.explained) &&
      Array.isArray(other.explained) && { explained: union(own.explained, other.explained) }),
    ...(Array.isArray(own.helped) && Array.isArray(other.helped) && { helped: union(own.helped, other.helped) }),
    ...(Array.isArray(own.exams) && Array.isArray(other.exams) && { exams: union(own.exams, other.exams) }),
    ...(mine &&
      theirs && {
        [unknownEntries]: {
          lessons: { ...theirs.lessons, ...mine.lessons },
          placed: union(mine.placed, theirs.placed),
        },
      }),
  };
  return joinAttempts(joined, other);
}

function joinLesson(mine: LessonProgress, theirs: LessonProgress): LessonProgress {
  const isTheirsLater = (theirs.finishedAt ?? '') > (mine.finishedAt ?? '');
  const [earlier, later] = isTheirsLater ? [mine, theirs] : [theirs, mine];
  const done = mine.done || theirs.done;
  const { step, stepId } = done ? later : theirs.step > mine.step ? theirs : mine;
  const passed = union(passedIn(mine), passedIn(theirs));
  const unaided = union(mine.unaided, theirs.unaided);
  return { ...mine, ...earlier, ...later, done, step, stepId, unaided, ...(passed.length > 0 && { passed }) };
}

function union<Entry>(first: readonly Entry[], second: readonly Entry[]): Entry[] {
  return [...new Map([...first, ...second].map((entry) => [JSON.stringify(entry), entry])).values()];
}
