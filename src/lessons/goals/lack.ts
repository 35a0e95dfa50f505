/**
 * The messages of an unmet goal, in each language and in four degrees of detail. Each states a fact of the cluster and fits two rows of
 * 80 columns, or is empty. An explanation may take four.
 */

import type { Lack, LackTexts, PredicateResult } from '../format/task/predicate-result.ts';
import { type LocalizedText, localizer } from '../texts/localized-text.ts';
import { english, type Words } from './words-en.ts';
import { spanish } from './words-es.ts';

export type Sentence = (words: Words) => string;

/** The characters that fit four indented rows of 80 columns. */
export const FOUR_ROWS = 288;

/** For a degree of detail at which there is no fact to tell. */
export const nothing: Sentence = () => '';

export const MET: PredicateResult = { met: true, detail: { en: '', es: '' } };

export function resultOf(lacking: Lack | undefined): PredicateResult {
  return lacking ? { met: false, ...lacking } : MET;
}

/** How much a goal tells: the name of a text of `Lack`. */
export type Disclosure = keyof LackTexts;

export function disclosed(
  { detail, found = detail, compared = found, explained = compared }: Lack,
  disclosure: Disclosure,
): LocalizedText {
  return { detail, found, compared, explained }[disclosure];
}

export function lack(symptom: Sentence, found?: Sentence, compared?: Sentence): Lack {
  return {
    detail: localized(symptom),
    ...(found && { found: localized(found) }),
    ...(compared && { compared: localized(compared) }),
  };
}

export function explain(lacking: Lack, explanation: Sentence | undefined): Lack {
  return explanation
    ? { ...lacking, explained: localized((words) => excerpt(explanation(words), FOUR_ROWS)) }
    : lacking;
}

export const localized = localizer<Words>({ en: english, es: spanish });

export function joined(first: Sentence, second: Sentence | undefined): Sentence {
  return second ? (words) => `${first(words)} ${second(words)}` : first;
}

/** The same as `excerpt`, but undefined for several lines, a script, a regular expression or JSON. */
export function plainText(text: string, length?: number): string | undefined {
  return /[{}[\]\\|^$]|\.\*|&&|\S\s*\n\s*\S|; *(do|done|then|fi|sleep|exec|echo)\b/.test(text)
    ? undefined
    : excerpt(text, length);
}

/** The beginning of a text from the cluster, on one line and without control characters. */
export function excerpt(text: string, length = 40): string {
  const line = text.replace(/[\s\p{Cc}]+/gu, ' ').trim();
  return line.length > length ? `${line.slice(0, length - 1).trimEnd()}…` : line;
}

/** Shows a line break at the end, as `echo | base64` leaves it. Maps are compared as JSON, but learners write YAML. */
export function scalarText(value: unknown): string {
  const written = String(value);
  if (written === '' || written !== written.trim()) return JSON.stringify(written);
  return written.includes('":') ? written.replaceAll('":', ': ').replace(/["{}[\]]/g, '') : written;
}
