/** How the answers that a visitor got are divided among the versions. */
import { versionSigns } from '../pods/revisions.ts';
import type { Share, Visit } from '../thing.ts';

/** A version is named for this many cells after its last answer, even if that came before the change. */
const namedCells = 24;

/**
 * @param answers  those since the last change
 * @param strip    oldest first
 * @returns        in the order of the signs; none if all answers have the plain sign and colour
 */
export function sharesOf(answers: readonly Visit[], strip: readonly Visit[]): Share[] {
  const revisionsOf = (visits: readonly Visit[]) => visits.flatMap(({ revision }) => revision ?? []);
  const counted = revisionsOf(answers);
  const revisions = [...new Set([...revisionsOf(strip.slice(-namedCells)), ...counted])].sort(
    (a, b) => versionSigns.indexOf(a.sign) - versionSigns.indexOf(b.sign),
  );
  if (counted.length === 0 || revisions.every(({ hue, sign }) => hue === undefined && sign === versionSigns[0]))
    return [];
  // Rounding the running sum makes the parts add up to 100.
  const upTo = (end: number) =>
    Math.round((100 * counted.filter((each) => revisions.indexOf(each) < end).length) / counted.length);
  return revisions.map((revision, index) => ({ revision, percent: upTo(index + 1) - upTo(index) }));
}
