/** The tutor's words around incidents. Those of an incident itself are in `src/lessons/incidents`. */

import type { Bilingual } from '../../../../sim/lib/language.ts';

const english = {
  level: (level: number) => `Incident with ${['one cause', 'two causes', 'three causes'][level - 1]}`,
  about: (level: number): string =>
    level === 1
      ? 'An outage that nobody has seen. You get a ticket, the recent changes and a shell.'
      : 'An outage whose causes may hide each other.',
  unfinished: (seed: number) => `Incident ${seed}, still open`,
  aboutUnfinished: 'Your open incident continues with its cluster as you left it.',
  preparing: (percent: number) => `Setting up the cluster… ${percent} %`,
  proving: 'Breaking a cluster, and proving that it can be repaired…',
  redrawn: 'That task failed its check. Here is another one, in a new cluster.',
  otherCatalogue:
    "This may not be the sender's incident, because your catalogues of causes differ: use the same version and the same lesson packs.",
  next: 'the next incident',
  room: {
    players: (count: number) => `${count} in the room`,
    cause: (number: number) => `Cause ${number}`,
    finished: 'Finished',
    nobody: 'nobody yet',
    foundBy: (count: number) => `found by ${count}`,
    keys: {
      invitation: 'Enter: show the progress · q: end',
      progress: 'Enter: show the post-mortem · ←: the address · q: end',
      debrief: (page: number, pages: number) => `${page}/${pages} · Enter: next page · ←: back · q: end`,
    },
    you: (name: string) => `In this room you are ${name}`,
  },
};

type OnCallWords = typeof english;

const spanish: OnCallWords = {
  level: (level) => `Incidente con ${['una causa', 'dos causas', 'tres causas'][level - 1]}`,
  about: (level) =>
    level === 1
      ? 'Una avería que nadie ha visto. Recibes un ticket, los cambios recientes y una shell.'
      : 'Una avería cuyas causas pueden ocultarse entre sí.',
  unfinished: (seed) => `Incidente ${seed}, aún abierto`,
  aboutUnfinished: 'Tu incidente abierto continúa, con su clúster tal como lo dejaste.',
  preparing: (percent) => `Preparando el clúster… ${percent} %`,
  proving: 'Rompiendo un clúster y comprobando que tiene arreglo…',
  redrawn: 'Esa tarea no pasó su comprobación. Aquí tienes otra, en un clúster nuevo.',
  otherCatalogue:
    'Puede que este no sea el incidente que te enviaron, porque tu catálogo de causas es otro: usa la misma versión y los mismos paquetes de lecciones.',
  next: 'el siguiente incidente',
  room: {
    players: (count) => `${count} en la sala`,
    cause: (number) => `Causa ${number}`,
    finished: 'Han terminado',
    nobody: 'nadie todavía',
    foundBy: (count) => `lo encontraron ${count}`,
    keys: {
      invitation: 'Enter: ver el progreso · q: terminar',
      progress: 'Enter: ver el post mortem · ←: la dirección · q: terminar',
      debrief: (page, pages) => `${page}/${pages} · Enter: página siguiente · ←: volver · q: terminar`,
    },
    you: (name) => `En esta sala eres ${name}`,
  },
};

export const onCallWords: Bilingual<OnCallWords> = { en: english, es: spanish };
