/** The step at which a lesson or a project will open, found without its cluster. */

import type { Lesson } from '../../../../../lessons/format/lesson/lesson.ts';
import { savedNameOf } from '../../../../../lessons/format/lesson/saved-name.ts';
import { savedStep } from '../../../../../lessons/format/lesson/step-after-edit.ts';
import type { Preview } from '../../../../../lessons/texts/preview.ts';
import type { Language } from '../../../../../sim/lib/language.ts';
import { type LessonProgress, type Progress, passedIn } from '../../../saving/progress/progress-file.ts';
import { soloVersionOf } from './own-demo.ts';
import { splitQuestion } from './sentences.ts';

export function previewOfLesson(written: Lesson, progress: Progress): Preview {
  const lesson = soloVersionOf(written);
  const { id, project, steps, texts } = lesson;
  const index = openingStep(lesson, progress.lessons[savedNameOf(lesson)]);
  const step = steps[index];
  const textIn = (language: Language) => {
    const { before, steps: stepTexts, summary } = texts[language];
    // The last page depends on how the lesson went.
    if (!step || index === steps.length - 1) return summary;
    const text = (project && before?.[step.id]) ?? stepTexts[step.id] ?? '';
    return step.ask ? splitQuestion(text)[0] : text;
  };
  return {
    title: { en: texts.en.title, es: texts.es.title },
    text: { en: textIn('en'), es: textIn('es') },
    step: {
      lessonId: id,
      position: { index, count: steps.length },
      isTask: project ? index > 0 : Boolean(step?.goals.length),
      options: step?.ask?.options.length ?? 0,
    },
  };
}

/** A lesson goes on where it was left. A project that was begun goes on at its first open stage. */
export function openingStep(
  lesson: Lesson,
  known: LessonProgress | undefined,
  passed: readonly string[] = passedIn(known),
): number {
  const leftAt = known ? savedStep(lesson, known) : 0;
  if (!lesson.project || (passed.length === 0 && leftAt === 0)) return leftAt;
  const open = lesson.project.stages.find(({ id }) => !passed.includes(id));
  return open ? lesson.steps.findIndex(({ id }) => id === open.id) : lesson.steps.length - 1;
}
