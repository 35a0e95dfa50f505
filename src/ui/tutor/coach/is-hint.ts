/** Decides whether a remark counts as a hint: it does if it shows a verb or an argument that the learner had not typed. */
import { nearest } from '../../../lessons/texts/nearest.ts';
import { findKind } from '../../../sim/k8s/api/kinds.ts';
import type { Advice } from './advice.ts';
import { contentOf, type Evidence } from './evidence.ts';
import { fileIn } from './manifests.ts';

/** A placeholder, a program's help and the way back to the laptop are no part of an answer. */
const neutral = /^(kubectl|exit|-h|--help|\p{Lu}+)$/u;

/**
 * @param isSentence  "How do I scale a deployment?" has the words of the command, but asks for them
 * @param earlier     the learner's earlier commands in this step
 */
export function isHint(
  { isAnswer, markdown }: Advice,
  evidence: Evidence,
  isSentence = false,
  earlier: readonly string[] = [],
): boolean {
  const { line, task } = evidence;
  const offered = task.offered.flatMap(wordsIn);
  const typed = isSentence ? [] : wordsIn(line).map(bare);
  // Only code spans count, so the wording of a remark cannot change the verdict.
  const supplied = (markdown.match(/`[^`]+`/g) ?? [])
    .flatMap(wordsIn)
    .filter((word) => !neutral.test(word) && !offered.includes(word) && !isAmong(bare(word), typed));
  if (isAnswer) return supplied.length > 0;
  // Other remarks name commands in passing, most often a `get` that lists a kind.
  const needed = task.solution.flatMap((each) => wordsIn(each.split('\n', 1).join('')));
  // A remark on a manifest quotes the learner's own fields, and a reminder may repeat their own command.
  const written = wordsIn(contentOf(evidence, fileIn(line)) ?? '').map(bare);
  const typedBefore = earlier.flatMap(wordsIn);
  const isKnown = (word: string) => typedBefore.includes(word) || isAmong(bare(word), written);
  return supplied.some((word) => needed.includes(word) && word !== 'get' && !findKind(word) && !isKnown(word));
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
