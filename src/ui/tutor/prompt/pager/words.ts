/** The words of the pager's last row. */
import type { Bilingual } from '../../../../sim/lib/language.ts';
import type { Notice } from './pager.ts';

const en = {
  output: 'Output',
  lines: (first: number, last: number, all: number) => `lines ${first}–${last} of ${all}`,
  file: (number: number, all: number) => `file ${number} of ${all}`,
  end: 'end',
  empty: 'empty',
  growing: 'still running',
  cut: 'the rest is cut off',
  space: 'Space',
  offers: {
    quit: 'quit',
    search: 'search',
    next: 'next',
    previous: 'previous',
    right: 'more columns',
    file: 'next file',
    page: 'next page',
    help: 'help',
    find: 'search',
    cancel: 'cancel',
  },
  notices: {
    badPattern: 'Invalid pattern. Write \\ before ( [ * + or ?',
    noFile: 'There is no other file that way',
    noPattern: 'Type / and a pattern first',
    notFound: 'Pattern not found',
    tooSlow: 'That pattern takes too long',
    unknownKey: 'That key does nothing here',
  } satisfies Record<Notice, string>,
};

const es: typeof en = {
  output: 'Salida',
  lines: (first, last, all) => `líneas ${first}–${last} de ${all}`,
  file: (number, all) => `archivo ${number} de ${all}`,
  end: 'fin',
  empty: 'vacío',
  growing: 'sigue en marcha',
  cut: 'el resto se cortó',
  space: 'Espacio',
  offers: {
    quit: 'salir',
    search: 'buscar',
    next: 'siguiente',
    previous: 'anterior',
    right: 'más columnas',
    file: 'otro archivo',
    page: 'avanzar',
    help: 'ayuda',
    find: 'buscar',
    cancel: 'cancelar',
  },
  notices: {
    badPattern: 'Patrón no válido. Escribe \\ antes de ( [ * + o ?',
    noFile: 'No hay otro archivo en esa dirección',
    noPattern: 'Primero escribe / y un patrón',
    notFound: 'No se encontró el patrón',
    tooSlow: 'Ese patrón tarda demasiado',
    unknownKey: 'Esa tecla no hace nada aquí',
  },
};

export const pagerWords: Bilingual<typeof en> = { en, es };
