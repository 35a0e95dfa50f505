/** Finds the whole entries in a progress file that is cut short, or damaged in the middle. */

import { isRecord } from '../../../../sim/lib/is-record.ts';
import { isExamScore } from './exam-scores.ts';
import { emptyProgress, isLessonProgress, type LessonProgress, type Progress } from './progress-file.ts';

/** No entry is longer or deeper. The bounds keep the search linear. */
const LONGEST_ENTRY = 20_000;
const DEEPEST_ENTRY = 8;

export function salvageProgress(text: string): Progress {
  const lessons = new Map<string, LessonProgress>();
  const attempts: unknown[] = [];
  const exams: unknown[] = [];
  const lists: { placed?: string[]; explained?: string[]; helped?: string[] } = {};
  const starts = /(?:"([^"\\]{1,200})"\s{0,9}:\s{0,9})?[[{]/g;
  for (let start = starts.exec(text); start; start = starts.exec(text)) {
    const [, name] = start;
    const value = valueAt(text, starts.lastIndex - 1);
    if (name === undefined) {
      if (isRecord(value) && 'id' in value && 'at' in value) attempts.push(value);
      else if (isExamScore(value)) exams.push(value);
    } else if (isLessonProgress(value)) lessons.set(name, value);
    else if ((name === 'placed' || name === 'explained' || name === 'helped') && Array.isArray(value))
      lists[name] = value.filter((id) => typeof id === 'string');
  }
  return {
    ...emptyProgress,
    lessons: Object.fromEntries(lessons),
    ...lists,
    ...(exams.length > 0 && { exams }),
    ...(attempts.length > 0 && { learner: { attempts } }),
  };
}

/** @returns the object or list that begins at this index; undefined if it is not whole */
function valueAt(text: string, start: number): unknown {
  const end = Math.min(text.length, start + LONGEST_ENTRY);
  let depth = 0;
  let isInString = false;
  for (let index = start; index < end && depth <= DEEPEST_ENTRY; index++) {
    const character = text[index];
    if (character === '\\') {
      if (!isInString) return undefined;
      index++;
    } else if (character === '"') isInString = !isInString;
    else if (isInString) continue;
    else if (character === '{' || character === '[') depth++;
    else if ((character === '}' || character === ']') && --depth === 0) return parsed(text.slice(start, index + 1));
  }
  return undefined;
}

function parsed(json: string): unknown {
  try {
    return JSON.parse(json);
  } catch {
    return undefined;
  }
}
