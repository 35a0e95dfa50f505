/** The states of the learner's programs. */
import type { Bilingual } from '../../../sim/lib/language.ts';
import type { ProgramView } from '../../cluster/parts-view.ts';

export const programWords: Bilingual<Readonly<Record<ProgramView['state'], string>>> = {
  en: {
    running: 'running',
    paused: 'paused',
    waiting: 'ended',
    stopped: 'stopped',
    unstarted: 'not started',
    connecting: 'starting, no request yet',
    attached: 'left to your terminal',
  },
  es: {
    running: 'en marcha',
    paused: 'en pausa',
    waiting: 'terminado',
    stopped: 'detenido',
    unstarted: 'sin arrancar',
    connecting: 'arranca, aún sin peticiones',
    attached: 'queda para tu terminal',
  },
};
