import type { ControllerCloseUp } from './data.ts';
import type { ControllerWords } from './words.ts';

type Sum = ControllerCloseUp['sum'];

/** Wanted minus found. */
export function sumOf(wanted: number, found: number, isCorrected: boolean, words: ControllerWords): Sum {
  return [
    { count: wanted, health: 'unrevealed', text: words.wanted },
    { count: found, health: 'unrevealed', text: words.found },
    differenceOf(wanted - found, isCorrected, words),
  ];
}

function differenceOf(difference: number, isCorrected: boolean, words: ControllerWords): Sum[number] {
  const count = Math.abs(difference);
  if (difference === 0) return { count, health: 'good', text: words.noDifference };
  if (isCorrected) return { count, health: 'good', text: difference > 0 ? words.created(count) : words.deleted(count) };
  return { count, health: 'warning', text: difference > 0 ? words.tooFew : words.tooMany };
}
