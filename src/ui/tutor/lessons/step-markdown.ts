/** What a step says in every medium: its text, its question, its new terms and the signs of its goals. */
import { blockTokensOf } from '../../../lessons/schema/markdown-tokens.ts';
import { withoutCommands } from '../../../lessons/texts/commands-in.ts';
import { mentions, withoutCodeSpans } from '../../../lessons/texts/terms.ts';
import { taskMarkdown } from '../exam/exam-commands.ts';
import type { GoalView } from '../task-view.ts';
import type { ViewModel } from '../view-model.ts';

/** A paragraph of at most this many characters stays in one piece with its question. */
const shortParagraph = 110;

export const goalSigns: Readonly<Record<GoalView['state'], string>> = { open: '○', holding: '◐', kept: '•', met: '✓' };

/** @returns the text of the open step without its question, or of the open task or page */
export function markdownOf(model: ViewModel): string {
  const { exam, lesson, state, text, textPage } = model;
  const task = exam?.openTask;
  if (task) return taskMarkdown(task, state.language, text);
  return lesson?.question ? splitQuestion(lesson.text)[0] : ((lesson ?? textPage)?.text ?? '');
}

/** @returns the terms that the learner meets for the first time here. A term in bold is explained by the text itself */
export function termsToExplain({ lesson, policy, text: { glossary } }: ViewModel): string[] {
  const prose = withoutCommands(lesson?.text ?? '');
  const bold = prose.match(/\*\*[^*]+\*\*/g)?.join(' ') ?? '';
  const isUnexplained = (term: string) =>
    mentions(withoutCodeSpans(prose), glossary.nameOf(term)) && !mentions(bold, glossary.nameOf(term));
  return policy.explainsTerms ? (lesson?.newTerms ?? []).filter(isUnexplained) : [];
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

/** Takes the question off the end of a step's text, to stand above its options. @returns the text before it, and the question; that may be empty */
export function splitQuestion(markdown: string): [string, string] {
  const last = blockTokensOf(markdown).findLast(({ type }) => type !== 'space');
  if (last?.type !== 'paragraph') return [markdown, ''];
  const sentences = sentencesOf(last.raw.trim());
  const questionIndex = sentences.findLastIndex((sentence) => /\?\W*$/.test(sentence));
  const first = last.raw.trim().length <= shortParagraph ? 0 : questionIndex < 0 ? sentences.length - 1 : questionIndex;
  const before = markdown.slice(0, markdown.lastIndexOf(last.raw.trim()));
  return [`${before}${sentences.slice(0, first).join(' ')}`.trim(), sentences.slice(first).join(' ')];
}

/** Splits a paragraph after each sentence that ends outside code and emphasis. */
export function sentencesOf(paragraph: string): string[] {
  const sentences: string[] = [];
  const isOpen = (text: string) => {
    const prose = text.replace(/`[^`]*`/g, '');
    return prose.includes('`') || prose.split('**').length % 2 === 0 || prose.split('*').length % 2 === 0;
  };
  for (const part of paragraph.split(/(?<=[.!?][*”»)]{0,3})\s+(?=[\p{Lu}¿¡`*“«(])/u)) {
    const last = sentences.at(-1);
    if (last !== undefined && isOpen(last)) sentences[sentences.length - 1] = `${last} ${part}`;
    else sentences.push(part);
  }
  return sentences;
}
