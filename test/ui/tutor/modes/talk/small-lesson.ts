/** Lessons for the tests of a talk, with only what a talk reads. */
import { plainStep, type WrittenLesson } from '../../../../../src/lessons/format/lesson/lesson.ts';
import { commandBlock } from '../../../../../src/lessons/texts/commands-in.ts';
import { scriptOf } from '../../../../../src/ui/tutor/modes/talk/script/beats.ts';
import { type TinyStep, tinyLesson } from '../../../../lessons/tiny-lesson.ts';

export interface SmallStep extends Partial<TinyStep> {
  readonly before?: string;
  readonly notes?: string;
}

/** A tiny lesson whose commands stand before their text, and whose goals have no check. @param steps  by their ids */
export function smallLesson(steps: Record<string, SmallStep>, more: object = {}): WrittenLesson {
  const entries = Object.entries(steps);
  const lines = entries.map(([id, { commands, text = `About ${id}.`, ...step }]) => ({
    ...plainStep(id),
    ...step,
    text: commands ? `${commandBlock(commands)}\n\n${text}` : text,
  }));
  const section = (name: 'before' | 'notes') =>
    Object.fromEntries(entries.flatMap(([id, step]) => (step[name] ? [[id, step[name]]] : [])));
  const options = Object.fromEntries(
    entries.flatMap(([id]) => [
      [`${id}/yes`, 'Yes'],
      [`${id}/no`, 'No'],
    ]),
  );
  const words = { title: 'Small', summary: '', before: section('before'), notes: section('notes'), options };
  const lesson = tinyLesson(
    lines,
    { id: 'small', folder: '/lessons/small', minutes: 2, goals: {}, solutions: [] },
    words,
  );
  return { ...lesson, texts: { ...lesson.texts, es: { ...lesson.texts.es, title: 'Pequeña' } }, ...more };
}

export const smallScript = (...lesson: Parameters<typeof smallLesson>) => scriptOf(smallLesson(...lesson), 'en');

/** Options of a lesson whose parts each begin in a fresh cluster. */
export const freshParts = (...checkpoints: string[]) => ({ presenter: { checkpoints, freshParts: true } });
