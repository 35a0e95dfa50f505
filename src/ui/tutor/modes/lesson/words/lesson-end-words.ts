/** The words at the end of a lesson about what the learner did alone, what comes back, and where to read on. */
import type { Bilingual } from '../../../../../sim/lib/language.ts';

const en = {
  afterChange: 'After your change:',
  toEnding: 'see what you have learned',
  canUse: 'You can now use',
  done: (done: number, all: number) => `${done} of ${all}`,
  heading: 'This time.',
  typed: 'You solved the task yourself.',
  unaided: 'You solved the task yourself, unaided.',
  withHints: (count: number) => `You solved the task yourself, with ${count > 1 ? `${count} hints` : 'a hint'}.`,
  withWhy: 'You solved the task yourself, after `why`.',
  offered: 'The lesson gave you the commands.',
  solution: 'You used the solution, or skipped a task.',
  answers: (right: number, asked: number) => `Right diagnoses: ${right} of ${asked}.`,
  /** @param others  how many more skills come back */
  comesBack: (skill: string, others: number, isTomorrow: boolean) =>
    `“${skill}”${others > 0 ? ` and ${others} more come` : ' comes'} back ${
      isTomorrow ? 'as a short exercise tomorrow' : 'in your daily practice'
    }.`,
  docs: (address: string) => `Docs: ${address}`,
};

const es: typeof en = {
  afterChange: 'Tras tu cambio:',
  toEnding: 'ver lo que aprendiste',
  canUse: 'Ya puedes usar',
  done: (done, all) => `${done} de ${all}`,
  heading: 'Cómo te fue.',
  typed: 'Resolviste tú la tarea.',
  unaided: 'Resolviste tú la tarea, sin ayuda.',
  withHints: (count) => `Resolviste tú la tarea, con ${count > 1 ? `${count} pistas` : 'una pista'}.`,
  withWhy: 'Resolviste tú la tarea, después de `why`.',
  offered: 'La lección te dio los comandos.',
  solution: 'Usaste la solución o te saltaste una tarea.',
  answers: (right, asked) => `Diagnósticos correctos: ${right} de ${asked}.`,
  comesBack: (skill, others, isTomorrow) =>
    `«${skill}»${others > 0 ? ` y ${others} más vuelven` : ' vuelve'} ${
      isTomorrow ? 'mañana, como ejercicio corto' : 'en tu práctica diaria'
    }.`,
  docs: (address) => `Documentación: ${address}`,
};

export const lessonEndWords: Bilingual<typeof en> = { en, es };
