/** The words of the shell's pane. */

import { type Bilingual, counted } from '../../../../sim/lib/language.ts';

const english = {
  howToQuit: 'To leave the tutor, type `quit`.',
  noDetaching: 'Detaching with Ctrl-P Ctrl-Q is not simulated. To leave the pod, type `exit`.',
  above: (lines: number) => `↑ ${counted(lines, 'more line')} · PgUp`,
  wider: (columns: number) => `${counted(columns, 'more column')} · PgUp`,
  search: 'search',
  noMatch: 'nothing found',
  interrupted: '^C',
  toStop: 'Ctrl-C stops it',
  ended: (command: string) => `Stopped: ${command}`,
  pasteTooLong: (size: string, limit: string) =>
    `That was ${size} of pasted text; the shell takes up to ${limit} at once, so none of it was taken. Put it in a file instead.`,
  crashed: (message: string) => `The shell failed, which is our bug: ${message}`,
  scrolled: (lines: number) => `↑ ${lines} lines up`,
};

export type ShellWords = typeof english;

const spanish: ShellWords = {
  howToQuit: 'Para dejar el tutor, escribe `salir`.',
  noDetaching: 'Desconectarse con Ctrl-P Ctrl-Q no está simulado. Para dejar el pod, escribe `exit`.',
  above: (lines) => `↑ ${counted(lines, 'línea')} más · PgUp`,
  wider: (columns) => `${counted(columns, 'columna')} más · PgUp`,
  search: 'buscar',
  noMatch: 'no aparece',
  interrupted: '^C',
  toStop: 'Ctrl-C lo detiene',
  ended: (command) => `Detenido: ${command}`,
  pasteTooLong: (size, limit) =>
    `Pegaste ${size} de texto; la terminal acepta hasta ${limit} de una vez, así que no entró nada. Mejor ponlo en un archivo.`,
  crashed: (message) => `La terminal falló, y es un error nuestro: ${message}`,
  scrolled: (lines) => `↑ ${lines} líneas arriba`,
};

export const shellWords: Bilingual<ShellWords> = { en: english, es: spanish };
