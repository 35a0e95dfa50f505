/** A line in the list of recent changes. */
import type { Language } from '../../sim/lib/language.ts';
import type { LocalizedText } from './localized-text.ts';

export interface LoggedChange extends LocalizedText {
  /** The time with which its text begins, if the set-up has made the change: `09:13`. */
  readonly time?: string | undefined;
}

/** A lesson's author writes the time, the day or both into the text, and so did earlier releases in a saved incident. */
const WRITTEN_TIME = /^((\S+ )?\d+:\d\d(?= )|(Mon|Tue|Wed|Thu|Fri|Sat|Sun|Lun|Mar|Mié|Jue|Vie|Sáb|Dom)(?= (?!\d)))/;

/** @returns the beginning of its text that says when it was made; empty if there is none */
export function timeOfChange(change: LoggedChange, language: Language): string {
  return change.time ?? WRITTEN_TIME.exec(change[language])?.[0] ?? '';
}
