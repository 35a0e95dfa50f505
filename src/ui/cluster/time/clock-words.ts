/** The words of the cluster's clock. */

import type { Bilingual } from '../../../sim/lib/language.ts';

const english = {
  paused: 'paused',
  held: 'clock stopped',
  lent: 'for your command',
  ranFor: (seconds: number) => `Time stands still again: it ran ${seconds} s, only for your command.`,
  speed: (speed: number) => `${speed}×`,
  resumeByKey: 'Time stands still: Space lets it run.',
  resumeByWord: 'Time stands still: `pause` lets it run.',
  badSpeed: (word: string, least: number, most: number) =>
    `Give a number from ${least} to ${most}, such as \`${word} 10\`.`,
  rewound: (seconds: number) => `Went back ${seconds} s.`,
  nothingEarlier: 'This is the beginning: there is nothing earlier to go back to.',
};

type ClockWords = typeof english;

const spanish: ClockWords = {
  paused: 'parado',
  held: 'reloj detenido',
  lent: 'para tu comando',
  ranFor: (seconds) => `El tiempo vuelve a estar parado: solo corrió ${seconds} s, para tu comando.`,
  speed: (speed) => `${speed}×`,
  resumeByKey: 'El tiempo está parado: con espacio sigue.',
  resumeByWord: 'El tiempo está parado: con `pausa` sigue.',
  badSpeed: (word, least, most) => `Indica un número de ${least} a ${most}, como \`${word} 10\`.`,
  rewound: (seconds) => `Retrocediste ${seconds} s.`,
  nothingEarlier: 'Este es el principio: no hay nada anterior a lo que volver.',
};

export const clockWords: Bilingual<ClockWords> = { en: english, es: spanish };
