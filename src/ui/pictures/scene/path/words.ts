/** The words of the path. Kubernetes' own terms (kinds, fields, statuses) are not translated. */
import type { Bilingual } from '../../../../sim/lib/language.ts';

const english = {
  missing: 'does not exist',
  notYet: 'not there yet',
  gone: 'deleted',
  not: (condition: string) => `not ${condition}`,
  notCreated: (count: number) => `${count} not created`,
  upToDate: (count: number) => `${count} up to date`,
  restarts: (count: number) => (count === 1 ? '1 restart' : `${count} restarts`),
  pods: (count: number) => (count === 0 ? 'no pods' : count === 1 ? '1 pod' : `${count} pods`),
  without: (field: string) => `no ${field}`,
  overdue: 'renewal overdue',
  noDisruptions: '0 allowed disruptions',
  noPower: (machines: readonly string[], more: number) =>
    `${machines.join(', ')}${more > 0 ? ` +${more}` : ''}: no power`,
  notRunning: 'not running',
  notUsed: 'no pod uses it',
  outdated: 'pods have an old value',
  revision: (number: string) => `revision ${number}`,
  alsoTo: (names: readonly string[]) => `also to ${names.join(', ')}`,
  noApplication: 'No application runs in this cluster yet',
  alsoRunning: (names: readonly string[], more: number) => `also: ${names.join(', ')}${more > 0 ? ` +${more}` : ''}`,
  // The results of requests
  answered: 'answered',
  fails: 'fails',
  slow: 'slow',
  refused: 'refused',
  noAnswer: 'no answer',
  unknownName: 'unknown name',
  wrongPage: 'wrong page',
  blocked: 'blocked',
  getsThrough: 'gets through',
  allowed: 'allowed',
};

export type PathWords = typeof english;

const spanish: PathWords = {
  missing: 'no existe',
  notYet: 'aún no existe',
  gone: 'ya no existe',
  not: (condition) => `sin ${condition}`,
  notCreated: (count) => `${count} sin crear`,
  upToDate: (count) => (count === 1 ? '1 actualizado' : `${count} actualizados`),
  restarts: (count) => (count === 1 ? '1 reinicio' : `${count} reinicios`),
  pods: (count) => (count === 0 ? 'sin pods' : count === 1 ? '1 pod' : `${count} pods`),
  without: (field) => `sin ${field}`,
  overdue: 'renovación atrasada',
  noDisruptions: '0 interrupciones permitidas',
  noPower: (machines, more) => `${machines.join(', ')}${more > 0 ? ` +${more}` : ''}: sin corriente`,
  notRunning: 'caído',
  notUsed: 'ningún pod lo usa',
  outdated: 'hay pods con un valor viejo',
  revision: (number) => `revisión ${number}`,
  alsoTo: (names) => `también a ${names.join(', ')}`,
  noApplication: 'Aún no hay ninguna aplicación en este clúster',
  alsoRunning: (names, more) => `además: ${names.join(', ')}${more > 0 ? ` +${more}` : ''}`,
  answered: 'responde',
  fails: 'falla',
  slow: 'lenta',
  refused: 'rechazada',
  noAnswer: 'no responde',
  unknownName: 'no resuelve',
  wrongPage: 'otra página',
  blocked: 'bloqueada',
  getsThrough: 'logra pasar',
  allowed: 'permitido',
};

export const pathWords: Bilingual<PathWords> = { en: english, es: spanish };
