/** The words of the course's headings, and of the page that ends a chapter. */

import type { Chapter } from '../../../../lessons/format/lesson/course.ts';
import type { Bilingual } from '../../../../sim/lib/language.ts';

const english = {
  idea: ({ idea }: Chapter) => idea.en,
  moreCases: 'More cases (optional)',
  toBuild: (what: string) => `Build: ${what}`,
  casesOf: ({ title }: Chapter) => `${title.en}: cases`,
  position: (position: number) => `course, lesson ${position}`,
  title: ({ title }: Chapter) => title.en,
  test: (subject: string) => `Test: ${subject}`,
  toEnd: 'chapter summary',
  toLastEnd: 'course summary',
  keep: 'Three sentences to keep',
  lastTitle: 'The end of the course',
  lastKeep: 'Each component has one job. When something fails, ask which change is not happening, and whose job it is.',
  comesBack: 'These ideas come back as short exercises in your daily practice.',
  choose: 'What next?',
  nextChapter: ({ title }: Chapter) => `next chapter: ${title.en}`,
  build: (what: string, minutes: string) => `build: ${what} (${minutes})`,
  optional: (count: number) => `more cases (${count}, optional)`,
};

export type CourseWords = typeof english;

const spanish: CourseWords = {
  idea: ({ idea }) => idea.es,
  moreCases: 'Más casos (opcionales)',
  toBuild: (what) => `Construye: ${what}`,
  casesOf: ({ title }) => `${title.es}: casos`,
  position: (position) => `curso, lección ${position}`,
  title: ({ title }) => title.es,
  test: (subject) => `Prueba: ${subject}`,
  toEnd: 'resumen del capítulo',
  toLastEnd: 'resumen del curso',
  keep: 'Tres frases para recordar',
  lastTitle: 'Fin del curso',
  lastKeep:
    'Cada componente tiene una tarea. Cuando algo falle, pregúntate qué cambio no ocurre y a quién le toca hacerlo.',
  comesBack: 'Estas ideas vuelven como ejercicios cortos en tu práctica diaria.',
  choose: '¿Cómo sigues?',
  nextChapter: ({ title }) => `siguiente capítulo: ${title.es}`,
  build: (what, minutes) => `construir: ${what} (${minutes})`,
  optional: (count) => `más casos (${count}, opcionales)`,
};

export const courseWords: Bilingual<CourseWords> = { en: english, es: spanish };
