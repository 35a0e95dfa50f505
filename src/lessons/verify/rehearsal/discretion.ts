/** Keeps secrets out of a rehearsal's warnings, which often end up in the log of a CI job. */

import { fileList } from '../../../shell/laptop/text/name-list.ts';
import type { SecretValue } from '../../demo/secret-values.ts';
import type { Place, Warning } from './places.ts';
import { inBoth } from './words.ts';

export const MASK = '••••';
/** A shorter value is a part of many texts by chance. */
const MIN_LENGTH = 3;
/** A shorter value is masked only as a whole word. */
const MIN_PART_LENGTH = 8;
/** An error is cut off before it has shown more of a value. */
const MAX_LENGTH = 500;

/**
 * A command may have put a private file's text, in any encoding, into an error, a log or a name. So this keeps only the author's words.
 * @param isPublic  whether the demo or an ordinary file has this word
 */
export function withoutQuotes(warning: Warning, isPublic: (word: string) => boolean): Warning {
  const { kind, subject = '' } = warning;
  if (kind === 'picture' || kind === 'notPlayed') return warning;
  const isCommand = subject.startsWith('`');
  const [type = '', ...names] = subject.split('/');
  const shown = isCommand || names.every(isPublic) ? subject : `${type}/${MASK}`;
  return { ...warning, subject: shown, message: inBoth((words) => words.unquoted[kind](shown || words.thisStep)) };
}

export function noteOnPrivateFiles(place: Place, paths: readonly string[]): Warning {
  const message = inBoth((words, language) => words.quotesNothing(fileList(paths, language)));
  return { ...place, kind: 'notPlayed', isNote: true, message };
}

export function withMaskedValues(warning: Warning, secrets: readonly SecretValue[]): Warning {
  const names = warning.subject?.split('/') ?? [];
  const values = secrets
    .flatMap(({ base64, text }) => [base64, ...text.split('\n')])
    .map((value) => value.trim().slice(0, MAX_LENGTH))
    .flatMap((value) => [value, value.replace(/\s+/g, ' '), JSON.stringify(value).slice(1, -1)])
    .filter((value) => value.length >= MIN_LENGTH && !/^(?:true|false)$/.test(value) && !names.includes(value))
    .sort((a, b) => b.length - a.length);
  return { ...warning, message: inBoth((_, language) => values.reduce(masked, warning.message[language])) };
}

/** Also the beginning of the value, where an error is cut off inside it. */
function masked(text: string, value: string): string {
  const start = value.slice(0, MIN_LENGTH);
  let result = text;
  for (let at = result.indexOf(start); at >= 0; at = result.indexOf(start, at + 1)) {
    const [untilCut = ''] = result.slice(at).split('…', 1);
    const isCut = result[at + untilCut.length] === '…' && untilCut !== '' && value.startsWith(untilCut);
    const end = at + (isCut ? untilCut : value).length;
    const isWord = !/[\w-]/.test((result[at - 1] ?? '') + (result[end] ?? ''));
    if (isCut || (result.startsWith(value, at) && (isWord || value.length >= MIN_PART_LENGTH)))
      result = result.slice(0, at) + MASK + result.slice(end);
  }
  return result;
}
