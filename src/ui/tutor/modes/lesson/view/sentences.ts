/** Splits the Markdown of a step into sentences, and takes its question off. */
import { blockTokensOf } from '../../../../../lessons/format/schema/markdown-tokens.ts';

/** A paragraph of at most this many characters stays in one piece with its question. */
const shortParagraph = 110;

/** Takes the question off the end of a step's text, to stand above its options. @returns the text before it, and the question; that may be empty */
export function splitQuestion(markdown: string): [string, string] {
  const last = blockTokensOf(markdown).findLast(({ type }) => type !== 'space');
  if (last?.type === 'heading' && last.raw.includes('?'))
    return [markdown.slice(0, markdown.lastIndexOf(last.raw.trim())).trim(), String(last.text)];
  if (last?.type !== 'paragraph') return [markdown, ''];
  const sentences = sentencesOf(last.raw.trim());
  const questionIndex = sentences.findLastIndex((sentence) => /\?\W*$/.test(sentence));
  const asking = questionIndex < 0 ? sentences.length - 1 : questionIndex;
  const first = last.raw.trim().length <= shortParagraph ? 0 : asking;
  const before = markdown.slice(0, markdown.lastIndexOf(last.raw.trim()));
  return [`${before}${sentences.slice(0, first).join(' ')}`.trim(), sentences.slice(first).join(' ')];
}

/** A sentence does not end within code, emphasis, quotes or brackets. It may begin in lower case, with a name such as etcd. */
export function sentencesOf(paragraph: string): string[] {
  const sentence =
    /(?:`[^`]*`|\*\*.*?\*\*|\*[^*`]+\*|“[^”]*”|«[^»]*»|"[^"]*"|\([^)]*\)|.)+?(?:(?<=[.!?]\**)(?=\s)|(?<=[.!?][”»)])(?=\s+[\p{Lu}¿¡])|$)/gsu;
  return (paragraph.match(sentence) ?? []).map((each) => each.trim());
}
