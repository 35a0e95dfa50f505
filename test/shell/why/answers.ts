/** Whole answers of `why`, as lines. */

import { verdictOn } from '../../../src/shell/why/answer/verdicts.ts';
import { allLines, why as whyAbout, whyAnything } from '../../../src/shell/why/answer/why.ts';
import { distinct } from '../../../src/shell/why/core/finding.ts';
import type { WhyLine } from '../../../src/shell/why/print/lines.ts';
import type { WhyWords } from '../../../src/shell/why/words/words-en.ts';
import type { World } from '../../../src/sim/cluster/world.ts';

export function why(world: World, name: string, words: WhyWords): readonly WhyLine[] {
  return allLines(whyAbout(world, name, words));
}

/** Empty if there is no fault. */
export function whyAll(world: World, words: WhyWords): readonly WhyLine[] {
  return distinct(verdictOn(world)?.faults ?? []).length === 0 ? [] : allLines(whyAnything(world, words));
}
