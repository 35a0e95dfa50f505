import type { Lesson } from '../../lessons/lesson.ts';
import { didYouMean } from '../../sim/lib/schema/did-you-mean.ts';

export function noSuchLesson(id: string, lessons: readonly Pick<Lesson, 'id'>[]): string {
  const ids = lessons.map((known) => known.id);
  return `there is no lesson ${JSON.stringify(id)}${didYouMean(id, ids) || '; the command lessons lists them.'}`;
}
