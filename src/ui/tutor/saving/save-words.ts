/** The words about clusters and progress that cannot be saved or opened. */

import { explainSaveProblem, type SaveCause, type SaveProblem } from '../../../platform/save-problem.ts';
import type { Bilingual } from '../../../sim/lib/language.ts';
import { atBugTracker } from '../../../sim/lib/project-address.ts';
import type { KeptAside } from './clusters/unopened-session.ts';

const saveAdvice: Readonly<Record<SaveCause, (detail: string) => string>> = {
  full: () => 'el disco está lleno; libera espacio e inténtalo otra vez',
  forbidden: () => 'no tienes permiso para escribir ahí; cambia los permisos o elige otro lugar',
  readOnly: () => 'el sistema de archivos es de solo lectura; elige otro lugar',
  noFolder: () => 'su carpeta no existe; créala o elige otro lugar',
  belowFile: () => 'una parte de esta ruta es un archivo, no una carpeta; elige otro lugar',
  isFolder: () => 'es una carpeta; elige el nombre de un archivo',
  other: (detail) => `${detail}; inténtalo otra vez o elige otro lugar`,
};

const english = {
  damaged: (file: string) => `The damaged progress is kept as ${file}; what was whole is recovered.`,
  newer: (file: string) => `The progress file comes from a newer version; it is kept as ${file} and a new one begins.`,
  keptAside: ({ isNewer, place, bug, file, moment }: KeptAside) =>
    bug !== undefined
      ? `This is our bug, sorry: ${bug}. Please report it${atBugTracker('at')}. ${moment === undefined ? `The saved file stays, and nothing is saved over it: ${file}` : `The sandbox (S) has a copy as ${moment}.`}`
      : `The saved file ${isNewer ? 'comes from a newer version' : 'is damaged'} and is kept as ${file}.${moment === undefined ? '' : ` The sandbox (S) has its cluster as ${moment}.`}${place === undefined ? '' : ` Wrong: ${place}.`}`,
  notCarriedOver: (lost: readonly string[]) => `Not carried over: ${lost.join(', ')}.`,
  /** Each gets the name of a cluster in the sandbox's menu. */
  otherTutor: {
    openLesson: (name: string) =>
      `Another tutor has continued this lesson, so open it again to get that cluster; this one is in the sandbox's menu as ${name}.`,
    leftLesson: (name: string) => `Another tutor saved the lesson; yours is in the sandbox: ${name}.`,
    sandbox: (name: string) =>
      `Another tutor has continued this cluster too, so yours is in the sandbox's menu as ${name}.`,
    otherTalk: (name: string) => `Another tutor's talk was replaced; the sandbox has it as ${name}.`,
    ownTalk: (name: string) =>
      `Another tutor has saved its talk too, so the cluster of this one is in the sandbox's menu as ${name}.`,
  },
  talk: 'The interrupted talk cannot continue.',
  problem: explainSaveProblem,
  unsaved: (problem: SaveProblem) => `Your progress is not saved yet. ${explainSaveProblem(problem)}`,
  savedNow: 'Your progress is saved now.',
  rescue: 'Your latest progress is not saved. To keep it, run this when the file can be saved again:',
};

type SaveWords = typeof english;

const spanish: SaveWords = {
  damaged: (file) => `El progreso dañado queda en ${file}; se recuperó lo que estaba intacto.`,
  newer: (file) => `El archivo de progreso es de una versión más nueva; se conserva como ${file} y empieza uno nuevo.`,
  keptAside: ({ isNewer, place, bug, file, moment }) =>
    bug !== undefined
      ? `Es un error nuestro, lo sentimos: ${bug}. Por favor, avísanos${atBugTracker('en')}. ${moment === undefined ? `El archivo guardado se conserva y no se guarda nada encima: ${file}` : `El modo libre (S) tiene una copia como ${moment}.`}`
      : `El archivo guardado ${isNewer ? 'es de una versión más nueva' : 'está dañado'} y se conserva como ${file}.${moment === undefined ? '' : ` El modo libre (S) tiene su clúster como ${moment}.`}${place === undefined ? '' : ` Incorrecto: ${place}.`}`,
  notCarriedOver: (lost) => `No se pudo conservar: ${lost.join(', ')}.`,
  otherTutor: {
    openLesson: (name) =>
      `Otro tutor avanzó en esta lección, así que ábrela de nuevo para tener ese clúster; este queda en el menú del modo libre como ${name}.`,
    leftLesson: (name) => `Otro tutor guardó la lección; la tuya, en el modo libre: ${name}.`,
    sandbox: (name) =>
      `Otro tutor también avanzó en este clúster, así que el tuyo está en el menú del modo libre como ${name}.`,
    otherTalk: (name) => `Se reemplazó la charla de otro tutor; el modo libre la tiene como ${name}.`,
    ownTalk: (name) =>
      `Otro tutor también guardó su charla, así que el clúster de esta queda en el menú del modo libre como ${name}.`,
  },
  talk: 'La charla interrumpida no puede continuar.',
  problem: ({ path, cause, detail }) => `No se puede guardar ${path}: ${saveAdvice[cause](detail)}.`,
  unsaved: (problem) => `Tu progreso aún no está guardado. ${spanish.problem(problem)}`,
  savedNow: 'Tu progreso ya está guardado.',
  rescue: 'Tu progreso más reciente no se guardó. Para conservarlo, ejecuta esto cuando se pueda guardar el archivo:',
};

export const saveWords: Bilingual<SaveWords> = { en: english, es: spanish };
