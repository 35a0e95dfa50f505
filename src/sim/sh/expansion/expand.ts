/** Expands words to fields, texts and patterns. */

import { checkItems } from '../memory.ts';
import type { WordNode } from '../parse/tree.ts';
import type { ExpansionState, ShellRun } from '../task.ts';
import { Expansion } from './expansion.ts';

/** Expands a word to any number of fields and adds them to `words.fields`. */
export function expandFields(run: ShellRun, words: ExpansionState, word: WordNode): void {
  const { parts } = word;
  const first = parts[0];
  if (parts.length === 1 && first !== undefined) {
    if (first.type === 'Literal' || first.type === 'SingleQuoted') {
      words.fields.push(first.value);
      return;
    }
    if (first.type === 'Glob' && first.pattern === '[') {
      words.fields.push('[');
      return;
    }
  }
  const expansion = new Expansion(run, words, 'fields');
  expansion.addWord(word);
  const { fields } = expansion;
  for (const field of fields) words.fields.push(field);
  checkItems(words.fields.length);
  run.me.burst += fields.length >> 4;
}

/** Expands a word to one text, without field splitting, as in an assignment. */
export function expandText(run: ShellRun, words: ExpansionState, word: WordNode): string {
  const first = word.parts[0];
  if (word.parts.length === 1 && first?.type === 'Literal') return first.value;
  return expanded(run, words, word, 'text');
}

export function expandPattern(run: ShellRun, words: ExpansionState, word: WordNode): string {
  return expanded(run, words, word, 'pattern');
}

/** For `=~`: quoted parts are escaped, so that they match literally. */
export function expandRegex(run: ShellRun, words: ExpansionState, word: WordNode): string {
  return expanded(run, words, word, 'regex');
}

function expanded(run: ShellRun, words: ExpansionState, word: WordNode, mode: 'text' | 'pattern' | 'regex'): string {
  const expansion = new Expansion(run, words, mode);
  for (const part of word.parts) expansion.add(part, false);
  return expansion.text;
}

/** Expands several words. Those before a command substitution are not expanded again. */
export function expandAll(run: ShellRun, words: ExpansionState, all: readonly WordNode[]): void {
  while (words.at < all.length) {
    expandFields(run, words, all[words.at]!);
    words.at++;
    if (words.memo.length > 0) words.memo = [];
  }
}
