/** The words that several close-ups share. In all close-ups, Kubernetes' own terms and messages are not translated. */

import type { Bilingual } from '../../../sim/lib/language.ts';

const english = {
  standsBy: (host: string, leader: string) =>
    `The copy on ${host} stands by. This is the work of the one on ${leader}.`,
  replaced: (host: string, leader: string) => `The copy on ${host} has stopped. The one on ${leader} does the work.`,
};

const spanish: typeof english = {
  standsBy: (host, leader) => `La copia de ${host} está en espera. Este es el trabajo de la de ${leader}.`,
  replaced: (host, leader) => `La copia de ${host} se detuvo. La de ${leader} hace el trabajo.`,
};

export const closeUpWords: Bilingual<typeof english> = { en: english, es: spanish };
