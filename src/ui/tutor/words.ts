/** The tutor's words at the prompt. Both names always work, with or without accents. */
import type { CommandId } from './commands/commands.ts';
import type { Screen } from './machine.ts';
import { plainLetters } from './matching.ts';
import type { Language } from './text/language.ts';

export interface Word extends Readonly<Record<Language, string>> {
  readonly command: CommandId;
  readonly screens: readonly Screen[];
  /** What may follow it. A line with more words belongs to the shell, which has its own `trace` and `help`. */
  readonly takes?: 'name' | 'number' | 'term' | 'text';
}

const lesson: readonly Screen[] = ['lesson'];
const cluster: readonly Screen[] = ['lesson', 'sandbox', 'talk'];
const all: readonly Screen[] = [...cluster, 'exam'];

export const words = [
  { command: 'next', en: 'next', es: 'siguiente', screens: ['lesson', 'exam'] },
  { command: 'back', en: 'back', es: 'atrás', screens: ['lesson', 'exam'] },
  { command: 'hint', en: 'hint', es: 'pista', screens: lesson },
  { command: 'solution', en: 'solution', es: 'solución', screens: lesson },
  { command: 'goal', en: 'goal', es: 'objetivo', screens: lesson },
  { command: 'more', en: 'more', es: 'más', screens: lesson },
  { command: 'skip', en: 'skip', es: 'saltar', screens: lesson },
  { command: 'study', en: 'study', es: 'estudiar', screens: lesson },
  { command: 'undo', en: 'undo', es: 'deshacer', screens: ['lesson', 'sandbox'] },
  { command: 'slowly', en: 'slowly', es: 'despacio', screens: cluster },
  { command: 'map', en: 'map', es: 'mapa', screens: cluster },
  { command: 'trace', en: 'trace', es: 'traza', screens: cluster },
  { command: 'xray', en: 'xray', es: 'radiografía', screens: cluster, takes: 'name' },
  { command: 'timeline', en: 'timeline', es: 'cronología', screens: cluster },
  { command: 'pause', en: 'pause', es: 'pausa', screens: cluster },
  { command: 'speed', en: 'speed', es: 'velocidad', screens: cluster, takes: 'number' },
  { command: 'word', en: 'word', es: 'palabra', screens: cluster, takes: 'term' },
  { command: 'faults', en: 'faults', es: 'averías', screens: ['sandbox', 'talk'] },
  { command: 'sandboxMenu', en: 'menu', es: 'menú', screens: ['sandbox'] },
  { command: 'attach', en: 'attach', es: 'conectar', screens: cluster },
  { command: 'zoom', en: 'zoom', es: 'ampliar', screens: all },
  { command: 'copy', en: 'copy', es: 'copiar', screens: all },
  { command: 'filter', en: 'filter', es: 'filtrar', screens: all, takes: 'text' },
  { command: 'mouse', en: 'mouse', es: 'ratón', screens: all },
  { command: 'language', en: 'language', es: 'idioma', screens: all },
  { command: 'restart', en: 'restart', es: 'reiniciar', screens: lesson },
  { command: 'lessons', en: 'lessons', es: 'lecciones', screens: cluster },
  { command: 'skills', en: 'skills', es: 'habilidades', screens: ['lesson', 'sandbox'] },
  { command: 'help', en: 'help', es: 'ayuda', screens: all },
  { command: 'quit', en: 'quit', es: 'salir', screens: all },
] as const satisfies readonly Word[];

export type WordCommand = (typeof words)[number]['command'];
export type KnownWord = Word & { readonly command: WordCommand };

export function wordsOn(screen: Screen): readonly KnownWord[] {
  return words.filter(({ screens }: Word) => screens.includes(screen));
}

export function nameOf(command: WordCommand, language: Language): string {
  return words.find((word) => word.command === command)?.[language] ?? command;
}

/** @returns undefined if the line is meant for the shell */
export function readWord(line: string): { readonly word: KnownWord; readonly argument: string } | undefined {
  const [first = '', ...rest] = line.trim().split(/\s+/);
  const name = plainLetters(first);
  const word: KnownWord | undefined = words.find(({ en, es }) => name === en || name === plainLetters(es));
  if (!word || (rest.length > 0 && !word.takes) || /[;&|<>]/.test(line)) return undefined;
  return { word, argument: rest.join(' ') };
}

/** Splits `sleep 20; goal` into its commands. A line without a word of the tutor, or with shell syntax that a split could break, stays whole. */
export function commandsOfLine(line: string): readonly string[] {
  if (/['"`(){}\\\n#]|\b(do|then|in)\b/.test(line)) return [line];
  const parts = line.split(';').filter((part) => part.trim() !== '');
  return parts.some((part) => readWord(part) !== undefined) ? parts : [line];
}

/** @returns a key or a word as the screen shows it: `F6`, `Ctrl-C`, `next` */
export function shownAs(how: string): string {
  if (how.startsWith('ctrl+')) return `Ctrl-${how.slice(5).toUpperCase()}`;
  return /^f\d/.test(how) ? how.toUpperCase() : how;
}
