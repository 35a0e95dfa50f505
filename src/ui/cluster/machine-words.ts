/** Texts about machines and their components. */

import type { Bilingual } from '../../sim/lib/language.ts';

const english = {
  /** Translated states; all others are shown in Kubernetes' own terms. */
  states: {
    down: 'down',
    frozen: 'frozen',
    idle: 'idle',
    'not registered': 'not registered',
    'not yet': 'not yet',
    off: 'off',
    'powered off': 'powered off',
    refuses: 'refuses',
    running: 'running',
    serving: 'serving',
    starting: 'starting',
    up: 'up',
  } as Record<string, string>,
  alone: 'cut off',
  cut: (others: string) => `cut: ${others}`,
  slow: (other: string, ms: number) => `+${ms} ms: ${other}`,
  lossy: (other: string, percent: number) => `${percent} % lost: ${other}`,
};

export type MachineWords = typeof english;

const spanish: MachineWords = {
  states: {
    down: 'caído',
    frozen: 'congelado',
    idle: 'sin trabajo',
    'not registered': 'sin registrar',
    'not yet': 'todavía no',
    off: 'apagado',
    'powered off': 'sin corriente',
    refuses: 'rechaza todo',
    running: 'en marcha',
    serving: 'en servicio',
    starting: 'arrancando',
    up: 'encendido',
  },
  alone: 'aislado',
  cut: (others) => `corte: ${others}`,
  slow: (other, ms) => `+${ms} ms: ${other}`,
  lossy: (other, percent) => `${percent} % perdido: ${other}`,
};

export const machineWords: Bilingual<MachineWords> = { en: english, es: spanish };
