/** Divides the text of a lesson's last step. */
import { isInPartOne, type Listed } from './course.ts';

/** The parts of a debrief begin with their name in bold, such as `**Why.** `. Bold words that only begin a sentence stay in the part before. */
export function debriefParts(markdown: string): string[] {
  return markdown.split(/\n\n(?=\*\*[^*]+[.:?!]\*\* )/);
}

/** @param markdown  in English */
export function namesCause(markdown = ''): boolean {
  return markdown.startsWith('**Cause.');
}

const HOW_IT_WORKS = /^\*\*(How it works|Cómo funciona)\./;

/** @returns the parts that the last step shows, and those that `more` opens. A lesson of Part 1 has explained how it works before. */
export function splitDebrief(markdown: string, lesson: Listed): [string[], string[]] {
  const parts = debriefParts(markdown);
  const shown = parts.filter((part, index) => index === 0 || (HOW_IT_WORKS.test(part) && !isInPartOne(lesson)));
  return [shown, parts.filter((part) => !shown.includes(part))];
}
