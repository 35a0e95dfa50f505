/** What the header says about a lesson, the sandbox, a talk or an exam's task. */
import { headingOfWork } from '../../ink/work/header.ts';
import { withoutColours } from '../../tutor/line.ts';
import type { PageScene } from './parts.ts';

export interface Heading {
  readonly title: string;
  readonly subject: string;
  readonly step?: { readonly index: number; readonly count: number; readonly label: string } | undefined;
  readonly clock: string;
}

export function headingOf(scene: PageScene): Heading {
  const { lesson, screen, text } = scene;
  const { title, subject, clock } = headingOfWork(scene);
  const step =
    lesson && screen !== 'exam'
      ? {
          index: lesson.stepIndex,
          count: lesson.stepCount,
          label: text.lesson.step(lesson.stepIndex + 1, lesson.stepCount),
        }
      : undefined;
  return { title, subject, step, clock: withoutColours(clock) };
}
