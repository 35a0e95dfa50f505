import type { Tally } from '../../../../sim/cluster/observe/close-ups/tally.ts';
import type { ControllerCloseUp } from './data.ts';
import type { ControllerWords } from './words.ts';

type Sum = ControllerCloseUp['sum'];

/** The larger of the two numbers minus the smaller one. */
export function sumOf(wanted: number, found: number, isCorrected: boolean, words: ControllerWords): Sum {
  const terms: Sum = [
    { count: wanted, health: 'unrevealed', text: words.wanted },
    { count: found, health: 'unrevealed', text: words.found },
  ];
  return [...(found > wanted ? terms.toReversed() : terms), differenceOf(wanted - found, isCorrected, words)];
}

/** During a rollout, a Deployment lets its ReplicaSets together want more pods than it wants itself. */
export function sumOfTally({ found, sets, wanted }: Tally, words: ControllerWords): Sum {
  const sum = sumOf(wanted, found, false, words);
  const allowed = sets.reduce((count, set) => count + set.wanted, 0);
  const isSurge = found > wanted && found <= allowed && sets.some((set) => set.isOld && set.wanted > 0);
  return isSurge ? sum.with(-1, { count: found - wanted, health: 'working', text: words.surge }) : sum;
}

function differenceOf(difference: number, isCorrected: boolean, words: ControllerWords): Sum[number] {
  const count = Math.abs(difference);
  if (difference === 0) return { count, health: 'good', text: words.noDifference };
  if (isCorrected) return { count, health: 'good', text: difference > 0 ? words.created(count) : words.deleted(count) };
  return { count, health: 'warning', text: difference > 0 ? words.tooFew : words.tooMany };
}
