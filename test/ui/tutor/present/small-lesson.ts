/** Lessons for the tests of a talk, with only what a talk reads. */
import { plainStep, type Question, type Step, type WrittenLesson } from '../../../../src/lessons/lesson.ts';
import { commandBlock } from '../../../../src/lessons/texts/commands-in.ts';
import { scriptOf } from '../../../../src/ui/tutor/present/beats.ts';

export interface SmallStep extends Partial<Step> {
  /** By default a sentence with the step's id. */
  readonly text?: string;
  readonly commands?: readonly string[];
  readonly before?: string;
  readonly notes?: string;
}

export function question(more: Partial<Question> = {}): Question {
  return { options: ['yes', 'no'], answer: 'no', observeAt: undefined, evidence: [], shownBy: [], also: [], ...more };
}

/** @param steps  by their ids */
export function smallLesson(steps: Record<string, SmallStep>, more: object = {}): WrittenLesson {
  const entries = Object.entries(steps);
  const section = (textOf: (step: SmallStep, id: string) => string | undefined) =>
    Object.fromEntries(entries.flatMap(([id, step]) => (textOf(step, id) ? [[id, textOf(step, id)]] : [])));
  const texts = (title: string) => ({
    title,
    summary: '',
    steps: section(
      ({ commands, text }, id) => `${commands ? `${commandBlock(commands)}\n\n` : ''}${text ?? `About ${id}.`}`,
    ),
    before: section(({ before }) => before),
    notes: section(({ notes }) => notes),
    options: Object.fromEntries(
      entries.flatMap(([id]) => [
        [`${id}/yes`, 'Yes'],
        [`${id}/no`, 'No'],
      ]),
    ),
  });
  return {
    id: 'small',
    folder: '/lessons/small',
    minutes: 2,
    picture: [],
    goals: {},
    weak: [],
    solutions: [],
    world: { seed: 1 },
    presenter: { notes: false, checkpoints: [] },
    steps: entries.map(([id, step]) => ({ ...plainStep(id), ...step })),
    texts: { en: texts('Small'), es: texts('Pequeña') },
    ...more,
  } as unknown as WrittenLesson;
}

export const smallScript = (...lesson: Parameters<typeof smallLesson>) => scriptOf(smallLesson(...lesson), 'en');

/** Options of a lesson whose parts each begin in a fresh cluster. */
export const freshParts = (...checkpoints: string[]) => ({ presenter: { checkpoints, freshParts: true } });
