/** Chooses the tiers to show of a path that is too long. */
import { isTrouble, type Note, type Path, placesOfTier } from '../../pictures/scene/scene.ts';

/** @returns the index of the tier that matters most: that of the first note, else one that is in trouble, else the first */
export function focusOfPath({ tiers }: Path, notes: readonly Note[]): number {
  const indexes = [
    ...notes.map(({ at }) => tiers.findIndex((tier) => placesOfTier(tier).some(({ key }) => key === at))),
    tiers.findIndex((tier) => tier.wire === 'broken' || placesOfTier(tier).some(isTrouble)),
  ];
  return indexes.find((index) => index >= 0) ?? 0;
}

/** @returns every range of tiers that holds the focus: the longest first, and of these the one with the focus nearest to its middle */
export function windowsAround(focus: number, count: number): (readonly [from: number, to: number])[] {
  if (count === 0) return [[0, 0]];
  const windows = Array.from({ length: focus + 1 }, (_, from) =>
    Array.from({ length: count - focus }, (_, more) => [from, focus + 1 + more] as const),
  ).flat();
  const offCentre = ([from, to]: readonly [number, number]) => Math.abs(from + to - 1 - 2 * focus);
  return windows.sort((a, b) => b[1] - b[0] - (a[1] - a[0]) || offCentre(a) - offCentre(b));
}
