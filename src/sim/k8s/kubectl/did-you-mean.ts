import { editDistance } from '../../lib/edit-distance.ts';

/**
 * Cobra's suggestions for an unknown command: commands with that prefix, or at most two edits away; '' if there are none.
 * @param names     in the order in which they are suggested
 * @param synonyms  the commands that are suggested for this word however they are spelt
 */
export function didYouMean(typed: string, names: readonly string[], synonyms: readonly string[] = []): string {
  const word = typed.toLowerCase();
  const close = names.filter(
    (name) => name.startsWith(word) || editDistance(name, word, false) <= 2 || synonyms.includes(name),
  );
  return close.length === 0 ? '' : `\n\nDid you mean this?\n${close.map((name) => `\t${name}\n`).join('')}`;
}
