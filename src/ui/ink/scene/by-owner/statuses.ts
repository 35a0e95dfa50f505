/** Writes the statuses of pods into the cells that the picture has left free. */

import type { Language } from '../../../../sim/lib/language.ts';
import { isFault, isTrouble, type Pod } from '../../../pictures/facts/thing.ts';
import type { Point } from '../../canvas.ts';
import { isEmpty, widthOf } from '../parts/phrase.ts';
import { podWord } from '../parts/pods.ts';
import type { Sheet } from '../parts/sheet.ts';
import { partWordsIn } from '../parts/words.ts';

/** It begins at its point. */
export interface Status extends Point {
  readonly pod: Pod;
  /** The cells that belong to its pod. Only a fault may run on below the neighbours. */
  readonly width: number;
  readonly isCentred?: boolean;
  /** A second place for a fault. */
  readonly below?: Point | undefined;
}

/**
 * Trouble is written first. A status is whole or left out, and a state that passes by itself has a shorter word.
 * @returns the keys of the pods whose status has found no room
 */
export function writeStatuses(sheet: Sheet, statuses: readonly Status[], language: Language): Set<string> {
  const weightOf = ({ pod }: Status) => Number(isFault(pod)) + Number(isTrouble(pod));
  const unsaid = new Set<string>();
  for (const { below, isCentred, pod, width, x, y } of statuses.toSorted((a, b) => weightOf(b) - weightOf(a))) {
    const short = partWordsIn[language].shortStates[pod.lifecycle] ?? pod.word;
    const words = isFault(pod)
      ? [podWord(pod)]
      : [podWord(pod), podWord({ ...pod, word: short })].filter((word) => widthOf(word) <= width);
    const leftOf = (cells: number) => x + (isCentred ? Math.max(0, Math.floor((width - cells) / 2)) : 0);
    // A space parts it from what stands before and after it.
    const word = words.find((each) => sheet.isBlank(leftOf(widthOf(each)) - 1, y, widthOf(each) + 2));
    if (word) sheet.phrase(leftOf(widthOf(word)), y, word);
    else if (below && isFault(pod) && sheet.isBlank(below.x, below.y, widthOf(podWord(pod)) + 1))
      sheet.phrase(below.x, below.y, podWord(pod));
    else if (!isEmpty(podWord(pod))) unsaid.add(pod.key);
  }
  return unsaid;
}
