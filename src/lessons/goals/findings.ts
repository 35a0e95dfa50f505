/**
 * The messages of an unmet goal, in each language and in four degrees of detail. Each states a fact of the cluster and fits two rows of
 * 80 columns, or is empty. An explanation may take four.
 */
import type { Bilingual } from '../../sim/lib/language.ts';
import type { LocalizedText } from '../texts/localized-text.ts';
import { english, type Words } from './words/en.ts';
import { spanish } from './words/es.ts';

export type Sentence = (words: Words) => string;

/** The characters that fit four indented rows of 80 columns. */
export const FOUR_ROWS = 288;

/** For a degree of detail at which there is no fact to tell. */
export const nothing: Sentence = () => '';

interface LackTexts {
  /** The symptom. It names no field, file or value that the learner has to find. */
  readonly detail: LocalizedText;
  /** The actual state, such as a field and its value; absent if the symptom says it all. */
  readonly found?: LocalizedText | undefined;
  /** The actual and the expected state, for a task that dictates the value; absent if `found` says it all. */
  readonly compared?: LocalizedText | undefined;
  /** For the review of a graded task, so it may give the answer or the cause away; absent if `compared` says it all. */
  readonly explained?: LocalizedText | undefined;
}

/** An HTTP status, or how else the request of a goal has ended. */
export type RequestOutcome = number | 'noAnswer' | 'refused' | 'unknownName' | 'wrongPage';

/** The judge of an incident is still trying the repair, or has refused it. */
export type RepairStatus = 'trying' | 'refused';

/** The texts are only for showing. Code decides by the other fields. */
export interface Lack extends LackTexts {
  /** How the goal's request has ended. Saved goals have it from 1.3.0 on, so its values keep their names. */
  readonly outcome?: RequestOutcome | undefined;
  /** Only in an incident. Saved goals have it from 1.3.0 on, so its values keep their names. */
  readonly repair?: RepairStatus | undefined;
}

export interface PredicateResult extends Lack {
  readonly met: boolean;
}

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

/** @returns a function that builds a sentence from these words in both languages */
export function localizer<W>(words: Bilingual<W>) {
  return (sentence: (words: W) => string): LocalizedText => ({ en: sentence(words.en), es: sentence(words.es) });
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
