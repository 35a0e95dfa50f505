/** Writes the statuses of pods into the cells that the picture has left free. */

import type { Language } from '../../../../sim/lib/language.ts';
import { isFault, isTrouble, type Pod } from '../../../pictures/facts/thing.ts';
import { cells, clip } from '../../../words/line.ts';
import type { Point } from '../../canvas.ts';
import { isEmpty, padded } from '../parts/phrase.ts';
import { podWord } from '../parts/pods.ts';
import type { Sheet } from '../parts/sheet.ts';
import { partWordsIn } from '../parts/words.ts';

export interface Place extends Point {
  /** The cells that belong to its pod. Only a fault may run on below the neighbours. */
  readonly width: number;
}

export interface Status {
  readonly pod: Pod;
  /** Where it may begin, the best first. */
  readonly places: readonly Place[];
  readonly isCentred?: boolean;
  /** The cells of the pod's name, which a word takes if it finds no others. */
  readonly name?: Place | undefined;
}

/** The narrowest seat holds a word of this length. */
const shortWord = 9;

/**
 * Trouble is written first. A fault has its whole status or none, and the scene's note then says it.
 * Any other state has the same word in every room, which is cut if it must be, so that no sign stands alone.
 * @returns the keys of the pods whose status has found no room
 */
export function writeStatuses(sheet: Sheet, statuses: readonly Status[], language: Language): Set<string> {
  const weightOf = ({ pod }: Status) => Number(isFault(pod)) + Number(isTrouble(pod));
  const unsaid = new Set<string>();
  for (const status of statuses.toSorted((a, b) => weightOf(b) - weightOf(a))) {
    const { pod } = status;
    if (isEmpty(podWord(pod))) continue;
    const short = partWordsIn[language].shortStates[pod.lifecycle];
    const isShortened = pod.lifecycle === 'starting' && !isFault(pod) && pod.word.length > shortWord;
    const word = isShortened && short ? short : pod.word;
    const isSaid = isFault(pod)
      ? write(sheet, status, () => word)
      : [word, short ?? word].some((each) => write(sheet, status, (width) => (cells(each) <= width ? each : ''))) ||
        write(sheet, status, (width) => (width >= shortWord ? clip(word, width) : '')) ||
        writeOverName(sheet, status, short ?? word);
    if (!isSaid) unsaid.add(pod.key);
  }
  return unsaid;
}

/** Takes the first place that is free. @param textFor  returns nothing for a place that is too narrow */
function write(sheet: Sheet, { isCentred, places, pod }: Status, textFor: (width: number) => string): boolean {
  for (const { width, x, y } of places) {
    const word = textFor(width);
    const left = x + (isCentred ? Math.max(0, Math.floor((width - cells(word)) / 2)) : 0);
    // A space parts it from what stands before and after it.
    if (word === '' || !sheet.isBlank(left - 1, y, cells(word) + 2)) continue;
    sheet.phrase(left, y, podWord({ ...pod, word }));
    return true;
  }
  return false;
}

/** The end of a generated name says less than the state. */
function writeOverName(sheet: Sheet, { name, pod }: Status, word: string): boolean {
  if (!name || pod.group === '') return false;
  sheet.phrase(name.x, name.y, padded(podWord({ ...pod, word: clip(word, name.width) }), name.width));
  return true;
}
