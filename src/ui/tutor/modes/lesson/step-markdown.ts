/** What a step says in every medium: its new terms, its waits and the signs of its goals. */

import { withoutCommands } from '../../../../lessons/texts/commands-in.ts';
import { mentions, withoutCodeSpans } from '../../../../lessons/texts/terms.ts';
import { splitLine } from '../../../../shell/laptop/prompt/shell.lazy.ts';
import { glossaryWords } from '../../prompt/glossary-words.ts';
import type { LessonModel } from './step.ts';
import type { GoalView } from './view/task-view.ts';

export const goalSigns: Readonly<Record<GoalView['state'], string>> = { open: '○', holding: '◐', kept: '=', met: '✓' };

/** @returns the terms that the learner meets for the first time here. A term in bold is explained by the text itself */
export function termsToExplain({ lesson, policy, state }: LessonModel): string[] {
  const glossary = glossaryWords[state.language];
  const prose = withoutCommands(lesson?.text ?? '');
  const bold = prose.match(/\*\*[^*]+\*\*/g)?.join(' ') ?? '';
  const isUnexplained = (term: string) =>
    mentions(withoutCodeSpans(prose), glossary.nameOf(term)) && !mentions(bold, glossary.nameOf(term));
  return policy.explainsTerms ? (lesson?.newTerms ?? []).filter(isUnexplained) : [];
}

/** Whether Enter plays a `sleep` of a step's command. One in a loop or in quotes is typed with the rest. */
export function hasWatchedSleep(command: string): boolean {
  // Dividing a command loads the shell, which the first screen must not wait for.
  return command.includes('sleep ') && splitLine(command).some((piece) => /^sleep [\d.]+[smh]?$/.test(piece));
}

/** Finds the first mention of a term as whole words, also in the plural and across lines. `end` is the index after it. */
export function findTerm(text: string, term: string): { readonly start: number; readonly end: number } | undefined {
  const wordsOf = (prose: string) => [...prose.matchAll(/[\p{L}\d]+(?:-[\p{L}\d]+)*/gu)];
  const [words, wanted] = [wordsOf(text), wordsOf(term.toLowerCase())];
  const isForm = (word = '', singular = '') => ['', 's', 'es'].some((end) => word.toLowerCase() === singular + end);
  const at = words.findIndex((_, first) => wanted.every(([word], next) => isForm(words[first + next]?.[0], word)));
  const [first, last] = [words[at], words[at + wanted.length - 1]];
  return first && last && { start: first.index, end: last.index + last[0].length };
}
