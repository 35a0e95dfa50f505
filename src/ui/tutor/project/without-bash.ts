/** A project as the learner reads it with `--run`. */
import type { Lesson, LessonText } from '../../../lessons/lesson.ts';

export function withoutBash(lesson: Lesson): Lesson {
  const general = (text: LessonText) => ({ ...text, steps: { ...text.steps, ...text.withoutBash } });
  return { ...lesson, texts: { en: general(lesson.texts.en), es: general(lesson.texts.es) } };
}
