/** Texts of the practice exam. */

import { MODELLED_RELEASE } from '../../../../sim/cluster/spec/releases.ts';
import type { Bilingual } from '../../../../sim/lib/language.ts';
import { counted } from '../../../../sim/lib/language.ts';

const english = {
  title: 'Practice exam',
  about:
    'Tasks for CKA or CKAD against the clock, without hints: create, change, find and repair. At the end you get a score and a solution of each task. It is practice, not the real exam.',
  practiceFor: (name: string) => `Practice for ${name}`,
  size: (name: string, tasks: number, minutes: number) =>
    `Practice for ${name}: ${counted(tasks, 'task')}, ${minutes} min`,
  certificate: 'Exam',
  names: { CKA: 'Certified Kubernetes Administrator', CKAD: 'Certified Kubernetes Application Developer' },
  time: 'Time',
  timeLeft: 'Time left',
  howItWorks: 'How it works',
  isPractice: `This is not the real exam: the tasks are our own. It models Kubernetes ${MODELLED_RELEASE}; the real exam uses a newer version.`,
  rules:
    'Each task has its own cluster and says where to work; ssh takes you to a node. Your aliases, variables and functions on the laptop stay from task to task. Solve them in any order, and flag those that you want to come back to. Each part of a task earns its share of the task’s weight. Nothing tells you how you are doing until the end.',
  /** @param command  undefined for the built-in editor */
  editor: (command: string | undefined) =>
    `kubectl edit opens ${command ?? 'the built-in editor; in the real exam it opens vi'}.`,
  noEditor: 'kubectl edit needs an editor: install vi, or set EDITOR before you start.',
  pressToBegin: (key: string) => `${key} starts the clock. If you quit, the exam is saved and its clock stops.`,
  weights: 'The tasks follow the weights of the exam',
  commands: 'Type next · back · exam (list) · exam 3 · exam flag · exam task · exam end',
  preparing: 'The cluster of this task is starting …',
  tasks: 'Tasks',
  task: (number: number, count: number) => `Task ${number} of ${count}`,
  taskNumber: (number: number) => `Task ${number}`,
  context: (number: number, context: string) => `Cluster ${number} · context ${context === '' ? 'not set' : context}`,
  lately: 'Recent changes:',
  /** Markdown. */
  place: (weight: number, host: string, namespace: string) =>
    `**Weight ${weight} %** · on host \`${host}\`${namespace === '' ? '' : ` · in namespace \`${namespace}\``}`,
  left: (minutes: number) => `${minutes} min left`,
  clock: (time: string) => `${time} left`,
  state: { new: 'not begun', open: 'begun', flagged: 'flagged' },
  flagged: 'Flagged: exam shows it.',
  unflag: 'Remove the flag',
  unflagged: 'No longer flagged.',
  noTask: (count: number) =>
    `There are tasks 1 to ${count}. Type exam 3, next, back, exam flag, exam task or exam end.`,
  noAid: (command: string) => `${command} is not available in an exam, because no real cluster has it.`,
  noSearch: 'The search is not available in an exam.',
  /** @param how  the key or command that was used; empty for a button of the page */
  endAgain: (untouched: number, flagged: number, how: string) =>
    `${untouched + flagged > 0 ? `Not begun: ${untouched}. Flagged: ${flagged}. ` : ''}${how === '' ? 'End the exam?' : `${how} again ends the exam.`}`,
  quitAgain: (how: string) => `${how} again quits. The exam is saved, and its clock stops.`,
  quitUnsaved: (how: string) => `${how} again quits. The exam is not saved.`,
  shortSize: (name: string, tasks: number) => `${name}, ${counted(tasks, 'task')}`,
  unfinished: (exam: string, minutes: number) => `You have an unfinished exam: ${exam}, ${minutes} min left.`,
  aboutUnfinished: 'Your unfinished exam continues with its clusters, its files and the time that was left.',
  lastResult: (exam: string, percent: number) =>
    `Your last exam: ${exam}, ${percent} %. A new exam replaces it; its score stays.`,
  continueKey: 'continue',
  continueIt: 'Continue the exam',
  openResult: 'Open its result',
  replaceIt: 'Replace the exam',
  pressToReplace: (key: string) => `${key} begins a new exam, which deletes your unfinished one.`,
  askToDiscard: 'Delete your unfinished exam and begin a new one? D confirms it.',
  askToReplace: 'Enter continues it. Delete it and begin a new one instead? [y/N] ',
  askToOpen: 'Open its result instead of beginning a new exam? [y/N] ',
  toContinue: (command: string) => `The exam is saved. To continue it: ${command}`,
  continued: 'Your exam continues. The shell is back on the laptop, in its home directory.',
  interrupted: (times: number) =>
    `The exam was interrupted ${times === 1 ? 'once' : `${times} times`}, and its clock stopped meanwhile.`,
  wasInterrupted: 'interrupted',
  earlierScores: 'Earlier scores',
  noneSaved: 'No exam is saved yet.',
  taken: 'Another tutor has continued or replaced this exam, so it is closed here.',
  unopened: 'Your last exam cannot be opened.',
  taskUnopened: (number: number) => `Task ${number} starts again with a new cluster.`,
  timeIsUp: 'Time is up.',
  grading: 'Grading …',
  score: 'Result',
  result: (percent: number, needed: number) => `${percent} %. The real exam asks for ${needed} %.`,
  onlyPractice: 'Practice says how you do here, not how you would do in the real exam.',
  passMark: (needed: number) => `pass mark ${needed} %`,
  /** @param lead  percentage points above the pass mark */
  distance: (lead: number): string =>
    lead >= 0 ? 'You reached the pass mark' : `${counted(-lead, 'point')} below the pass mark`,
  points: (points: number, weight: number) => `${Number(points.toFixed(1))} / ${weight}`,
  lesson: (title: string) => `Lesson: ${title}`,
  closeResult: 'Close the result',
  byDomain: 'By domain',
  byCompetence: 'By competence, weakest first',
  bySkill: 'Skills that cost the most points',
  pointsLost: (points: number) => counted(points, 'point'),
  practise: 'Practise it now',
  earned: (points: number, weight: number) => `${Number(points.toFixed(1))} of ${weight} points.`,
  solution: 'One solution',
  study: 'To study',
  shortCut: 'A short cut that the task does not allow.',
  notBegun: 'Not begun.',
  repeat: 'To repeat',
  chooseTask: 'Choose a task with → first.',
  closeAgain: (key: string) => `The result is not saved. ${key === '' ? 'Close it?' : `${key} again closes it.`}`,
  again: 'The same exam again',
  /** The labels of the commands that have both a key and a button. */
  keys: { examBegin: 'begin', examLonger: 'more tasks', examReview: 'open its cluster', examShorter: 'fewer tasks' },
};

const decimal = (points: number) => String(Number(points.toFixed(1))).replace('.', ',');

export type ExamWords = typeof english;

const spanish: ExamWords = {
  title: 'Examen de práctica',
  about:
    'Tareas para CKA o CKAD contra el reloj, sin pistas: crear, cambiar, buscar y reparar. Al final recibes una puntuación y una solución de cada tarea. Es una práctica, no el examen real.',
  practiceFor: (name) => `Práctica para ${name}`,
  size: (name, tasks, minutes) =>
    `Práctica para ${name}: ${tasks === 1 ? '1 tarea' : `${tasks} tareas`}, ${minutes} min`,
  certificate: 'Examen',
  names: { CKA: 'Certified Kubernetes Administrator', CKAD: 'Certified Kubernetes Application Developer' },
  time: 'Tiempo',
  timeLeft: 'Tiempo restante',
  howItWorks: 'Cómo funciona',
  isPractice: `No es el examen real: las tareas son nuestras. Simula Kubernetes ${MODELLED_RELEASE}; el examen real usa una versión más reciente.`,
  rules:
    'Cada tarea tiene su propio clúster y dice dónde trabajar; con ssh entras en un nodo. Tus alias, variables y funciones en laptop se conservan entre tareas. Resuelve las tareas en el orden que quieras y marca las que quieras retomar. Cada apartado vale su parte del peso de la tarea. Hasta el final, nada te dice cómo vas.',
  editor: (command) => `kubectl edit abre ${command ?? 'el editor integrado; en el examen real abre vi'}.`,
  noEditor: 'kubectl edit necesita un editor: instala vi o define EDITOR antes de empezar.',
  pressToBegin: (key) => `${key} pone en marcha el reloj. Si sales, el examen se guarda y el reloj se para.`,
  weights: 'Las tareas siguen los pesos del examen',
  commands: 'Usa siguiente · atrás · exam (lista) · exam 3 · exam flag · exam task · exam end',
  preparing: 'El clúster de esta tarea está arrancando …',
  tasks: 'Tareas',
  task: (number, count) => `Tarea ${number} de ${count}`,
  taskNumber: (number) => `Tarea ${number}`,
  context: (number, context) => `Clúster ${number} · contexto ${context === '' ? 'sin definir' : context}`,
  lately: 'Cambios recientes:',
  place: (weight, host, namespace) =>
    `**Peso ${weight} %** · en el host \`${host}\`${namespace === '' ? '' : ` · en el namespace \`${namespace}\``}`,
  left: (minutes) => `quedan ${minutes} min`,
  clock: (time) => `quedan ${time}`,
  state: { new: 'sin empezar', open: 'empezada', flagged: 'marcada' },
  flagged: 'Marcada: la verás con exam.',
  unflag: 'Quitar la marca',
  unflagged: 'Ya no está marcada.',
  noTask: (count) =>
    `Hay tareas de la 1 a la ${count}. Escribe exam 3, siguiente, atrás, exam flag, exam task o exam end.`,
  noAid: (command) => `${command} no está disponible en un examen, porque ningún clúster real lo tiene.`,
  noSearch: 'La búsqueda no está disponible en un examen.',
  endAgain: (untouched, flagged, how) =>
    `${untouched + flagged > 0 ? `Sin empezar: ${untouched}. Marcadas: ${flagged}. ` : ''}${how === '' ? '¿Terminar el examen?' : `Repite ${how} para terminar el examen.`}`,
  quitAgain: (how) => `Repite ${how} para cerrar. El examen está guardado y su reloj se para.`,
  quitUnsaved: (how) => `Repite ${how} para cerrar. El examen no está guardado.`,
  shortSize: (name, tasks) => `${name}, ${tasks === 1 ? '1 tarea' : `${tasks} tareas`}`,
  unfinished: (exam, minutes) => `Tienes un examen sin terminar: ${exam}, quedan ${minutes} min.`,
  aboutUnfinished: 'Tu examen sin terminar continúa con sus clústeres, sus archivos y el tiempo que quedaba.',
  lastResult: (exam, percent) => `Tu último examen: ${exam}, ${percent} %. Si empiezas otro, solo queda su nota.`,
  continueKey: 'continuar',
  continueIt: 'Continuar el examen',
  openResult: 'Abrir su resultado',
  replaceIt: 'Reemplazar el examen',
  pressToReplace: (key) => `${key} empieza un examen nuevo y borra el que tienes sin terminar.`,
  askToDiscard: '¿Borrar tu examen sin terminar y empezar uno nuevo? D lo confirma.',
  askToReplace: 'Enter lo continúa. ¿Prefieres borrarlo y empezar uno nuevo? [s/N] ',
  askToOpen: '¿Abrir su resultado en vez de empezar un examen nuevo? [s/N] ',
  toContinue: (command) => `El examen está guardado. Para continuarlo: ${command}`,
  continued: 'Tu examen continúa. La shell vuelve a laptop, a tu directorio de inicio.',
  interrupted: (times) =>
    `El examen se interrumpió ${times === 1 ? 'una vez' : `${times} veces`}, y mientras tanto su reloj estuvo parado.`,
  wasInterrupted: 'interrumpido',
  earlierScores: 'Notas anteriores',
  noneSaved: 'Todavía no hay ningún examen guardado.',
  taken: 'Otro tutor continuó o reemplazó este examen, así que aquí se cierra.',
  unopened: 'No se puede abrir tu último examen.',
  taskUnopened: (number) => `La tarea ${number} empieza otra vez con un clúster nuevo.`,
  timeIsUp: 'Se acabó el tiempo.',
  grading: 'Calificando …',
  score: 'Resultado',
  result: (percent, needed) => `${percent} %. El examen real pide un ${needed} %.`,
  onlyPractice: 'Esta práctica dice cómo te va aquí, no cómo te iría en el examen real.',
  passMark: (needed) => `mínimo: ${needed} %`,
  distance: (lead) =>
    lead >= 0 ? 'Alcanzaste el mínimo para aprobar' : `A ${-lead} ${lead === -1 ? 'punto' : 'puntos'} de aprobar`,
  points: (points, weight) => `${decimal(points)} / ${weight}`,
  lesson: (title) => `Lección: ${title}`,
  closeResult: 'Cerrar el resultado',
  byDomain: 'Por dominio',
  byCompetence: 'Por competencia, de peor a mejor',
  bySkill: 'Habilidades que costaron más puntos',
  pointsLost: (points) => `${decimal(points)} ${points === 1 ? 'punto' : 'puntos'}`,
  practise: 'Practícala ahora',
  earned: (points, weight) => `${decimal(points)} de ${weight} puntos.`,
  solution: 'Una solución',
  study: 'Para estudiar',
  shortCut: 'Un atajo que la tarea no permite.',
  notBegun: 'Sin empezar.',
  repeat: 'Para repetir',
  chooseTask: 'Primero elige una tarea con →.',
  closeAgain: (key) => `El resultado no está guardado. ${key === '' ? '¿Cerrarlo?' : `${key} otra vez lo cierra.`}`,
  again: 'El mismo examen otra vez',
  keys: { examBegin: 'empezar', examLonger: 'más tareas', examReview: 'abrir su clúster', examShorter: 'menos tareas' },
};

export const examWords: Bilingual<ExamWords> = { en: english, es: spanish };
