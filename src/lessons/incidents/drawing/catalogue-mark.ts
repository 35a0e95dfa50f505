/** The catalogue that a seed draws from, and its mark. Two people with the same mark get the same drafts from a seed. */
import { hashText, mix } from '../../../sim/kernel/hash.ts';
import { LANGUAGES } from '../../../sim/lib/language.ts';
import type { Catalogue } from '../incident.ts';
import { type IncidentPlan, isSeedOfDay } from '../plan.ts';

/** Raise it when the same catalogue and seed give another draft. */
const DRAWING_VERSION = 1;
/** Fields that only tell about an entry. */
const WORDING = new Set([...LANGUAGES, 'marks', 'source', 'lesson', 'skills', 'picture', 'look', 'shows']);

/** The incident of a day is the same for everybody, so packs have no part in it. */
export function catalogueOf(catalogue: Catalogue, { seed }: IncidentPlan): Catalogue {
  return isSeedOfDay(seed) ? (catalogue.builtIn ?? catalogue) : catalogue;
}

/** @param sharedMark  from a shared line; undefined if it has none */
export function isOtherMark(sharedMark: string | undefined, catalogue: Catalogue, plan: IncidentPlan): boolean {
  return sharedMark !== undefined && sharedMark !== markOf(catalogueOf(catalogue, plan));
}

/** Four hexadecimal digits. Neither the wording nor the order of the entries changes them. */
export function markOf({ systems, causes, innocent }: Catalogue): string {
  const hashes = [...systems, ...causes, ...innocent].map((entry) =>
    hashText(JSON.stringify(entry, (field, value) => (WORDING.has(field) ? undefined : value))),
  );
  const hash = hashes.sort((a, b) => a - b).reduce(mix, DRAWING_VERSION);
  return (hash & 0xffff).toString(16).padStart(4, '0');
}
