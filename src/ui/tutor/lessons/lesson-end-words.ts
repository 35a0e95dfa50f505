/** The words at the end of a lesson about what the learner did alone, and what comes back. */
import type { Language } from '../text/language.ts';

const en = {
  heading: 'This time.',
  unaided: 'You typed the fix yourself, unaided.',
  withHints: (count: number) => `You typed the fix yourself, with ${count > 1 ? `${count} hints` : 'a hint'}.`,
  withWhy: 'You typed the fix yourself, after `why`.',
  offered: 'The lesson gave you the commands.',
  solution: 'You used the solution.',
  answers: (right: number, asked: number) => `Right answers: ${right} of ${asked}.`,
  /** @param others  how many more skills come back */
  comesBack: (skill: string, others: number, days: number) =>
    `“${skill}”${others > 0 ? ` and ${others} more come` : ' comes'} back as a short exercise ${
      days <= 0 ? 'today' : days === 1 ? 'tomorrow' : `in ${days} days`
    }.`,
};

const es: typeof en = {
  heading: 'Esta vez.',
  unaided: 'Escribiste tú el arreglo, sin ayuda.',
  withHints: (count) => `Escribiste tú el arreglo, con ${count > 1 ? `${count} pistas` : 'una pista'}.`,
  withWhy: 'Escribiste tú el arreglo, después de `why`.',
  offered: 'La lección te dio los comandos.',
  solution: 'Usaste la solución.',
  answers: (right, asked) => `Respuestas correctas: ${right} de ${asked}.`,
  comesBack: (skill, others, days) =>
    `«${skill}»${others > 0 ? ` y ${others} más vuelven` : ' vuelve'} como ejercicio corto ${
      days <= 0 ? 'hoy' : days === 1 ? 'mañana' : `en ${days} días`
    }.`,
};

export const lessonEndWords: Readonly<Record<Language, typeof en>> = { en, es };
