/** The words of pods and their owners. Kubernetes' own terms (kinds, fields, statuses) are not translated. */
import type { Bilingual, Language } from '../../../../sim/lib/language.ts';

const english = {
  notReady: 'not Ready',
  notRunning: 'not running',
  restarting: 'restarting',
  stillRuns: 'still running',
  staticPod: 'static pod',
  noPower: 'no power',
  deleted: 'deleted',
  waitsFor: (pod: string) => `waits for ${pod}`,
  restarts: (count: number) => (count === 1 ? '1 restart' : `${count} restarts`),
  passes: 'passes',
  fails: 'fails',
  causesRestart: 'restarts it',
  noResult: 'not run yet',
  uses: 'uses',
  limit: 'limit',
  noLabels: 'no labels',
  noProbes: 'no probes',
  noRequests: 'no requests',
  nextRun: (duration: string) => `next run in ${duration}`,
  leftOver: (count: number) => `${count} more ${count === 1 ? 'stays' : 'stay'} despite a taint`,
  suspended: 'suspended',
  paused: 'rollout paused',
  version: (number: number) => `version ${number}`,
  newPod: 'new pod',
  refused: 'refused',
};

type PodWords = typeof english;

const spanish: PodWords = {
  notReady: 'no está listo',
  notRunning: 'detenido',
  restarting: 'reiniciando',
  stillRuns: 'aún en marcha',
  staticPod: 'static pod',
  noPower: 'sin corriente',
  deleted: 'borrado',
  waitsFor: (pod) => `espera a ${pod}`,
  restarts: (count) => (count === 1 ? '1 reinicio' : `${count} reinicios`),
  passes: 'responde bien',
  fails: 'falla',
  causesRestart: 'lo reinicia',
  noResult: 'sin ejecutar',
  uses: 'usa',
  limit: 'límite',
  noLabels: 'sin etiquetas',
  noProbes: 'sin sondas',
  noRequests: 'sin requests',
  nextRun: (duration) => `se ejecuta en ${duration}`,
  leftOver: (count) => `${count} más ${count === 1 ? 'sigue' : 'siguen'} pese a un taint`,
  suspended: 'suspendido',
  paused: 'rollout en pausa',
  version: (number) => `versión ${number}`,
  newPod: 'pod nuevo',
  refused: 'rechazado',
};

export const podWords: Bilingual<PodWords> = { en: english, es: spanish };

/** A medium keeps room for this result of a probe, so that no other one moves a pod. */
export function longestResultIn(language: Language): string {
  const { causesRestart, noResult, passes } = podWords[language];
  return [causesRestart, noResult, passes].reduce((longest, each) => (each.length > longest.length ? each : longest));
}
