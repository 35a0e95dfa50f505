/** Suggests a similar word for a misspelled one. */
import { editDistance } from '../edit-distance.ts';

/** @returns `, did you mean X?` if a candidate is similar, else '' */
export function didYouMean(word: string, candidates: readonly string[]): string {
  const similar = similarTo(word, candidates);
  return similar === undefined ? '' : `, did you mean ${similar}?`;
}

export function similarTo(word: string, candidates: readonly string[]): string | undefined {
  return candidates
    .map((candidate) => ({ candidate, distance: editDistance(word, candidate) }))
    .filter(
      ({ candidate, distance: far }) =>
        far <= Math.max(1, Math.floor(candidate.replace(/^-+/, '').length / 3)) ||
        (word.length > 2 && candidate.startsWith(word)),
    )
    .sort((a, b) => a.distance - b.distance)[0]?.candidate;
}
