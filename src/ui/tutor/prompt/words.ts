/** What the line above the prompt says that Enter does. */

import type { Bilingual } from '../../../sim/lib/language.ts';

const english = {
  enter: 'Enter',
  endReplay: 'end the replay',
  skipReplay: 'skip the replay',
  runIt: 'run it',
  wait: '(wait)',
  watch: 'watch what happens',
  watchFor: (seconds: number) => `watch what happens in the next ${seconds} s`,
  readOn: (page: number, count: number) => `read on (page ${page} of ${count})`,
  otherPage: (page: number, count: number) => `other page of the task (${page} of ${count})`,
  answer: (count: number) => `Type 1–${count} and Enter.`,
  yourTurn: 'Type a command, or `hint`.',
  goOnOrChange: 'next step, or type another number',
  nextLesson: (title: string) => `next lesson: ${title}`,
  escAgain: 'Esc again leaves this screen.',
  toList: 'list of lessons',
  step: {
    read: 'next step',
    slowly: 'next hop',
    solved: 'next step',
    waiting: 'skip the wait',
    experiment: 'return to the lesson',
    repairedEarly: 'you have already fixed it: see what happened',
    skippedTask: 'back to the open task',
  },
  notHere: (word: string) => `\`${word}\` does not work here. \`help\` lists what does.`,
  toSelect: 'To select text, hold Shift (Option or Fn on a Mac), or type mouse.',
  mouseOff: 'The mouse now selects text. `mouse` turns clicks on again.',
  mouseOn: 'The mouse clicks and scrolls again.',
};

export type PromptWords = typeof english;

const spanish: PromptWords = {
  enter: 'Enter',
  endReplay: 'terminar la repetición',
  skipReplay: 'omitir la repetición',
  runIt: 'ejecutarlo',
  wait: '(espera)',
  watch: 'ver qué pasa',
  watchFor: (seconds) => `ver qué pasa en los próximos ${seconds} s`,
  readOn: (page, count) => `seguir leyendo (página ${page} de ${count})`,
  otherPage: (page, count) => `otra página de la tarea (${page} de ${count})`,
  answer: (count) => `Escribe 1–${count} y pulsa Enter.`,
  yourTurn: 'Escribe un comando, o `pista`.',
  goOnOrChange: 'paso siguiente, o escribe otro número',
  nextLesson: (title) => `siguiente lección: ${title}`,
  escAgain: 'Con Esc otra vez sales de esta pantalla.',
  toList: 'lista de lecciones',
  step: {
    read: 'paso siguiente',
    slowly: 'siguiente salto',
    solved: 'paso siguiente',
    waiting: 'saltar la espera',
    experiment: 'volver a la lección',
    repairedEarly: 'ya lo arreglaste: ver qué pasó',
    skippedTask: 'volver a la tarea pendiente',
  },
  notHere: (word) => `\`${word}\` no funciona aquí. Con \`ayuda\` ves qué hay.`,
  toSelect: 'Para seleccionar texto, mantén Mayús (Option o Fn en Mac) o escribe ratón.',
  mouseOff: 'Ahora el ratón selecciona texto. Con `ratón` vuelven los clics.',
  mouseOn: 'El ratón vuelve a hacer clic y a desplazar.',
};

export const promptWords: Bilingual<PromptWords> = { en: english, es: spanish };
