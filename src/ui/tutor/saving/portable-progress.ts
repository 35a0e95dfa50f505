/** Exports progress as one line of text, and merges it with the progress on another machine. */

import { attemptsIn, withAttempts } from '../../../lessons/skills/attempt.ts';
import { deflateBest, inflateUpTo } from '../../../platform/deflate.ts';
import { base64ToBytes, bytesToBase64Url, textOfUtf8 } from '../../../sim/lib/base64.ts';
import { type LessonProgress, type Progress, parseProgress, progressVersion } from './progress-file.ts';

const prefix = 'k8sd-progress-';
/** Size limit after decompression, far above the real size, to reject malicious input. */
const maxBytes = 1_000_000;

export function packProgress(progress: Progress): string {
  return `${prefix}${progressVersion}.${bytesToBase64Url(deflateBest(JSON.stringify(progress)))}`;
}

/** Also accepts the content of a progress file. */
export function unpackProgress(text: string): Progress | 'damaged' | 'newer' {
  const trimmed = text.replace(/\s+/g, '');
  if (trimmed.startsWith('{')) return parseProgress(text);
  const [, version, packed] = /^k8sd-progress-(\d+)\.([\w-]+)$/.exec(trimmed) ?? [];
  if (version === undefined || packed === undefined) return 'damaged';
  if (Number(version) > progressVersion) return 'newer';
  const bytes = inflateUpTo(base64ToBytes(packed) ?? new Uint8Array(), maxBytes);
  const content = bytes && textOfUtf8(bytes);
  return content === undefined ? 'damaged' : parseProgress(content);
}

/** Merges two progress records; for each lesson, the better result is kept, and the attempts of both. */
export function joinProgress(own: Progress, other: Progress): Progress {
  const lessons: Record<string, LessonProgress> = { ...own.lessons };
  for (const [id, theirs] of Object.entries(other.lessons)) {
    const mine = own.lessons[id];
    lessons[id] = mine === undefined ? theirs : joinLesson(mine, theirs);
  }
  const placed = new Set([...(own.placed ?? []), ...(other.placed ?? [])]);
  const joined = { ...other, ...own, lessons, placed: [...placed] };
  return withAttempts(joined, [...attemptsIn(other), ...attemptsIn(own)]);
}

function joinLesson(mine: LessonProgress, theirs: LessonProgress): LessonProgress {
  const isTheirsLater = (theirs.finishedAt ?? '') > (mine.finishedAt ?? '');
  const [earlier, later] = isTheirsLater ? [mine, theirs] : [theirs, mine];
  const done = mine.done || theirs.done;
  const { step, stepId } = done ? later : theirs.step > mine.step ? theirs : mine;
  return {
    ...earlier,
    ...later,
    done,
    step,
    stepId,
    unaided: [...new Set([...mine.unaided, ...theirs.unaided])],
  };
}
