/** How the answers that a visitor got are divided among the versions. */
import { versionSigns } from '../pods/revisions.ts';
import type { Share, Visit } from '../thing.ts';

/** A version is named for this many cells after its last answer, even if that came before the change. */
const namedCells = 24;

/**
 * @param answers  those since the last change
 * @param strip    oldest first
 * @returns        one for each sign, in their order; none if the latest answers have one sign and no other version is left to answer
 */
export function sharesOf(answers: readonly Visit[], strip: readonly Visit[]): Share[] {
  const revisionsOf = (visits: readonly Visit[]) => visits.flatMap(({ revision }) => revision ?? []);
  const [counted, latest] = [revisionsOf(answers), revisionsOf(strip.slice(-namedCells))];
  // Of the versions that share a sign, the one that is named after its tag stands for all.
  const revisions = versionSigns.flatMap((sign) => {
    const alike = [...latest, ...counted].filter((each) => each.sign === sign);
    return alike.find(({ image }) => image !== '') ?? alike[0] ?? [];
  });
  const isMixed = new Set(latest.map(({ sign }) => sign)).size > 1 || counted.some(({ hue }) => hue !== undefined);
  if (counted.length === 0 || revisions.length < 2 || !isMixed) return [];
  // Rounding the running sum makes the parts add up to 100.
  const upTo = (end: number) => {
    const signs = revisions.slice(0, end).map(({ sign }) => sign);
    return Math.round((100 * counted.filter(({ sign }) => signs.includes(sign)).length) / counted.length);
  };
  return revisions.map((revision, index) => ({ revision, percent: upTo(index + 1) - upTo(index) }));
}
