/** Texts of the command `try`. They are apart from the tutor's, because only the command line loads them. */
import type { Language } from './language.ts';

const en = {
  log: 'The log of your program:',
  task: (stage: number) => `The task of stage ${stage}:`,
};

const es: typeof en = {
  log: 'El registro de tu programa:',
  task: (stage) => `La tarea de la etapa ${stage}:`,
};

export const TRY_TEXT: Readonly<Record<Language, typeof en>> = { en, es };
