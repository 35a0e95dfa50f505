import type { Lesson } from './lesson.ts';

/** @returns the key of the lesson's progress, unfinished work and rehearsal */
export function savedNameOf({ id, savedName }: Pick<Lesson, 'id' | 'savedName'>): string {
  return savedName ?? id;
}

export function savedNamesOf(ids: readonly string[], lessonOf: (id: string) => Lesson | undefined): string[] {
  return ids.map((id) => savedNameOf(lessonOf(id) ?? { id }));
}
