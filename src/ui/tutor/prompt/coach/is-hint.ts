/** Decides whether a remark counts as a hint: it does if it supplies a verb or an argument that the learner had not typed. */
import { nearest } from '../../../../lessons/texts/nearest.ts';
import { findKind } from '../../../../sim/k8s/api/kinds.ts';
import type { Advice } from './advice.ts';
import type { Evidence } from './evidence.ts';

/** A placeholder, a program's help and the way back to the laptop are no part of an answer. */
const neutral = /^(kubectl|exit|-h|--help|\p{Lu}+)$/u;

/**
 * @param isSentence  "How do I scale a deployment?" has the words of the command, but asks for them
 * @param earlier     the learner's earlier commands in this step
 */
export function isHint(
  { isAnswer, supplies = [] }: Pick<Advice, 'isAnswer' | 'supplies'>,
  { line, task }: Evidence,
  isSentence = false,
  earlier: readonly string[] = [],
): boolean {
  const offered = task.offered.flatMap(wordsIn);
  const typed = isSentence ? [] : wordsIn(line).map(bare);
  const supplied = supplies
    .flatMap(wordsIn)
    .filter((word) => !neutral.test(word) && !offered.includes(word) && !isAmong(bare(word), typed));
  if (isAnswer) return supplied.length > 0;
  // Any other remark counts only if the solution needs the word. A `get` that lists a kind gives nothing away.
  const needed = task.solution.flatMap((each) => wordsIn(each.split('\n', 1).join('')));
  // A reminder may repeat the learner's own command.
  const typedBefore = earlier.flatMap(wordsIn);
  return supplied.some(
    (word) => needed.includes(word) && word !== 'get' && !findKind(word) && !typedBefore.includes(word),
  );
}

function wordsIn(text: string): string[] {
  return text.match(/-*[\p{L}\d][\p{L}\d_-]*/gu) ?? [];
}

function bare(word: string): string {
  return word.replace(/[-_]/g, '').toLowerCase();
}

/** Also with a typo, cut short, split in two, glued to another word, or as another name of the same kind. */
function isAmong(word: string, typed: readonly string[]): boolean {
  const kind = findKind(word);
  const isSame = (each: string) =>
    each === word ||
    nearest(each, [word]) !== undefined ||
    nearest(word, [each]) !== undefined ||
    (each.length > 2 && word.startsWith(each)) ||
    (kind !== undefined && findKind(each) === kind);
  return typed.some(isSame) || (word.length > 2 && typed.join('').includes(word));
}
