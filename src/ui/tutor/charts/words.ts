/** The words around a statechart, in both languages. */
import type { LessonLanguage } from '../../../lessons/lesson.ts';

const english = {
  after: (delay: string) => `after ${delay}`,
  atOnce: 'at once',
  anyEvent: 'any event',
  title: (program: string) => `States of ${program}:`,
  arrow: (from: string, to: string, cause: string) => `From ${from} to ${to}: ${cause}.`,
  copies: (names: string, state: string) => `In ${state}: ${names}.`,
  path: (name: string, states: string) => `${name} went through ${states}.`,
};

const spanish: typeof english = {
  after: (delay) => `tras ${delay}`,
  atOnce: 'enseguida',
  anyEvent: 'cualquier evento',
  title: (program) => `Estados de ${program}:`,
  arrow: (from, to, cause) => `De ${from} a ${to}: ${cause}.`,
  copies: (names, state) => `En ${state}: ${names}.`,
  path: (name, states) => `${name} pasó por ${states}.`,
};

export const chartWords: Readonly<Record<LessonLanguage, typeof english>> = { en: english, es: spanish };
