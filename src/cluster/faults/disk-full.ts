import { hostOf } from '../../kernel/kernel.ts';
import { defineFault, host } from './define.ts';

export const diskFull = defineFault({
  kind: 'disk-full',
  fields: { host },
  words: {
    en: { what: 'a disk is full', heals: 'there is room' },
    es: { what: 'un disco está lleno', heals: 'hay sitio' },
  },
  isOfMachine: true,
  inject({ state }, told) {
    hostOf(state, told.host).diskFull = true;
    return undefined;
  },
  heal({ state }, told) {
    hostOf(state, told.host).diskFull = false;
    return undefined;
  },
  random: (draw) => ({ host: draw.pick(draw.nodes) }),
});
