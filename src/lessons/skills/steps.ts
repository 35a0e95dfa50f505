/** Puts steps around the task of an exercise, so that it runs like a lesson. No step before the answer shows a command. */

import { randomStream } from '../../sim/kernel/random.ts';
import type { Language } from '../../sim/lib/language.ts';
import { type Lesson, type LessonText, plainStep, type Step } from '../format/lesson/lesson.ts';
import { shuffle } from '../format/task/shuffle.ts';
import type { Exercise } from './exercise-yaml.ts';
import type { Skill } from './skill.ts';

/** @param answer  of a prediction, from its proof */
export function lessonOfExercise(exercise: Exercise, skill: Pick<Skill, 'title'>, answer = ''): Lesson {
  const { head, task, hints, picture, hidden } = exercise;
  return {
    ...task,
    track: 'practice',
    minutes: head.minutes,
    // A repair's picture must not give its cause away.
    mode: head.kind === 'repair' ? 'symptom' : 'fix',
    picture,
    unstated: hidden.unstated,
    steps: [...stepsOf(exercise, answer), plainStep('debrief')],
    hints: hints.map((_, index) => ({ when: [], say: String(index), unasked: false })),
    texts: { en: textOf(exercise, skill, 'en'), es: textOf(exercise, skill, 'es') },
  };
}

function stepsOf({ prediction, seed, task }: Exercise, answer: string): Step[] {
  if (!prediction) return [plainStep('task', task.goals)];
  // The cluster's seed is the same at each play, so it cannot vary the order.
  const options = shuffle(Object.keys(prediction.options), randomStream(seed, task.id));
  const shownBy = [prediction.options[answer]?.shows ?? ''];
  return [
    { ...plainStep('task'), ask: { options, answer, observeAt: 'try', shownBy, evidence: [], also: [] } },
    plainStep('try'),
  ];
}

const TRY_IT = { en: 'Now let the cluster answer:', es: 'Ahora deja que responda el clúster:' };

const DIGITS = {
  en: ['zero', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine'],
  es: ['cero', 'uno', 'dos', 'tres', 'cuatro', 'cinco', 'seis', 'siete', 'ocho', 'nueve'],
};

/** The learner answers with an option's number, and could mistake an option whose text is a single digit for that number. */
function spelled(option: string, language: Language): string {
  return DIGITS[language].find((_, digit) => String(digit) === option) ?? option;
}

function textOf({ task, hints, prediction }: Exercise, skill: Pick<Skill, 'title'>, language: Language): LessonText {
  const { title, situation, goals, note } = task.texts[language];
  const commands = prediction?.run.map((line) => `$ ${line}`) ?? [];
  const options = Object.entries(prediction?.options ?? {}).map(([id, option]) => [
    `task/${id}`,
    spelled(option[language], language),
  ]);
  return {
    title,
    goals,
    subject: skill.title[language],
    summary: situation,
    steps: {
      task: situation,
      ...(prediction && { try: [`${TRY_IT[language]}\n`, '```sh', ...commands, '```'].join('\n') }),
      debrief: note,
    },
    options: Object.fromEntries(options),
    hints: Object.fromEntries(hints.map((hint, index) => [index, hint[language]])),
  };
}
