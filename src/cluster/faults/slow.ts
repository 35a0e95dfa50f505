import { amount, defineFault, link } from './define.ts';
import { changeLink } from './link.ts';

export const slow = defineFault({
  kind: 'slow',
  fields: { ...link, extraMs: amount('MS', 'Milliseconds more a packet', 0, 60_000) },
  words: {
    en: { what: 'packets between two machines take longer', heals: 'as fast as before' },
    es: { what: 'los paquetes entre dos máquinas tardan más', heals: 'tan rápidos como antes' },
  },
  inject: (kernel, told) => changeLink(kernel, told, { extraUs: Math.max(0, told.extraMs) * 1_000 }),
  heal: (kernel, told) => changeLink(kernel, told, { extraUs: 0 }),
  random: (draw) => ({ ...draw.link(), extraMs: draw.int(5, 1_500) }),
});
