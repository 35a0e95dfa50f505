/** Reloads an open lesson when its files change, for `learn --watch`. Errors and warnings are shown above the text. */

import type { Lesson, WrittenLesson } from '../../../../lessons/format/lesson/lesson.ts';
import type { Language } from '../../../../sim/lib/language.ts';
import { formatSchemaError } from '../../../../sim/lib/schema/yaml-position.ts';
import { literal } from '../../../words/markdown.ts';
import { learningWords } from './learning-words.ts';
import type { LessonView } from './step-view.ts';

/** Calls `onRead` after each change with the new lesson, or with its errors. */
export type Watch = (lesson: Lesson, onRead: (read: WrittenLesson | string) => void) => void;

export class LessonReload {
  /** The latest version of the lesson. */
  lesson: Lesson;
  /** Counts the changes of the files, and the restarts. */
  revision = 0;
  #errors = '';
  #hasChanged = false;
  /** The `world` section from which the open cluster was created. */
  #openWorld: string;

  constructor(lesson: Lesson, onRewrite: (lesson: Lesson) => void, watch: Watch | undefined) {
    this.lesson = lesson;
    this.#openWorld = JSON.stringify(lesson.world);
    watch?.(lesson, (read) => {
      this.#hasChanged = true;
      this.revision++;
      const [problem = ''] = typeof read === 'string' ? [read] : (read.demo?.warnings.map(formatSchemaError) ?? []);
      this.#errors = literal(problem);
      if (typeof read === 'string') return;
      this.lesson = read;
      onRewrite(read);
    });
  }

  /** @returns whether the files have changed since the last call */
  takeChange(): boolean {
    const hasChanged = this.#hasChanged;
    this.#hasChanged = false;
    return hasChanged;
  }

  /** Call after the cluster was recreated from the latest version. */
  restart(): void {
    this.revision++;
    this.#openWorld = JSON.stringify(this.lesson.world);
  }

  withRemark(view: LessonView, language: Language): LessonView {
    const isOld = JSON.stringify(this.lesson.world) !== this.#openWorld;
    const remark = this.#errors || (isOld ? learningWords[language].otherWorld : '');
    return remark === '' ? view : { ...view, text: `> ${remark}\n\n${view.text}` };
  }
}
