/** The drawn values that the text of a task does not give. The screen must not show them, because the learner has to look them up. */

import type { Lack } from '../format/task/predicate-result.ts';
import { placeholdersIn, type Values, withValues } from '../format/task/values.ts';
import type { LocalizedText } from '../texts/localized-text.ts';
import { disclosed } from './lack.ts';

/** A text may have a shorter value by chance, as in "1 pod". */
const SHORTEST_DISTINCT = 3;
const NOTHING: LocalizedText = { en: '', es: '' };

/** Whether the text has the value as a whole word. The 1 of `node-1` or of `1.27` is no number of its own. */
export function mentions(text: string, value: string): boolean {
  const [endsInWord, continuesWord] = /^\d+$/.test(value)
    ? [/([\p{L}\d]|\w-|\d\.)$/u, /^([\p{L}\d]|\.\d)/u]
    : [/[\p{L}\d]$/u, /^[\p{L}\d]/u];
  for (let at = text.indexOf(value); at >= 0 && value !== ''; at = text.indexOf(value, at + 1))
    if (!endsInWord.test(text.slice(0, at)) && !continuesWord.test(text.slice(at + value.length))) return true;
  return false;
}

/** @returns the placeholders of a template, such as `<app>`, and those in their values */
export function placeholdersOf(template: string, values: Values): string[] {
  const own = placeholdersIn(template);
  const all = new Set([...own, ...own.flatMap((name) => placeholdersIn(values(name) ?? ''))]);
  return [...all].map((name) => `<${name}>`);
}

/** Whether a text gives a value. Both still have their placeholders. */
export function states(template: string, wanted: string, values: Values): boolean {
  const value = withValues(wanted, values);
  if (placeholdersOf(template, values).includes(wanted)) return true;
  return isDistinct(value) && mentions(withValues(template, values), value);
}

export function isDistinct(value: string): boolean {
  return value.length >= SHORTEST_DISTINCT;
}

/** @returns the text for an open goal of an exercise: its lack, or else its symptom, or nothing if both would show an unstated value */
export function lackWithout(unstated: readonly string[], lack: Lack, isSecret: boolean): LocalizedText {
  const isSafe = ({ en, es }: LocalizedText) => !unstated.some((value) => mentions(`${en}\n${es}`, value));
  return [disclosed(lack, isSecret ? 'detail' : 'found'), lack.detail].find(isSafe) ?? NOTHING;
}
