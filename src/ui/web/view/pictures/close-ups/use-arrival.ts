/** Keeps a close-up as it was while the thing of the next step travels, so that the receiver changes when the thing arrives. */
import { useEffect, useState } from 'react';
import type { CloseUpBlock } from '../../../frame/picture-blocks.ts';
import { prefersReducedMotion } from '../../parts/reduced-motion.ts';

/** @returns the block to draw: the previous one during the travel, and else `block` */
export function useArrival(block: CloseUpBlock): CloseUpBlock {
  const [seen, setSeen] = useState<{ readonly block: CloseUpBlock; readonly before?: CloseUpBlock | undefined }>({
    block,
  });
  const { index = -1, ms = 0 } = block.travel ?? {};
  if (seen.block !== block) {
    const isSameStep = index === (seen.block.travel?.index ?? -1);
    setSeen({ block, before: isSameStep ? seen.before : leadsOn(seen.block, block) ? seen.block : undefined });
  }
  useEffect(() => {
    if (index < 0) return;
    const timer = setTimeout(() => setSeen((last) => ({ block: last.block })), ms);
    return () => clearTimeout(timer);
  }, [index, ms]);
  return seen.before ?? block;
}

/** A step back and a jump show their picture at once, and so does every step for a reader who wants no motion. */
function leadsOn(before: CloseUpBlock, { closeUp, travel }: CloseUpBlock): boolean {
  const isNext = travel?.index === (before.travel?.index ?? -1) + 1 && before.closeUp.of === closeUp.of;
  return isNext && closeUp.move !== undefined && !prefersReducedMotion();
}
