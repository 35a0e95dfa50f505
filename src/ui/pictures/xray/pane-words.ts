/** Texts of the page's pane: its tabs, and the heads of its tables. */

import type { Bilingual } from '../../../sim/lib/language.ts';

const english = {
  tabs: { scene: 'Scene', xray: 'X-ray', timeline: 'Timeline', trace: 'Trace', why: 'Why?' },
  showByNode: 'show by node',
  showByOwner: 'show by owner',
  withheld: 'The scene is hidden while you work on an exercise.',
  clock: 'Clock',
  moment: 'Moment',
  plugins: 'Filters and scores, one by one',
  allMarks: (count: number) => `What happened (${count})`,
  andMore: (count: number) => `and ${count} more`,
  columns: {
    time: 'Time',
    who: 'From → to',
    message: 'Message',
    state: 'State',
    name: 'Name',
    reason: 'Reason',
    resource: 'Resource',
    queue: 'Queue',
    event: 'Event',
    filters: 'filters',
  },
};

const spanish: typeof english = {
  tabs: { scene: 'Dibujo', xray: 'Radiografía', timeline: 'Cronología', trace: 'Traza', why: '¿Por qué?' },
  showByNode: 'ver por nodo',
  showByOwner: 'ver por dueño',
  withheld: 'El dibujo se oculta mientras haces un ejercicio.',
  clock: 'Reloj',
  moment: 'Momento',
  plugins: 'Filtros y puntuaciones, uno por uno',
  allMarks: (count) => `Lo que pasó (${count})`,
  andMore: (count) => `y ${count} más`,
  columns: {
    time: 'Hora',
    who: 'De → a',
    message: 'Mensaje',
    state: 'Estado',
    name: 'Nombre',
    reason: 'Motivo',
    resource: 'Recurso',
    queue: 'Cola',
    event: 'Evento',
    filters: 'filtros',
  },
};

export const paneWords: Bilingual<typeof english> = { en: english, es: spanish };
