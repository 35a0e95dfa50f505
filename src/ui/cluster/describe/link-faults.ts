/** Describes the network faults of a machine. */

import type { Language } from '../../../sim/lib/language.ts';
import type { ClusterView, LinkView } from '../parts-view.ts';
import { machineWords } from './machine-words.ts';

/** @returns one sentence per kind of fault: cut, slow and lossy links */
export function linkTroubles({ links = [], nodes }: ClusterView, host: string, language: Language): string[] {
  const words = machineWords[language];
  const mine = links.filter(({ from, to }) => from === host || to === host);
  if (mine.length === 0) return [];
  const others = (chosen: readonly LinkView[]) => chosen.map(({ from, to }) => (from === host ? to : from));
  const cut = mine.filter(({ isCut }) => isCut);
  const slow = mine.filter(({ isCut, extraMs }) => !isCut && extraMs > 0);
  const lossy = mine.filter(({ isCut, loss }) => !isCut && loss > 0);
  const troubles: string[] = [];
  if (cut.length >= nodes.length - 1 && cut.length > 1) troubles.push(words.alone);
  else if (cut.length > 0) troubles.push(words.cut(others(cut).join(' ')));
  for (const link of slow) troubles.push(words.slow(others([link]).join(''), Math.round(link.extraMs)));
  for (const link of lossy) troubles.push(words.lossy(others([link]).join(''), Math.round(link.loss * 100)));
  return troubles;
}
