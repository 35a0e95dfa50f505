import { editDistance } from '../../sim/lib/edit-distance.ts';
import { plainLetters } from './plain-letters.ts';

/** @returns the candidate of which the word is probably a typo: one edit away, or two for a long word. The first one wins a tie */
export function nearest(word: string, candidates: readonly string[]): string | undefined {
  const typed = plainLetters(word);
  const allowed = typed.length < 3 ? 0 : typed.length < 6 ? 1 : 2;
  return candidates
    .filter((name) => name !== word && Math.abs(name.length - typed.length) <= allowed)
    .map((name) => ({ name, distance: editDistance(typed, plainLetters(name)) }))
    .filter(({ distance }) => distance <= allowed)
    .sort((a, b) => a.distance - b.distance)[0]?.name;
}
