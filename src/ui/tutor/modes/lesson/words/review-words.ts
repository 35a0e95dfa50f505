/** Texts of an exam's task that is opened again after grading. */

import type { Bilingual } from '../../../../../sim/lib/language.ts';

const helpEnglish: readonly (readonly [string, string])[] = [
  ['exit', 'go back to the result; your score stays as it is'],
  ['why', 'explain what is wrong in the cluster'],
];

const english = {
  found: (lack: string) => `Found: ${lack}`,
  title: (number: number) => `Review of task ${number}`,
  asLeft: 'The cluster is as you left it in the exam. Your score stays. `exit` goes back.',
  asItStarts: 'The cluster is as the task starts. Your score stays. `exit` goes back.',
  examIsOver: 'The exam is over. `exit` goes back to the result, with the other tasks.',
  needsRestart: 'The solution needs the cluster as the task starts. It follows after `restart`.',
  toResult: 'back to the result',
  takeBack: 'Take that back, or begin the task again with `restart`.',
  askRestart: (how: string) => `Type \`${how}\` again to get the cluster as the task starts.`,
  basics: helpEnglish,
  wordsAbout: {
    goal: 'list the goals, and what is found now',
    restart: 'begin the task again in a new cluster',
    study: 'open the lesson to study',
  },
};

type ReviewWords = typeof english;

const spanish: ReviewWords = {
  found: (lack) => `Al calificar: ${lack}`,
  title: (number) => `Revisión de la tarea ${number}`,
  asLeft: 'Todo está como lo dejaste en el examen. Tu nota no cambia. Vuelve con `exit`.',
  asItStarts: 'El clúster está como al empezar. Tu nota no cambia. Vuelve con `exit`.',
  examIsOver: 'El examen terminó. Con `exit` vuelves al resultado y a las otras tareas.',
  needsRestart: 'La solución necesita el clúster como al empezar. La verás tras `reiniciar`.',
  toResult: 'volver al resultado',
  takeBack: 'Reviértelo, o empieza la tarea de nuevo con `reiniciar`.',
  askRestart: (how) => `Escribe \`${how}\` otra vez para tener el clúster como al empezar la tarea.`,
  basics: [
    ['exit', 'volver al resultado; tu nota no cambia'],
    ['why', 'explicar qué falla en el clúster'],
  ],
  wordsAbout: {
    goal: 'ver los objetivos y lo que hay ahora',
    restart: 'empezar la tarea de nuevo en otro clúster',
    study: 'abrir la lección para estudiar',
  },
};

export const reviewWords: Bilingual<ReviewWords> = { en: english, es: spanish };
