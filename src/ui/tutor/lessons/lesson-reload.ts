/** Reloads an open lesson when its files change, for `learn --watch`. Errors are shown above the text. */
import type { Lesson } from '../../../lessons/lesson.ts';
import type { LessonPlay } from '../../../lessons/lesson-play.ts';
import { type Language, textFor } from '../text/language.ts';
import type { LessonView } from '../view.ts';

/** Calls `onRead` after each change with the new lesson, or with its errors. */
export type Watch = (folder: string, onRead: (read: Lesson | string) => void) => void;

export interface Rewriting {
  /** The latest version of the lesson. */
  readonly lesson: Lesson;
  /** Counts the changes of the files, and the restarts. */
  readonly revision: number;
  /** @returns whether something changed since the last call */
  hasChanged(): boolean;
  /** Call after the cluster was recreated from the latest version. */
  restarted(): void;
  remark(view: LessonView, language: Language): LessonView;
}

export function createLessonReload(
  first: Lesson,
  run: Pick<LessonPlay, 'rewrite'>,
  watch: Watch | undefined,
): Rewriting {
  let lesson = first;
  let complaint = '';
  let isNew = false;
  let revision = 0;
  /** The `world` section from which the open cluster was created. */
  let currentWorld = JSON.stringify(first.world);
  watch?.(first.folder, (read) => {
    isNew = true;
    revision++;
    complaint = typeof read === 'string' ? read : '';
    if (typeof read === 'string') return;
    lesson = read;
    run.rewrite(read);
  });
  return {
    get lesson() {
      return lesson;
    },
    get revision() {
      return revision;
    },
    hasChanged() {
      const had = isNew;
      isNew = false;
      return had;
    },
    restarted() {
      revision++;
      currentWorld = JSON.stringify(lesson.world);
    },
    remark(view, language) {
      const isOld = JSON.stringify(lesson.world) !== currentWorld;
      const remark = complaint || (isOld ? textFor(language).learning.otherWorld : '');
      return remark === '' ? view : { ...view, text: `> ${remark}\n\n${view.text}` };
    },
  };
}
