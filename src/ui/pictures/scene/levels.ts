/** The ever smaller levels of detail of a scene. A painter takes the first level that fits its room. */

import type { Detail, DetailKind, Thing } from '../facts/thing.ts';
import { type Arranged, type ClusterScene, thingsOf } from './cluster-scene.ts';
import { hasTrouble, isPicked } from './detail-text.ts';

export interface Level {
  /** A pod is drawn with its sign and name, as its sign alone, or as part of a count. */
  readonly pods: 'counts' | 'names' | 'signs';
  /** In the order of drawing. */
  readonly details: readonly DetailKind[];
  /** A thing shows at most this many details of one kind. */
  readonly mostOfKind: number;
  /** It has details that are not the subject. */
  readonly isSpare: boolean;
}

/** Names without details. */
export const plainLevel: Level = { pods: 'names', details: [], mostOfKind: 0, isSpare: false };

const mostOfAskedKind = 6;
const mostOfFurtherKind = 3;

/** @returns the richest level first. The further details go first, then the subject's details, then the names, and then the single signs. */
export function levelsOf(scene: ClusterScene): Level[] {
  const counts = mostByKind(thingsOf(scene));
  const asked = scene.askedDetails.filter((kind) => counts.has(kind));
  const further = scene.furtherDetails.filter((kind) => counts.has(kind) && !asked.includes(kind));
  const most = Math.min(mostOfAskedKind, Math.max(0, ...asked.map((kind) => counts.get(kind) ?? 0)));
  const named = (details: readonly DetailKind[], mostOfKind: number, isSpare = false): Level => ({
    pods: 'names',
    details,
    mostOfKind,
    isSpare,
  });
  return [
    ...prefixesOf(further).map((kinds) => named([...asked, ...kinds], Math.max(most, mostOfFurtherKind), true)),
    ...[mostOfAskedKind, 3, 2].filter((each) => each / 2 < most).map((each) => named(asked, each)),
    ...prefixesOf(asked).map((kinds) => named(kinds, 1)),
    named([], 0),
    { ...named([], 0), pods: 'signs' },
    { ...named([], 0), pods: 'counts' },
  ];
}

/** A visitor shows only its labels, and only where labels are the subject, as before the wall of a policy. */
export function levelOfVisitors(level: Level, { askedDetails }: Arranged): Level {
  return { ...level, details: level.details.filter((kind) => kind === 'label' && askedDetails.includes(kind)) };
}

/**
 * Of too many details of a kind, those in trouble stay, and the labels that a selector has matched.
 * @returns the details that a thing shows at this level, and the number of those of the same kinds that it leaves out
 */
export function detailsAt(
  thing: Thing,
  level: Level,
  scene: Arranged,
): { readonly shown: readonly Detail[]; readonly leftOut: number } {
  const first = (detail: Detail) => hasTrouble(detail) || isPicked(detail, scene);
  const byKind = level.details.map((kind) => thing.details.filter((detail) => detail.kind === kind));
  const shown = byKind.flatMap((details) => {
    // The rows of a chart mean nothing one by one.
    if (details.length <= level.mostOfKind || details.some(({ bars }) => bars)) return details;
    const kept = details.toSorted((a, b) => Number(first(b)) - Number(first(a))).slice(0, level.mostOfKind);
    return details.filter((detail) => kept.includes(detail));
  });
  return { shown, leftOut: byKind.flat().length - shown.length };
}

/** Whether all the details of an autoscaler are drawn. They then say more than the word of its state, and the last one takes its place. */
export function showsWholeLoad(thing: Thing, level: Level, scene: Arranged): boolean {
  const { leftOut, shown } = detailsAt(thing, level, scene);
  return leftOut === 0 && shown.at(-1)?.kind === 'load';
}

/** @returns for each kind of detail, the most that one thing has */
function mostByKind(things: readonly Thing[]): Map<DetailKind, number> {
  const most = new Map<DetailKind, number>();
  for (const { details } of things)
    for (const { kind } of details)
      most.set(kind, Math.max(most.get(kind) ?? 0, details.filter((each) => each.kind === kind).length));
  return most;
}

/** @returns the longest first, and not the empty one */
function prefixesOf<T>(items: readonly T[]): T[][] {
  return items.map((_, dropped) => items.slice(0, items.length - dropped));
}
