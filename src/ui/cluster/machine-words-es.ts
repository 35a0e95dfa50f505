import type { mapEnglish } from './machine-words-en.ts';

export const mapSpanish: typeof mapEnglish = {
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
