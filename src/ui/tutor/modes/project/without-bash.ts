/** A project as the learner reads it with `--run`. */
import type { Lesson, LessonText } from '../../../../lessons/format/lesson/lesson.ts';
import type { Stage } from '../../../../lessons/format/lesson/project.ts';

export function withoutBash(lesson: Lesson): Lesson {
  const { project, texts } = lesson;
  return {
    ...lesson,
    texts: { en: generalText(texts.en), es: generalText(texts.es) },
    ...(project && { project: { ...project, stages: project.stages.map(generalStage) } }),
  };
}

function generalText(text: LessonText): LessonText {
  return { ...text, steps: { ...text.steps, ...text.withoutBash } };
}

function generalStage(stage: Stage): Stage {
  return { ...stage, hints: stage.hints.filter(({ isAboutBash }) => !isAboutBash) };
}
