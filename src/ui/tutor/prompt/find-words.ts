/** The words of the palette, the filters and the search. */

import type { Bilingual } from '../../../sim/lib/language.ts';

const english = {
  palette: 'Find anything: an action, a lesson, a part, a pod',
  found: (count: number) => `${count} found`,
  none: 'Nothing matches. Fewer letters find more.',
  gap: 'No lesson covers this subject.',
  nearest: 'These come nearest:',
  clear: 'shows all',
  kinds: { lesson: 'lesson', word: 'glossary' },
  filters: {
    glossary: 'Glossary',
    help: 'Help',
    lessons: 'Lessons',
    menu: 'Menu',
    shell: 'Output',
    trace: 'Trace',
    xray: 'X-ray',
  },
};

const spanish: typeof english = {
  palette: 'Busca una acción, una lección, un componente o un pod',
  found: (count) => (count === 1 ? '1 resultado' : `${count} resultados`),
  none: 'Nada coincide. Con menos letras aparece más.',
  gap: 'Ninguna lección trata este tema.',
  nearest: 'Estas son las más cercanas:',
  clear: 'muestra todo',
  kinds: { lesson: 'lección', word: 'glosario' },
  filters: {
    glossary: 'Glosario',
    help: 'Ayuda',
    lessons: 'Lecciones',
    menu: 'Menú',
    shell: 'Salida',
    trace: 'Traza',
    xray: 'Radiografía',
  },
};

export const findWords: Bilingual<typeof english> = { en: english, es: spanish };
