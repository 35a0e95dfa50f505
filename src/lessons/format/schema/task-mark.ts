/** An author names the task of a step by beginning its paragraph with `=> `. */
import { blockTokensOf } from './markdown-tokens.ts';

const TASK_MARK = '=> ';

/** @returns the text without its marks, and the paragraphs that had one. Code keeps its `=>` */
export function withoutTaskMarks(markdown: string): { readonly text: string; readonly tasks: readonly string[] } {
  if (!markdown.includes(TASK_MARK)) return { text: markdown, tasks: [] };
  const tasks = blockTokensOf(markdown)
    .filter(({ raw, type }) => type === 'paragraph' && raw.startsWith(TASK_MARK))
    .map(({ raw }) => raw.slice(TASK_MARK.length).trimEnd());
  const text = tasks.reduce((marked, task) => marked.replace(TASK_MARK + task, () => task), markdown);
  return { text, tasks };
}
