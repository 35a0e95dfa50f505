/** The tutor's words at the prompt. Both names always work, with or without accents. */

import { plainLetters } from '../../../lessons/texts/plain-letters.ts';
import type { Bilingual, Language } from '../../../sim/lib/language.ts';
import type { CommandId } from '../../words/command-id.ts';

export interface Word extends Bilingual<string> {
  readonly command: CommandId;
  /** The kind of argument that may follow the word. A line with more words belongs to the shell, which has its own `trace` and `help`. */
  readonly takes?: 'name' | 'number' | 'term' | 'text';
  /** The tutor takes this word only where the policy lists it. Elsewhere the line belongs to the shell, where it may name a function of the user. */
  readonly isLocal?: true;
  /** The screen shows the word in the plural too, so that form works as well. */
  readonly hasPlural?: true;
}

export const words = [
  { command: 'try', en: 'try', es: 'probar', isLocal: true },
  { command: 'look', en: 'look', es: 'mirar', isLocal: true },
  { command: 'output', en: 'output', es: 'salida', isLocal: true },
  { command: 'next', en: 'next', es: 'siguiente' },
  { command: 'back', en: 'back', es: 'atrás' },
  { command: 'hint', en: 'hint', es: 'pista' },
  { command: 'solution', en: 'solution', es: 'solución' },
  { command: 'useSolution', en: 'solution use', es: 'solución usar', isLocal: true },
  { command: 'goal', en: 'goal', es: 'objetivo', hasPlural: true },
  { command: 'more', en: 'more', es: 'más' },
  { command: 'skip', en: 'skip', es: 'saltar' },
  { command: 'study', en: 'study', es: 'estudiar' },
  { command: 'undo', en: 'undo', es: 'deshacer' },
  { command: 'slowly', en: 'slowly', es: 'despacio' },
  { command: 'map', en: 'map', es: 'mapa' },
  { command: 'trace', en: 'trace', es: 'traza' },
  { command: 'xray', en: 'xray', es: 'radiografía', takes: 'name' },
  { command: 'timeline', en: 'timeline', es: 'cronología' },
  { command: 'pause', en: 'pause', es: 'pausa' },
  { command: 'speed', en: 'speed', es: 'velocidad', takes: 'number' },
  { command: 'word', en: 'word', es: 'palabra', takes: 'term' },
  { command: 'faults', en: 'faults', es: 'averías' },
  { command: 'sandboxMenu', en: 'menu', es: 'menú' },
  { command: 'attach', en: 'attach', es: 'conectar' },
  { command: 'zoom', en: 'zoom', es: 'ampliar' },
  { command: 'copy', en: 'copy', es: 'copiar' },
  { command: 'filter', en: 'filter', es: 'filtrar', takes: 'text' },
  { command: 'mouse', en: 'mouse', es: 'ratón' },
  { command: 'language', en: 'language', es: 'idioma' },
  { command: 'restart', en: 'restart', es: 'reiniciar' },
  { command: 'lessons', en: 'lessons', es: 'lecciones' },
  { command: 'skills', en: 'skills', es: 'habilidades' },
  { command: 'help', en: 'help', es: 'ayuda' },
  { command: 'quit', en: 'quit', es: 'salir' },
] as const satisfies readonly Word[];

export type WordCommand = (typeof words)[number]['command'];
export type KnownWord = Word & { readonly command: WordCommand };

export function wordsOf(policy: { readonly words: readonly WordCommand[] }): readonly KnownWord[] {
  return words.filter(({ command }) => policy.words.includes(command));
}

export function nameOf(command: WordCommand, language: Language): string {
  return words.find((word) => word.command === command)?.[language] ?? command;
}

/** @param available  the words of the policy. @returns undefined if the line is meant for the shell */
export function readWord(
  line: string,
  available: readonly WordCommand[] = [],
): { readonly word: KnownWord; readonly argument: string } | undefined {
  const [first = '', ...rest] = line.trim().split(/\s+/);
  const named = (name: string): KnownWord | undefined =>
    words.find(
      ({ command, en, es, hasPlural, isLocal }: KnownWord) =>
        [en, plainLetters(es)].some((own) => name === own || (hasPlural && name === `${own}s`)) &&
        (!isLocal || available.includes(command)),
    );
  const whole = rest.length === 1 ? named(plainLetters(`${first} ${rest[0]}`)) : undefined;
  if (whole) return { word: whole, argument: '' };
  const word = named(plainLetters(first));
  if (!word || (rest.length > 0 && !word.takes) || /[;&|<>]/.test(line)) return undefined;
  return { word, argument: rest.join(' ') };
}

/** Splits `sleep 20; goal` into its commands. A line without a word of the tutor, or with shell syntax that a split could break, stays whole. */
export function commandsOfLine(line: string, available: readonly WordCommand[] = []): readonly string[] {
  const unquoted = line.replace(/'[^'\n]*'|"[^"\\`(\n]*"/g, (quoted) => '_'.repeat(quoted.length));
  if (/['"`(){}\\\n#]|\$_|<<|\b(do|then|in)\b/.test(unquoted)) return [line];
  const parts = [...unquoted.matchAll(/[^;]+/g)]
    .map(({ 0: part, index }) => line.slice(index, index + part.length))
    .filter((part) => part.trim() !== '');
  return parts.some((part) => readWord(part, available) !== undefined) ? parts : [line];
}

/** @returns a key or a word as the screen shows it: `F6`, `Ctrl-C`, `next` */
export function shownAs(how: string): string {
  if (how.startsWith('ctrl+')) return `Ctrl-${how.slice(5).toUpperCase()}`;
  return /^f\d/.test(how) ? how.toUpperCase() : how;
}
